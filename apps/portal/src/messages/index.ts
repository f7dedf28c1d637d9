/** The portal's messages, one file per area and language. No two files of a group share a top-level key. */
import { mergeMessages, type MessageFile } from '@wardkeep/ui';
import start from './en.json';
import errors from './errors.en.json';
import forms from './forms.en.json';
import progress from './progress.en.json';

/** Part of the first load. */
export const en = { ...start, ...errors, ...forms, ...progress };
export const es = mergeMessages(import.meta.glob<MessageFile>(['./es.json', './{errors,forms,progress}.es.json']));

/** Loaded with the first screen after the start page. */
export const later = {
  en: mergeMessages(import.meta.glob<MessageFile>('./{backups,leave,paper,plan,protect,recovery,secret}.en.json')),
  es: mergeMessages(import.meta.glob<MessageFile>('./{backups,leave,paper,plan,protect,recovery,secret}.es.json')),
};

/** The portal's messages, one file per area and language. Those that wallets show too are in the client's package. */
import alerts from '@wardkeep/client/internal/messages/alerts.en.json';
import errors from '@wardkeep/client/internal/messages/errors.en.json';
import { mergeMessages, mergeTexts, type MessageFile } from '@wardkeep/ui';
import advice from './advice.en.json';
import start from './en.json';
import forms from './forms.en.json';
import progress from './progress.en.json';

/** Part of the first load. `advice` completes the errors whose remedy is a part of the portal. */
export const en = [start, alerts, errors, advice, forms, progress].reduce(mergeTexts, {});
export const es = mergeMessages({
  ...import.meta.glob<MessageFile>(['./es.json', './{advice,forms,progress}.es.json']),
  alerts: () => import('@wardkeep/client/internal/messages/alerts.es.json'),
  errors: () => import('@wardkeep/client/internal/messages/errors.es.json'),
});

/** Loaded with the first screen after the start page. */
export const later = {
  en: mergeMessages({
    ...import.meta.glob<MessageFile>('./{backups,leave,paper,plan,protect,recovery,secret}.en.json'),
    details: () => import('@wardkeep/client/internal/messages/details.en.json'),
  }),
  es: mergeMessages({
    ...import.meta.glob<MessageFile>('./{backups,leave,paper,plan,protect,recovery,secret}.es.json'),
    details: () => import('@wardkeep/client/internal/messages/details.es.json'),
  }),
};

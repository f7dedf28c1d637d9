/** Labels of secrets. A file is recovered under its label, so the label keeps the file's extension. */
import { lineField } from '@wardkeep/protocol/internal';
import { extensionOf, numberedLabel } from './numbered-label.js';

/** Maximum length of a secret's label, in characters. */
export const MAX_LABEL_LENGTH = 80;

const UNSEEN = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;

const isLabel = (text: string): boolean => lineField(MAX_LABEL_LENGTH).safeParse(text).success;

/**
 * Turns typed text or a file name into a valid label: composed Unicode, no invisible characters, and shortened before
 * `ending`.
 *
 * @param ending - the end of `text` that must survive; its extension by default
 * @returns an empty string if nothing visible remains
 */
export function toLabel(text: string, ending?: string): string {
  const composed = text.normalize('NFC').trim();
  if (isLabel(composed)) return composed;
  const visible = composed.replace(UNSEEN, '').normalize('NFC').trim();
  if (visible.length <= MAX_LABEL_LENGTH) return visible;
  const end = ending ?? extensionOf(visible);
  // The cut may split a surrogate pair.
  return `${visible.slice(0, MAX_LABEL_LENGTH - end.length).replace(UNSEEN, '')}${end}`.trim();
}

/** Appends the extension of `fileName` to a label that lacks it. */
export function withExtension(label: string, fileName: string): string {
  const extension = extensionOf(toLabel(fileName));
  return label.toLowerCase().endsWith(extension.toLowerCase()) ? label : toLabel(`${label}${extension}`, extension);
}

/** Numbers a label that another item has, and shortens it if the number does not fit. */
export function distinctLabel(label: string, others: readonly string[]): string {
  return numberedLabel(label, others, toLabel);
}

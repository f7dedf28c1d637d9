/** Labels of secrets. A file is recovered under its label, so the label keeps the file's extension. */
import { lineField } from '@wardkeep/protocol/internal';

/** Maximum length of a secret's label, in characters. */
export const MAX_LABEL_LENGTH = 80;

const UNSEEN = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;
/** Includes the inner extension of a compressed or encrypted file, as in `.tar.gz` and `.pdf.gpg`. */
const EXTENSION = /(?:\.[a-z][a-z\d]{1,4}(?=\.(?:gz|bz2|xz|zst|gpg|asc|age)$))?\.[a-z\d][\w-]{0,15}$/i;

const extensionOf = (name: string): string => EXTENSION.exec(name)?.[0] ?? '';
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

/**
 * Appends the extension of `fileName` to a label that lacks it.
 *
 * @example
 * ```ts
 * const label = withExtension('My passwords', 'passwords.kdbx');
 * ```
 */
export function withExtension(label: string, fileName: string): string {
  const extension = extensionOf(toLabel(fileName));
  return label.toLowerCase().endsWith(extension.toLowerCase()) ? label : toLabel(`${label}${extension}`, extension);
}

/** Numbers a label that another item has, whatever the case: `will.pdf` becomes `will 2.pdf`. */
export function distinctLabel(label: string, others: readonly string[]): string {
  const taken = new Set(others.map((other) => other.toLowerCase()));
  const extension = extensionOf(label);
  const stem = label.slice(0, label.length - extension.length);
  let distinct = label;
  for (let number = 2; taken.has(distinct.toLowerCase()); number++) {
    const ending = ` ${String(number)}${extension}`;
    distinct = toLabel(`${stem}${ending}`, ending);
  }
  return distinct;
}

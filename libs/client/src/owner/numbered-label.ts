/** Numbers labels. It imports nothing, to keep the protocol's schemas out of the portal's first load. */

/** Includes the inner extension of a compressed or encrypted file, as in `.tar.gz` and `.pdf.gpg`. */
const EXTENSION = /(?:\.[a-z][a-z\d]{1,4}(?=\.(?:gz|bz2|xz|zst|gpg|asc|age)$))?\.[a-z\d][\w-]{0,15}$/i;

export const extensionOf = (name: string): string => EXTENSION.exec(name)?.[0] ?? '';

/**
 * Numbers a label that another item has, whatever the case: `will.pdf` becomes `will 2.pdf`.
 *
 * @param shorten - needed if a numbered label could be too long; must keep `ending`
 */
export function numberedLabel(
  label: string,
  others: readonly string[],
  shorten: (text: string, ending: string) => string = (text) => text,
): string {
  const taken = new Set(others.map((other) => other.toLowerCase()));
  const extension = extensionOf(label);
  const stem = label.slice(0, label.length - extension.length);
  let distinct = label;
  for (let number = 2; taken.has(distinct.toLowerCase()); number++) {
    const ending = ` ${String(number)}${extension}`;
    distinct = shorten(`${stem}${ending}`, ending);
  }
  return distinct;
}

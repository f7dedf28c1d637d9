/**
 * File names of vault shares. Vultisig's mobile apps write `NAME-ID-shareNofM.vult`, where ID is the last four digits of
 * the public key. Its SDK and desktop app write `NAME-PARTY-shareNofM.vult`. Older vaults have `part` for `share`.
 */
import { toLabel } from '../secret-label.js';

/** Characters that file systems do not allow. */
const FORBIDDEN_CHARACTERS = /[\\/:*?"<>|]/g;
/** Allows the suffixes that people and operating systems add to copies. */
const NAME = /^(.+)(-(?:part|share)(\d{1,3})of(\d{1,3}))(?:[^\p{L}\d].*)?\.(?:vult|bak)$/iu;
/** A party has a hyphen of its own, as in `sdk-1234`, so this stem can only be NAME-ID. */
const NAME_AND_ID = /^[^-]+-[0-9a-f]{4}$/;

/** Builds a valid file name and label from the vault's `name`, cleaned and shortened, and the whole suffix `end`. */
export function vaultFileName(name: string, end: string): string {
  return toLabel(`${name.replace(FORBIDDEN_CHARACTERS, '')}${end}`, end);
}

/** The name under which an encrypted share is recovered: its own, shortened before the share's number if necessary. */
export function keptFileName(fileName: string): string {
  const name = /\.(?:vult|bak)$/i.test(fileName) ? fileName : `${fileName}.vult`;
  const [, stem, number = ''] = NAME.exec(name) ?? [];
  const label = toLabel(name);
  return stem === undefined || NAME.test(label) ? label : vaultFileName(stem, `${number}.vult`);
}

function parseName(fileName: string): { stem: string; index: number; total: number } | null {
  const [, stem, , index, total] = NAME.exec(fileName.normalize('NFC')) ?? [];
  return stem === undefined ? null : { stem: stem.toLowerCase(), index: Number(index), total: Number(total) };
}

/**
 * Whether two files may be shares of one vault. File names are the only clue for encrypted shares, so the answer is
 * true unless the names rule it out.
 */
export function mayShareVault(first: string, second: string): boolean {
  const [a, b] = [parseName(first), parseName(second)];
  if (a === null || b === null || a.stem === b.stem) return true;
  if (NAME_AND_ID.test(a.stem) && NAME_AND_ID.test(b.stem)) return false;
  // Both NAME and PARTY may contain hyphens, so only the text before the first one is certain to belong to NAME.
  return a.stem.split('-')[0] === b.stem.split('-')[0] && a.total === b.total && a.index !== b.index;
}

// A copy's name says whose it is, so that a restored node recognises its former machine's files from a listing alone.
import { SHARE_FILE_SUFFIX } from '@wardkeep/protocol/internal';

export interface CopyName {
  /** Time of the snapshot, to the second. */
  readonly at: number;
  readonly epoch: number | null;
  readonly generation: number;
  /** Eight hex digits each, derived under the root key. They tell the provider nothing. */
  readonly guardianTag: string;
  readonly sheetTag: string;
}

const NAME =
  /^(\d{4}-\d\d-\d\d)T(\d\d-\d\d-\d\d)\.(?:keys(\d+)\.)?machine(\d+)\.([0-9a-f]{8})([0-9a-f]{8})[0-9a-f]+\.wkshare$/;

/**
 * The time comes first, so that a provider's website sorts the files by age.
 *
 * @param nonce - Random hex digits, so that no upload replaces a file.
 */
export function encodeCopyName({ at, epoch, generation, guardianTag, sheetTag }: CopyName, nonce: string): string {
  const time = new Date(at).toISOString().slice(0, 19).replaceAll(':', '-');
  const keys = epoch === null ? '' : `keys${epoch}.`;
  return `${time}.${keys}machine${generation}.${guardianTag}${sheetTag}${nonce}${SHARE_FILE_SUFFIX}`;
}

/** @returns Null for the name of any other file. */
export function parseCopyName(name: string): CopyName | null {
  const [, day, time = '', epoch, generation, guardianTag = '', sheetTag = ''] = NAME.exec(name) ?? [];
  if (day === undefined) return null;
  const at = Date.parse(`${day}T${time.replaceAll('-', ':')}Z`);
  return {
    at,
    epoch: epoch === undefined ? null : Number(epoch),
    generation: Number(generation),
    guardianTag,
    sheetTag,
  };
}

export const filterBefore = (names: readonly string[], epoch: number): string[] =>
  names.filter((name) => (parseCopyName(name)?.epoch ?? epoch) < epoch);

/** Finds the passphrase or rescue sheet that opens a share file. */
import type { Chunks } from '@wardkeep/crypto/internal';
import {
  isProtocolError,
  openShareFile,
  passphrasesToTry,
  peekAt,
  ProtocolError,
  SHARE_FILE_START_BYTES,
  shareFileLock,
  unwrapShareFileKey,
  type OpenShareFile,
  type RescueSheet,
} from '@wardkeep/protocol/internal';

/** Everything that may open a file, the likeliest first. */
export interface ShareKeys {
  readonly passphrases: readonly string[];
  readonly sheets: readonly RescueSheet[];
}

/** @throws ProtocolError as `openShareFile` */
export async function unlockShare(
  file: Chunks,
  { passphrases, sheets }: ShareKeys,
): Promise<OpenShareFile & { readonly matchesSheet: boolean }> {
  const { start, whole } = await peekAt(file, SHARE_FILE_START_BYTES);
  const sheet = sheets.length > 0 && (await shareFileLock(start)) === 'sheet' ? await getSheet(start, sheets) : null;
  // Each attempt costs a second, so all typed passphrases come first. The other forms open files whose passphrase was not normalised.
  const forms = [...passphrases, ...passphrases.flatMap((typed) => passphrasesToTry([typed]))];
  const opened = await openShareFile(whole, sheet ?? (forms.length === 0 ? null : forms), { acceptsEarlyExport: true });
  return { ...opened, matchesSheet: sheet !== null };
}

/** The file must have the fingerprint of this very sheet: a guardian could write her own file to another's storage. */
async function getSheet(start: Uint8Array, sheets: readonly RescueSheet[]): Promise<RescueSheet> {
  for (const sheet of sheets) {
    try {
      (await unwrapShareFileKey(start, sheet.identity)).wipe();
      return sheet;
    } catch (error) {
      if (!isProtocolError(error) || error.code !== 'RESCUE_SHEET_WRONG') throw error;
    }
  }
  throw new ProtocolError('RESCUE_SHEET_WRONG', 'none of the rescue sheets opens this share file');
}

/** Works out what a chosen share file needs, and what the node may learn of a rescue sheet. */
import { ageRecipientOf, decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import type { SheetRestore } from '@wardkeep/operator';
import {
  type RescueSheet,
  SHARE_FILE_START_BYTES,
  shareFileLock,
  type ShareFileLock,
  unwrapShareFileKey,
} from '@wardkeep/protocol/internal';
import { ApiError } from '../../api/request.js';
import type { StoredFile } from './upload-share-file.js';

async function readStart(file: Blob | StoredFile): Promise<Uint8Array> {
  if ('madeAt' in file) return decodeBase64url(file.ageHeader ?? '');
  try {
    return new Uint8Array(await file.slice(0, SHARE_FILE_START_BYTES).arrayBuffer());
  } catch (cause) {
    throw new ApiError('FILE_UNREADABLE', 0, cause instanceof Error ? cause.name : '');
  }
}

/** A file on the node's machine that needs no sheet counts as having a passphrase, which may be empty. */
export async function readLock(file: Blob | StoredFile): Promise<ShareFileLock> {
  if ('madeAt' in file && file.ageHeader === undefined) return 'passphrase';
  return shareFileLock(await readStart(file));
}

/**
 * The sheet's own key, which opens every copy, stays in the browser.
 *
 * @throws ProtocolError as `unwrapShareFileKey`; ApiError FILE_UNREADABLE
 */
export async function unlockForNode(file: Blob | StoredFile, sheet: RescueSheet): Promise<SheetRestore> {
  const key = await unwrapShareFileKey(await readStart(file), sheet.identity);
  const fileKey = encodeBase64url(key.reveal());
  key.wipe();
  return { fileKey, fingerprint: sheet.fingerprint, recipient: await ageRecipientOf(sheet.identity) };
}

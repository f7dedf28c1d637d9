import { decodeBase64url } from '@wardkeep/crypto/internal';
import { readShareFileHeader, type RescueSheet, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { call } from '../../../api/request.js';

/** Has the node fetch the start of its newest copy from the storage, and decrypts that in the browser. */
export async function openNewestCopy(sheet: RescueSheet): Promise<ShareFileHeader> {
  const { head } = await call('copyHead');
  return readShareFileHeader(decodeBase64url(head), sheet);
}

// Prints a rescue sheet and encrypts a share file for it, for tests that need no storage.
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { ageRecipientOf, encryptAgeTo, systemRng } from '@wardkeep/crypto/internal';
import {
  createRescueSheet,
  encodeRescueSheet,
  openShareFile,
  printedRescueSheet,
  rootKeyFingerprint,
} from '@wardkeep/protocol/internal';

/**
 * @param share - Path of an unencrypted share file.
 * @returns The sheet in both forms and the copy, by file name.
 */
export async function makeRescueFiles(share: string): Promise<Record<string, string | Buffer>> {
  const start = createReadStream(share);
  const { header, rootKey } = await openShareFile(start, null).finally(() => start.destroy());
  const about = { guardian: header.guardian, storage: 'https://dav.example/wardkeep', now: header.createdAt };
  const fingerprint = rootKeyFingerprint(rootKey);
  const sheet = createRescueSheet({ ...about, fingerprint }, systemRng);
  const printed = printedRescueSheet(sheet);
  const recipient = await ageRecipientOf(sheet.identity);
  return {
    'scanned.txt': encodeRescueSheet(sheet),
    'typed.txt': `${printed.key.join(' ')}\n${printed.fingerprint.join(' ')}\n`,
    'copy.wkshare': await buffer(encryptAgeTo(createReadStream(share), recipient)),
  };
}

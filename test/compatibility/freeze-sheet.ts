// Has a release's own libraries print a rescue sheet, and encrypt a share file for it.
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import type * as Crypto from '@wardkeep/crypto/internal';
import type * as Protocol from '@wardkeep/protocol/internal';

/**
 * @param share - Path of an unencrypted share file.
 * @returns The files of the set's `rescue` folder, by name.
 */
export async function makeRescueFiles(checkout: string, share: string): Promise<Record<string, string | Buffer>> {
  const load = (name: string): Promise<unknown> =>
    import(pathToFileURL(join(checkout, 'libs', name, 'dist/internal.js')).href);
  const crypto = (await load('crypto')) as typeof Crypto;
  const protocol = (await load('protocol')) as typeof Protocol;
  const start = createReadStream(share);
  const { header, rootKey } = await protocol.openShareFile(start, null).finally(() => start.destroy());
  const about = { guardian: header.guardian, storage: 'https://dav.example/wardkeep', now: header.createdAt };
  const fingerprint = protocol.rootKeyFingerprint(rootKey);
  const sheet = protocol.createRescueSheet({ ...about, fingerprint }, crypto.systemRng);
  const printed = protocol.printedRescueSheet(sheet);
  const recipient = await crypto.ageRecipientOf(sheet.identity);
  return {
    'scanned.txt': protocol.encodeRescueSheet(sheet),
    'typed.txt': `${printed.key.join(' ')}\n${printed.fingerprint.join(' ')}\n`,
    'copy.wkshare': await buffer(crypto.encryptAgeTo(createReadStream(share), recipient)),
  };
}

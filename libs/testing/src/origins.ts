/** Backup origins for tests. */
import { encodeBase64url, sha256, utf8, type SigningKey } from '@wardkeep/crypto/internal';
import { newOrigin, type BackupOrigin, type SigningKeyText } from '@wardkeep/protocol/internal';

/** The origin of an owner's backup; the same for the same key and name. */
export function originOf(ownerKey: SigningKey, name = 'first'): BackupOrigin {
  const text = encodeBase64url(ownerKey.publicKey) as SigningKeyText;
  return newOrigin(text, { bytes: (length) => sha256(utf8(`backup ${name}`)).subarray(0, length) });
}

/** Self-certifying backup ids: only the holder of the first owner key can create a backup under a given id. */
import { concatBytes, decodeBase64url, encodeBase64url, sha256, utf8, type Rng } from '@wardkeep/crypto/internal';
import type { BackupOrigin } from '../statements/backups.js';
import { backupIdField, type BackupId, type SigningKeyText } from '../statements/fields.js';

const ID_BYTES = 16;
const NONCE_BYTES = 16;

/** A new backup's origin: the owner key and a nonce. Every version repeats it, even under a later owner key. */
export function newOrigin(ownerKey: SigningKeyText, rng: Rng): BackupOrigin {
  return { ownerKey, nonce: encodeBase64url(rng.bytes(NONCE_BYTES)) };
}

/** Derives a backup's id: the first 16 bytes of SHA-256("wardkeep/1/backup-id\\n" ‖ first owner key ‖ nonce). */
export function backupIdOf({ ownerKey, nonce }: BackupOrigin): BackupId {
  const bytes = concatBytes(utf8('wardkeep/1/backup-id\n'), decodeBase64url(ownerKey), decodeBase64url(nonce));
  return backupIdField.parse(encodeBase64url(sha256(bytes).subarray(0, ID_BYTES)));
}

/** The start of a backup's id, by which an owner and her guardians name it to each other. */
export const backupReference = (backupId: string): string => backupId.slice(0, 8);

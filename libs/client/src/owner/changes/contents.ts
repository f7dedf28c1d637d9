/** What a device remembers of a version's contents (ADR 63). Nothing here tests a text that could be guessed. */
import { encodeBase64url, hkdfSha512, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId, BackupSecret } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../../internal/index.js';
import { canonicalSecret } from '../../secret-check/check-secret.js';

export type Contents = NonNullable<StoredBackup['contents']>;

const CHECK_BYTES = 8;
const MAX_SEED_BYTES = 1024;

/** Derives the value by which a device recognises a retyped identity, seed or key. */
const checkOf = (value: Uint8Array, backupId: BackupId): string =>
  encodeBase64url(hkdfSha512(value, utf8(backupId), utf8('wardkeep/1/contents-check'), CHECK_BYTES));

export function contentsOf(backupId: BackupId, lookupId: Uint8Array, secrets: readonly BackupSecret[]): Contents {
  const described = secrets.map((secret) => ({
    label: secret.label,
    kind: secret.kind,
    check: secretCheck(secret, backupId),
  }));
  return { identity: checkOf(lookupId, backupId), secrets: described };
}

/** @returns null unless the whole secret is a valid seed or key: anything else may be as short as a PIN */
function secretCheck({ kind, bytes }: BackupSecret, backupId: BackupId): string | null {
  if (kind === 'bip39-passphrase' || bytes.length > MAX_SEED_BYTES) return null;
  const canonical = canonicalSecret(new TextDecoder().decode(bytes.reveal()));
  return canonical === null ? null : checkOf(utf8(canonical), backupId);
}

/**
 * Derives the stored check values of a version's contents (docs/adr/versions.md). Nothing here tests a guessable secret
 * offline.
 */
import { encodeBase64url, hkdfSha512, sha256, utf8, type SigningKey } from '@wardkeep/crypto/internal';
import { FEDIMINT_WALLET_KIND, type BackupId, type BackupSecret } from '@wardkeep/protocol/internal';
import type { StoredContents, StoredSecret } from '../../core/state/contents-state.js';
import { canonicalSecret } from '../../secrets/check-secret.js';
import { findWalletChecks } from '../../secrets/fedimint/wallet-check.js';

const CHECK_BYTES = 8;
const MAX_SEED_BYTES = 1024;

/** Derives the value by which a device recognises a retyped identity. */
export const identityCheckOf = (backupId: BackupId, lookupId: Uint8Array): string =>
  encodeBase64url(hkdfSha512(lookupId, utf8(backupId), utf8('wardkeep/1/identity-check'), CHECK_BYTES));

/** Derives the value by which a device recognises a retyped seed or private key. */
export function plainCheckOf(backupId: BackupId, canonical: string): string {
  const secret = utf8(canonical);
  const check = hkdfSha512(secret, utf8(backupId), utf8('wardkeep/1/secret-check'), CHECK_BYTES);
  secret.fill(0);
  return encodeBase64url(check);
}

/** Derives the value by which a device recognises any secret, once a rehearsal has given it the claim key. */
function keyedCheckOf(claimKey: SigningKey, { bytes }: BackupSecret): string {
  const [seed, digest] = [claimKey.seed(), sha256(bytes.reveal())];
  const check = hkdfSha512(seed.reveal(), digest, utf8('wardkeep/1/keyed-secret-check'), CHECK_BYTES);
  seed.wipe();
  digest.fill(0);
  return encodeBase64url(check);
}

/** The values that need no claim key; null for a secret that may be guessable. */
async function findPlainChecks(
  backupId: BackupId,
  { kind, bytes }: BackupSecret,
): Promise<Pick<StoredSecret, 'check' | 'inviteSummary'> | null> {
  if (kind === FEDIMINT_WALLET_KIND) return findWalletChecks(backupId, bytes.reveal());
  const mayBeSeed = kind !== 'bip39-passphrase' && bytes.length <= MAX_SEED_BYTES;
  const canonical = mayBeSeed ? await canonicalSecret(new TextDecoder().decode(bytes.reveal())) : null;
  return canonical === null ? null : { check: plainCheckOf(backupId, canonical) };
}

/** @param claimKey - of the recovery path, which follows from its OPRF output; null if there is none or it is unknown */
export function describeSecrets(
  backupId: BackupId,
  secrets: readonly BackupSecret[],
  claimKey: SigningKey | null,
): Promise<StoredSecret[]> {
  return Promise.all(
    secrets.map(async (secret) => {
      const { label, kind } = secret;
      return {
        label,
        kind,
        ...(await findPlainChecks(backupId, secret)),
        ...(claimKey !== null && { keyedCheck: keyedCheckOf(claimKey, secret) }),
      };
    }),
  );
}

export async function contentsOf(
  backupId: BackupId,
  lookupId: Uint8Array,
  secrets: readonly BackupSecret[],
  claimKey: SigningKey | null,
): Promise<StoredContents> {
  return { identity: identityCheckOf(backupId, lookupId), secrets: await describeSecrets(backupId, secrets, claimKey) };
}

/** Refuses new contents that nobody could use or find later. What a backup already holds is never refused. */
import { requireWholeName, type IdentityInput, type LookupId } from '@wardkeep/protocol/internal';
import { InputError } from '../../core/index.js';
import type { StoredSecret } from '../../core/state/contents-state.js';
import { findBreakage, FREE_KINDS, type Breakage } from '../../secrets/broken-secret.js';
import type { SecretToEnrol } from '../vault-share/compare-shares.js';

const REASONS: Readonly<Record<Breakage, string>> = {
  'wrong-word': 'has a word that is wrong, missing or out of order: compare it with the original',
  'wrong-character': 'has a character that is wrong or missing: compare it with the original',
  'blank-file': 'holds nothing but zeros or blanks: find a good copy',
  'link-file': 'is a shortcut, not the document: download or export the document',
};

/** @throws InputError SECRET_BROKEN, which never quotes the secret; SECRET_UNCHECKED */
export async function requireSoundSecrets(secrets: readonly SecretToEnrol[]): Promise<void> {
  for (const { label, kind, bytes, fileName } of secrets) {
    const breakage = await findBreakage({ kind, bytes: bytes.reveal(), fileName });
    if (breakage !== null) throw new InputError('SECRET_BROKEN', `“${label}” ${REASONS[breakage]}`);
  }
}

/**
 * Whether a broken secret may be this stored one. Only a valid seed or key has a plain check value. Any other is told
 * apart after a right rehearsal, and without one it gets the benefit of the doubt.
 */
function mayBeSame(stored: StoredSecret, given: StoredSecret | undefined): boolean {
  if (stored.keyedCheck !== undefined && given?.keyedCheck !== undefined) return stored.keyedCheck === given.keyedCheck;
  return stored.check === undefined && !FREE_KINDS.includes(stored.kind);
}

/**
 * Like {@link requireSoundSecrets}, for a new version of a backup.
 *
 * @param described - the result of `describeSecrets` for `secrets`
 * @param held - the secrets of the replaced version
 */
export function requireSoundChanges(
  secrets: readonly SecretToEnrol[],
  described: readonly StoredSecret[],
  held: readonly StoredSecret[],
): Promise<void> {
  return requireSoundSecrets(secrets.filter((_, at) => !held.some((stored) => mayBeSame(stored, described[at]))));
}

/**
 * Checks the contents of a new backup.
 *
 * @throws InputError as {@link requireSoundSecrets}
 * @throws ProtocolError as `requireWholeName`
 */
export async function requireSoundBackup(request: {
  readonly identity: IdentityInput | LookupId;
  readonly secrets: readonly SecretToEnrol[];
}): Promise<void> {
  if (!(request.identity instanceof Uint8Array)) requireWholeName(request.identity);
  await requireSoundSecrets(request.secrets);
}

/**
 * Erases the blinds and session keys of recovery claims. A blind and its α test the memorable information offline.
 *
 * Earlier releases reject a device state with missing or new members, so a secret is overwritten with a public marker.
 */
import { equalBytes, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, backupIdField } from '@wardkeep/protocol/internal';
import {
  changeState,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredAttempt,
  type StoredClaim,
} from '../../core/index.js';

/** `saved`: the user has also saved the secrets that the guess or claim opened. */
type Marker = 'erased' | 'saved';

/** The padding makes it a valid scalar, so that an erased guess simply matches no text. */
const bytesOf = (name: Marker): Uint8Array => utf8(`wardkeep: ${name}`.padEnd(32, '\0'));
export const marker = (name: Marker): SecretBytes => SecretBytes.from(bytesOf(name));
const isMarker = (secret: SecretBytes, name: Marker): boolean => equalBytes(secret.reveal(), bytesOf(name));

export const isSaved = ({ blind }: StoredAttempt): boolean => isMarker(blind, 'saved');
export const isErased = (guess: StoredAttempt): boolean => isMarker(guess.blind, 'erased') || isSaved(guess);
/** Whether the claim's session keys are erased. */
export const isFinished = ({ signingSeed }: StoredClaim): boolean => isMarker(signingSeed, 'saved');

export const isRecovery = ({ claim }: StoredClaim): boolean => parseEnvelopeOf(claim, 'claim').body.kind === 'recovery';

type TakeOverEntry = StoredClaim['takeOvers'][number];

/** Keeps the bundle's plan key while a take-over is unconfirmed, as a second entry with a backup id of zeros. */
export const planKeyEntry = ({ backupId, statement }: TakeOverEntry, planKey: SecretBytes): TakeOverEntry => ({
  backupId: backupIdField.parse('A'.repeat(backupId.length)),
  seed: SecretBytes.from(Uint8Array.from(planKey.reveal())),
  statement,
});
const isPlanKey = ({ backupId }: TakeOverEntry): boolean => /^A+$/.test(backupId);
export const isPlanKeyFor = (entry: TakeOverEntry, backupId: string): boolean =>
  isPlanKey(entry) && parseEnvelopeOf(entry.statement, 'owner-key').body.backupId === backupId;

export const takeOversOf = ({ takeOvers }: StoredClaim) =>
  takeOvers
    .filter((entry) => !isPlanKey(entry))
    .map(({ seed, statement }) => ({ ...parseEnvelopeOf(statement, 'owner-key').body, seed }));

/** The seed of the one owner key that a claim installs on all its items; undefined before the first take-over. */
export const newOwnerSeedOf = (claim: StoredClaim): SecretBytes | undefined =>
  takeOversOf(claim)[0]?.seed ?? claim.wills?.seed;

/** Whether a take-over is still to be stored. A claim's backups share one key, so holding that key does not settle it. */
export const isUnconfirmed = ({ owners, backups, claims }: DeviceState, key: string, backupId: string): boolean =>
  owners.every((owner) => owner.key !== key) ||
  (!backups.some((backup) => backup.backupId === backupId && backup.ownerKey === key) &&
    claims.some(
      (claim) =>
        takeOversOf(claim).some(({ newOwnerKey }) => newOwnerKey === key) &&
        claim.takeOvers.some((entry) => isPlanKeyFor(entry, backupId)),
    ));

/** The take-overs that only the claim records. Guardians may have accepted them. */
export const uninstalledKeys = (state: DeviceState, claim: StoredClaim) =>
  takeOversOf(claim).filter(({ newOwnerKey, backupId }) => isUnconfirmed(state, newOwnerKey, backupId));

/** @param markerFor - returns null to keep a guess's blind */
export function eraseBlinds(state: DeviceState, markerFor: (guess: StoredAttempt) => Marker | null): DeviceState {
  const erase = (guess: StoredAttempt): StoredAttempt => {
    const name = isSaved(guess) ? null : markerFor(guess);
    return name === null ? guess : { ...guess, blind: marker(name) };
  };
  const claims = state.claims.map((claim) =>
    isRecovery(claim) ? { ...claim, attempts: claim.attempts.map(erase) } : claim,
  );
  return { ...state, claims };
}

/** Erases the blinds that an earlier release kept after a take-over. */
export async function eraseLeftoverBlinds(context: Pick<ClientContext, 'store'>): Promise<void> {
  const state = await readState(context);
  const hasLeftovers = (claim: StoredClaim): boolean =>
    takeOversOf(claim).length > uninstalledKeys(state, claim).length && !claim.attempts.some(isErased);
  if (state.claims.some(hasLeftovers))
    await changeState(context, (old) => eraseBlinds(old, ({ status }) => (status === 'right' ? 'saved' : 'erased')));
}

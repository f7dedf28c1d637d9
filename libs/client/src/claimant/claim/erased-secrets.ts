/** Erases the blinds of recovery claims, and tells which secrets a claim still needs. A blind and its α test the memorable information offline. */
import { memoize, type SecretBytes } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import {
  changeState,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredAttempt,
  type StoredClaim,
} from '../../core/index.js';

/** A guess whose blind is not erased. */
export type BlindedAttempt = StoredAttempt & { readonly blind: SecretBytes };

export const hasBlind = (guess: StoredAttempt): guess is BlindedAttempt => guess.blind !== null;
/** Whether the claim's session keys are erased. */
export const isFinished = ({ keys }: StoredClaim): boolean => keys === null;

/** Each step of a recovery reads all of these public statements again. A claim has at most 64 take-overs. */
const claimBodyOf = memoize((text) => parseEnvelopeOf(text, 'claim').body, 16);
const takeOverBodyOf = memoize((text) => parseEnvelopeOf(text, 'owner-key').body, 256);

export const isRecovery = ({ claim }: StoredClaim): boolean => claimBodyOf(claim).kind === 'recovery';

export const takeOversOf = ({ takeOvers }: StoredClaim) =>
  takeOvers.map(({ statement, ...kept }) => ({ ...takeOverBodyOf(statement), ...kept }));

/** The seed of the one owner key that a claim installs on all its items; undefined before the first take-over. */
export const newOwnerSeedOf = (claim: StoredClaim): SecretBytes | undefined =>
  takeOversOf(claim)[0]?.seed ?? claim.wills?.seed;

/** Whether a take-over is still to be stored. A claim's backups share one key, so holding that key does not settle it. */
export const isUnconfirmed = ({ owners, backups, claims }: DeviceState, key: string, backupId: string): boolean =>
  owners.every((owner) => owner.key !== key) ||
  (!backups.some((backup) => backup.backupId === backupId && backup.ownerKey === key) &&
    claims
      .flatMap(takeOversOf)
      .some((each) => each.newOwnerKey === key && each.backupId === backupId && each.bundlePlanKey !== undefined));

/** The take-overs that only the claim records. Guardians may have accepted them. */
export const uninstalledKeys = (state: DeviceState, claim: StoredClaim) =>
  takeOversOf(claim).filter(({ newOwnerKey, backupId }) => isUnconfirmed(state, newOwnerKey, backupId));

/** @param fateOf - `saved` also records that the user has saved the secrets that the guess opened */
export function eraseBlinds(
  state: DeviceState,
  fateOf: (guess: StoredAttempt) => 'kept' | 'erased' | 'saved',
): DeviceState {
  const erase = (guess: StoredAttempt): StoredAttempt => {
    const fate = fateOf(guess);
    return fate === 'kept' ? guess : { ...guess, blind: null, ...(fate === 'saved' && { isSaved: true }) };
  };
  const claims = state.claims.map((claim) =>
    isRecovery(claim) ? { ...claim, attempts: claim.attempts.map(erase) } : claim,
  );
  return { ...state, claims };
}

/** Records that the user no longer needs what these versions hold, and erases every blind. */
export async function markSaved(context: Pick<ClientContext, 'store'>, manifestIds: readonly string[]): Promise<void> {
  await changeState(context, (state) =>
    eraseBlinds(state, ({ manifestId, status }) =>
      status === 'right' && manifestIds.includes(manifestId) ? 'saved' : 'erased',
    ),
  );
}

/** Erases the blinds of a state in which a claim has a confirmed take-over, but still has all its blinds. */
export async function eraseLeftoverBlinds(context: Pick<ClientContext, 'store'>): Promise<void> {
  const state = await readState(context);
  const hasLeftovers = (claim: StoredClaim): boolean =>
    takeOversOf(claim).length > uninstalledKeys(state, claim).length && claim.attempts.every(hasBlind);
  if (state.claims.some(hasLeftovers))
    await changeState(context, (old) => eraseBlinds(old, ({ status }) => (status === 'right' ? 'saved' : 'erased')));
}

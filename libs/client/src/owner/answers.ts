/** The owner's answers about other devices' claims and releases. They stay on the device, and sign nothing. */
import { statementIdField, type StatementId } from '@wardkeep/protocol/internal';
import { changeState, InputError, type ClientContext, type DeviceState } from '../core/index.js';
import type { StoredExposure } from '../core/state/answers-state.js';

/** One of the owner's items whose secret someone else has. */
export type Exposure = Readonly<Pick<StoredExposure, 'federationId' | 'backupId' | 'kind' | 'learnedAt'>>;

/** Whether this device opened a claim, or she has called it hers. Only a recovery can be: an heir may use her device. */
export const isOwnClaim = ({ claims, ownClaims = [] }: DeviceState, id: string): boolean =>
  claims.some(({ claimId }) => claimId === id) || ownClaims.some((claimId) => claimId === id);

export const withOwnClaims = (state: DeviceState, claimIds: readonly StatementId[]): DeviceState =>
  claimIds.length === 0 ? state : { ...state, ownClaims: [...new Set([...(state.ownClaims ?? []), ...claimIds])] };

/** The releases that she has not answered, once for each item and kind. */
export const exposuresOf = ({ exposures = [] }: DeviceState): Exposure[] =>
  exposures
    .filter(({ isAnswered }) => isAnswered !== true)
    .filter(
      (one, at, all) => all.findIndex(({ backupId, kind }) => backupId === one.backupId && kind === one.kind) === at,
    )
    .map(({ federationId, backupId, kind, learnedAt }) => ({ federationId, backupId, kind, learnedAt }));

/**
 * Records the owner's word that a recovery from another device is hers. She can then save while it is open, and what it opens
 * raises no alarm. It has no effect on a claim of her death.
 *
 * @example
 * ```ts
 * if (await askOwner(`Is the recovery “${words.join(' ')}” yours?`)) await confirmOwnClaim(context, claimId);
 * ```
 * @throws InputError INPUT_INVALID
 */
export async function confirmOwnClaim(context: ClientContext, claimId: string): Promise<void> {
  const { data: id } = statementIdField.safeParse(claimId);
  if (id === undefined) throw new InputError('INPUT_INVALID', 'claimId is malformed: use the id from a check-up');
  await changeState(context, (state) => withOwnClaims(state, [id]));
}

/**
 * Ends the warning that someone else has opened a backup. Nothing else ends it, and a release to another claim raises it again.
 *
 * @example
 * ```ts
 * if (notice.type === 'released' && (await askOwner('Have you moved your funds?')))
 *   await answerRelease(context, notice.backupId, 'moved');
 * ```
 * @param answer - `mine` for “That was me”, which also does `confirmOwnClaim`; `moved` for “I have moved them”
 * @throws InputError INPUT_INVALID if the device knows of no release of that backup
 */
export async function answerRelease(context: ClientContext, backupId: string, answer: 'mine' | 'moved'): Promise<void> {
  if (!['mine', 'moved'].includes(answer)) throw new InputError('INPUT_INVALID', 'answer must be mine or moved');
  await changeState(context, (state) => {
    const { exposures = [] } = state;
    if (exposures.every((each) => each.backupId !== backupId))
      throw new InputError('INPUT_INVALID', 'this device knows of no release of that backup');
    const answered = exposures.filter((each) => each.backupId === backupId && each.isAnswered !== true);
    return {
      ...withOwnClaims(state, answer === 'mine' ? answered.flatMap(({ claimId }) => claimId ?? []) : []),
      exposures: exposures.map((each) => (answered.includes(each) ? { ...each, isAnswered: true } : each)),
    };
  });
}

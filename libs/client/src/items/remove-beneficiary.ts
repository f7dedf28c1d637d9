/** Removes a beneficiary from all of an owner's items, and says which ones that has missed. */
import { normalizeIdentity, ProtocolError, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import { claimStatus } from '../claimant/claim-status.js';
import { ClientError, InputError, readState, type ClientContext } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { listUnrestored } from '../device/unrestored.js';
import { claimOverview } from '../device/views.js';
import { changePolicyChecked } from '../owner/changes/checked-policy.js';
import { fetchPolicyWith } from '../owner/fetch-policy.js';
import { beneficiariesOf, type BeneficiaryEffects } from '../owner/life-events/beneficiary-effects.js';
import { previewAmong, requireDistinct } from '../owner/life-events/change-beneficiaries.js';
import { fetchOtherItems, type FetchedItem } from '../owner/life-events/left-items.js';
import { isAmong } from '../owner/life-events/same-person.js';
import type { ExecutorInput } from '../owner/name-executors.js';
import { mayName, type OwnItem } from './own-item.js';
import { fetchOwnItems } from './own-items.js';

/** Input to {@link removeBeneficiary}. */
export interface BeneficiaryRemoval {
  /** The items on this device that the owner has confirmed as hers. No other is changed. */
  readonly backupIds: readonly BackupId[];
  readonly person: IdentityInput;
  /** Takes that person's place. Without one, an item that names nobody else is left to nobody. */
  readonly replacement?: ExecutorInput | undefined;
}

/** Result of {@link removeBeneficiary}. */
export interface RemovalResult {
  /** True if nothing was missed and no recovery is under way. Only then tell the owner that the person is removed. */
  readonly isFinished: boolean;
  readonly changed: readonly (Pick<OwnItem, 'backupId' | 'label'> & {
    readonly effects: Omit<BeneficiaryEffects, 'stillNamedIn'>;
  })[];
  /** Her items that may still name the person. A `held` one has an `error`, or was not among `backupIds`. */
  readonly missed: readonly (OwnItem & { readonly error?: { readonly code: string; readonly message: string } })[];
  /** True if a recovery has yet to bring further items to this device. */
  readonly isRecovering: boolean;
}

/**
 * Removes a person from each given item that names him, and compares that with the guardians' list of her items. A failure
 * on one item does not stop the others. Repeat the call until it `isFinished`.
 *
 * @example
 * ```ts
 * const { isFinished, missed } = await removeBeneficiary(context, { backupIds: [backupId], person: sister });
 * if (!isFinished) console.warn(missed.map(({ label, status }) => `${label}: ${status}`));
 * ```
 * @throws InputError NOT_ENROLLED; INPUT_INVALID without an item, or if the person is his own replacement
 * @throws ProtocolError as `normalizeIdentity`
 */
export async function removeBeneficiary(context: ClientContext, removal: BeneficiaryRemoval): Promise<RemovalResult> {
  context = await beginOperation(context);
  const { backupIds, person, replacement } = removal;
  const now = context.clock.now();
  normalizeIdentity(person, now);
  if (replacement !== undefined) requireDistinct([person, replacement.identity], now);
  if (backupIds.length === 0) throw new InputError('INPUT_INVALID', 'at least one backup is required');
  const claims = (await readState(context)).claims.map(claimOverview);
  const unrestored = await listUnrestored(claims, (claimId) => claimStatus(context, claimId));
  // The items of unrelated keys are not counted, because anyone can enrol under her name.
  const isRecovering = unrestored.some(({ count }) => count !== 0);
  const changed: RemovalResult['changed'][number][] = [];
  const missed: RemovalResult['missed'][number][] = [];
  const items = await fetchOwnItems(context, backupIds);
  const fetched = new Map<BackupId, FetchedItem>();
  for (const item of items.filter((each) => mayName(each, person, now))) {
    try {
      if (item.status === 'held' && backupIds.includes(item.backupId))
        changed.push(await removeFrom(context, item, removal, fetched));
      else missed.push(item);
    } catch (error) {
      context.signal?.throwIfAborted();
      if (!(error instanceof ClientError || error instanceof ProtocolError)) throw error;
      missed.push({ ...item, error: { code: String(error.code), message: error.message } });
    }
  }
  return { isFinished: missed.length === 0 && !isRecovering, changed, missed, isRecovering };
}

async function removeFrom(
  context: ClientContext,
  { backupId, federationId, label }: OwnItem,
  { person, replacement }: BeneficiaryRemoval,
  fetched: Map<BackupId, FetchedItem>,
): Promise<RemovalResult['changed'][number]> {
  const policy = await fetchPolicyWith(context, { backupId, federationId }, { withPending: false });
  const [named, now] = [beneficiariesOf(policy), context.clock.now()];
  const add = replacement === undefined || isAmong(named, replacement.identity, now) ? [] : [replacement];
  // Of the effects that are returned, only those for an added heir depend on other items.
  const preview = await previewAmong(context, { backupId, federationId, add, remove: [person] }, async (own) =>
    add.length === 0 ? [] : fetchOtherItems(context, own, fetched),
  );
  fetched.delete(backupId);
  await changePolicyChecked(context, { ...preview.change, consent: preview.consent });
  const { stillNamedIn, ...effects } = preview.effects;
  return { backupId, label, effects };
}

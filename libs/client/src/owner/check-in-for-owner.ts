/** One check-in for all of a person's items. */
import type { BackupId, FederationId } from '@wardkeep/protocol/internal';
import { InputError, readState, RefusedError, type ClientContext } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { requireNoDeathClaim, sendCheckIn, type CheckInResult } from './check-in.js';
import { isInUse } from './doubted.js';
import { haveSameOwner } from './life-events/same-person.js';

/** Result of {@link checkInForOwner}. The time and the outcomes are those of the first item. */
export interface OwnerCheckInResult extends CheckInResult {
  readonly backupIds: readonly BackupId[];
}

/**
 * Checks in for the given items, and for the same person's other items in that federation, whichever of this device's
 * keys holds them. A spouse's items are left out, and so are those that another device has taken over.
 *
 * @example
 * ```ts
 * const { backupIds } = await checkInForOwner(context, [backupId]);
 * ```
 * @param backupIds - one is enough, if the items were enrolled with `remembersName`
 * @param federationId - optional if the device has joined only one
 * @throws InputError INPUT_INVALID without an item; otherwise as `checkIn`, after trying every item
 */
export async function checkInForOwner(
  context: ClientContext,
  backupIds: readonly BackupId[],
  federationId?: FederationId,
): Promise<OwnerCheckInResult> {
  context = await beginOperation(context);
  const { backups } = await readState(context);
  const now = context.clock.now();
  const others = backups
    .filter(({ backupId }) => backupIds.includes(backupId))
    .flatMap((one) => backups.filter((each) => each.federationId === one.federationId && haveSameOwner(one, each, now)))
    .filter(isInUse);
  const ids = [...new Set([...backupIds, ...others.map((each) => each.backupId)])];
  await requireNoDeathClaim(context, ids, federationId);
  const done = new Map<BackupId, CheckInResult>();
  const errors: unknown[] = [];
  for (const backupId of ids) {
    try {
      done.set(backupId, await sendCheckIn(context, backupId, federationId));
    } catch (error) {
      context.signal?.throwIfAborted();
      errors.push(error);
    }
  }
  const [first] = done.values();
  for (const error of errors) if (!isGone(error)) throw error;
  if (first !== undefined) return { ...first, backupIds: [...done.keys()] };
  throw errors.find(isGone) ?? new InputError('INPUT_INVALID', 'at least one backup is required');
}

/** Another device has taken the item over or deleted it, which a check-up reports. */
const isGone = (error: unknown): error is RefusedError =>
  error instanceof RefusedError && ['OWNER_KEY_REPLACED', 'BACKUP_NOT_FOUND'].includes(error.code);

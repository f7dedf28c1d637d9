/** Changes how guardians reach an owner, for all her items. */
import {
  EMPTY_PLAN,
  findOwnerMail,
  ProtocolError,
  withOwnerContact,
  type BackupId,
  type OwnerContactChange,
  type Plan,
} from '@wardkeep/protocol/internal';
import { ClientError, InputError, readState, type ClientContext, type StoredBackup } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { changeOwnerContact, type ChangeOwnerContactInput } from './change-owner-contact.js';
import { isInUse } from './doubted.js';
import { findRenewalAtStake } from './enrolment/stored-enrolment.js';
import { haveSameOwner, mayHaveSameOwner } from './life-events/same-person.js';
import { keepUnchanged } from './life-events/keep-unchanged.js';
import { getOwnerKey } from './owner-key.js';
import { changeBackup, openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';

/** Input to {@link changeContactForOwner}. */
export interface OwnerContactRequest extends ChangeOwnerContactInput {
  /** She wants the address for this item alone. */
  readonly isForOneItem?: boolean | undefined;
}

/** How far a change of address has got with her other items. */
export interface OtherItemsReached {
  readonly changed: readonly BackupId[];
  /** Guardians have not confirmed the change for these. `listUnfinishedChanges` lists those that have another address. */
  readonly missed: readonly {
    readonly backupId: BackupId;
    readonly error: { readonly code: string; readonly message: string };
  }[];
}

/** The refusals of an item that is no longer hers to change. */
const GONE: ReadonlySet<string> = new Set(['BACKUP_DELETED', 'OWNER_KEY_REPLACED']);

/**
 * As `changeOwnerContact` for `backupId`, and then for the same person's other items. A failure with one of those stops
 * no other. It leaves out an item whose pending renewal the change would end, and a spouse's on the same device.
 *
 * @example
 * ```ts
 * const { missed } = await changeContactForOwner(context, { backupId, mail: 'anna@example.org' });
 * for (const { backupId, error } of missed) console.warn(backupId, error.code);
 * ```
 * @throws as `changeOwnerContact`, for `backupId` only; no other item is then changed
 */
export async function changeContactForOwner(
  context: ClientContext,
  { isForOneItem, ...input }: OwnerContactRequest,
): Promise<OtherItemsReached> {
  context = await beginOperation(context);
  const { backupId, federationId, ...change } = input;
  const { stored, owner } = await openOwnBackup(context, backupId, federationId);
  const before = (await readPlan(stored, owner)) ?? EMPTY_PLAN;
  await changeOwnerContact(context, input);
  if (isForOneItem === true) {
    await keepUnchanged(context, backupId, 'mail');
    return { changed: [], missed: [] };
  }
  if (stored.keptMail !== undefined) await changeBackup(context, stored, { keptMail: undefined });
  const after = withOwnerContact(before, change);
  const mail = findOwnerMail(after);
  // What she has left blank here must not erase what another item has.
  return changeOtherItems(context, { stored, before }, () => true, {
    ...(after.owner.contact !== before.owner.contact && { contact: after.owner.contact }),
    ...(change.mail !== undefined && (mail ?? findOwnerMail(before)) !== null && { mail, language: change.language }),
  });
}

/**
 * Passes a change on from one item to her others. An item whose owner the device does not know is hers if it has the
 * address that is being replaced.
 */
export async function changeOtherItems(
  context: ClientContext,
  { stored, before }: { readonly stored: StoredBackup; readonly before: Plan },
  isWanted: (item: StoredBackup) => boolean,
  change: OwnerContactChange,
): Promise<OtherItemsReached> {
  const [state, now, former] = [await readState(context), context.clock.now(), findOwnerMail(before)];
  const changed: BackupId[] = [];
  const missed: OtherItemsReached['missed'][number][] = [];
  for (const item of state.backups.filter((each) => isInUse(each) && isWanted(each))) {
    const { backupId, federationId } = item;
    if (backupId === stored.backupId || !mayHaveSameOwner(item, stored, now)) continue;
    const plan = (await readPlan(item, getOwnerKey(state, item))) ?? EMPTY_PLAN;
    const isHers = haveSameOwner(item, stored, now) || (former !== null && findOwnerMail(plan) === former);
    if (!isHers || !isChangedBy(plan, change)) continue;
    try {
      if (findRenewalAtStake(state, backupId) !== null)
        throw new InputError('CHANGE_NOT_CONFIRMED', 'the change would end an unfinished renewal: finish that first');
      await changeOwnerContact(context, { backupId, federationId, ...change });
      changed.push(backupId);
    } catch (error) {
      context.signal?.throwIfAborted();
      if (!(error instanceof ClientError || error instanceof ProtocolError)) throw error;
      const code = String(error.code);
      if (!GONE.has(code)) missed.push({ backupId, error: { code, message: error.message } });
    }
  }
  return { changed, missed };
}

function isChangedBy(plan: Plan, change: OwnerContactChange): boolean {
  const { owner } = withOwnerContact(plan, change);
  return (['contact', 'mail', 'language'] as const).some((field) => owner[field] !== plan.owner[field]);
}

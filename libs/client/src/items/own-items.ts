/** Lists an owner's items as the guardians know them, and adds those that this device lacks (docs/adr/devices.md). */
import type { BackupId } from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredBackup,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { haveSameOwner, mayHaveSameOwner, type ItemNames } from '../owner/life-events/same-person.js';
import { isDoubted } from '../owner/doubted.js';
import { getOwnerKey } from '../owner/owner-key.js';
import { assessLacking, assessStored, type AssessedItem } from './assess-item.js';
import { collectKeyReports, shareName, type KeyReports } from './key-reports.js';
import type { OwnItem } from './own-item.js';

type Named = ItemNames & Pick<StoredBackup, 'backupId'>;

/**
 * Asks the guardians of all joined federations for the items of this device's keys, including those made after a key
 * file was saved. Deleted and lost items are left out. If guardians are unreachable, the items are `unconfirmed`.
 * It changes no item, and is not a sign of life.
 *
 * @example
 * ```ts
 * const offered = (await fetchOwnItems(context)).filter(({ status }) => status === 'offered');
 * // Show them, and continue only with those that the owner recognises.
 * await adoptItems(context, offered.map(({ backupId }) => backupId));
 * ```
 * @param backupIds - some of one person's items on this device, to leave out those known to be someone else's
 * @returns the items, oldest first. A doubted backup may not be hers, and is left out
 * @throws InputError NOT_ENROLLED if the device lacks one of `backupIds`
 */
export async function fetchOwnItems(
  context: ClientContext,
  backupIds?: readonly BackupId[],
): Promise<readonly OwnItem[]> {
  const state = await readState(context);
  const stored = storedItems(state);
  const given = stored.filter(({ backupId }) => backupIds?.includes(backupId));
  if (given.length < new Set(backupIds).size) throw new InputError('NOT_ENROLLED', 'this device owns no such backup');
  const { keys, assessed } = await assessAll(context, state);
  const doubted = state.backups.filter(isDoubted).map(({ backupId }) => backupId);
  const items = assessed.map(({ item }) => item).filter(({ backupId }) => !doubted.includes(backupId));
  if (backupIds === undefined) return items;
  const now = context.clock.now();
  const isShared = (a: Named, b: Pick<Named, 'backupId'>): boolean | null =>
    keys.map((key) => shareName(key, a.backupId, b.backupId)).find((answer) => answer !== null) ?? null;
  const hers = stored.filter((each) =>
    given.some((one) => haveSameOwner(one, each, now) || (isShared(one, each) ?? mayHaveSameOwner(one, each, now))),
  );
  return items.filter((item) => {
    if (item.isOnDevice) return hers.some(({ backupId }) => backupId === item.backupId);
    const namesakes = stored.filter((each) => isShared(each, item) === true);
    if (namesakes.length > 0) return namesakes.some((each) => hers.includes(each));
    return hers.every((each) => isShared(each, item) === null);
  });
}

/**
 * Adds `offered` items to this device, which can then change, renew and delete them. Call it only once the owner has
 * confirmed them, because whoever has a copy of her key can make such an item. It adds all or none, and skips those
 * that the device has.
 *
 * @example
 * ```ts
 * await adoptItems(context, [backupId]);
 * await deleteBackup(context, backupId);
 * ```
 * @throws InputError INPUT_INVALID unless guardians still offer each item; the message has its status
 */
export async function adoptItems(context: ClientContext, backupIds: readonly BackupId[]): Promise<void> {
  const { assessed } = await assessAll(context, await readState(context));
  await changeState(context, (state) => {
    const adopted = [...new Set(backupIds)]
      .filter((id) => state.backups.every(({ backupId }) => backupId !== id))
      .map((id) => {
        const { item, offer } = assessed.find((each) => each.item.backupId === id) ?? {};
        if (offer === undefined)
          throw new InputError(
            'INPUT_INVALID',
            `guardians do not offer item ${id}: its status is ${item?.status ?? 'unlisted'}`,
          );
        // Another tab may have replaced the keys meanwhile.
        getOwnerKey(state, offer);
        return offer;
      });
    return { ...state, backups: [...state.backups, ...adopted] };
  });
}

/** The backups, and the enrolments that are not renewals. */
const storedItems = ({ backups, enrolments }: DeviceState) => [
  ...backups,
  ...enrolments.filter((pending) => backups.every(({ backupId }) => backupId !== pending.backupId)),
];

async function assessAll(
  context: ClientContext,
  state: DeviceState,
): Promise<{ keys: KeyReports[]; assessed: AssessedItem[] }> {
  context = await beginOperation(context);
  const stored = storedItems(state);
  const itemsOf = (key: string) => stored.filter(({ ownerKey }) => ownerKey === key);
  const onePerKey = new Map(stored.map((item) => [item.ownerKey, item]));
  const keys = await Promise.all(
    [...onePerKey].map(([key, item]) =>
      collectKeyReports(
        context,
        getOwnerKey(state, item),
        itemsOf(key).map(({ backupId }) => backupId),
      ),
    ),
  );
  const found: (AssessedItem | null)[] = [];
  for (const key of keys) {
    const lacking = new Set([...key.reports.values()].flatMap(({ versions }) => [...versions.keys()]));
    for (const { backupId } of stored) lacking.delete(backupId);
    for (const item of itemsOf(key.owner.stored.key)) found.push(await assessStored(key, state, item));
    for (const backupId of lacking) found.push(await assessLacking(key, state, backupId));
  }
  return { keys, assessed: found.filter((each) => each !== null).sort((a, b) => a.item.madeAt - b.item.madeAt) };
}

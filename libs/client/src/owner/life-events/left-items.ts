/** Loads items with their newest conditions for heirs. */
import { parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type StoredBackup } from '../../core/index.js';
import { isInUse } from '../doubted.js';
import { fetchPolicyWith, type FetchedPolicy } from '../fetch-policy.js';
import type { LeftItem, UnfinishedItem } from './beneficiary-effects.js';
import { mayHaveSameOwner } from './same-person.js';
import { readPendingBeneficiaries } from '../read-policy.js';

export interface FetchedItem extends LeftItem {
  readonly backupId: BackupId;
  readonly policy: FetchedPolicy;
}

export async function fetchItem(context: ClientContext, stored: StoredBackup): Promise<FetchedItem> {
  const { backupId, label, committedAt } = stored;
  const policy = await fetchPolicyWith(context, stored, { withPending: false });
  const { inheritance } = parseEnvelopeOf(policy.manifest, 'manifest').body.header.paths;
  return { backupId, label: label || backupId, committedAt, policy, hasPhrase: inheritance?.unlock === 'phrase' };
}

/**
 * The other items with the same guardians, oldest first, except those known to be someone else's.
 *
 * @param fetched - by backup id, the items that the same operation has fetched and not changed since; it gains the rest
 */
export async function fetchOtherItems(
  context: ClientContext,
  own: StoredBackup,
  fetched = new Map<BackupId, FetchedItem>(),
): Promise<readonly FetchedItem[]> {
  const others = (await readState(context)).backups
    .filter((item) => item.federationId === own.federationId && item.backupId !== own.backupId && isInUse(item))
    .filter((item) => mayHaveSameOwner(item, own, context.clock.now()))
    .sort((a, b) => a.committedAt - b.committedAt);
  const items = await Promise.all(others.map(async (item) => fetched.get(item.backupId) ?? fetchItem(context, item)));
  for (const item of items) fetched.set(item.backupId, item);
  // An item that was taken over keeps its heirs, so it still bears on what they inherit.
  return items.filter(({ policy }) => policy.gone !== 'deleted');
}

/** The pending versions of the other items with the same guardians. */
export async function readUnfinishedItems(
  context: ClientContext,
  own: StoredBackup,
): Promise<readonly UnfinishedItem[]> {
  const state = await readState(context);
  return Promise.all(
    state.enrolments
      .filter(({ federationId, backupId }) => federationId === own.federationId && backupId !== own.backupId)
      .map(async (pending) => ({
        label: pending.label || pending.backupId,
        beneficiaries: await readPendingBeneficiaries(state, pending),
      })),
  );
}

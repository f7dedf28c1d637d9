/** Remembers whom she has removed from an item: he may know its secret phrase, and her other items may still name him. */
import type { Plan } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext, type StoredBackup } from '../../core/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import { readPlan } from '../read-policy.js';
import { isSameBackup } from '../same-backup.js';
import { hasPhrase } from '../version-locks.js';
import { isAmong, mayHaveSameOwner } from './same-person.js';

type People = NonNullable<StoredBackup['formerHeirs']>;

const namesIn = (plan: Plan | null): People => (plan?.executors ?? []).map(({ identity }) => identity);
const orNone = (people: People): People | undefined => (people.length === 0 ? undefined : people);

/** Call this before a new plan is sent, which may take effect although the call fails. A person counts only once he is gone from the policy. */
export async function saveFormerHeirs(
  context: ClientContext,
  { stored, owner }: { readonly stored: StoredBackup; readonly owner: DeviceOwnerKey },
  next: Plan,
): Promise<void> {
  const now = context.clock.now();
  const without = (people: People = [], gone: People = []): People => people.filter((one) => !isAmong(gone, one, now));
  const named = namesIn(await readPlan(stored, owner));
  const [removed, added] = [without(named, namesIn(next)), without(namesIn(next), named)];
  if (removed.length + added.length === 0) return;
  const withRemoved = (people: People = []) => orNone([...people, ...without(removed, people)]);
  const noted = (backup: StoredBackup): StoredBackup => {
    if (!isSameBackup(backup, stored))
      return mayHaveSameOwner(backup, stored, now)
        ? { ...backup, removedElsewhere: withRemoved(backup.removedElsewhere) }
        : backup;
    // Naming him here on purpose answers an earlier removal elsewhere.
    const removedElsewhere = orNone(without(backup.removedElsewhere, added));
    return { ...backup, removedElsewhere, ...(hasPhrase(backup) && { formerHeirs: withRemoved(backup.formerHeirs) }) };
  };
  await changeState(context, (state) => ({ ...state, backups: state.backups.map(noted) }));
}

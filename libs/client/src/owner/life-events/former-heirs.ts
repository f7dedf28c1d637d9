/** Remembers who may know an item's secret phrase although he is no longer its heir. */
import type { Plan } from '@wardkeep/protocol/internal';
import type { ClientContext, StoredBackup } from '../../core/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import { changeBackup } from '../owner-statement.js';
import { readPlan } from '../read-policy.js';
import { hasPhrase } from '../version-locks.js';
import { isAmong } from './same-person.js';

/** Call this before a new plan is sent, which may take effect although the call fails. A person counts only once he is gone from the policy. */
export async function saveFormerHeirs(
  context: ClientContext,
  { stored, owner }: { readonly stored: StoredBackup; readonly owner: DeviceOwnerKey },
  next: Plan,
): Promise<void> {
  if (!hasPhrase(stored)) return;
  const { formerHeirs = [] } = stored;
  const namesIn = (plan: Plan | null) => (plan?.executors ?? []).map(({ identity }) => identity);
  const removed = namesIn(await readPlan(stored, owner)).filter(
    (heir) => !isAmong([...namesIn(next), ...formerHeirs], heir, context.clock.now()),
  );
  if (removed.length > 0) await changeBackup(context, stored, { formerHeirs: [...formerHeirs, ...removed] });
}

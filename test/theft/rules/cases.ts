// What operators see and sign in a case.
import * as rules from '@wardkeep/protocol/internal';
import type { Form, Task } from '../world.js';
import type { Node } from './node.js';
import type { StoredClaim, StoredItem } from './records.js';

export function listTasks(node: Node, claim: StoredClaim): Task[] {
  if (claim.kind === 'recovery' || !node.isLive(claim)) return [];
  const blocked = node
    .settle(claim)
    .versions.filter(({ state }) => state.status === 'vetoed' || state.certificate === null);
  const tasks = blocked.flatMap(({ backupId, overrides }) =>
    rules
      .adoptableOverrides(overrides)
      .filter(({ ownerKey, since }) => {
        const { policies, deletions, otherActs } = node.findItem(backupId)!.record;
        const isAdopted = overrides.some(
          (each) => each.ownerKey === ownerKey && each.kind === 'inheritance' && each.since! <= since!,
        );
        const acts = [...policies, ...deletions, ...otherActs];
        return !isAdopted && acts.some(({ by, receivedAt }) => by === ownerKey && receivedAt > since!);
      })
      .map(({ ownerKey: key, since }): Task => ({ kind: 'adopt', key, since: since! })),
  );
  return [...new Map(tasks.map((task) => [task.key, task])).values()];
}

export const formOf = (): Form => ({ asksForFormerNames: false, removes: new Map() });

/** Signs for each item that the key holds, has vetoed or has set conditions for, as far as the node allows the date. */
export function override(node: Node, claim: StoredClaim, ownerKey: string, since: number): boolean {
  const { versions, wills } = node.settle(claim);
  const listed = [...versions, ...wills].filter((each) => {
    const { record } = node.findItem(each.backupId) as StoredItem;
    const keys = [record.ownerKey, ...each.vetoedBy, ...record.policies.map(({ by }) => by)];
    const date = rules.overrideDate(since, { ownerKey, overrides: each.overrides, death: claim.death }, node.now);
    return keys.includes(ownerKey) && date.allowed;
  });
  const beyond = [...versions, ...wills].filter((each) => rules.isBeyondOverride(each, since));
  const ids = new Set(listed.map(({ backupId }) => backupId));
  for (const { backupId } of beyond) ids.delete(backupId);
  for (const backupId of ids) claim.override(backupId, ownerKey, since, node.now);
  node.deriveOverrides();
  return ids.size > 0;
}

// What operators see and sign in a case.
import { heirsAtDate, type KeyQuestion, questionsOnItems, questionsOnUnusedReports } from '@wardkeep/operator';
import * as rules from '@wardkeep/protocol/internal';
import type { Effect, Form, Task } from '../world.js';
import type { Node } from './node.js';
import { peopleIn, type StoredClaim } from './records.js';

export function listTasks(node: Node, claim: StoredClaim): Task[] {
  const questions = node.isLive(claim) ? questionsOfLive(node, claim) : questionsOfEnded(node, claim);
  return questions.map(({ kind, ownerKey: key, since, proposesAdoption }) =>
    proposesAdoption ? { kind: 'adopt', key, since: since! } : { kind, key },
  );
}

function questionsOfLive(node: Node, claim: StoredClaim): KeyQuestion[] {
  const { versions, wills } = node.settle(claim);
  const elsewhere = node.dated.filter(({ backupId, ownerKey }) =>
    node.findItem(backupId)?.record.commits.some(({ by }) => by === ownerKey),
  );
  return questionsOnItems(claim.recordOn([]), [...versions, ...wills], elsewhere);
}

const questionsOfEnded = (node: Node, { claim, releases }: StoredClaim): KeyQuestion[] =>
  releases.length > 0 ? [] : questionsOnUnusedReports(node.dated.filter(({ claimId }) => claimId === claim.id));

export function formOf(node: Node, stored: StoredClaim, key: string, since: number): Form {
  const { claim } = stored;
  const { claimIds } = rules.viewerOf(stored.recordOn([]));
  const permissions = node.dated.filter((each) => rules.isStanding(each) && claimIds.includes(each.claimId!));
  const shown = node.items.filter((item) => item.listUnder(claim.names).length > 0);
  const { versions, wills } = node.settle(stored);
  const copies = [...versions, ...wills].flatMap(({ record }) => [...rules.copiesOf(record).keys()]);
  const all = shown
    .flatMap(({ record }) => [...record.policies, ...record.deletions])
    .filter((act) => !copies.some((id) => 'id' in act && act.id === id))
    .map((act) => {
      const { by, backupId, receivedAt: at } = act;
      const what = 'body' in act ? { conditions: { named: peopleIn(act) } } : { kind: 'deletion', conditions: null };
      const isVoid =
        rules.voidFrom(
          { reports: [], permissions: permissions.filter((each) => each.backupId === backupId) },
          by,
          at,
        ) !== null;
      return { by, backupId, at, notBefore: at, notAfter: at, isVoid, ...what };
    });
  const history = { acts: all.filter(({ by }) => by === key), otherKeys: all.filter(({ by }) => by !== key) };
  return {
    asksForFormerNames: node.items.some(
      (item) =>
        !shown.includes(item) &&
        item.record.ownerKey === key &&
        item.record.versions.some(({ madeBy }) => madeBy === key),
    ),
    effects: new Map(heirsAtDate(history, since).map((each) => [each.backupId, each as Effect])),
  };
}

/** Signs for each item that the key holds, has vetoed or has set conditions for, as far as the node allows the date. */
export function override(node: Node, claim: StoredClaim, ownerKey: string, since: number): boolean {
  const { versions, wills } = node.settle(claim);
  const listed = [...versions, ...wills].filter((each) => {
    const { record, vetoedBy, overrides } = each;
    const keys = [
      record.ownerKey,
      ...vetoedBy,
      ...record.policies.map(({ by }) => by),
      ...overrides.map((one) => one.ownerKey),
    ];
    const date = rules.overrideDate(since, { ownerKey, overrides, death: claim.death }, node.now);
    return keys.includes(ownerKey) && date.allowed;
  });
  const beyond = [...versions, ...wills].filter((each) => rules.isBeyondOverride(each, since));
  const ids = new Set(listed.map(({ backupId }) => backupId));
  for (const { backupId } of beyond) ids.delete(backupId);
  for (const backupId of ids) claim.override(backupId, ownerKey, since, node.now);
  node.deriveOverrides();
  return ids.size > 0;
}

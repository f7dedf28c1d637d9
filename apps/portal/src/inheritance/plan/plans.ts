/** Derives inheritance plans from the policies of the owner's backups (docs/adr/claims.md). */
import { type FetchedPolicy, mayHaveSameOwner, type OwnPolicy } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { LIMITS, normalizeIdentity, type IdentityInput } from '@wardkeep/protocol/internal';
import { draftOf, type ExecutorDraft, unreadableExecutors } from './family-draft.js';

export interface PlanItem {
  readonly backup: BackupOverview;
  readonly policy: OwnPolicy & Pick<FetchedPolicy, 'pending'>;
}

/** One owner's backups that go to the same people through the same guardians, and so share a secret phrase. */
export interface InheritancePlan {
  readonly federation: FederationView;
  readonly unlock: 'phrase' | 'quorum';
  /** Empty if anyone with the secret phrase may claim, or if the owner has removed every heir. */
  readonly people: readonly ExecutorDraft[];
  /** Oldest first, but those with a side key last: a new item copies the first one's details. */
  readonly items: readonly [PlanItem, ...PlanItem[]];
}

const unlockOf = ({ backup }: PlanItem): InheritancePlan['unlock'] =>
  backup.heirs?.unlock === 'quorum' ? 'quorum' : 'phrase';

/** Equal for all spellings of one person. */
export const personKey = (identity: IdentityInput, now: number): string => normalizeIdentity(identity, now).canonical;

/** Compares people by name, because each policy has its own digests. A backup that names nobody is a plan by itself. */
function planKey(item: PlanItem, now: number): string {
  const { backup, policy } = item;
  const people = [
    ...draftOf(policy).executors.map(({ identity }) => personKey(identity, now)),
    ...unreadableExecutors(policy).map(({ digest }) => digest),
  ];
  return people.length === 0 ? backup.backupId : JSON.stringify([backup.federationId, unlockOf(item), people.sort()]);
}

/** Whether a backup belongs in a plan: it has an inheritance path, is surely hers, and she has not deleted it. */
export const isInherited = ({ heirs, endsAt, doubt }: BackupOverview): boolean =>
  heirs !== null && endsAt === null && doubt === undefined;

export type OwnerNames = Pick<BackupOverview, 'identity' | 'newIdentity'>;

/** False for the plan of someone else who shares the device. */
export const mayBelongTo = ({ items }: Pick<InheritancePlan, 'items'>, owner: OwnerNames, now: number): boolean =>
  items.every(({ backup }) => backup.identity === undefined) ||
  items.some(({ backup }) => backup.identity !== undefined && mayHaveSameOwner(backup, owner, now));

export function plansOf(
  items: readonly PlanItem[],
  federations: readonly FederationView[],
  now: number,
): readonly InheritancePlan[] {
  const groups: { key: string; items: [PlanItem, ...PlanItem[]] }[] = [];
  const sideOf = ({ backup }: PlanItem): number => (backup.hasSideKey ? 1 : 0);
  for (const item of items.toSorted((a, b) => sideOf(a) - sideOf(b) || a.backup.committedAt - b.backup.committedAt)) {
    const key = planKey(item, now);
    const group = groups.find((each) => each.key === key && mayBelongTo(each, item.backup, now));
    if (group === undefined) groups.push({ key, items: [item] });
    else group.items.push(item);
  }
  return groups.flatMap(({ items: group }) => {
    const [first] = group;
    const federation = federations.find(({ federationId }) => federationId === first.backup.federationId);
    if (federation === undefined) return [];
    return { federation, unlock: unlockOf(first), people: draftOf(first.policy).executors, items: group };
  });
}

/** Routes name a plan by any of its backups. */
export const idOf = ({ items: [first] }: InheritancePlan): BackupOverview['backupId'] => first.backup.backupId;

export const backupIdsOf = ({ items }: InheritancePlan): readonly BackupOverview['backupId'][] =>
  items.map(({ backup }) => backup.backupId);

export const findPlan = (plans: readonly InheritancePlan[], backupId: string | undefined): InheritancePlan | null =>
  plans.find(({ items }) => items.some(({ backup }) => backup.backupId === backupId)) ?? null;

/** Whether another item can name the same people. That needs their names, which only the plan's content has. */
export const canGrow = ({ people, items: [first] }: InheritancePlan): boolean =>
  people.length > 0 && unreadableExecutors(first.policy).length === 0;

/** The waiting period that guardians enforce, with their default and minimum. */
export function waitingSecondsOf(
  policy: Pick<OwnPolicy, 'paths'> | null,
  { policies }: Pick<FederationView, 'policies'>,
  unlock: InheritancePlan['unlock'],
): number {
  const asked = policy?.paths.inheritance?.waitingSeconds ?? policies.inheritanceWaitingSeconds;
  const floor = unlock === 'quorum' ? LIMITS.shortestQuorumWaitingSeconds : LIMITS.shortestWaitingSeconds;
  return policies.trial === true ? asked : Math.max(asked, floor);
}

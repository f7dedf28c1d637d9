/** Decides which letters to print, and what each must say. */
import type { FederationView } from '@wardkeep/client/browser';
import { type HeirPaper, type IdentityInput, LIMITS } from '@wardkeep/protocol/internal';
import { groupByOwner } from '../../kit/owner-names.js';
import { dayOf } from './days.js';
import { draftOf, namesNobody } from './family-draft.js';
import { type InheritancePlan, personKey, type PlanItem } from './plans.js';

/** One beneficiary's letter. It covers everything that one claim can ask for. */
export interface Letter {
  readonly key: string;
  readonly federation: FederationView;
  /** Null for anyone with the secret phrase. */
  readonly beneficiary: IdentityInput | null;
  readonly owner: IdentityInput | null;
  readonly items: readonly PlanItem[];
}

/** A person who is in several plans with the same guardians gets one letter. */
export function lettersOf(
  plans: readonly InheritancePlan[],
  findOwner: (backupId: string) => IdentityInput | null,
  now: number,
): readonly Letter[] {
  const byPerson = new Map<string, Omit<Letter, 'owner'>>();
  for (const { federation, people, items } of plans) {
    if (namesNobody(items[0].policy)) continue;
    for (const beneficiary of people.length === 0 ? [null] : people.map(({ identity }) => identity)) {
      const key = `${federation.federationId} ${beneficiary === null ? '' : personKey(beneficiary, now)}`;
      const letter = byPerson.get(key) ?? { key, federation, beneficiary, items: [] };
      byPerson.set(key, { ...letter, items: [...letter.items, ...items] });
    }
  }
  return [...byPerson.values()].flatMap((letter) =>
    groupByOwner(letter.items, ({ backup }) => findOwner(backup.backupId), now).map((group, at) => ({
      ...letter,
      ...group,
      key: `${letter.key} ${String(at)}`,
    })),
  );
}

export interface LetterFacts {
  /** Documents that any of the items requires. */
  readonly bring: readonly ('death' | 'identity' | HeirPaper)[];
  /** The shortest wait of any item. */
  readonly waitingSeconds: number;
  /** The most beneficiaries that any item requires. */
  readonly together: number;
  /** The latest day before which an item stays closed, as `YYYY-MM-DD`; empty if none lies ahead. */
  readonly notBefore: string;
  readonly needsPhrase: boolean;
}

/** The effective rules for some items, with the minimums that guardians enforce. */
export function letterFacts(
  items: readonly PlanItem[],
  { policies }: Pick<FederationView, 'policies'>,
  now: number,
): LetterFacts {
  const rules = items.map(({ backup, policy }) => {
    const { papers, together, waitingSeconds } = draftOf(policy);
    const needsPhrase = backup.heirs?.unlock !== 'quorum';
    const floor = needsPhrase ? LIMITS.shortestWaitingSeconds : LIMITS.shortestQuorumWaitingSeconds;
    const asked = waitingSeconds ?? policies.inheritanceWaitingSeconds;
    return { papers, together, needsPhrase, waiting: policies.trial === true ? asked : Math.max(asked, floor) };
  });
  const notBefore = Math.max(...items.map(({ policy }) => policy.paths.inheritance?.notBefore ?? now));
  return {
    bring: ['death', 'identity', ...new Set(rules.flatMap(({ papers }) => papers))],
    waitingSeconds: Math.min(...rules.map(({ waiting }) => waiting)),
    together: Math.max(...rules.map(({ together }) => together)),
    notBefore: notBefore > now ? dayOf(notBefore) : '',
    needsPhrase: rules.some(({ needsPhrase }) => needsPhrase),
  };
}

const latest = (times: readonly number[]): number | null => (times.length === 0 ? null : Math.max(...times));

/** From when a claim counts a newly named heir for all of these items; null if it does already. */
export const countsFrom = (items: readonly PlanItem[], heir: IdentityInput, now: number): number | null =>
  latest(
    items.flatMap(({ policy }) => {
      const { digest } =
        draftOf(policy).executors.find(({ identity }) => personKey(identity, now) === personKey(heir, now)) ?? {};
      return policy.pending?.heirs.find((each) => each.digest === digest)?.from ?? [];
    }),
  );

/** Until when a new claim must also meet conditions that the owner has loosened; null if it need not. */
export const stricterUntil = (items: readonly PlanItem[]): number | null =>
  latest(items.flatMap(({ policy }) => policy.pending?.looserFrom ?? []));

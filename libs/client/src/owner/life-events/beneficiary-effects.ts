/** Says what a new list of beneficiaries does, and when (docs/protocol/inheritance.md). */
import { asksNamed, identityInputOf, LIMITS, type IdentityInput } from '@wardkeep/protocol/internal';
import type { OwnPolicy } from '../read-policy.js';
import { isAmong } from './same-person.js';

/** An item that is left to someone. */
export interface LeftItem {
  readonly label: string;
  readonly committedAt: number;
  readonly policy: OwnPolicy;
  readonly hasPhrase: boolean;
}

/** A version that this device has not finished. If its commit is signed, guardians may have it all the same. */
export interface UnfinishedItem {
  readonly label: string;
  readonly beneficiaries?: readonly IdentityInput[] | undefined;
}

/** The consequences of a change of beneficiaries. */
export interface BeneficiaryEffects {
  /** They stop counting at once, also in open claims. */
  readonly removed: readonly IdentityInput[];
  readonly added: readonly IdentityInput[];
  /** Claims opened from then on count the added people, in milliseconds since 1970; null if there is nothing to wait for. */
  readonly addedFrom: number | null;
  /** Too few beneficiaries can claim until `addedFrom`. */
  readonly hasGap: boolean;
  /** A removed person may know the secret phrase, which only a renewal replaces. */
  readonly suggestsNewPhrase: boolean;
  /** Labels of other items that still name a removed person, including unfinished ones. */
  readonly stillNamedIn: readonly string[];
  /** Labels of other items that an added person inherits. Their phrase may not open the changed items. */
  readonly otherPhraseIn: readonly string[];
}

const DELAY_MS = LIMITS.looserInheritanceSeconds * 1000;

const namedIn = ({ paths }: OwnPolicy) => paths.inheritance?.executors ?? [];

const isRestricted = ({ paths }: OwnPolicy): boolean => paths.inheritance !== undefined && asksNamed(paths.inheritance);

/** The beneficiaries whose names this device can read. */
export const beneficiariesOf = (policy: OwnPolicy): IdentityInput[] =>
  (policy.plan?.executors ?? [])
    .filter(({ digest }) => namedIn(policy).some((each) => each.digest === digest))
    .map(({ identity }) => identityInputOf(identity));

/** Naming someone in place of anyone is stricter, but a list that the present policy replaced may still apply. */
function countsFrom({ policy, committedAt }: LeftItem, now: number): number {
  if (isRestricted(policy)) return now + DELAY_MS;
  return policy.number === 1 ? now : Math.max(policy.issuedAt, committedAt) + DELAY_MS;
}

/**
 * @param changed - the items that get the list
 * @param wanted - beneficiaries whose names this device cannot read stay as well
 * @param others - the remaining items
 * @param unfinished - pending versions, except those of the changed items
 */
export function beneficiaryEffects(
  changed: readonly LeftItem[],
  wanted: { readonly people: readonly IdentityInput[]; readonly together: number },
  others: readonly LeftItem[],
  now: number,
  unfinished: readonly UnfinishedItem[] = [],
): BeneficiaryEffects {
  const { people, together } = wanted;
  const naming = (items: readonly LeftItem[], some: readonly IdentityInput[]): string[] =>
    items
      .filter(({ policy }) => some.some((person) => isAmong(beneficiariesOf(policy), person, now)))
      .map(({ label }) => label);
  const stayingIn = (policy: OwnPolicy): number =>
    namedIn(policy).length - beneficiariesOf(policy).filter((person) => !isAmong(people, person, now)).length;
  const removed = changed
    .flatMap(({ policy }) => beneficiariesOf(policy))
    .filter((person, at, all) => !isAmong([...people, ...all.slice(0, at)], person, now));
  const added = people.filter((person) => naming(changed, [person]).length < changed.length);
  const from = added.length === 0 ? now : Math.max(...changed.map((item) => countsFrom(item, now)));
  const hasPhrase = changed.some((item) => item.hasPhrase);
  const isShort = ({ policy }: LeftItem): boolean =>
    isRestricted(policy) && stayingIn(policy) < Math.max(together, policy.paths.inheritance?.together ?? 1);
  const pending = unfinished.filter(({ beneficiaries = [] }) =>
    removed.some((person) => isAmong(beneficiaries, person, now)),
  );
  return {
    removed,
    added,
    addedFrom: from > now ? from : null,
    hasGap: from > now && changed.some(isShort),
    suggestsNewPhrase: hasPhrase && removed.length > 0,
    stillNamedIn: [...new Set([...naming(others, removed), ...pending.map(({ label }) => label)])],
    otherPhraseIn: naming(
      others.filter((item) => hasPhrase && item.hasPhrase),
      added,
    ),
  };
}

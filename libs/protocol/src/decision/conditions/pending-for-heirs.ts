/** Tells an owner which of her changes for heirs are not in force yet (docs/protocol/inheritance.md). */
import { LIMITS } from '../../limits.js';
import { addSeconds } from '../../times.js';
import { type KnownPolicy, replacesFrom } from './applicable-policies.js';
import { heirsTerms, type HeirsTerms } from './heirs-terms.js';

/** Each time is the earliest at which a claim must be opened to gain from the change, in milliseconds since 1970. */
export interface PendingForHeirs {
  /** The named heirs who do not count yet. */
  readonly heirs: { readonly digest: string; readonly from: number }[];
  /** The end of any other condition that she has loosened; null if there is none. */
  readonly looserFrom: number | null;
}

const conditionsIn = ({ named: _, papers, ...others }: HeirsTerms): string =>
  JSON.stringify([others, papers.toSorted()]);

/**
 * Asks {@link heirsTerms} about a claim that opens now, and at the end of each running delay, so that what the owner is
 * told is what guardians enforce (promises 1 and 10).
 */
export function pendingForHeirs(
  policies: readonly KnownPolicy[],
  rules: Parameters<typeof heirsTerms>[1],
  now: number,
): PendingForHeirs {
  const ends = policies
    .flatMap((policy) => addSeconds(replacesFrom(policy), LIMITS.looserInheritanceSeconds) ?? [])
    .filter((end) => end > now)
    .sort((a, b) => a - b);
  const steps = [now, ...ends].map((at) => ({ at, terms: heirsTerms(policies, rules, at) }));
  const final = heirsTerms(policies, rules, ends.at(-1) ?? now);
  const startOf = (holds: (terms: HeirsTerms) => boolean): number | null => {
    const { at = now } = steps.find(({ terms }) => holds(terms)) ?? {};
    return at > now ? at : null;
  };
  return {
    heirs: final.named.flatMap(({ digest }) => {
      const from = startOf(({ named }) => named.some((each) => each.digest === digest));
      return from === null ? [] : [{ digest, from }];
    }),
    looserFrom: startOf((terms) => conditionsIn(terms) === conditionsIn(final)),
  };
}

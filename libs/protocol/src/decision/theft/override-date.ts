/** The date that a guardian may sign in an override. Times are milliseconds since 1970. */
import type { DeathProof } from '../../statements/claims.js';
import { compareTimes, earliest } from '../../times.js';
import { rejection, type Verdict } from '../../verdict.js';
import { isDated, type KeyOverride } from './overrides.js';

/** A day of death has no time zone, and can begin this long before it does in UTC. */
export const EARLIEST_ZONE_MS = 14 * 3_600_000;

/**
 * Of the standing overrides that reach an item, those whose key and date heirs may adopt, earliest date first. Only she can
 * date a theft in her lifetime. Whoever has her key could otherwise rename her item, and report the key as his own.
 */
export const adoptableOverrides = (overrides: readonly KeyOverride[]): KeyOverride[] =>
  overrides
    .filter((each) => each.kind === 'recovery' && isDated(each) && each.isUnderOtherName !== true)
    .sort((a, b) => compareTimes(a.since, b.since));

interface DatingFacts {
  readonly ownerKey: string;
  /** The item's standing overrides. */
  readonly overrides: readonly KeyOverride[];
  /** From `findAgreedLoss`. */
  readonly lostAt?: number | null;
  /** From the guardian's approval; undefined in a recovery. */
  readonly death: Pick<DeathProof, 'date'> | undefined;
}

/**
 * The owner can give any date in the past. Heirs cannot undo what she did in her lifetime (promise 1), so their date is not
 * before her death, unless a recovery under one of her names has reported the theft or recorded the loss.
 *
 * @param asked - required in a recovery; for heirs it defaults to the day of death
 */
export function overrideDate(
  asked: number | undefined,
  { ownerKey, overrides, lostAt, death }: DatingFacts,
  now: number,
): Verdict<'SINCE_INVALID', { readonly since: number }> {
  const overridesOfKey = adoptableOverrides(overrides).filter((each) => each.ownerKey === ownerKey);
  const stolenAt = earliest(lostAt, ...overridesOfKey.map(({ since }) => since));
  const diedAt = death && Date.parse(death.date);
  const since = asked ?? diedAt;
  if (since === undefined || since < 0)
    return rejection('SINCE_INVALID', 'give the date from which someone else could have used the key');
  if (since > now) return rejection('SINCE_INVALID', 'the date of the compromise must not be in the future');
  if (diedAt !== undefined && since < earliest(diedAt - EARLIEST_ZONE_MS, stolenAt))
    return rejection(
      'SINCE_INVALID',
      'the date of the compromise must not be before the death, or a theft that the owner reported',
    );
  return { allowed: true, since };
}

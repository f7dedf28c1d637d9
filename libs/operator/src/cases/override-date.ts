/**
 * Turns the day that a claimant names into the instant that an override signs. A day alone is not enough: the owner may have
 * changed her beneficiary in the morning and lost her phone at night, in another time zone than her guardians'.
 * Times are milliseconds since 1970.
 */
import { earliest, EARLIEST_ZONE_MS, latest } from '@wardkeep/protocol/internal';

const HOUR = 3_600_000;
/** A calendar day starts 14 hours before UTC in the easternmost time zone, and ends 12 hours after it in the westernmost. */
const DAY_ANYWHERE = { from: -EARLIEST_ZONE_MS, to: 36 * HOUR } as const;
/** Each guardian compares the date with its own time of acceptance, so the date keeps this distance from acts where it can. */
const MARGIN = HOUR;

/** Guardians accepted the act between `notBefore` and `notAfter`, probably at `at`. */
interface TimedAct {
  readonly at: number;
  readonly notBefore: number;
  readonly notAfter: number;
}

/**
 * What an override's date makes of an act. It is `unsure` if this node learnt of the act too late to tell.
 *
 * @param since - null for an override without a date
 */
export function effectOfDate(act: TimedAct, since: number | null): 'stands' | 'unsure' | 'void' {
  if (since === null || act.notBefore > since) return 'void';
  return act.notAfter > since ? 'unsure' : 'stands';
}

/** An instant, and the acts of its day on either side of it. */
export interface DateChoice<Act> {
  readonly since: number;
  readonly lastOwn: Act | null;
  readonly firstVoid: Act | null;
}

/**
 * Lists the meanings of "since that day", earliest first. There is one if the key did nothing on that day in any time zone,
 * and none if the day is outside the bounds. Of several, the guardian must choose.
 *
 * @param day - YYYY-MM-DD, and when it starts in the guardian's time zone
 * @param history - the key's acts, oldest first, and the bounds of the date
 */
export function dateChoices<Act extends TimedAct>(
  day: { readonly date: string; readonly startsAt: number },
  history: { readonly acts: readonly Act[]; readonly earliestSince: number | null; readonly now: number },
): DateChoice<Act>[] {
  const from = latest(Date.parse(day.date) + DAY_ANYWHERE.from, history.earliestSince, 0);
  const to = earliest(Date.parse(day.date) + DAY_ANYWHERE.to, history.now);
  if (Number.isNaN(from) || from > to) return [];
  const acts = history.acts.filter(({ at }) => at > from && at <= to);
  return [...acts, null].flatMap((firstVoid, index) => {
    const lastOwn = acts[index - 1] ?? null;
    const certain = { from: lastOwn?.notAfter ?? from, to: firstVoid === null ? to : firstVoid.notBefore - 1 };
    const probable = { from: lastOwn?.at ?? from, to: firstVoid === null ? to : firstVoid.at - 1 };
    const gap = [certain, probable].find((each) => each.from <= each.to);
    if (gap === undefined) return [];
    const margin = Math.min(MARGIN, Math.floor((gap.to - gap.from) / 2));
    const first = lastOwn === null ? gap.from : gap.from + margin;
    return [{ since: earliest(latest(day.startsAt, first), gap.to - margin), lastOwn, firstVoid }];
  });
}

/** Vetoes and check-ins count for all of an owner's items. Other acts bear only on an override of their own item. */
export const actsOnItems = <Act extends { readonly kind: string; readonly backupId: string }>(
  acts: readonly Act[],
  backupIds: readonly string[],
): Act[] =>
  acts.filter(
    ({ kind, backupId }) => ['veto', 'other-veto', 'check-in'].includes(kind) || backupIds.includes(backupId),
  );

/** Signs that a date is wrong: it leaves the claim vetoed or an item renamed, changes nothing, or voids even an enrolment. */
export function doubtsAboutDate(acts: readonly (TimedAct & { readonly kind: string })[], since: number) {
  const voided = acts.filter((act) => effectOfDate(act, since) === 'void');
  return [
    ...(acts.some((act) => act.kind === 'veto' && !voided.includes(act)) ? (['vetoStands'] as const) : []),
    ...(acts.some((act) => act.kind === 'renaming' && !voided.includes(act)) ? (['renamingStands'] as const) : []),
    ...(voided.length === 0 ? (['voidsNothing'] as const) : []),
    ...(voided.some(({ kind }) => kind === 'enrolment') ? (['voidsEnrolment'] as const) : []),
  ];
}

/**
 * The acts that count again if an override's date moves.
 *
 * @param later - the new date; null to revoke the override
 */
export const freedActs = <Act extends TimedAct>(
  acts: readonly Act[],
  since: number | null,
  later: number | null,
): Act[] =>
  acts.filter(
    (act) => effectOfDate(act, since) !== 'stands' && (later === null || effectOfDate(act, later) !== 'void'),
  );

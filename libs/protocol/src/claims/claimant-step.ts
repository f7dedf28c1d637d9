/** Decides which step of a claim to report to its claimant by mail (docs/protocol/claims.md). */
import { LIMITS } from '../limits.js';
import type { WillStatus } from '../decision/will-status.js';
import type { VoidingCause } from '../decision/votes/cutoff.js';
import { CLAIMANT_ENDINGS, type ClaimantEvent } from './claimant-events.js';
import type { ClaimantFacts } from './claimant-facts.js';

/** The one step that describes a claim now. */
export interface ClaimantStep {
  readonly event: ClaimantEvent;
  /** The same on every node. Each key is mailed once, and a claim has a bounded number of them. */
  readonly key: string;
  /** Whether it ends the claim, and so is worth a mail only to someone who had earlier ones. */
  readonly isEnding: boolean;
  /** Set if a dispute has `stopped` the claim. It then goes on at `date`, or needs an override if that is null. */
  readonly isDisputed?: true;
  /** Set if nothing that is `ready` needs words. */
  readonly isWordless?: true;
  /** Set if the mail must add that guardians could still match a further backup. */
  readonly hasUnmatched?: true;
  /** As in {@link ClaimantFacts}, if the mail must add it. */
  readonly claimAgainAt?: number;
  /** Why the approvals were `voided`. */
  readonly cause?: VoidingCause;
  /** Set if the wait is yet to be `restarted`. The claimant is then told whom she is waiting for. */
  readonly isDateUnknown?: true;
  /** The end of the wait or the expiry, in milliseconds since 1970. */
  readonly date: number | null;
  /** Approvals given and needed, or items ready and certified. */
  readonly count: number;
  readonly total: number;
}

/** How often one event can repeat, for further items, holds or versions. */
const MAX_REPEATS = 3;
const LAST_WEEK_MS = LIMITS.lastNoticeSeconds * 1000;

const MISSING: ReadonlyMap<string | null, ClaimantEvent> = new Map([
  ['EVIDENCE_MISSING', 'missing-documents'],
  ['DEATH_UNCHECKED', 'missing-death-check'],
  ['EXECUTOR_NOT_NAMED', 'missing-name'],
  ['JOINS_TOO_FEW', 'missing-heirs'],
  ['NOT_APPROVED', 'missing-approvals'],
]);

/** The steps whose date follows from the end of a backup's wait, and from that of any wait. */
const DATED_BY_BACKUP: readonly ClaimantEvent[] = ['waiting', 'paused', 'extended', 'renewed', 'ready', 'expiring'];
const DATED_BY_WAIT: readonly ClaimantEvent[] = [...DATED_BY_BACKUP, 'will-waiting', 'will-ready', 'will-expiring'];

type StepDetails = Partial<Pick<ClaimantStep, 'date' | 'count' | 'total'>> & { readonly repeat?: number };

function step(event: ClaimantEvent, { repeat, ...details }: StepDetails = {}): ClaimantStep {
  const key = repeat === undefined ? event : `${event}/${String(Math.min(repeat, MAX_REPEATS))}`;
  return {
    event,
    key,
    isEnding: CLAIMANT_ENDINGS.some((each) => each === event),
    date: null,
    count: 0,
    total: 0,
    ...details,
  };
}

/**
 * Finds the step that describes a claim now. Earlier steps are never returned, so a node that was off or has just been
 * upgraded sends at most one mail.
 *
 * @returns null before admission, because anyone can open a claim with any address, and once everything is opened
 */
export function findClaimantStep(facts: ClaimantFacts, now: number): ClaimantStep | null {
  const usual = findUsualStep(facts, now);
  const found = usual && withNotes(usual, facts);
  return found && afterRestart(afterVoiding(afterRenewal(afterObjection(found, facts), facts), facts), facts);
}

/** What she can open does not hide what else she could get (promise 7). */
function withNotes(found: ClaimantStep, { hasUnmatched, claimAgainAt = null, items }: ClaimantFacts): ClaimantStep {
  if (found.isEnding) return found;
  const isWordless = found.event === 'ready' && items.every((item) => item.isOpened || item.isWordless === true);
  return {
    ...found,
    ...(isWordless && { isWordless }),
    ...(hasUnmatched === true && found.event !== 'missing-match' && { hasUnmatched }),
    ...(claimAgainAt !== null && { claimAgainAt }),
  };
}

/** A pause outdates the dates in earlier mail, so those steps are sent once more, and a wait's mail says why (promise 10). */
function afterObjection(found: ClaimantStep, { wasPaused = false, holds }: ClaimantFacts): ClaimantStep {
  if (!wasPaused || !DATED_BY_WAIT.includes(found.event)) return found;
  if (found.event !== 'waiting' && found.event !== 'extended') return { ...found, key: `${found.key}/paused` };
  const { key } = step('paused', { repeat: holds });
  return { ...found, event: 'paused', key: found.key.endsWith('/longer') ? `${key}/longer` : key };
}

/** A new version outdates the dates in earlier mail, and may close a backup that was ready (promise 10). */
function afterRenewal(found: ClaimantStep, { items }: ClaimantFacts): ClaimantStep {
  const count = items.reduce((sum, { renewals = 0 }) => sum + renewals, 0);
  if (count === 0 || !DATED_BY_BACKUP.includes(found.event)) return found;
  const isWait = found.event === 'waiting' || found.event === 'extended';
  const isCause = isWait && items.some(({ opensAt, renewals = 0 }) => renewals > 0 && opensAt === found.date);
  const key = `${found.key}/new/${String(Math.min(count, MAX_REPEATS))}`;
  return { ...found, event: isCause ? 'renewed' : found.event, key };
}

/** A claim that has lost its approvals goes through its steps again, and the first one says why (promise 7). */
function afterVoiding(found: ClaimantStep, facts: ClaimantFacts): ClaimantStep {
  const { voidings = [], voidedBy: cause, status, isApproved, approvalsNeeded: total, expiresAt: date } = facts;
  if (found.isEnding || (status === 'released' && !isApproved)) return found;
  const isFirst = cause !== undefined && ['admitted', 'approved', 'missing-approvals'].includes(found.key);
  // A lower quorum leaves every running wait alone, so it repeats no later step.
  const last = voidings.findLast((each) => isFirst || each.cause !== 'lower-quorum');
  if (last === undefined) return found;
  const key = `${found.key}/${last.cause}/${String(last.cause === 'restart' ? last.since.at : last.since.epoch)}`;
  return isFirst ? { ...step('voided', { total, date }), key, cause } : { ...found, key };
}

function afterRestart(found: ClaimantStep, facts: ClaimantFacts): ClaimantStep | null {
  if (facts.isDateUnknown === true && DATED_BY_WAIT.includes(found.event))
    return { ...step('restarted'), key: 'undated', isDateUnknown: true };
  if (found.date === null || !facts.isApproved || facts.afterRestore === undefined) return found;
  if (facts.afterRestore === 'paused') return null;
  // The dates of earlier mail no longer hold, so each step that has one is sent again.
  const isWait =
    ['waiting', 'paused', 'renewed'].includes(found.event) || (found.event === 'extended' && facts.kind === 'recovery');
  // Operators restart all waits one after another, so only the day is likely to be the same on every node.
  const day = String(Math.floor(facts.afterRestore / 86_400_000));
  return { ...found, event: isWait ? 'restarted' : found.event, key: `${found.key}/afresh/${day}` };
}

function findUsualStep(facts: ClaimantFacts, now: number): ClaimantStep | null {
  const { status, items } = facts;
  if (!facts.isAdmitted) return null;
  const hasOpened = status === 'released' || items.some(({ isOpened }) => isOpened);
  if (status === 'rejected' || status === 'withdrawn' || status === 'expired') return hasOpened ? null : step(status);
  if (!facts.isApproved) return findUndecidedStep(facts, now) ?? approvalStep(facts);
  // A backup that she cannot open, or a stranger's, must not hide the mail that tells her to fetch her will.
  const deadline = findWillDeadlineStep(facts, now);
  // A released recovery keeps its status when it expires.
  if (deadline !== null || (facts.kind === 'recovery' && now > facts.expiresAt)) return deadline;
  return findApprovedStep(facts, hasOpened, now);
}

function findApprovedStep(facts: ClaimantFacts, hasOpened: boolean, now: number): ClaimantStep | null {
  const { status, items } = facts;
  const certified = findCertifiedStep(facts, now) ?? findDisputeStep(facts) ?? findWillStep(facts);
  if (certified !== null || hasOpened) return certified;
  if (status === 'vetoed' || items.some(({ missing }) => missing === 'CLAIM_VETOED')) return step('stopped');
  if (items.some(({ missing }) => missing === 'CLAIM_EXPIRED')) return step('expired');
  if (facts.needsNewClaim === true) return step('older');
  if (facts.isDeclined === true) return step('missing-name');
  return findUndecidedStep(facts, now) ?? uncertifiedStep(facts, now);
}

/** A dispute does not end the claim. The claimant gets one mail that asks for an override, and one with its date. */
function findDisputeStep({ dispute }: ClaimantFacts): ClaimantStep | null {
  if (dispute === undefined) return null;
  const key = dispute.endsAt === null ? 'disputed' : 'overridden';
  return { ...step('stopped', { date: dispute.endsAt }), key, isEnding: false, isDisputed: true };
}

/** Wills that are ready together share each mail. An expiry is the current step for a week, since other items may follow. */
function findWillDeadlineStep(
  { wills = [], expiresAt: claimExpiresAt }: ClaimantFacts,
  now: number,
): ClaimantStep | null {
  const withStatus = (wanted: WillStatus) => wills.filter(({ isLinked, status }) => isLinked && status === wanted);
  const ready = withStatus('ready').map(({ expiresAt }) => expiresAt ?? claimExpiresAt);
  const expired = withStatus('expired').flatMap(({ expiresAt }) => expiresAt ?? []);
  const date = ready.length > 0 ? Math.min(...ready) : Math.max(...expired);
  if (now > date + LAST_WEEK_MS) return null;
  // Only a will that moved before this one was ready, or expired before its last week, calls for another mail.
  const moved = withStatus('taken-over').filter(({ expiresAt = 0 }) => expiresAt < date);
  const repeat = moved.length + expired.filter((at) => at < date - LAST_WEEK_MS).length;
  if (ready.length === 0) return step('will-expired', { repeat, date });
  return step(now < date - LAST_WEEK_MS ? 'will-ready' : 'will-expiring', { repeat, date });
}

function findWillStep({ wills = [], items }: ClaimantFacts): ClaimantStep | null {
  const linked = wills.filter(({ isLinked }) => isLinked);
  const withStatus = (...statuses: WillStatus[]) => linked.filter(({ status }) => statuses.includes(status));
  const repeat = withStatus('taken-over', 'expired').length;
  const ends = withStatus('waiting').flatMap(({ readyAt }) => readyAt ?? []);
  if (ends.length > 0) return step('will-waiting', { repeat, date: Math.min(...ends) });
  // If she has backups, a will that nothing ties to her may well be a stranger's.
  const claimantWills = items.length === 0 && linked.length === 0 ? wills : linked;
  if (claimantWills.some(({ status }) => status === 'needs-meeting' || status === 'needs-approvals'))
    return step('will-meeting');
  return claimantWills.some(({ status }) => status === 'vetoed' || status === 'deleted') ? step('will-stopped') : null;
}

function findUndecidedStep({ expiresAt }: ClaimantFacts, now: number): ClaimantStep | null {
  return now >= expiresAt - LAST_WEEK_MS ? step('undecided', { date: expiresAt }) : null;
}

/** Approvals below q ask nothing new of the claimant, so they share the admission's key: one mail covers them all. */
function approvalStep({ approvals: count, approvalsNeeded: total, expiresAt: date }: ClaimantFacts): ClaimantStep {
  if (count === 0) return step('admitted', { total, date });
  return { ...step('approval', { count, total, date }), key: 'admitted' };
}

function uncertifiedStep(facts: ClaimantFacts, now: number): ClaimantStep {
  const { items, delayEndsAt, hasUnmatched, isGone, expiresAt } = facts;
  const [missing] = items.flatMap((item) => MISSING.get(item.missing) ?? []);
  if (missing !== undefined) return step(missing);
  if (hasUnmatched === true) return step('missing-match', { date: expiresAt });
  if (delayEndsAt === null) return step('approved');
  return now < delayEndsAt && isGone !== true ? step('waiting', { date: delayEndsAt }) : step('missing-backup');
}

/** A hold or a bounce outdates earlier mail, so `extended` and `ready` get new keys even if they were sent before. */
function findCertifiedStep(facts: ClaimantFacts, now: number): ClaimantStep | null {
  const isLengthened = facts.items.some(({ opensAtBeforeBounce }) => opensAtBeforeBounce !== undefined);
  const found = findWaitingStep(facts, isLengthened, now);
  if (found === null || found.event === 'expiring') return found;
  const held = found.event === 'ready' && facts.holds > 0 ? `/held/${String(Math.min(facts.holds, MAX_REPEATS))}` : '';
  return { ...found, key: `${found.key}${held}${isLengthened ? '/longer' : ''}` };
}

function findWaitingStep(facts: ClaimantFacts, isLengthened: boolean, now: number): ClaimantStep | null {
  const { kind, items, holds, hasOverride } = facts;
  const certified = items.flatMap(({ opensAt, ...item }) =>
    opensAt === null || item.missing === 'CLAIM_VETOED' || item.missing === 'CLAIM_EXPIRED'
      ? []
      : [{ ...item, opensAt }],
  );
  const total = certified.length;
  // Keys count expired items too. Otherwise an expiry would repeat `waiting`, and suppress the next item's `ready`.
  const expired = items.filter(({ opensAt, missing }) => opensAt !== null && missing === 'CLAIM_EXPIRED').length;
  const waiting = certified.filter(({ opensAt, isOpened }) => !isOpened && opensAt > now);
  const ready = certified.filter(({ opensAt, isOpened }) => !isOpened && opensAt <= now);
  if (ready.length > 0) {
    const count = total - waiting.length;
    const date = Math.min(...ready.map(({ expiresAt }) => expiresAt));
    if (now >= date - LAST_WEEK_MS) return step('expiring', { date });
    // The last item always gets its mail, however many came before it.
    const repeat = waiting.length === 0 && total + expired >= MAX_REPEATS ? {} : { repeat: count + expired };
    return step('ready', { ...repeat, date, count, total });
  }
  if (waiting.length === 0) return null;
  const date = Math.min(...waiting.map(({ opensAt }) => opensAt));
  // A recovery shows a waiting backup with a sentence only if the owner's delay outlasts the federation's, which was reported first.
  const isLonger = kind === 'recovery' && waiting.every((item) => item.isMatched !== true);
  if (isLonger || holds > 0 || isLengthened) return step('extended', { repeat: holds, date });
  return step('waiting', { repeat: hasOverride ? 0 : total + expired, date });
}

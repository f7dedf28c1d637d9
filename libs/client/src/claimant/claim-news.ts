/** Waits for a claim's status to change, by asking one guardian after another (docs/protocol/claims.md#waiting). */
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import type { ClaimQueryResponse } from '@wardkeep/protocol/internal';
import { sendDated } from '../core/ask-time.js';
import { openFederation, readState, type ClientContext, type GuardianApi } from '../core/index.js';
import { outcomeOfError } from '../core/outcome.js';
import { isBusyCode } from '../core/passing-codes.js';
import { ResponseMemory } from '../core/response-memory.js';
import { beginOperation } from '../core/spare-time.js';
import { buildClaimQuery, loadClaim, type ClaimParticipant } from './claim/claim-session.js';
import { FIRST_PAUSE_MS, pauseAfter } from './claim/pauses.js';
import { saysTheSame } from './claim/same-response.js';
import { countWatched, findWatch, type Watch } from './claim/watch.js';

/** A guardian that was silent before must not hold up the others' turns. */
const SILENT_TIMEOUT_MS = 3000;

/** Result of `checkClaimNews`. */
export interface ClaimNews {
  /** Whether to fetch the status again. It proves nothing: one guardian's word is enough for it. */
  readonly hasNews: boolean;
  /** Milliseconds until the next check. */
  readonly pauseMs: number;
}

/**
 * Resolves once it is worth calling `claimStatus`, `joinStatus` or `restoreWallet` again: a guardian reports a change, a wait is over, or
 * the last status is half an hour old. It asks one guardian at a time, every 5 seconds at first and once a minute later on, which costs
 * less than 0.5 MB an hour. Abort it while the app is hidden, and fetch the status when the user returns.
 *
 * @example
 * ```ts
 * let report = await claimStatus(context);
 * while (report.outlook === 'waiting') {
 *   await waitForClaimNews(context, report.claimId);
 *   report = await claimStatus(context);
 * }
 * ```
 * @throws InputError NOT_CLAIMED; the reason of `context.signal` on abort
 */
export async function waitForClaimNews(context: ClientContext, claimId: string): Promise<void> {
  const untilDue = (findWatch(context, claimId)?.dueAt ?? Infinity) - context.clock.now();
  let news: ClaimNews = { hasNews: false, pauseMs: Math.max(0, Math.min(FIRST_PAUSE_MS, untilDue)) };
  while (!news.hasNews) {
    await context.clock.sleep(news.pauseMs, context.signal);
    context.signal?.throwIfAborted();
    news = await checkClaimNews(context, claimId);
  }
}

/** One step of {@link waitForClaimNews}, for a page that keeps its own timers. */
export async function checkClaimNews(context: ClientContext, claimId: string): Promise<ClaimNews> {
  context = await beginOperation(context);
  const participant = await loadParticipant(context, claimId);
  const watch = findWatch(context, claimId);
  if (watch === undefined) return { hasNews: true, pauseMs: FIRST_PAUSE_MS };
  const isDue = context.clock.now() >= watch.dueAt || context.clock.now() < watch.askedAt;
  const hasNews = isDue || (await askNext(context, participant, watch));
  watch.hasNews ||= hasNews;
  const now = context.clock.now();
  watch.checkedAt = now;
  const pauseMs = pauseAfter(now - watch.quietSince) * countWatched(context);
  return { hasNews, pauseMs: hasNews ? pauseMs : Math.max(1, Math.min(pauseMs, watch.dueAt - now)) };
}

async function loadParticipant(context: ClientContext, claimId: string): Promise<ClaimParticipant> {
  const { claims, joins } = await readState(context);
  const join = joins.findLast((each) => each.claimId === claimId);
  if (join === undefined || claims.some((each) => each.claimId === claimId)) return loadClaim(context, claimId);
  const session = { signing: signingKeyPairFromSeed(join.signingSeed.reveal()) };
  return { federation: await openFederation(context, join.federationId), claimId: join.claimId, session };
}

/** Guardians pass votes and vetoes to each other, so any one can tell. One that lies or lags delays the news by one turn. */
async function askNext(context: ClientContext, participant: ClaimParticipant, watch: Watch): Promise<boolean> {
  const { guardians } = participant.federation;
  const turn = watch.turn % guardians.length;
  for (const guardian of [...guardians.slice(turn), ...guardians.slice(0, turn)]) {
    watch.turn += 1;
    const { index } = guardian;
    const before = watch.heard.get(index);
    const askedAt = context.clock.now();
    const after = await probe(context, participant, watch, guardian);
    if (after === 'busy') return false;
    if (typeof after === 'string') {
      if (typeof before !== 'string' || (after !== before && after !== 'unreachable')) return true;
    } else if (typeof before === 'object') return !saysTheSame(before, after, context.clock.now() - watch.askedAt);
    else {
      const late = watch.late.get(index);
      watch.late.set(index, { askedAt, response: after });
      return late === undefined || !saysTheSame(late.response, after, context.clock.now() - late.askedAt);
    }
  }
  return false;
}

/** @returns the guardian's response, which it has signed for this request; otherwise `busy`, or the kind of its outcome */
async function probe(
  context: ClientContext,
  participant: ClaimParticipant,
  watch: Watch,
  guardian: GuardianApi,
): Promise<ClaimQueryResponse | string> {
  const { index } = guardian;
  const heard = watch.heard.get(index);
  const last = typeof heard === 'object' ? heard : watch.late.get(index)?.response;
  const memory = watch.probes.get(index) ?? memoryFrom(last);
  const options = { signal: context.signal, timeoutMs: last ? context.patience.timeoutMs : SILENT_TIMEOUT_MS, memory };
  try {
    const response = await sendDated(context, participant.federation, guardian, (now) =>
      guardian.queryClaim({ query: buildClaimQuery(participant, now, context.rng).text }, options),
    );
    // A list whose dates move is sent again each time, so the next request names the statements in it.
    watch.probes.set(index, saysTheSame(last, response, 0) ? memory : memoryFrom(response, true));
    return response;
  } catch (error) {
    context.signal?.throwIfAborted();
    const outcome = outcomeOfError(index, error);
    if (outcome === null) throw error;
    return outcome.kind === 'unreachable' && isBusyCode(outcome.error.problemCode) ? 'busy' : outcome.kind;
  }
}

function memoryFrom(response: ClaimQueryResponse | undefined, withTexts = false): ResponseMemory {
  const memory = new ResponseMemory(withTexts ? {} : { maxTexts: 0 });
  if (response !== undefined) memory.learn(response);
  return memory;
}

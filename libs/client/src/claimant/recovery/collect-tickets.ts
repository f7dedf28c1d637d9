/** The ticket phase: q guardians count a guess before any guardian evaluates it. */
import {
  buildAttemptRequest,
  isProtocolError,
  isSameAttempt,
  nextAttempt,
  parseGuardianIndex,
  ProtocolError,
  verifyTicket,
  verifyTickets,
  type GuardianIndex,
  type Ticket,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import {
  collect,
  PathLockedError,
  rejectionsWith,
  quorumError,
  type ClientContext,
  type GuardianApi,
  type OkOutcome,
  type Outcome,
  type RefusedError,
  median,
} from '../../core/index.js';
import { attemptOf, storeGuess, type Guess } from './guess.js';

/** A guess that q guardians have counted. */
export interface CountedGuess {
  readonly guess: Guess;
  readonly attempt: number;
  /** The signed attempt request that the tickets refer to. */
  readonly request: string;
  /** Tickets from q distinct guardians for exactly this attempt. */
  readonly tickets: readonly Ticket[];
  readonly ticketOutcomes: readonly Outcome<Ticket>[];
}

/**
 * Collects tickets from q guardians. Others are asked if one is slow or rejects, and otherwise learn of the guess by
 * replication. If the attempt number was spent on another α (by a second device or a Byzantine guardian), the same α is
 * retried on the lowest number that q guardians can still count. A guardian's claim about its last number counts only
 * with signed tickets as proof.
 *
 * @throws PathLockedError, TooFewGuardiansError, RefusedError
 */
export async function collectTickets(context: ClientContext, guess: Guess): Promise<CountedGuess> {
  const { membership, config } = guess.claim.federation;
  const quorum = config.size.approvalThreshold;
  const ticketOutcomes: Outcome<Ticket>[] = [];
  for (let attempt = guess.attempt; ;) {
    await storeGuess(context, guess, attempt, 'ticketing');
    const fields = attemptOf(guess, attempt);
    const request = buildAttemptRequest(
      fields,
      config,
      guess.claim.session.signing,
      federationTime(context, config),
    ).text;
    const { ok, outcomes, enough } = await collect<Ticket>(
      context,
      respondersFirst(guess, [...guess.backup.views.keys()]),
      async (guardian, options) => {
        const { ticket: text } = await guardian.ticket({ request }, options);
        const ticket = verifyTicket(text, membership, guardian.index);
        if (!isSameAttempt(ticket.attempt, fields))
          throw new ProtocolError('TICKET_INVALID', 'ticket is for another attempt');
        return ticket;
      },
      { step: 'ticket', need: quorum, firstWave: quorum },
    );
    ticketOutcomes.push(...outcomes);
    if (enough) return { guess, attempt, request, tickets: ok.map(({ value }) => value), ticketOutcomes };
    attempt = attemptAfter(guess, attempt, ok, outcomes);
  }
}

function attemptAfter(
  guess: Guess,
  attempt: number,
  ok: readonly OkOutcome<Ticket>[],
  outcomes: readonly Outcome<Ticket>[],
): number {
  const { config } = guess.claim.federation;
  const locked = rejectionsWith(outcomes, 'PATH_LOCKED');
  if (locked.length > config.size.tolerableAbsences) throw new PathLockedError(lockedLimit(locked));
  const proven = new Map<GuardianIndex, number>(ok.map(({ index }) => [parseGuardianIndex(index), attempt]));
  for (const rejection of rejectionsWith(outcomes, 'ATTEMPT_TAKEN')) {
    const last = provenLast(rejection, guess);
    if (last !== null && last >= attempt) proven.set(parseGuardianIndex(rejection.index), last);
  }
  const next = nextAttempt(proven, config.size);
  if (next === null || next <= attempt) throw quorumError('ticket', config.size.approvalThreshold, outcomes);
  return next;
}

/** The attempt number that a rejecting guardian proves spent, by its own ticket or by a quorum's tickets. */
function provenLast({ index, extras }: RefusedError, guess: Guess): number | null {
  const { membership } = guess.claim.federation;
  try {
    if (typeof extras.ticket === 'string') return ofThisPath(verifyTicket(extras.ticket, membership, index), guess);
    const texts = Array.isArray(extras.tickets) ? extras.tickets.filter((text) => typeof text === 'string') : [];
    const [first] = texts.slice(0, 1).map((text) => verifyTicket(text, membership));
    if (first === undefined) return null;
    verifyTickets(texts, { membership, attempt: first.attempt });
    return ofThisPath(first, guess);
  } catch (error) {
    // An invalid proof is ignored.
    if (isProtocolError(error)) return null;
    throw error;
  }
}

function ofThisPath({ attempt }: Ticket, { backup, path }: Guess): number | null {
  return attempt.manifestId === backup.manifest.id && attempt.path === path ? attempt.attempt : null;
}

/** The median of the reported limits. They are unproven, but the path is unusable once this many guardians reject. */
function lockedLimit(rejections: readonly RefusedError[]): number {
  const limits = rejections.map(({ extras }) => extras.limit).filter((limit) => typeof limit === 'number');
  return median(limits);
}

/** Orders the guardians so that those in `first`, which have just responded, are asked first. */
export function respondersFirst(guess: Guess, first: readonly number[]): readonly GuardianApi[] {
  const { guardians } = guess.claim.federation;
  return [...guardians].sort((a, b) => Number(first.includes(b.index)) - Number(first.includes(a.index)));
}

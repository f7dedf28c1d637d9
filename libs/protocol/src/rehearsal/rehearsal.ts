/** Counts the owner's tests of her memorable information, apart from the guesses of claims (docs/protocol/rehearsal.md). */
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { firstAttempt } from '../release/attempt.js';
import { proveEvaluation, type ExpectedEvaluation, type ProvenEvaluation } from '../release/evaluation.js';
import { MAX_ATTEMPTS } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { ALLOWED, rejection, type Verdict } from '../verdict.js';

const MONTH_MS = 30 * 86_400_000;

/** Identifies a rehearsal: one α under one number, for one version in one config. */
export type RehearsalFields = Pick<
  Body<'rehearsal-request'>,
  'configId' | 'backupId' | 'manifestId' | 'attempt' | 'alphaDigest'
>;
type RehearsalTicket = GuardianStatement<'rehearsal-ticket'>;

export function rehearsalFieldsOf({
  configId,
  backupId,
  manifestId,
  attempt,
  alphaDigest,
}: RehearsalFields): RehearsalFields {
  return { configId, backupId, manifestId, attempt, alphaDigest };
}

const keyOf = (fields: RehearsalFields): string => Object.values(rehearsalFieldsOf(fields)).join('/');

export const isSameRehearsal = (a: RehearsalFields, b: RehearsalFields): boolean => keyOf(a) === keyOf(b);

/** The rehearsals that q guardians of one config have ticketed, and those that guardian `own` has. */
export function countedRehearsals(
  tickets: readonly RehearsalTicket[],
  membership: Membership,
  own: number | null,
): RehearsalFields[] {
  const groups = new Map<string, [RehearsalTicket, ...RehearsalTicket[]]>();
  for (const ticket of tickets) groups.set(keyOf(ticket.body), [ticket, ...(groups.get(keyOf(ticket.body)) ?? [])]);
  return [...groups.values()].flatMap((group) => {
    const [{ body }] = group;
    const signers = group.map(({ by }) => by.index);
    const hasQuorum = membership.findConfig(body.configId)?.config.size.hasApprovalQuorum(signers) === true;
    return hasQuorum || signers.some((index) => index === own) ? [rehearsalFieldsOf(body)] : [];
  });
}

export interface RehearsalCounter {
  /** Highest number counted; 0 at first. */
  readonly last: number;
  /** Highest number that may be ticketed or evaluated. */
  readonly limit: number;
}

/** Derives one version's counter. A proof refunds its number once, unless an unproven α was counted under it too. */
export function rehearsalCounter(
  counted: readonly RehearsalFields[],
  proofs: readonly RehearsalFields[],
): RehearsalCounter {
  const proven = new Set(proofs.map(keyOf));
  const refunded = new Set(proofs.map(({ attempt }) => attempt));
  for (const each of counted) if (!proven.has(keyOf(each))) refunded.delete(each.attempt);
  return {
    last: Math.max(0, ...[...counted, ...proofs].map(({ attempt }) => attempt)),
    limit: Math.min(MAX_ATTEMPTS, LIMITS.rehearsalGuesses + refunded.size),
  };
}

/** Decides whether a number may be evaluated, given q tickets. */
export function rehearsalLimitDecision({ limit }: RehearsalCounter, attempt: number): Verdict<'REHEARSALS_USED_UP'> {
  return attempt <= limit ? ALLOWED : rejection('REHEARSALS_USED_UP', 'the rehearsals of this version are used up');
}

/** Decides whether a guardian counts a new guess under a number. */
export function rehearsalTicketDecision(
  counter: RehearsalCounter,
  attempt: number,
): Verdict<'REHEARSALS_USED_UP' | 'REHEARSAL_CONFLICT'> {
  if (attempt <= counter.last) return rejection('REHEARSAL_CONFLICT', 'another rehearsal has used this number');
  return rehearsalLimitDecision(counter, attempt);
}

/**
 * Bounds the mail and storage that one owner key causes, since right guesses are free.
 *
 * @param own - this guardian's tickets for all versions of the backup
 */
export function rehearsalQuotaDecision(
  own: readonly { readonly body: { readonly ownerKey: string; readonly issuedAt: number } }[],
  ownerKey: string,
  now: number,
): Verdict<'REHEARSALS_TOO_MANY'> {
  const { rehearsalsPerMonth, rehearsalsPerKey } = LIMITS;
  const all = own.filter(({ body }) => body.ownerKey === ownerKey);
  // Tickets from a clock that was far ahead must not block the years in between.
  const recent = all.filter(({ body }) => Math.abs(now - body.issuedAt) < MONTH_MS);
  if (all.length < rehearsalsPerKey && recent.length < rehearsalsPerMonth) return ALLOWED;
  return rejection(
    'REHEARSALS_TOO_MANY',
    `an owner key can rehearse a backup ${rehearsalsPerMonth} times in 30 days, and ${rehearsalsPerKey} times in all`,
  );
}

/**
 * Chooses a number that q guardians say they will ticket, since fewer tickets would spend it for nothing. Counters are
 * unproven, so fewer than t guardians can make a client skip only the one number that an interrupted rehearsal leaves.
 *
 * @returns `undecided` if that needs more guardians, or those that are behind to catch up
 */
export function nextRehearsal(
  counters: ReadonlyMap<GuardianIndex, RehearsalCounter>,
  size: FederationSize,
): { readonly attempt: number; readonly limit: number } | 'used-up' | 'undecided' {
  const lasts = new Map([...counters].map(([index, { last }]) => [index, last]));
  const first = firstAttempt(lasts, size);
  for (const attempt of [first, first + 1]) {
    const willing = [...counters.values()].filter(({ last, limit }) => last < attempt && attempt <= limit);
    const limit = size.highestWithApprovalQuorum(willing.map((each) => each.limit));
    if (limit !== null) return { attempt, limit };
  }
  const exhausted = [...counters.values()].filter(({ last, limit }) => Math.max(first, last + 1) > limit);
  return exhausted.length >= size.rejectionsToClose ? 'used-up' : 'undecided';
}

/** @throws ProtocolError as `verifyGuardianStatement`, TICKET_INVALID */
export function verifyRehearsalTicket(
  text: string,
  membership: Membership,
  expected: RehearsalFields,
  index?: number,
): RehearsalTicket {
  const ticket = verifyGuardianStatement(text, 'rehearsal-ticket', membership, { index, configId: expected.configId });
  if (!isSameRehearsal(ticket.body, expected))
    throw new ProtocolError('TICKET_INVALID', `ticket of guardian ${ticket.by.index} is for another rehearsal`);
  return ticket;
}

/**
 * @returns one ticket from each of at least q guardians
 * @throws ProtocolError as {@link verifyRehearsalTicket}, TICKETS_TOO_FEW
 */
export function verifyRehearsalTickets(
  texts: readonly string[],
  membership: Membership,
  expected: RehearsalFields,
): RehearsalTicket[] {
  const verified = texts.map((text) => verifyRehearsalTicket(text, membership, expected));
  const tickets = [...new Map(verified.map((ticket) => [ticket.by.index, ticket])).values()];
  if (countedRehearsals(tickets, membership, null).length === 0)
    throw new ProtocolError('TICKETS_TOO_FEW', 'rehearsal lacks the tickets of a quorum of guardians');
  return tickets;
}

/** @throws ProtocolError as `verifyGuardianStatement`, EVALUATION_INVALID */
export function verifyRehearsalEvaluation(
  text: string,
  expected: Omit<ExpectedEvaluation, 'attempt'> & { readonly attempt: RehearsalFields },
): Pick<ProvenEvaluation, 'guardian' | 'beta'> {
  const { membership, index, attempt } = expected;
  const { body, by } = verifyGuardianStatement(text, 'rehearsal-evaluation', membership, {
    index,
    configId: attempt.configId,
  });
  if (!isSameRehearsal(body, attempt))
    throw new ProtocolError('EVALUATION_INVALID', `evaluation of guardian ${index} is for another rehearsal`);
  return { guardian: by.index, beta: proveEvaluation(body, expected) };
}

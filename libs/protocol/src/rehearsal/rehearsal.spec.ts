import { expect, it } from '@jest/globals';
import { blind, commitmentAt, encodeBase64url, evaluate, randomScalar, shareScalar } from '@wardkeep/crypto/internal';
import { countingRng } from '../claims/claims.fixture.js';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { FIRST, guardianStatement, ISSUED_AT, SECOND } from '../membership/members.fixture.js';
import { alphaDigestOf } from '../release/attempt.js';
import { attempt } from '../release/attempts.fixture.js';
import { verifyTicket } from '../release/ticket.js';
import { backupIdField } from '../statements/fields.js';
import { ALLOWED } from '../verdict.js';
import {
  countedRehearsals,
  nextRehearsal,
  rehearsalCounter,
  rehearsalFieldsOf,
  rehearsalQuotaDecision,
  rehearsalTicketDecision,
  verifyRehearsalEvaluation,
  verifyRehearsalTicket,
  verifyRehearsalTickets,
} from './rehearsal.js';

const { config, membership } = FIRST;
const backupId = backupIdField.parse('BwcHBwcHBwcHBwcHBwcHBw');
const guess = (number: number, alpha?: string) => rehearsalFieldsOf({ ...attempt(number, alpha), backupId });
const ownerKey = config.guardians[0]!.card.body.signer.key;
const ticket = (index: number, fields = guess(1)) =>
  guardianStatement(config, index, 'rehearsal-ticket', { ...fields, ownerKey });
const others = () => config.guardians.slice(1, config.size.approvalThreshold).map(({ index }) => ticket(index));

it('refunds a number once, and not if another guess was counted under it', () => {
  expect(rehearsalCounter([guess(1), guess(2)], [guess(2), guess(2)])).toEqual({ last: 2, limit: 4 });
  expect(rehearsalCounter([guess(1, 'thief')], [guess(1)])).toEqual({ last: 1, limit: 3 });
});

it('refuses a spent number and a fourth wrong guess', () => {
  const counter = rehearsalCounter([guess(1), guess(2)], []);
  expect(rehearsalTicketDecision(counter, 2)).toMatchObject({ code: 'REHEARSAL_CONFLICT' });
  expect(rehearsalTicketDecision(counter, 3)).toEqual(ALLOWED);
  expect(rehearsalTicketDecision(counter, 4)).toMatchObject({ code: 'REHEARSALS_USED_UP' });
});

it.each([
  [19, 0, 'same', true],
  [20, 29, 'same', false],
  [20, -400, 'same', true],
  [249, 30, 'same', true],
  [250, 9000, 'same', false],
  [250, 0, 'next', true],
])('after %i rehearsals %i days ago, the %s key has quota left: %s', (length, days, key, isAllowed) => {
  const own = Array.from({ length }, () => ({ body: { ownerKey: 'same', issuedAt: ISSUED_AT } }));
  expect(rehearsalQuotaDecision(own, key, ISSUED_AT + days * 86_400_000)).toMatchObject(
    isAllowed ? ALLOWED : { code: 'REHEARSALS_TOO_MANY' },
  );
});

it.each([
  ['one inflates its count', '0/3 0/3 2/3', { attempt: 1, limit: 3 }],
  ['one inflates its limit', '1/3 1/900', { attempt: 2, limit: 3 }],
  ['one is behind', '0/3 2/4 2/4', { attempt: 3, limit: 4 }],
  ['one is down and one has a stray ticket', '0/3 1/3', { attempt: 2, limit: 3 }],
  ['one is down and one inflates its count', '0/3 2/3', 'undecided'],
  ['one is down and one lacks a refund', '3/3 3/4', 'undecided'],
  ['two are down', '0/3', 'undecided'],
  ['the last guess is left', '2/3 2/3', { attempt: 3, limit: 3 }],
  ['two are at their different limits', '3/3 5/5 0/3', 'used-up'],
  ['two are at their different limits and one inflates its own', '3/3 5/5 0/900', 'used-up'],
  ['one is down and two have no guess left', '3/3 3/3', 'used-up'],
  ['two have counted three wrong guesses', '3/3 3/3 0/3', 'used-up'],
])('chooses the next number in 2-of-3 when %s', (_, reported, expected) => {
  const counters = reported.split(' ').map((text, at) => {
    const [last = 0, limit = 0] = text.split('/').map(Number);
    return [parseGuardianIndex(at + 1), { last, limit }] as const;
  });
  expect(nextRehearsal(new Map(counters), FederationSize.of(3, 2, 2))).toEqual(expected);
});

it('requires q distinct guardians for exactly one guess', () => {
  const verify = (last: string) => verifyRehearsalTickets([...others(), last], membership, guess(1));
  expect(verify(ticket(1))).toHaveLength(config.size.approvalThreshold);
  expect(() => verify(ticket(2))).toThrow(expect.objectContaining({ code: 'TICKETS_TOO_FEW' }));
  expect(() => verify(ticket(1, guess(1, 'other')))).toThrow(expect.objectContaining({ code: 'TICKET_INVALID' }));
});

it('counts fewer than q tickets only for their signers', () => {
  const tickets = others().map((text) => verifyRehearsalTicket(text, membership, guess(1)));
  expect(countedRehearsals(tickets, membership, 1)).toEqual([]);
  expect(countedRehearsals(tickets, membership, 2)).toEqual([guess(1)]);
});

it('gives no ticket that a claim can use', () => {
  expect(() => verifyTicket(ticket(1), membership)).toThrow(expect.objectContaining({ code: 'WRONG_TYPE' }));
});

it('refuses the ticket of another guardian than the one asked', () => {
  expect(verifyRehearsalTicket(ticket(1), membership, guess(1), 1).by.index).toBe(1);
  expect(() => verifyRehearsalTicket(ticket(1), membership, guess(1), 2)).toThrow(
    expect.objectContaining({ code: 'WRONG_SIGNER' }),
  );
});

it('accepts an evaluation only from the guardian asked, for the same rehearsal', () => {
  const rng = countingRng();
  const { alpha } = blind(new Uint8Array(32), rng);
  const { parts, commitments } = shareScalar(randomScalar(rng), config.size.recoverThreshold, FIRST.indexes, rng);
  const { beta, proof } = evaluate(parts.get(1)!, commitmentAt(commitments, 1), alpha, rng);
  const fields = { ...guess(1), alphaDigest: alphaDigestOf(alpha) };
  const proven = { ...fields, beta: encodeBase64url(beta), proof: encodeBase64url(proof) };
  const text = guardianStatement(config, 1, 'rehearsal-evaluation', proven);
  const verify = (index: number, expected = fields) =>
    verifyRehearsalEvaluation(text, { membership, index, attempt: expected, alpha, commitments });
  expect(verify(1).guardian).toBe(1);
  expect(() => verify(2)).toThrow(expect.objectContaining({ code: 'WRONG_SIGNER' }));
  expect(() => verify(1, { ...fields, attempt: 2 })).toThrow(expect.objectContaining({ code: 'EVALUATION_INVALID' }));
});

it('finds no quorum in the tickets of a config that was rolled back', () => {
  const fields = { ...guess(1), configId: SECOND.config.id };
  const tickets = SECOND.indexes.map((index) => {
    const text = guardianStatement(SECOND.config, index, 'rehearsal-ticket', { ...fields, ownerKey });
    return verifyRehearsalTicket(text, SECOND.membership, fields);
  });
  expect(countedRehearsals(tickets, SECOND.membership, null)).toEqual([fields]);
  expect(countedRehearsals(tickets, membership, null)).toEqual([]);
});

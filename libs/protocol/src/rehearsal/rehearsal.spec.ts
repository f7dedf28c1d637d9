import { expect, it } from '@jest/globals';
import { FIRST, guardianStatement } from '../membership/members.fixture.js';
import { attempt } from '../release/attempts.fixture.js';
import { verifyTicket } from '../release/ticket.js';
import { backupIdField } from '../statements/fields.js';
import { ALLOWED } from '../verdict.js';
import {
  countedRehearsals,
  rehearsalCounter,
  rehearsalFieldsOf,
  rehearsalTicketDecision,
  verifyRehearsalTicket,
  verifyRehearsalTickets,
} from './rehearsal.js';

const { config, membership } = FIRST;
const backupId = backupIdField.parse('BwcHBwcHBwcHBwcHBwcHBw');
const guess = (number: number, alpha?: string) => rehearsalFieldsOf({ ...attempt(number, alpha), backupId });
const ticket = (index: number, fields = guess(1)) => guardianStatement(config, index, 'rehearsal-ticket', fields);
const others = () => config.guardians.slice(1, config.size.approvalThreshold).map(({ index }) => ticket(index));

it('refunds a number once, and not if another guess was counted under it', () => {
  expect(rehearsalCounter([guess(1), guess(2)], [guess(2), guess(2)])).toEqual({ last: 2, limit: 4 });
  expect(rehearsalCounter([guess(1, 'thief')], [guess(1)])).toEqual({ last: 1, limit: 3 });
});

it('refuses a spent number, a fourth wrong guess and a flood', () => {
  const counter = rehearsalCounter([guess(1), guess(2)], []);
  const flood = Array.from({ length: 20 }, () => 0);
  expect(rehearsalTicketDecision(counter, 2, [], 0)).toMatchObject({ code: 'ATTEMPT_TAKEN' });
  expect(rehearsalTicketDecision(counter, 4, [], 0)).toMatchObject({ code: 'PATH_LOCKED' });
  expect(rehearsalTicketDecision(counter, 3, flood, 0)).toMatchObject({ code: 'ATTEMPTS_TOO_MANY' });
  expect(rehearsalTicketDecision(counter, 3, flood, 31 * 86_400_000)).toEqual(ALLOWED);
});

it('requires q distinct guardians for exactly one guess', () => {
  const verify = (last: string) => verifyRehearsalTickets([...others(), last], membership, guess(1));
  expect(verify(ticket(1))).toHaveLength(config.size.approvalThreshold);
  expect(() => verify(ticket(2))).toThrow('lacks the tickets');
  expect(() => verify(ticket(1, guess(1, 'other')))).toThrow('another rehearsal');
});

it('counts fewer than q tickets only for their signers', () => {
  const tickets = others().map((text) => verifyRehearsalTicket(text, membership, guess(1)));
  expect(countedRehearsals(tickets, membership, 1)).toEqual([]);
  expect(countedRehearsals(tickets, membership, 2)).toEqual([guess(1)]);
});

it('gives no ticket that a claim can use', () => {
  expect(() => verifyTicket(ticket(1), membership)).toThrow(expect.objectContaining({ code: 'WRONG_TYPE' }));
});

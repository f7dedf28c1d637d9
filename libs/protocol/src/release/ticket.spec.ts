import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, codeOf, OTHER_CLAIM_ID } from '../claims/claims.fixture.js';
import { EPOCHS, FIRST, flipBitOf, guardianStatement, restored, SECOND } from '../membership/members.fixture.js';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { MANIFEST_ID, attempt } from './attempts.fixture.js';
import { isSameAttempt, type AttemptFields } from './attempt.js';
import { decideTicket, verifyTicket, verifyTickets, type AttemptCounter } from './ticket.js';

const counter = (change: Partial<AttemptCounter> = {}): AttemptCounter => ({
  last: 0,
  lastAttempt: null,
  limit: 10,
  successes: 0,
  elsewhere: 0,
  ...change,
});

describe('decideTicket', () => {
  const spent = counter({ last: 4, lastAttempt: attempt(4) });
  const moved = (number: number, name = 'alpha') => attempt(number, name, { configId: SECOND.config.id });

  it.each<[string, AttemptCounter, AttemptFields, string]>([
    ['the first number', counter(), attempt(1), 'grant'],
    ['a number after a gap', spent, attempt(7), 'grant'],
    ['the same attempt again', spent, attempt(4), 'repeat'],
    ['the same number and α in a later config', spent, moved(4), 'renew'],
    ['the same number in a later config on another α', spent, moved(4, 'other'), 'taken'],
    ['an earlier number in a later config', spent, moved(3), 'taken'],
    [
      'the last number in a later config, when the path is locked',
      counter({ last: 10, lastAttempt: attempt(10) }),
      moved(10),
      'renew',
    ],
    ['the same number on another α', spent, attempt(4, 'other'), 'taken'],
    ['the same α under another claim', spent, attempt(4, 'alpha', { claimId: OTHER_CLAIM_ID }), 'taken'],
    ['the same α on another path', spent, attempt(4, 'alpha', { path: 'inheritance' }), 'taken'],
    ['an earlier number', spent, attempt(3), 'taken'],
    ['the last number', counter({ last: 9 }), attempt(10), 'grant'],
    ['a number beyond the limit', counter({ last: 10 }), attempt(11), 'locked'],
    ['a number beyond the limit from a fresh counter', counter(), attempt(11), 'locked'],
    ['a guess that another version has used up', counter({ last: 4, elsewhere: 6 }), attempt(5), 'locked'],
    ['the last guess that another version has left', counter({ last: 3, elsewhere: 6 }), attempt(4), 'grant'],
    [
      'a repeated attempt after another version has used up the rest',
      counter({ last: 4, lastAttempt: attempt(4), elsewhere: 9 }),
      attempt(4),
      'repeat',
    ],
    ['one more after a correct guess', counter({ last: 10, successes: 1 }), attempt(11), 'grant'],
    [
      'the last attempt again, when the path is locked',
      counter({ last: 10, lastAttempt: attempt(10) }),
      attempt(10),
      'repeat',
    ],
    [
      'a number at the limit that is spent',
      counter({ last: 10, lastAttempt: attempt(10) }),
      attempt(10, 'other'),
      'taken',
    ],
  ])('decides on %s', (_, state, request, decision) => {
    expect(decideTicket(state, request)).toBe(decision);
  });

  it('enforces the guess limit across two versions that share it, in any interleaving', async () => {
    const asks = fc.array(
      fc.record({ node: fc.nat(6), version: fc.nat(1), number: fc.integer({ min: 1, max: 5 }), name: fc.nat(2) }),
      { maxLength: 200, size: 'max' },
    );
    let runsAtLimit = 0;
    const sizes = fc.constantFrom<[number, number, number]>([3, 2, 2], [4, 3, 3], [5, 3, 3], [7, 4, 5]);
    await fc.assert(
      fc.property(sizes, fc.integer({ min: 1, max: 5 }), asks, ([n, t, q], limit, steps) => {
        const size = FederationSize.of(n, t, q);
        const lasts = Array.from({ length: n }, () => [0, 0] as [number, number]);
        const tickets = new Map<string, Set<number>>();
        for (const { node, version, number, name } of steps) {
          const last = lasts[node % n]!;
          const state = counter({ limit, last: last[version]!, elsewhere: last[1 - version]! });
          if (decideTicket(state, attempt(number, String(name))) !== 'grant') continue;
          last[version] = number;
          const guess = `${String(version)} ${String(number)} ${String(name)}`;
          tickets.set(guess, (tickets.get(guess) ?? new Set()).add((node % n) + 1));
        }
        const evaluable = [...tickets.values()].filter((by) =>
          size.hasApprovalQuorum([...by].map((index) => parseGuardianIndex(index))),
        );
        expect(evaluable.length).toBeLessThanOrEqual(limit);
        if (evaluable.length === limit) runsAtLimit += 1;
      }),
      { numRuns: 1000 },
    );
    expect(runsAtLimit).toBeGreaterThan(0);
  });

  it('never allows more than maxGuesses, in any interleaving with c < q corrupt guardians', async () => {
    const sizes = fc
      .constantFrom([3, 2, 2], [4, 3, 3], [5, 3, 3], [5, 3, 4], [7, 4, 5])
      .map(([n, t, q]) => FederationSize.of(n, t, q));
    const asks = fc.array(
      fc.record({
        node: fc.nat(6),
        number: fc.integer({ min: 1, max: 5 }),
        name: fc.nat(6),
        claim: fc.nat(1),
        later: fc.boolean(),
      }),
      { maxLength: 200, size: 'max' },
    );
    let runsAtLimit = 0;
    await fc.assert(
      fc.property(sizes, fc.nat(3), fc.integer({ min: 1, max: 3 }), asks, (size, corruptWanted, limit, steps) => {
        const corrupt = Math.min(corruptWanted, size.approvalThreshold - 1);
        const nodes = Array.from({ length: size.guardians }, () => counter({ limit }));
        const tickets = new Map<string, Set<number>>();
        const evaluated = new Set<string>();
        for (const { node, number, name, claim, later } of steps) {
          const at = node % size.guardians;
          const claimId = claim === 0 ? CLAIM_ID : OTHER_CLAIM_ID;
          const { id: configId } = later ? SECOND.config : FIRST.config;
          const request = attempt(number, String(name), { claimId, configId });
          const isCorrupt = at < corrupt;
          if (!isCorrupt && ['grant', 'renew'].includes(decideTicket(nodes[at]!, request)))
            nodes[at] = { ...nodes[at]!, last: number, lastAttempt: request };
          if (!isCorrupt && !isSameAttempt(nodes[at]!.lastAttempt ?? attempt(99), request)) continue;
          const key = JSON.stringify(request);
          tickets.set(key, (tickets.get(key) ?? new Set()).add(at));
          const signers = new Set([...tickets.get(key)!, ...Array.from({ length: corrupt }, (_, index) => index)]);
          // One guess is one α under one number, in however many configs it is ticketed.
          if (signers.size >= size.approvalThreshold) evaluated.add(JSON.stringify([number, name, claim]));
        }
        expect(evaluated.size).toBeLessThanOrEqual(size.maxGuesses(limit, corrupt));
        for (const each of nodes) expect(each.last).toBeLessThanOrEqual(limit);
        if (evaluated.size >= limit) runsAtLimit += 1;
      }),
      { numRuns: 300 },
    );
    expect(runsAtLimit).toBeGreaterThan(0);
  });
});

describe.each(EPOCHS)('when tickets are counted in epoch $epoch', (federation) => {
  const { config, membership, indexes } = federation;
  const q = config.size.approvalThreshold;
  const here = (number: number, name = 'alpha', change: object = {}) =>
    attempt(number, name, { configId: config.id, ...change });
  const ticketText = (index: number, fields: AttemptFields, common: object = {}): string =>
    guardianStatement(config, index, 'ticket', fields, common);
  const wanted = { membership, attempt: here(2) };
  const texts = (...of: number[]): string[] => of.map((index) => ticketText(index, here(2)));
  const fewer = texts(...indexes.slice(0, q - 1));
  const last = indexes.at(-1)!;

  it("forms a quorum from q distinct guardians' tickets for one attempt", () => {
    const found = verifyTickets([...fewer, verifyTicket(texts(last)[0]!, membership, last)], wanted);
    expect(found.tickets.map(({ guardian }) => guardian)).toEqual([...indexes.slice(0, q - 1), last]);
    expect(found.tickets[0]!.by).toMatchObject({ configId: config.id, epoch: config.epoch, generation: 1 });
  });

  it.each<[string, string[], string]>([
    ['q − 1 guardians', fewer, 'TICKETS_TOO_FEW'],
    [
      'one guardian three times',
      [...fewer, ...texts(1, 1), ticketText(1, here(2), { issuedAt: 5 })],
      'TICKETS_TOO_FEW',
    ],
    ['another number', [...fewer, ticketText(last, here(3))], 'TICKET_INVALID'],
    ['another α', [...fewer, ticketText(last, here(2, 'other'))], 'TICKET_INVALID'],
    ['another claim', [...fewer, ticketText(last, here(2, 'alpha', { claimId: OTHER_CLAIM_ID }))], 'TICKET_INVALID'],
    ['another manifest', [...fewer, ticketText(last, here(2, 'alpha', { manifestId: CLAIM_ID }))], 'TICKET_INVALID'],
    ['another config', [...fewer, ticketText(last, here(2, 'alpha', { configId: CLAIM_ID }))], 'WRONG_CONFIG'],
    ['another epoch', [...fewer, ticketText(last, here(2), { epoch: 9 })], 'WRONG_EPOCH'],
    ['another federation', [...fewer, ticketText(last, here(2), { federationId: CLAIM_ID })], 'WRONG_FEDERATION'],
    ['an unknown generation', [...fewer, ticketText(last, here(2), { generation: 2 })], 'GENERATION_UNKNOWN'],
    ['a flipped bit', [...fewer, flipBitOf(texts(last)[0]!, MANIFEST_ID)], 'SIGNATURE_INVALID'],
  ])('rejects %s', async (_, tickets, code) => {
    expect(await codeOf(() => verifyTickets(tickets, wanted))).toBe(code);
  });

  it('throws WRONG_SIGNER for a ticket by an unexpected guardian', async () => {
    expect(await codeOf(() => verifyTicket(texts(1)[0]!, membership, 3))).toBe('WRONG_SIGNER');
  });

  it("throws GENERATION_SUPERSEDED for an old generation's ticket, unless accepted earlier", async () => {
    const { membership: later } = restored(federation, last);
    const tickets = [...fewer, ...texts(last)];
    expect(await codeOf(() => verifyTickets(tickets, { ...wanted, membership: later }))).toBe('GENERATION_SUPERSEDED');
    const accepted = verifyTicket(texts(last)[0]!, membership);
    expect(await codeOf(() => verifyTickets([...fewer, accepted], { ...wanted, membership: later }))).toBe('none');
  });
});

describe('when tickets span two configs', () => {
  const ticketIn = ({ config }: typeof FIRST, index: number) =>
    guardianStatement(config, index, 'ticket', attempt(2, 'alpha', { configId: config.id }));
  const check = (tickets: string[], { config }: typeof FIRST) =>
    codeOf(() =>
      verifyTickets(tickets, { membership: SECOND.membership, attempt: attempt(2, 'alpha', { configId: config.id }) }),
    );

  it("counts a past epoch's tickets only in their own config", async () => {
    const old = [1, 2, 3].map((index) => ticketIn(FIRST, index));
    expect(await check(old, FIRST)).toBe('none');
    expect(await check(old.slice(1), FIRST)).toBe('TICKETS_TOO_FEW');
    expect(await check(old, SECOND)).toBe('TICKET_INVALID');
  });

  it('throws TICKET_INVALID for a quorum that mixes two configs', async () => {
    const mixed = [ticketIn(FIRST, 1), ticketIn(FIRST, 3), ticketIn(SECOND, 6), ticketIn(SECOND, 7)];
    expect(await check(mixed, FIRST)).toBe('TICKET_INVALID');
    expect(await check(mixed, SECOND)).toBe('TICKET_INVALID');
  });
});

import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { AttemptFields } from '../release/attempt.js';
import { attempt } from '../release/attempts.fixture.js';
import { verifyTicket, type Ticket } from '../release/ticket.js';
import { codeOf } from '../claims/claims.fixture.js';
import { FIRST, guardianStatement, SECOND } from '../membership/members.fixture.js';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { provenAttempt, requireCompleteCourse, type Course } from './course.js';

const SIZE = FederationSize.defaults(5);
const ids = (text: string): ReadonlySet<StatementId> => new Set([...text] as StatementId[]);
const freezes = (...committed: string[]) =>
  committed.map((text, at) => ({ index: parseGuardianIndex(at + 1), committed: ids(text) }));

describe('requireCompleteCourse', () => {
  const whole: Course = { freezes: freezes('abc', 'ab', 'bcd'), batches: [ids('ab'), ids('c')], leftBehind: ids('d') };
  const check = (change: Partial<Course> = {}, dealable = '') =>
    codeOf(() => {
      requireCompleteCourse({ ...whole, ...change }, SIZE, (id) => dealable.includes(id));
    });

  it('accepts a course that covers every backup committed by a frozen guardian', async () => {
    expect(await check()).toBe('none');
    expect(await check({ freezes: freezes('', '', ''), batches: [], leftBehind: ids('') })).toBe('none');
  });

  it('throws QUORUM_NOT_REACHED for freezes by q − 1 guardians, even with duplicates', async () => {
    const two = freezes('abc', 'bcd');
    expect(await check({ freezes: two })).toBe('QUORUM_NOT_REACHED');
    expect(await check({ freezes: [...two, ...two] })).toBe('QUORUM_NOT_REACHED');
  });

  it.each<[string, Partial<Course>, string]>([
    ['omits a committed backup', { leftBehind: ids('') }, ''],
    ['has a backup in two batches', { batches: [ids('ab'), ids('bc')] }, ''],
    ['both carries over a backup and leaves it behind', { leftBehind: ids('cd') }, ''],
    ['has a backup that no guardian has committed', { batches: [ids('ab'), ids('ce')] }, ''],
    ['leaves behind a backup that can be dealt', {}, 'd'],
  ])('throws COURSE_INVALID when it %s', async (_, change, dealable) => {
    expect(await check(change, dealable)).toBe('COURSE_INVALID');
  });
});

describe('when tickets prove how many guesses were spent', () => {
  const ticket = (index: number, fields: AttemptFields, federation = FIRST): Ticket =>
    verifyTicket(guardianStatement(federation.config, index, 'ticket', fields), SECOND.membership);
  const q = FIRST.membership.size.approvalThreshold;
  const indexes = FIRST.indexes.slice(0, q);

  it('counts the highest number that q guardians of one config have ticketed for one guess', () => {
    const proven = (tickets: readonly Ticket[]) => provenAttempt(tickets, SECOND.membership);
    const second = indexes.map((index) => ticket(index, attempt(2)));
    expect([proven([]), proven(second), proven(second.slice(1)), proven([...second.slice(1), second[1]!])]).toEqual([
      0, 2, 0, 0,
    ]);
    const others = indexes.map((index, at) => ticket(index, attempt(3, at === 0 ? 'alpha' : 'other')));
    expect(proven([...others, ...second])).toBe(2);
    const moved = attempt(4, 'alpha', { configId: SECOND.config.id });
    const [stayer] = SECOND.indexes;
    expect(proven([...second, ticket(stayer!, moved, SECOND), ...others.slice(1)])).toBe(2);
  });

  it('is not raised by any number of tickets from fewer than q guardians', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(q - 2), fc.integer({ min: 3, max: 30 }), fc.nat(3))), (lies) => {
        const honest = indexes.map((index) => ticket(index, attempt(2)));
        const lying = lies.map(([at, number, alpha]) => ticket(indexes[at]!, attempt(number, `alpha ${alpha}`)));
        expect(provenAttempt([...honest, ...lying], SECOND.membership)).toBe(2);
      }),
      { numRuns: 30 },
    );
  });
});

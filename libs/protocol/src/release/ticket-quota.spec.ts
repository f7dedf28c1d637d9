import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { LIMITS } from '../limits.js';
import { ticketQuotaDecision } from './ticket.js';

const MAX_TICKETS = LIMITS.ticketsPerClaim;

describe('the ticket quota on an inheritance path without a phrase', () => {
  it('gives ATTEMPTS_TOO_MANY after ten tickets, or for an attempt number too far ahead', () => {
    const decide = (attempt: number, last: number, given: number) => {
      const verdict = ticketQuotaDecision({ attempt, last, given });
      return verdict.allowed ? 'allowed' : verdict.code;
    };
    expect([decide(5, 4, MAX_TICKETS - 1), decide(5, 4, MAX_TICKETS)]).toEqual(['allowed', 'ATTEMPTS_TOO_MANY']);
    expect([decide(4 + MAX_TICKETS, 4, 0), decide(5 + MAX_TICKETS, 4, 0)]).toEqual(['allowed', 'ATTEMPTS_TOO_MANY']);
  });

  it('tells a refused claimant how many tickets a claim gets', () => {
    expect(ticketQuotaDecision({ attempt: 11, last: 10, given: 10 })).toMatchObject({ details: { most: 10 } });
  });

  it('never lets one claim advance the attempt counter beyond 100', async () => {
    let highest = 0;
    const greediest = Array.from({ length: 100 }, (_, at) => (at + 1) * MAX_TICKETS);
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 1000 }), { maxLength: 200 }), (wanted) => {
        let [last, given] = [0, 0];
        for (const attempt of wanted) {
          if (attempt <= last || !ticketQuotaDecision({ attempt, last, given }).allowed) continue;
          [last, given] = [attempt, given + 1];
        }
        expect(last).toBeLessThanOrEqual(100);
        highest = Math.max(highest, last);
      }),
      { examples: [[greediest]] },
    );
    expect(highest).toBe(100);
  });
});

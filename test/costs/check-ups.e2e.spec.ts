// @tier full
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type Measured, play, TIMEOUT_MS } from './play.js';

describe('when an owner of two items checks up with four guardians, each time in a new process', () => {
  let steps: Measured<'check-ups'>;
  beforeAll(() => {
    steps = play('check-ups');
  }, TIMEOUT_MS);

  it.each([
    'enrolled',
    'claimed',
    'vetoed',
    'longHistory',
    'longerHistory',
    'declaredDead',
    'changedElsewhere',
  ] as const)('moves at most 25 kB if nothing has changed since: %s', (name) => {
    expect(steps[name].bytes).toBeLessThanOrEqual(25_000);
  });

  it('moves no more the first time after an enrolment', () => {
    expect(steps.enrolled.firstBytes).toBeLessThanOrEqual(25_000);
  });

  it('does not grow with an old history', () => {
    expect(steps.longestHistory.bytes).toBe(steps.longerHistory.bytes);
  });

  it.each([
    ['enrolled', { healthy: [4, 4], claims: [], deaths: 0, others: 0, marks: [] }],
    ['claimed', { claims: ['waiting'] }],
    ['vetoed', { claims: ['vetoed'] }],
    ['declaredDead', { deaths: 2 }],
    ['changedElsewhere', { marks: ['hasOtherPolicy'] }],
    ['renewedElsewhere', { marks: expect.arrayContaining(['replacedBy']) }],
    ['deletedElsewhere', { marks: expect.arrayContaining(['deletedFrom']) }],
    ['enrolledElsewhere', { others: 1 }],
    ['takenOver', { marks: expect.arrayContaining(['takenOver']) }],
  ] as const)('shows the change at once, as to a device that remembers nothing: %s', (name, found) => {
    expect(steps[name]).toMatchObject({ found, isSame: true, isStoredAgain: false });
  });
});

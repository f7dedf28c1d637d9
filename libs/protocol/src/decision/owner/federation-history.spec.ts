import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../../membership/federation-size.js';
import { DAY, START, statementAt, Story, type Unsigned } from '../story.fixture.js';
import { formerPoliciesOf, startOf, voidingsOf } from './federation-history.js';

const dayOf = (time: number): number => (time - START) / DAY;

describe('the history of a federation', () => {
  it('has no start for the founding config', () => {
    expect(startOf({ ...new Story().membership.chain[0] })).toBeNull();
  });

  it('lists replaced policies once, until the q-th vote for the next, and leaves out those in force', () => {
    const story = new Story().wait(1).changeTerms({ recoveryDelaySeconds: 9 * 86_400 });
    story.wait(1).changeTerms({}, [4], 1);
    story.wait(1).changeTerms({ recoveryDelaySeconds: 8 * 86_400 });
    expect(formerPoliciesOf(story.membership, story.termsVotes)).toMatchObject([
      { policies: { recoveryDelaySeconds: 86_400 }, until: START + DAY },
      { policies: { recoveryDelaySeconds: 9 * 86_400 }, until: START + 3 * DAY },
    ]);
  });
});

describe('the events that cut off approvals from day 0', () => {
  /** Guardian 2 was restored by declaration on day 10. */
  function afterRestore({ membership }: Story, restartDays: readonly number[]) {
    const proof = [statementAt(START + 10 * DAY)];
    const restored: Unsigned = { epoch: 1, index: 2, generation: 2, isAttended: true, proof };
    const memory = { knownUntil: null, restarts: restartDays.map((day) => START + day * DAY) };
    return membership.with({ instances: [restored], own: { ...membership.own, memory } });
  }

  it('are listed with their causes, oldest first', () => {
    const { story, votes } = new Story().claim().approve();
    story.wait(15).reshare({ afterTheft: true });
    story.wait(5).reshare({ size: FederationSize.of(5, 3, 4) });
    expect(voidingsOf(votes, afterRestore(story, [12])).map(({ cause, at }) => [cause, dayOf(at)])).toEqual([
      ['restart', 12],
      ['theft', 15],
      ['lower-quorum', 20],
    ]);
  });

  it.each([
    [[5, 12, 20], 12],
    [[10, 20], 10],
  ])('date a restore on day 10 from the first of the restarts %j that is not earlier', (restarts, day) => {
    const { story, votes } = new Story().claim().approve();
    expect(voidingsOf(votes, afterRestore(story, restarts)).map(({ at }) => dayOf(at))).toEqual([day]);
  });
});

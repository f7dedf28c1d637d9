import { describe, expect, it } from '@jest/globals';
import { type Claim, Story, willFor } from '../decision/story.fixture.js';
import { expiredBackups } from './unavailable-backups.js';

const delayOf = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });

function expiredAfter(days: number, claim: Claim) {
  claim.story.wait(days);
  const { state, versions } = claim.derive();
  return expiredBackups(state, versions, claim.story.now);
}

describe('when one backup keeps a claim alive after it has expired for another', () => {
  const recovery = () => new Story().enrol('a', 'phone', delayOf(1)).enrol('b', 'phone', delayOf(20)).claim().approve();

  it('lists that backup from 30 days after its delay', () => {
    expect(expiredAfter(31, recovery())).toEqual([]);
    expect(expiredAfter(32, recovery())).toEqual([{ backupId: 'a', reason: 'expired' }]);
  });

  it('omits a backup that the claim has opened', () => {
    expect(expiredAfter(32, recovery().open('a1'))).toEqual([]);
  });

  it('lists nothing for heirs', () => {
    expect(expiredAfter(400, new Story().enrol('a', 'phone', willFor('notary')).heirs())).toEqual([]);
  });
});

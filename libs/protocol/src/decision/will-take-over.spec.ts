import { describe, expect, it } from '@jest/globals';
import type { InheritancePolicy } from '../statements/backups.js';
import { versionsOf } from './owner/versions.js';
import { Story, type Unsigned, willFor } from './story.fixture.js';
import { isChoosable, looserThanKept } from './will-take-over.js';

const will = (more: object = {}): Unsigned => ({ inheritance: willFor('notary', more).inheritance });

/** Takes the newest version over unopened, and judges the conditions that the new key asks for. */
function judgedAfterTakeOver(story: Story, asked: InheritancePolicy) {
  const item = story.wait(1).item('will');
  const { manifestId } = item.versions.at(-1)!;
  item.takeOvers.push({ claimId: 'claim', manifestId, isUnopened: true, ...story.act('will', 'new') });
  item.ownerKey = 'new';
  const version = versionsOf(story.seenBy()[0]!, story.now).at(-1)!;
  const { current } = story.membership;
  return { looser: looserThanKept(asked, version, current), isChoosable: isChoosable(asked, item, version, current) };
}

describe('the new owner of a will', () => {
  const leftToGuardian = () =>
    new Story().enrol('will', 'phone', will({ executors: [{ digest: 'notary', guardianIndex: 5 }] }));

  it('may not unbar an heir who is a guardian', () => {
    expect(judgedAfterTakeOver(leftToGuardian(), will().inheritance)).toEqual({
      looser: ['executors'],
      isChoosable: false,
    });
  });

  it('may keep its conditions after that heir has left the guardians', () => {
    expect(judgedAfterTakeOver(leftToGuardian().reshare(), will().inheritance)).toEqual({
      looser: [],
      isChoosable: true,
    });
  });

  it('gains no looser conditions from the time when the item had no heirs', () => {
    const story = new Story().enrol('will', 'phone', { recovery: {} }).wait(1).renew('will', will());
    expect(judgedAfterTakeOver(story, will({ standIn: true }).inheritance)).toEqual({
      looser: ['standIn'],
      isChoosable: false,
    });
  });

  it('is told of no loosened condition by a node that lacks its policy, and can choose none there', () => {
    const story = new Story().enrol('will', 'phone', will());
    story.item('will').policies = [];
    expect(judgedAfterTakeOver(story, will().inheritance)).toEqual({ looser: [], isChoosable: false });
  });
});

/** The usual story of a theft, in days: Ada replaces Ben with Cara on day 10, and the thief has her phone from day 20. */
import { DAY, QUORUM, START, Story, willFor, type Claim } from '../story.fixture.js';

export const day = (days: number) => START + days * DAY;
export const onlyWill = (heir: string) => ({ inheritance: willFor(heir).inheritance });

/** Day 21. */
export const divorced = (paths: (heir: string) => object = willFor) =>
  new Story().enrol('a', 'phone', paths('ben')).wait(10).change('a', paths('cara')).wait(11);
/** Day 60, when the thief's conditions have replaced hers. */
export const robbed = (paths: (heir: string) => object = willFor) =>
  divorced(paths).change('a', paths('thief')).wait(39);

export const report = (story: Story, since = 20, ids?: string[]): Claim =>
  story.claim().approve().override('phone', day(since), ids);

export const heir = (story: Story, name = 'cara', continues: Claim | null = null): Claim =>
  story.claim('inheritance', continues).approve().match(QUORUM, undefined, name).warn();

export function takeOverWill(story: Story, id: string, key: string, claimId = 'hers'): Story {
  const item = story.item(id);
  item.takeOvers.push({
    claimId,
    manifestId: item.versions.at(-1)!.manifestId,
    isUnopened: true,
    ...story.act(id, key),
  });
  item.ownerKey = key;
  return story;
}

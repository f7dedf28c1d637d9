import { expect, it } from '@jest/globals';
import { termsForHeirs } from './heirs-version.js';
import { versionsOf } from './owner/versions.js';
import { DAY, START, Story, willFor } from './story.fixture.js';

it('starts the heirs’ period only once guardians have confirmed the name that the version is under', () => {
  const claim = new Story().enrol('a').enrol('b').heirs();
  claim.story.wait(10);
  claim.changes = { heirs: { ...claim.record.heirs!, namedAt: new Map([['a1', START + 10 * DAY]]) } };
  expect(claim.outlook()).toEqual({ a1: 40, b1: 30 });
});

it('keeps heirs off a recovery path that the owner closed to them, whatever a key signs that took the item over unopened', () => {
  const story = new Story().enrol('a', 'phone', { recovery: { heirs: false } });
  const item = story.wait(1).renew('a', { inheritance: willFor().inheritance }).wait(1).item('a');
  item.takeOvers.push({ claimId: 'claim', manifestId: 'a2', isUnopened: true, ...story.act('a', 'heir') });
  item.ownerKey = 'heir';
  story.wait(1).change('a', willFor()).wait(40);
  const version = versionsOf(story.seenBy('inheritance')[0]!, story.now)[0]!;
  const target = { version, on: 'recovery', path: version.paths.recovery! } as const;
  expect(termsForHeirs(target, story.now, story.membership)).toBeNull();
});

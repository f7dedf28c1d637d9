import { expect, it } from '@jest/globals';
import { mayBeBlockedByRejection } from './blocking-rejection.js';

const claim = { status: 'approved', rejections: [3], heirs: [{ missing: null }, { missing: 'NOT_MATCHED' }] };

it.each(['approved', 'released'])('warns of one unmatched backup among several when the claim is %s', (status) => {
  expect(mayBeBlockedByRejection({ ...claim, status } as never)).toBe(true);
});

it.each([
  ['nobody has rejected the claim', { rejections: [] }],
  ['every backup is matched', { heirs: [{ missing: null }, { missing: 'DELAY_NOT_OVER' }] }],
  ['the claim still needs approvals', { status: 'open' }],
  ['the owner has vetoed the claim', { status: 'vetoed' }],
  ['the claim is for recovery', { heirs: null }],
])('does not warn when %s', (...[, change]) => {
  expect(mayBeBlockedByRejection({ ...claim, ...change } as never)).toBe(false);
});

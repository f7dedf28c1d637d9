import { expect, it } from '@jest/globals';
import { isStoppedHalfway } from './stopped-recovery.js';

const isStopped = (items: object[], wills: object[] = []): boolean =>
  isStoppedHalfway({ items: [{ status: 'restored' }, ...items], wills } as Parameters<typeof isStoppedHalfway>[0]);

it('calls a recovery stopped if a veto holds all that is left', () => {
  expect(isStopped([{ status: 'vetoed' }])).toBe(true);
  expect(isStopped([], [{ status: 'vetoed' }])).toBe(true);
});

it('does not while an item can still be restored, or for a namesake’s veto', () => {
  expect(isStopped([])).toBe(false);
  expect(isStopped([{ status: 'vetoed' }, { status: 'ready' }])).toBe(false);
  expect(isStopped([{ status: 'vetoed', dispute: { endsAt: null } }])).toBe(false);
  expect(isStopped([{ status: 'vetoed', isOfOtherKey: true }])).toBe(false);
});

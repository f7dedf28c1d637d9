import { describe, expect, it } from '@jest/globals';
import { overrideScope } from './override-scope.js';

const item = (backupId: string, changes: object = {}) => ({
  backupId,
  identity: 'ada',
  ownerKey: 'stolen',
  vetoedBy: [],
  enrolledAt: 0,
  ...changes,
});

describe('overrideScope', () => {
  const chosen = item('chosen', { enrolledAt: 9 });
  const vetoed = item('vetoed', { ownerKey: 'new', vetoedBy: ['stolen'], enrolledAt: 2 });

  it('covers each item that the key holds or has vetoed once, the chosen one first and then by age', () => {
    const versions = [vetoed, chosen, item('held', { enrolledAt: 1 }), item('held', { enrolledAt: 1 })];
    expect(overrideScope(chosen, versions, 32)).toEqual({
      ownerKey: 'stolen',
      backupIds: ['chosen', 'held', 'vetoed'],
    });
  });

  it('targets the key that vetoed, and spares other keys and a spouse who shares the key', () => {
    const versions = [chosen, vetoed, item('recovered', { ownerKey: 'new' }), item('spouse', { identity: 'bo' })];
    expect(overrideScope(vetoed, versions, 32)).toEqual({ ownerKey: 'stolen', backupIds: ['vetoed', 'chosen'] });
  });

  it.each([
    [32, 32],
    [0, 1],
    [-5, 1],
  ])('with room for %d, covers %d of 100 items', (room, covered) => {
    const planted = Array.from({ length: 100 }, (_, at) => item(String(at)));
    expect(overrideScope(chosen, planted, room).backupIds).toHaveLength(covered);
  });
});

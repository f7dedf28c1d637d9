import { describe, expect, it } from '@jest/globals';
import { advance, NO_PROGRESS } from './progress.js';

describe('when guardians are asked', () => {
  const begun = advance(NO_PROGRESS, { step: 'stage', state: 'begun' });

  it.each([2, -1])('says that node %i is crowded until it responds, and gives it no other mark', (index) => {
    const waiting = advance(begun, { step: 'stage', state: 'waiting', index, waitMs: 1000 });
    expect([waiting.crowded, [...waiting.answers]]).toEqual([[index], []]);
    expect(advance(waiting, { step: 'stage', state: 'answered', index, outcome: 'ok' }).crowded).toEqual([]);
  });

  it('shows a guardian as renewing until it responds', () => {
    const renewing = advance(begun, { step: 'stage', state: 'renewing', index: 2 });
    expect([...renewing.answers]).toEqual([[2, 'renewing']]);
    const answered = advance(renewing, { step: 'stage', state: 'answered', index: 2, outcome: 'ok' });
    expect([...answered.answers]).toEqual([[2, 'ok']]);
  });

  it('ignores nodes without an index, and events of another step', () => {
    expect(advance(begun, { step: 'stage', state: 'renewing', index: 0 })).toBe(begun);
    expect(advance(begun, { step: 'commit', state: 'answered', index: 1, outcome: 'ok' })).toBe(begun);
  });
});

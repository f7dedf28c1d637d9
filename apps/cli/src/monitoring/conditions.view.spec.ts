import { describe, expect, it } from '@jest/globals';
import { type ConditionId, CONDITIONS, type ConditionView } from '@wardkeep/operator';
import { conditionLines } from './conditions.view.js';

const view = (id: ConditionId, isClearing = false): ConditionView => ({
  ...CONDITIONS[id],
  ...{ id, since: 0, isClearing, detail: 'The facts.', guardians: [], count: null, at: null },
});

describe('conditionLines', () => {
  it('says so if there are none', () => {
    expect(conditionLines({ checkedAt: 0, raised: [], pending: [] })).toEqual(['Health conditions: none.']);
  });

  it('gives a remedy for raised and pending conditions, and none for a resolved one', () => {
    const raised = [view('quorum-lost'), view('disk-space', true)];
    expect(conditionLines({ checkedAt: 0, raised, pending: [view('clock-skew')] })).toEqual([
      'Health conditions:',
      expect.stringMatching(/^ {2}critical: Too few .* \(quorum-lost\), since /),
      '    The facts.',
      `    ${CONDITIONS['quorum-lost'].remedy}`,
      '  resolved, clears soon: The disk is nearly full (disk-space)',
      expect.stringMatching(/^ {2}warning if it lasts: .* \(clock-skew\), since /),
      '    The facts.',
      `    ${CONDITIONS['clock-skew'].remedy}`,
    ]);
  });
});

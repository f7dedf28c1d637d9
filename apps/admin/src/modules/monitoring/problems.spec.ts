import { describe, expect, it } from '@jest/globals';
import { type ConditionId, CONDITIONS, type ConditionView } from '@wardkeep/operator';
import { listProblems } from './problems.js';

const FACTS = { detail: '', guardians: [2], count: null, at: null, since: 1, isClearing: false };
const view = (id: ConditionId, more: Partial<ConditionView> = {}): ConditionView => ({
  id,
  ...CONDITIONS[id],
  ...FACTS,
  ...more,
});
const repair = {
  stage: 'none' as const,
  isAutomatic: false,
  automaticAt: null,
  waitingFor: [],
  agreedBy: [],
  problem: null,
};
const kindsOf = (...args: Parameters<typeof listProblems>) => listProblems(...args).map(({ kind }) => kind);

describe('the problems on the Health page', () => {
  it('count an outage once, and put it before an older warning', () => {
    const pending = [view('quorum-at-risk'), view('enrolment-stopped'), view('peer-down')];
    expect(listProblems({ raised: [view('stale-share-file')], pending })).toMatchObject([
      { kind: 'outage', state: 'critical', isPending: true, conditions: pending },
      { kind: 'stale-share-file', isPending: false },
    ]);
  });

  it('omit a consequence that is over, and put resolved problems last', () => {
    const over = { isClearing: true };
    const raised = [view('database-failure', over), view('quorum-lost', over), view('peer-down')];
    expect(listProblems({ raised, pending: [] })).toMatchObject([
      { state: 'warning', conditions: [{ id: 'peer-down' }] },
      { state: 'clearing' },
    ]);
  });

  it("put this node's full disk before the shortage that it causes", () => {
    const raised = [view('quorum-at-risk', { guardians: [] }), view('disk-space')];
    expect(kindsOf({ raised, pending: [] })).toEqual(['disk-space', 'outage']);
  });

  it('include a repair that only a peer has asked for, or that a restore needs', () => {
    const none = { raised: [], pending: [] };
    expect(kindsOf(none, repair)).toEqual([]);
    expect(kindsOf(none, { ...repair, agreedBy: [2] })).toEqual(['repair']);
    expect(kindsOf(none, repair, 3)).toEqual(['repair']);
  });

  it('move on once the operator has agreed to the repair', () => {
    const found = { raised: [view('damaged-backups'), view('stale-share-file')], pending: [] };
    expect(kindsOf(found, { ...repair, stage: 'proposed' })).toEqual(['repair', 'stale-share-file']);
    expect(kindsOf(found, { ...repair, stage: 'agreed' })).toEqual(['stale-share-file', 'repair']);
  });
});

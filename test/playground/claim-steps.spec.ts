import { expect, it } from '@jest/globals';
import type { CaseStage, CaseSummary } from '@wardkeep/operator';
import { claimStepsDone } from './claim-steps.js';

const caseAt = (stage: CaseStage, rest: Partial<CaseSummary> = {}) =>
  ({ kind: 'recovery', practice: false, progress: { stage }, ...rest }) as CaseSummary;

it('follows the newest real claim of the scene’s kind', () => {
  const others = [caseAt('voting', { practice: true }), caseAt('ready', { kind: 'inheritance' })];
  expect(claimStepsDone(others, 'recovery')).toBe(0);
  expect(claimStepsDone([...others, caseAt('waiting'), caseAt('rejected')], 'recovery')).toBe(2);
});

it('returns to the first step after a rejection, and has no step after a veto', () => {
  expect(claimStepsDone([caseAt('rejected')], 'recovery')).toBe(0);
  expect(claimStepsDone([caseAt('vetoed')], 'recovery')).toBe('stopped');
});

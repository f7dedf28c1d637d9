/** Derives the playground's current step from a guardian's cases. */
import type { CaseStage, CaseSummary } from '@wardkeep/operator';
import type { StepsDone } from './views.js';

/** Of a claim's four steps: opening it, the approvals, the wait and the release. After a closed claim, the phone offers another. */
const CLAIM_STEPS_DONE: Readonly<Record<CaseStage, StepsDone>> = {
  unadmitted: 1,
  voting: 1,
  approved: 1,
  matching: 1,
  waiting: 2,
  blocked: 3,
  locked: 3,
  ready: 3,
  released: 4,
  rejected: 0,
  vetoed: 'stopped',
  withdrawn: 0,
  expired: 0,
};

/** @param cases - newest first */
export function claimStepsDone(cases: readonly CaseSummary[], kind: CaseSummary['kind']): StepsDone {
  const newest = cases.find((each) => each.kind === kind && !each.practice);
  return newest === undefined ? 0 : CLAIM_STEPS_DONE[newest.progress.stage];
}

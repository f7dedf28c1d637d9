import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { caseSteps } from './case-steps.js';

const entry = (id: string, receivedAt: number) => ({ id, receivedAt }) as CaseView['timeline'][number];
const vote = (id: string) => ({ id }) as CaseView['votes'][number];

describe('when the timeline of a case is built', () => {
  const timeline = [entry('claim', 1), entry('first', 2), entry('second', 3), entry('ticket', 9)];
  const votes = [vote('first'), vote('second')];

  it('places the approval after the deciding vote, followed by the waiting period', () => {
    const steps = caseSteps({
      timeline,
      votes,
      approvedAt: 3,
      progress: { stage: 'waiting', tasks: [], hasVeto: false, waitEndsAt: 8 },
    });
    const told = steps.map((step) => (step.kind === 'signed' ? step.entry.id : step.kind));
    expect(told).toEqual(['claim', 'first', 'second', 'approved', 'delay', 'ticket']);
    expect(steps.flatMap((step) => (step.kind === 'signed' && step.vote !== null ? [step.vote.id] : []))).toEqual([
      'first',
      'second',
    ]);
  });

  it('lists only signed statements until the claim is approved', () => {
    const progress = { stage: 'voting', tasks: [], hasVeto: false, waitEndsAt: null } as const;
    expect(caseSteps({ timeline, votes, approvedAt: null, progress })).toHaveLength(4);
  });
});

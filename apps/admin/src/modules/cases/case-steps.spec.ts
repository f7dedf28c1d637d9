import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/protocol';
import { caseSteps } from './case-steps.js';

const entry = (id: string, receivedAt: number) => ({ id, receivedAt }) as CaseView['timeline'][number];
const vote = (id: string) => ({ id }) as CaseView['votes'][number];

describe('when the story of a case is told', () => {
  const timeline = [entry('claim', 1), entry('first', 2), entry('second', 3), entry('ticket', 9)];
  const votes = [vote('first'), vote('second')];

  it('says after which vote it was approved, and until when the delay runs', () => {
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

  it('has only what was signed before there are enough approvals', () => {
    expect(caseSteps({ timeline, votes, approvedAt: null })).toHaveLength(4);
  });
});

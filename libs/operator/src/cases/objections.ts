/** Decides when a pause or a rejection needs a guardian's attention (promise 2). */
import type { CaseFacts } from './case-facts.js';
import type { CaseStage, CaseTask, ObjectionKind } from './case-task.js';

/**
 * A pause only buys time, so every guardian is asked to find out who objects. A rejection is a colleague's own finding and
 * stops nothing alone, so the others are asked to weigh it. Each new one is a new occasion. A stranger's claim that no
 * guardian has admitted alerts nobody by being rejected.
 */
export function objectionTasks(facts: CaseFacts, stage: CaseStage): CaseTask[] {
  const { objections = [], isAdmitted, isPractice, backups } = facts;
  const isStopped =
    stage === 'vetoed' && backups.every(({ overriders, isOverridden }) => overriders.length === 0 && !isOverridden);
  if (isPractice || isStopped) return [];
  return (isAdmitted ? (['objection', 'rejection'] as const) : (['objection'] as const)).flatMap((kind) => {
    const newest = objections.findLast((each) => taskKindOf(each) === kind);
    return newest === undefined ? [] : [{ kind, backupIds: [], occasion: newest.id }];
  });
}

/** The task that a pause or a rejection raises. */
export const taskKindOf = ({ kind }: { readonly kind: ObjectionKind }): 'objection' | 'rejection' =>
  kind === 'rejection' ? 'rejection' : 'objection';

/** Decides when a pause or a rejection needs a guardian's attention (promise 2). */
import type { CaseFacts } from './case-facts.js';
import type { CaseStage, CaseTask } from './case-task.js';

/**
 * A pause only buys time, and one rejection stops nothing, so every guardian is asked to find out who objects. Each new
 * objection is a new occasion. A stranger's claim that no guardian has admitted alerts nobody by being rejected.
 */
export function objectionTasks(facts: CaseFacts, stage: CaseStage): CaseTask[] {
  const { objections = [], isAdmitted, isPractice, backups } = facts;
  const isStopped =
    stage === 'vetoed' && backups.every(({ overriders, isOverridden }) => overriders.length === 0 && !isOverridden);
  const newest = objections.findLast(({ kind }) => isAdmitted || kind !== 'rejection');
  return newest === undefined || isPractice || isStopped
    ? []
    : [{ kind: 'objection', backupIds: [], occasion: newest.id }];
}

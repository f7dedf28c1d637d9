/** The vocabulary in which operators see a claim: its stage, and the tasks that wait for their guardian. */

/** In the order in which to do them. docs/operations/cases.md says when each one arises. */
export const CASE_TASKS = [
  'objection',
  'rejection',
  'admit',
  'vote',
  'check-death',
  'confirm-name',
  'question',
  'revoke-override',
  'override',
  'match-backup',
  'restore-earlier',
  'match',
  'rematch',
  'match-will',
  'documents',
  'unlock',
] as const;
export type CaseTaskKind = (typeof CASE_TASKS)[number];

/**
 * What a claim is waiting for, by its most advanced backup. `approved` means that it has the votes, but this node has
 * no backup that it could release. `locked` means that the wait is over and no guess is left. `blocked` means that it is
 * over, but this node cannot release.
 */
export const CASE_STAGES = [
  'unadmitted',
  'voting',
  'approved',
  'matching',
  'waiting',
  'blocked',
  'locked',
  'ready',
  'released',
  'rejected',
  'vetoed',
  'withdrawn',
  'expired',
] as const;
export type CaseStage = (typeof CASE_STAGES)[number];

/** A pause through the link in a warning, a pause by an operator, or a guardian's rejection. */
export const OBJECTION_KINDS = ['link', 'operator', 'rejection'] as const;
export type ObjectionKind = (typeof OBJECTION_KINDS)[number];

/**
 * - `dispute`: another claim's report covers acts that stand in this claim's way.
 * - `late-change`: a key changed an item after the certified death.
 * - `other-name`: a key that has changed an item was reported under another name.
 * - `unused-report`: this claim has ended without opening anything, and its report still stands.
 */
export const KEY_QUESTIONS = ['dispute', 'late-change', 'other-name', 'unused-report'] as const;
export type KeyQuestionKind = (typeof KEY_QUESTIONS)[number];

/** What a task asks. A case has at most one task for each topic. */
export type TaskTopic =
  | { readonly kind: Exclude<CaseTaskKind, 'question'> }
  | { readonly kind: 'question'; readonly question: KeyQuestionKind };

/** The kind of a task, or of its question. */
export const topicNameOf = (topic: TaskTopic) => (topic.kind === 'question' ? topic.question : topic.kind);

export type CaseTask = TaskTopic & {
  /** The backups that need it; empty if it concerns the whole claim. */
  readonly backupIds: readonly string[];
  /** Distinguishes this task from an earlier one with the same topic on the same claim. */
  readonly occasion: string;
};

/** A claim as one guardian sees it. */
export interface CaseProgress {
  readonly stage: CaseStage;
  readonly tasks: readonly CaseTask[];
  /** End of the next waiting period, in milliseconds since 1970; null unless one is running. */
  readonly waitEndsAt: number | null;
  /** Whether an owner's veto holds on any backup. */
  readonly hasVeto: boolean;
}

/** The inbox's groups of cases that are neither closed nor released, except that `todo` includes released ones. */
export const CASE_GROUPS = ['todo', 'others', 'waiting', 'ready', 'vetoed'] as const;
export type CaseGroup = (typeof CASE_GROUPS)[number];

const WITH_OTHERS: readonly CaseStage[] = ['unadmitted', 'voting', 'approved', 'matching', 'blocked', 'locked'];

/** A case can be in several groups, because each of its backups progresses separately. */
export function isInCaseGroup(
  group: CaseGroup,
  { stage, tasks, hasVeto }: Pick<CaseProgress, 'stage' | 'hasVeto'> & { readonly tasks: readonly unknown[] },
): boolean {
  if (group === 'todo') return tasks.length > 0;
  if (group === 'others') return tasks.length === 0 && WITH_OTHERS.includes(stage);
  if (group === 'vetoed') return hasVeto && stage !== 'released';
  return stage === group;
}

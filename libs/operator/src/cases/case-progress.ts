/** Decides a claim's stage and what waits for one guardian. The inbox, the case page, the CLI and mail all use it. */
import { claimRules, hasLatestCutoff, tallyBallot } from '@wardkeep/protocol/internal';
import type { CaseBackupFacts, CaseFacts } from './case-facts.js';
import {
  CASE_TASKS,
  type CaseProgress,
  type CaseStage,
  type CaseTask,
  type TaskTopic,
  topicNameOf,
} from './case-task.js';
import { findHeirsTask, nameTasks } from './heirs-tasks.js';
import { objectionTasks } from './objections.js';

type Task = TaskTopic & Pick<CaseTask, 'occasion'>;

/** The stages of a backup, most advanced first. */
const BY_PROGRESS = ['ready', 'locked', 'blocked', 'waiting', 'matching', 'voting', 'vetoed'] as const;

export function caseProgress(facts: CaseFacts): CaseProgress {
  const { status, backups, earlyVetoes, keyTasks = [], now } = facts;
  const isOver = status === 'released' && (now > facts.expiresAt || facts.isRejected === true);
  if (status === 'rejected' || status === 'withdrawn' || status === 'expired' || isOver)
    return { stage: status, tasks: mergeTasks(keyTasks), waitEndsAt: null, hasVeto: false };
  const hasVeto = earlyVetoes !== 'none' || backups.some(({ state }) => state.status === 'vetoed');
  const stage = stageOf(facts);
  const ends = backups.flatMap((each) => (backupStage(each) === 'waiting' ? (each.state.releasableAt ?? []) : []));
  const waitEndsAt = ends.length > 0 ? Math.min(...ends) : stage === 'waiting' ? facts.delayEndsAt : null;
  return { stage, tasks: mergeTasks([...tasksOf(facts, stage), ...keyTasks]), waitEndsAt, hasVeto };
}

/**
 * The progress of a claim that lacks a quorum and has no override. It needs no backups or votes, so that an inbox can
 * afford it for any number of claims from strangers.
 */
export function undecidedProgress(facts: {
  readonly kind: CaseFacts['kind'];
  readonly isAdmitted: boolean;
  readonly isVetoed: boolean;
  readonly mayVote: boolean;
}): Pick<CaseProgress, 'stage' | 'tasks'> {
  if (facts.isVetoed) return { stage: 'vetoed', tasks: [] };
  const isUnadmitted = claimRules(facts.kind).isForHeirs && !facts.isAdmitted;
  const task = { kind: isUnadmitted ? 'admit' : 'vote', backupIds: [], occasion: '' } as const;
  return { stage: isUnadmitted ? 'unadmitted' : 'voting', tasks: facts.mayVote ? [task] : [] };
}

function beforeQuorum({ kind, isAdmitted, status, earlyVetoes, self, ownDecision }: CaseFacts) {
  const isVetoed = status === 'vetoed' || earlyVetoes === 'all';
  return undecidedProgress({ kind, isAdmitted, isVetoed, mayVote: self !== null && ownDecision === null });
}

function stageOf(facts: CaseFacts): CaseStage {
  const { status, approvedAt, delayEndsAt, backups, now } = facts;
  if (status === 'released' || status === 'vetoed') return status;
  if (approvedAt === null) return beforeQuorum(facts).stage;
  // A practice claim has no backup, and runs the federation's waiting period so that operators see one.
  if (facts.isPractice && delayEndsAt !== null && now < delayEndsAt) return 'waiting';
  const stages = new Set(backups.map(backupStage));
  return BY_PROGRESS.find((stage) => stages.has(stage)) ?? 'approved';
}

function backupStage({ state, refusal, guesses, matchedBy, byName }: CaseBackupFacts): CaseStage {
  if (state.status === 'released' || state.status === 'vetoed') return state.status;
  if (refusal === 'CLAIM_EXPIRED') return 'expired';
  if (state.status === 'releasable') {
    // Enough other guardians may have ended their waits before this one.
    if (refusal !== null && refusal !== 'DELAY_NOT_OVER') return 'blocked';
    return guesses?.left === 0 ? 'locked' : 'ready';
  }
  if (state.certificate !== null) return 'waiting';
  return state.heirs === undefined && matchedBy === undefined && !byName ? 'voting' : 'matching';
}

function tasksOf(facts: CaseFacts, stage: CaseStage): readonly CaseTask[] {
  if (facts.self === null || facts.ownDecision === 'reject') return [];
  const ofBackups = facts.backups.flatMap((backup) =>
    [findCertificateTask(facts, backup), findOverride(facts, backup), findUnlock(facts, backup)].flatMap((task) =>
      task === null ? [] : [{ ...task, backupIds: [backup.backupId] }],
    ),
  );
  const isEarly = facts.approvedAt === null && stage !== 'released';
  return [
    ...objectionTasks(facts, stage),
    ...(isEarly ? beforeQuorum(facts).tasks : nameTasks(facts)),
    ...ofBackups,
    ...restorationTasks(facts, ofBackups),
  ];
}

/** One task for each topic, in the order in which to do them. */
function mergeTasks(all: readonly CaseTask[]): readonly CaseTask[] {
  const ordered = CASE_TASKS.flatMap((kind) => all.filter((task) => task.kind === kind));
  return ordered.flatMap((first, at) => {
    const isSame = (task: CaseTask): boolean => topicNameOf(task) === topicNameOf(first);
    if (ordered.findIndex(isSame) < at) return [];
    const same = ordered.filter(isSame);
    const backupIds = [...new Set(same.flatMap((task) => task.backupIds))];
    return { ...first, backupIds, occasion: [...new Set(same.map((task) => task.occasion))].toSorted().join() };
  });
}

/** After the quorum, a backup may still need more approvals, or matches. */
function findCertificateTask(facts: CaseFacts, backup: CaseBackupFacts): Task | null {
  const stage = backupStage(backup);
  // Once an override is pending, the certificate can be completed so that it is ready when the veto lapses.
  const isOpen = stage === 'vetoed' ? backup.isOverridden : stage === 'voting' || stage === 'matching';
  if (facts.approvedAt === null || backup.state.certificate !== null || !isOpen) return null;
  if (backup.byName?.isMatched === false) return findMatchTask(facts, backup.backupId, backup.byName.matchedBy);
  if (backup.terms !== null) return findHeirsTask(facts, backup, backup.terms);
  // Anyone can plant a will, so it asks nothing of a guardian until another has matched it.
  if (backup.matchedBy?.length === 0 && backup.wasMatched !== true) return null;
  if (facts.ownDecision === null || (backup.matchedBy === undefined && isOutdated(facts)))
    return { kind: 'vote', occasion: 'more' };
  const isUnmatched = backup.matchedBy?.every((index) => index !== facts.self) === true;
  return isUnmatched ? { kind: 'match-will', occasion: backup.backupId } : null;
}

/**
 * A backup without a sentence may be a namesake's or a planter's. It asks nothing of a guardian if the claimant's own has been
 * matched and nobody has matched this one. Guardians who have not approved are asked only once another has matched it.
 */
function findMatchTask(facts: CaseFacts, backupId: string, matchedBy: readonly number[]): Task | null {
  const hasOther = facts.backups.some(({ byName }) => byName?.isMatched === true);
  if (matchedBy.length === 0 && (hasOther || facts.ownDecision === null)) return null;
  if (facts.ownDecision === null) return { kind: 'vote', occasion: 'more' };
  return matchedBy.some((index) => index === facts.self) ? null : { kind: 'match-backup', occasion: backupId };
}

/** Whether a quorum has been lowered since this guardian's approval. */
function isOutdated({ ballots, self }: CaseFacts): boolean {
  const recent = ballots.filter((ballot) => hasLatestCutoff(ballot, ballots));
  return recent.every(({ votes }) => votes.every(({ vote }) => vote.guardian !== self));
}

function findOverride(facts: CaseFacts, { backupId, overriders, isOverridden }: CaseBackupFacts): Task | null {
  const { self, ballots, claimId } = facts;
  const ballot = ballots.at(-1) ?? ballots[0];
  const approvers = [...tallyBallot(ballot, claimId).approvals.keys()];
  const isRequested = approvers.some((index) => index !== self && overriders.includes(index));
  if (!isRequested || isOverridden || overriders.some((index) => index === self)) return null;
  // Only approvers can override. The others are needed only while there are too few of those.
  const isNeeded = facts.ownDecision === 'approve' || !ballot.config.size.hasApprovalQuorum(approvers);
  return isNeeded ? { kind: 'override', occasion: backupId } : null;
}

/** The first approvers to override need no colleague's example if the backup was changed after she lost her phone. */
function restorationTasks({ ownDecision, changedAfterLoss = [] }: CaseFacts, others: readonly CaseTask[]): CaseTask[] {
  const asked = others.flatMap(({ kind, backupIds }) => (kind === 'override' ? backupIds : []));
  return changedAfterLoss
    .filter((id) => ownDecision === 'approve' && !asked.includes(id))
    .map((id) => ({ kind: 'restore-earlier', occasion: id, backupIds: [id] }));
}

function findUnlock({ self }: CaseFacts, { backupId, guesses }: CaseBackupFacts): Task | null {
  if (guesses === null) return null;
  const { limit, unlocks } = guesses;
  const above = unlocks.filter((unlock) => unlock.limit > limit);
  if (above.length === 0 || above.some(({ guardian }) => guardian === self)) return null;
  return { kind: 'unlock', occasion: `${backupId}/${String(limit)}` };
}

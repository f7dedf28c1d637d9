/**
 * The steps that remain after a restore, and the guardians that each waits for (docs/operations/fire.md).
 *
 * Each step is derived from the state of the federation, so nobody ticks it off, and all guardians see the same list.
 * Only `storage` concerns one guardian alone.
 */
import type { FederationSize, GuardianIndex } from '@wardkeep/protocol/internal';
import { type GuardianReport, type GuardianState, indexesIn } from './recovery-outlook.js';

export const RESTORE_STEPS = [
  'return',
  'acknowledge',
  'restart-waits',
  'storage',
  'drop-renewals',
  'reshare',
  'copy',
] as const;
export type RestoreStepId = (typeof RESTORE_STEPS)[number];

export interface RestoreStep {
  readonly id: RestoreStepId;
  readonly isDone: boolean;
  /** The guardians that can advance it now. Empty while that is not known, and once it is done. */
  readonly waitingFor: readonly number[];
  /** How many of them are enough. */
  readonly needed: number;
}

/** What a restore by declaration leaves to do: a reshare, and then copies of the new keys. */
export type DeclaredRestore =
  | {
      readonly stage: 'reshare';
      /** The guardians that a proposed reshare waits for. */
      readonly waitingFor: readonly number[];
    }
  | {
      readonly stage: 'copy';
      /** The guardians with a current copy. */
      readonly copied: readonly GuardianIndex[];
    };

export interface RestoreFacts {
  readonly size: FederationSize;
  readonly self: GuardianIndex;
  readonly guardians: readonly GuardianReport[];
  /** Null without a declaration, and once the checklist that followed it was complete. */
  readonly declared: DeclaredRestore | null;
  /** Null unless this node was restored and has a rescue sheet. */
  readonly hasStorage: boolean | null;
  /** The guardians that have agreed to drop every lost renewal; null if none is lost. */
  readonly dropping: readonly number[] | null;
}

const step = (id: RestoreStepId, isDone: boolean, waitingFor: readonly number[], needed: number): RestoreStep =>
  isDone ? { id, isDone, waitingFor: [], needed: 0 } : { id, isDone, waitingFor, needed: Math.max(0, needed) };

const isSelf = ({ guardians, self }: RestoreFacts, state: GuardianState): boolean =>
  indexesIn(guardians, state).includes(self);

/** A step that is done once q guardians are among `done`. */
function quorumStep({ size, guardians }: RestoreFacts, id: RestoreStepId, done: readonly number[]): RestoreStep {
  const others = guardians.map(({ index }) => index).filter((index) => !done.includes(index));
  const needed = size.approvalThreshold - (guardians.length - others.length);
  return step(id, needed <= 0, others, needed);
}

function acknowledgeStep(facts: RestoreFacts): RestoreStep {
  const restored = indexesIn(facts.guardians, 'restored');
  // Once a quorum is back, its nodes acknowledge the remaining guardians without anyone's help.
  const isDone =
    !isSelf(facts, 'restored') && facts.size.hasApprovalQuorum(indexesIn(facts.guardians, 'ready', 'paused'));
  return step('acknowledge', isDone, restored, restored.length);
}

/** A paused node resumes by itself once q guardians have no gap. */
function restartStep(facts: RestoreFacts): RestoreStep {
  const { size, guardians } = facts;
  const ready = indexesIn(guardians, 'ready');
  const isDone = size.hasApprovalQuorum(ready) && !isSelf(facts, 'paused') && !isSelf(facts, 'restored');
  return step('restart-waits', isDone, indexesIn(guardians, 'paused'), size.approvalThreshold - ready.length);
}

function closingSteps(facts: RestoreFacts): RestoreStep[] {
  const { declared } = facts;
  if (declared?.stage === 'copy') return [step('reshare', true, [], 0), quorumStep(facts, 'copy', declared.copied)];
  const waitingFor = declared?.waitingFor ?? [];
  return [step('reshare', false, waitingFor, waitingFor.length), step('copy', false, [], 0)];
}

/** @returns Null if no restore has left anything for this guardian to do or to wait for. */
export function deriveRestoreChecklist(facts: RestoreFacts): RestoreStep[] | null {
  const { size, self, guardians, declared, hasStorage, dropping } = facts;
  const restored = indexesIn(guardians, 'restored');
  const isBlocked = restored.length > 0 && !size.hasApprovalQuorum(indexesIn(guardians, 'ready'));
  const isOwn = isSelf(facts, 'restored') || isSelf(facts, 'paused') || hasStorage === false;
  if (declared === null && dropping === null && !isBlocked && !isOwn) return null;
  const back = quorumStep(facts, 'return', indexesIn(guardians, 'ready', 'paused', 'restored', 'unready'));
  // Several restored nodes, or one that is alone, will most likely need a declaration.
  const isFire = declared !== null || (isBlocked && (restored.length > 1 || !back.isDone));
  const steps = [
    back,
    acknowledgeStep(facts),
    ...(isFire || isSelf(facts, 'paused') ? [restartStep(facts)] : []),
    ...(hasStorage === null ? [] : [step('storage', hasStorage, [self], 1)]),
    ...(dropping === null ? [] : [{ ...quorumStep(facts, 'drop-renewals', dropping), isDone: false }]),
    ...(isFire ? closingSteps(facts) : []),
  ];
  return steps.every(({ isDone }) => isDone) ? null : steps;
}

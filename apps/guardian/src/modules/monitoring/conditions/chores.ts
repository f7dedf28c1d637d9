import type { ConditionId } from '@wardkeep/operator';

/** The conditions that an operator ends in her own admin app. Like other tasks, they are urgent and repeated daily. */
export const CHORES: readonly ConditionId[] = [
  'stale-share-file',
  'copies-failing',
  'releases-paused',
  'renewals-lost',
  'old-share-files',
  'drill-due',
];

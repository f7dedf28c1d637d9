/** The status of one backup in a case, from the answer that the node would give the claimant. */
import type { BackupState } from '@wardkeep/protocol/internal';

/** `releasable`: this node would release it now. `blocked`: its conditions are met, but this node cannot release. */
export const CASE_BACKUP_STATUSES = [
  'waiting',
  'releasable',
  'blocked',
  'released',
  'vetoed',
  'superseded',
  'withdrawn',
  'rejected',
  'expired',
] as const;
type CaseBackupStatus = (typeof CASE_BACKUP_STATUSES)[number];

const ENDED_BY: Readonly<Record<string, CaseBackupStatus>> = {
  BACKUP_SUPERSEDED: 'superseded',
  CLAIM_VETOED: 'vetoed',
  CLAIM_WITHDRAWN: 'withdrawn',
  CLAIM_REJECTED: 'rejected',
  CLAIM_EXPIRED: 'expired',
};

/**
 * A release or a veto stays visible, however the claim ends (promise 10).
 *
 * @param refusal - the error code with which the node would refuse the backup now; null if it would release it
 */
export function caseBackupStatus({ status }: Pick<BackupState, 'status'>, refusal: string | null): CaseBackupStatus {
  if (status === 'released' || status === 'vetoed') return status;
  if (refusal === null) return 'releasable';
  return ENDED_BY[refusal] ?? (status === 'releasable' ? 'blocked' : 'waiting');
}

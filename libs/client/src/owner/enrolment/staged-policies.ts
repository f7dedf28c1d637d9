/**
 * Remembers the policies of renewals that were never committed, until a higher one stands. Any guardian that received such
 * a policy can submit it as a change, unless it `needsCommit`.
 */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup, StoredEnrolment } from '../../core/index.js';

/** The limit applies per backup. */
const MAX_STAGED = 64;

export const stagedPoliciesOf = ({ stagedPolicies = [] }: Pick<StoredBackup, 'stagedPolicies'>) => stagedPolicies;

export const policyNumberOf = ({ policy }: Pick<StoredBackup, 'policy'>): number =>
  parseEnvelopeOf(policy, 'policy').body.number;

/** The highest number of the backup's standing and staged policies on this device. */
export const highestPolicyNumber = (stored: Pick<StoredBackup, 'policy' | 'stagedPolicies'>): number =>
  Math.max(policyNumberOf(stored), ...stagedPoliciesOf(stored).map(({ number }) => number));

/** A pending version's policy, or the change that this device has signed since guardians committed that version. */
export function latestPolicyOf({ backups }: DeviceState, pending: StoredEnrolment): StoredEnrolment['policy'] {
  const stored = backups.find(({ backupId }) => backupId === pending.backupId);
  return (stored !== undefined && policyNumberOf(stored) > policyNumberOf(pending) ? stored : pending).policy;
}

/** Records the policy of every pending renewal with its backup. */
export function withStagedPolicies(state: DeviceState): DeviceState {
  const backups = state.backups.map((backup) => {
    const pending = state.enrolments.find(({ backupId }) => backupId === backup.backupId);
    if (pending === undefined || policyNumberOf(pending) <= highestPolicyNumber(backup)) return backup;
    const { number, issuedAt } = parseEnvelopeOf(pending.policy, 'policy').body;
    return { ...backup, stagedPolicies: [...stagedAbove(backup, number - MAX_STAGED), { number, issuedAt }] };
  });
  return { ...state, backups };
}

/** The backup's staged policies with a higher number. */
export const stagedAbove = (backup: StoredBackup, number: number) =>
  stagedPoliciesOf(backup).filter((each) => each.number > number);

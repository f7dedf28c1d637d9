/**
 * Remembers the policies of renewals that were never committed, until a higher one stands. Any guardian that received such
 * a policy can submit it as a change.
 *
 * Earlier releases reject a device state with new members, so each is stored among the backup's `words`, as a copy without
 * its plan that is never sent.
 */
import { parseEnvelope, parseEnvelopeOf, signStatement, type Body } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup, StoredEnrolment } from '../../core/index.js';
import { getOwnerKey } from '../owner-key.js';

/** The limit applies per backup. */
const MAX_STAGED = 64;

type WithWords = Pick<StoredBackup, 'words'>;

function findStaged(text: string): Body<'policy'> | null {
  const { body } = parseEnvelope(text);
  return body.type === 'policy' && body.plan === null ? body : null;
}

export const stagedPoliciesOf = ({ words = [] }: WithWords): Body<'policy'>[] =>
  words.flatMap((text) => findStaged(text) ?? []);

export const policyNumberOf = ({ policy }: Pick<StoredBackup, 'policy'>): number =>
  parseEnvelopeOf(policy, 'policy').body.number;

/** The highest number of the backup's standing and staged policies on this device. */
export const highestPolicyNumber = (stored: WithWords & Pick<StoredBackup, 'policy'>): number =>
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
    const { body } = parseEnvelopeOf(pending.policy, 'policy');
    const copy = signStatement<'policy'>({ ...body, plan: null, parcelDigests: [] }, getOwnerKey(state, pending).key);
    return { ...backup, words: [...wordsAbove(backup, body.number - MAX_STAGED), copy.text] };
  });
  return { ...state, backups };
}

/** The backup's `words` without the staged policies up to a number. */
export const wordsAbove = ({ words = [] }: WithWords, number: number): string[] =>
  words.filter((text) => (findStaged(text)?.number ?? Infinity) > number);

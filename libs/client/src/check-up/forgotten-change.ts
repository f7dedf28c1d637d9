/** Finds a deletion, change of conditions or recovery that the guardians had accepted, and then lost in a restore. */
import {
  type FederationSize,
  isProtocolError,
  type Membership,
  parseEnvelope,
  parseEnvelopeOf,
} from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';
import { policyNumberOf } from '../owner/enrolment/staged-policies.js';
import type { HealthReport } from './replacement.js';

/** Whether t guardians hold the backup without this device's last change. */
export function hasForgottenChange(
  stored: StoredBackup,
  reports: readonly HealthReport[],
  size: FederationSize,
): boolean {
  const lacking = reports.filter(({ health, response: { statements, deleted = [] } }) => {
    const held = health.backups.filter(
      ({ backupId, status }) => backupId === stored.backupId && status === 'committed',
    );
    const hasChange =
      stored.endsAt === undefined
        ? statements.some((text) => isPolicyFrom(text, stored.backupId, policyNumberOf(stored)))
        : deleted.some(({ manifestId }) => held.some((each) => each.manifestId === manifestId));
    return held.length > 0 && !hasChange;
  });
  return lacking.length >= size.recoverThreshold;
}

/**
 * Whether this device took a backup over, and after a later restore t guardians know no version of it under this key. They tell
 * an unknown key nothing, so the device cannot see whether the former key still holds the backup.
 */
export function isRecoveryForgotten(
  stored: StoredBackup,
  reports: readonly HealthReport[],
  { instances, size }: Pick<Membership, 'instances' | 'size'>,
): boolean {
  if (parseEnvelopeOf(stored.manifest, 'manifest').body.header.origin.ownerKey === stored.ownerKey) return false;
  const wasRestoredSince = instances.some(
    ({ isAttended, proof: [claim] }) => isAttended && parseEnvelope(claim).body.issuedAt > stored.committedAt,
  );
  const unaware = reports.filter(({ health }) => health.backups.every(({ backupId }) => backupId !== stored.backupId));
  return wasRestoredSince && unaware.length >= size.recoverThreshold;
}

/** Whether the text is a policy of that backup with at least that number. */
export function isPolicyFrom(text: string, id: string, least: number): boolean {
  try {
    const { backupId, number } = parseEnvelopeOf(text, 'policy').body;
    return backupId === id && number >= least;
  } catch (error) {
    // Responses contain other statements too.
    if (isProtocolError(error)) return false;
    throw error;
  }
}

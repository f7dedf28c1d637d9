import { liveClaims, recoveredElsewhere, type CheckUpResult } from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { isBlocked } from '../backups/is-blocked.js';

export type BackupAlert =
  | 'recovery'
  | 'inheritance'
  | 'overridden'
  | 'death'
  | 'takenOver'
  | 'unchecked'
  | 'deleted'
  | 'replaced'
  | 'recoveryForgotten'
  | 'forgotten'
  | 'choose'
  | 'heirsBlocked'
  | 'atRisk';

/**
 * What a check-up found that the owner must act on, most urgent first.
 *
 * @param found - the last result, if any
 * @param hasFailed - whether the latest attempt failed, which leaves newer claims unknown
 */
export function backupAlerts(
  found: CheckUpResult | undefined,
  hasFailed: boolean,
  { claims, backups }: Pick<DeviceOverview, 'claims' | 'backups'>,
  size: FederationView['size'],
): readonly BackupAlert[] {
  if (found === undefined) return hasFailed ? ['unchecked'] : [];
  const others = liveClaims(found.claims, claims, size).filter(({ isOwn }) => !isOwn);
  const recovered = recoveredElsewhere(found.claims, { claims, backups }, size);
  const wanted = found.backups.filter(({ backupId }) =>
    backups.some((backup) => backup.backupId === backupId && backup.endsAt === null),
  );
  const kept = wanted.filter(({ deletedFrom }) => deletedFrom === undefined);
  const current = kept.filter(({ replacedBy }) => replacedBy === undefined);
  const own = current.filter(({ takenOver, isRecoveryForgotten }) => takenOver === null && !isRecoveryForgotten);
  const conditions: readonly (readonly [BackupAlert, boolean])[] = [
    ['recovery', others.some(({ kind }) => kind === 'recovery')],
    ['inheritance', others.some(({ kind }) => kind === 'inheritance')],
    ['overridden', isBlocked(found, { claims, backups })],
    ['death', found.deaths.some(({ isAnswered }) => !isAnswered)],
    [
      'takenOver',
      found.otherReleases !== undefined ||
        wanted.some(({ backupId, takenOver }) => takenOver !== null || recovered.includes(backupId)),
    ],
    ['unchecked', hasFailed || !found.isHeard],
    ['deleted', kept.length < wanted.length],
    ['replaced', current.length < kept.length],
    ['recoveryForgotten', current.some(({ isRecoveryForgotten }) => isRecoveryForgotten)],
    ['forgotten', found.backups.some(({ hasForgottenChange }) => hasForgottenChange)],
    ['choose', current.some(({ hasConditionsToChoose }) => hasConditionsToChoose)],
    ['heirsBlocked', current.some(({ areHeirsBlocked }) => areHeirsBlocked)],
    // Silence from too many guardians says nothing about what they hold.
    ['atRisk', found.isHeard && own.some(({ isRecoverable }) => !isRecoverable)],
  ];
  return conditions.filter(([, holds]) => holds).map(([alert]) => alert);
}

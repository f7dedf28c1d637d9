/** Whether the owner of a recovered item has yet to choose its conditions (docs/protocol/recovery.md). */
import { parseEnvelopeOf, type CheckUpResponse, type FederationSize } from '@wardkeep/protocol/internal';
import { InputError, quorumError, type Outcome, type StoredBackup } from '../../core/index.js';
import type { BackupHealth } from './result.js';
import type { Standing } from './standing.js';

type Report = Pick<CheckUpResponse, 'recovered'>;

/** `void`: an override covers one of the policies. `changed`: they only changed after her loss, or shortly before the recovery. */
export type OpenChoice = 'void' | 'changed' | null;

interface BackupReport {
  readonly latest: { readonly choice: OpenChoice } | null;
  readonly standing: Standing;
  readonly outcomes: readonly Outcome<unknown>[];
}

export const recoveredEntryOf = ({ recovered }: Report, backupId: string) =>
  recovered?.find((each) => each.backupId === backupId);

/** A reported choice is open unless t guardians deny it and fewer report it. Liars can then neither hide one nor invent one. */
export function openChoiceOf(backupId: string, reports: readonly Report[], size: FederationSize): OpenChoice {
  const choices = reports.flatMap((report) => recoveredEntryOf(report, backupId)?.choice ?? []);
  const holds = ({ length }: readonly string[]): boolean =>
    length >= size.recoverThreshold || (length > 0 && reports.length - length < size.recoverThreshold);
  if (holds(choices.filter((choice) => choice === 'void'))) return 'void';
  return holds(choices) ? 'changed' : null;
}

/** What is left to do for an item that this device has taken over and not renewed. */
export function recoveryFindingsOf(
  backupId: string,
  reports: readonly Report[],
  size: FederationSize,
): Pick<BackupHealth, 'hasConditionsToChoose' | 'areHeirsBlocked'> {
  const blocking = reports.filter((report) => recoveredEntryOf(report, backupId)?.areHeirsBlocked === true);
  return {
    ...(openChoiceOf(backupId, reports, size) !== null && { hasConditionsToChoose: true }),
    ...(blocking.length >= size.recoverThreshold && { areHeirsBlocked: true }),
  };
}

export const conditionsUnconfirmed = (): InputError =>
  new InputError(
    'CONDITIONS_UNCONFIRMED',
    'someone else may have set the conditions of this backup: choose yours first',
  );

/**
 * While her choice is open, nothing else may be signed (promise 1). Apps start every form from the stored conditions, so any
 * change or renewal could carry a part of the thief's along.
 *
 * @throws InputError CONDITIONS_UNCONFIRMED; TooFewGuardiansError if too few say whether a former key's policy may be kept
 */
export function requireChosen(
  { latest, standing, outcomes }: BackupReport,
  { policy, ownerKey }: Pick<StoredBackup, 'policy' | 'ownerKey'>,
  size: FederationSize,
): void {
  // Nothing can be chosen for a deleted item, so the renewal that brings it back comes first.
  if (latest !== null && latest.choice !== null && standing.status !== 'deleted') throw conditionsUnconfirmed();
  if (parseEnvelopeOf(policy, 'policy').body.signer.key === ownerKey) return;
  if (latest === null && standing.status === 'unknown') throw quorumError('check-up', size.recoverThreshold, outcomes);
}

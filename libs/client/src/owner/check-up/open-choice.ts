/** Whether the owner of a recovered item has yet to choose its conditions (docs/protocol/recovery.md). */
import { parseEnvelopeOf, type Body, type CheckUpResponse, type FederationSize } from '@wardkeep/protocol/internal';
import { InputError, type StoredBackup } from '../../internal/index.js';
import type { BackupHealth } from './result.js';

type Report = Pick<CheckUpResponse, 'recovered'>;
type Paths = Body<'policy'>['paths'];

/** `void`: an override covers one of the policies. `changed`: they only changed shortly before the recovery. */
export type OpenChoice = 'void' | 'changed' | null;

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
 * While a policy is void, no change may carry the stored beneficiaries over, or the stored conditions of a backup without heirs
 * (promise 1). An owner who sets other ones has made her choice.
 *
 * @throws InputError CONDITIONS_UNCONFIRMED
 */
export function requireChosen(choice: OpenChoice | undefined, { policy }: StoredBackup, asked: Paths): void {
  if (choice === 'void' && gistOf(asked) === gistOf(parseEnvelopeOf(policy, 'policy').body.paths))
    throw conditionsUnconfirmed();
}

const gistOf = ({ recovery, inheritance }: Paths): string =>
  JSON.stringify(
    inheritance?.executors.map(({ digest }) => digest) ?? [
      recovery?.approvals,
      recovery?.delaySeconds,
      recovery?.heirs,
    ],
  );

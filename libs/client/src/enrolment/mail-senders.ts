/** Finds the guardians that can warn an owner by e-mail. */
import type { CheckUpAnswer } from '@wardkeep/protocol';
import type { StoredBackup } from '../core/index.js';
import type { BackupHealth } from './check-up-result.js';

/** A guardian counts only if it holds the same policy as this device. With another policy it may write to another address. */
export function mailSendersOf(
  { backupId, policy }: Pick<StoredBackup, 'backupId' | 'policy'>,
  answers: ReadonlyMap<number, Pick<CheckUpAnswer, 'statements' | 'warnsByMail'>>,
): NonNullable<BackupHealth['mail']> {
  const current = [...answers].filter(([, { statements }]) => statements.includes(policy));
  const whoSays = (warns: boolean): number[] =>
    current.filter(([, { warnsByMail }]) => warnsByMail?.includes(backupId) === warns).map(([index]) => index);
  return { senders: whoSays(true), nonSenders: whoSays(false) };
}

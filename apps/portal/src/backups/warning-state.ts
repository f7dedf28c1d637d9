import type { BackupOverview } from '@wardkeep/client/browser';
import { type BackupHealth, lacksMailSender } from '@wardkeep/client/internal';
import { toAsciiDigits } from '@wardkeep/protocol/internal';

/** Whether the owner of a backup will be warned of a claim. `byPhone`: she has a number, and no email can reach her. */
type WarningState = 'noAddress' | 'byPhone' | 'fromContact' | 'noSender' | 'unconfirmed' | 'unknown' | 'ready';

type Warned = Pick<BackupOverview, 'mail' | 'contact'>;

/** Whether her contact text has something to dial. Guardians read the text themselves, so it need not be in any one form. */
export const hasNumber = ({ contact = '' }: Pick<Warned, 'contact'>): boolean =>
  /(\d[ ().-]*){6}/.test(
    toAsciiDigits(contact)
      .split(/[\s,;]/)
      .filter((word) => !word.includes('@'))
      .join(' '),
  );

/** `health` is from the last check-up, and undefined while there is none. */
export function warningStateOf(
  backup: Warned,
  health: Pick<BackupHealth, 'guardians' | 'mail'> | undefined,
): WarningState {
  const { mail } = backup;
  if (mail === null) return hasNumber(backup) ? 'byPhone' : 'noAddress';
  const { senders = [], nonSenders = [] } = health?.mail ?? {};
  if (nonSenders.length === health?.guardians.size) return hasNumber(backup) ? 'byPhone' : 'noSender';
  if (mail.isFromContact === true) return 'fromContact';
  if (!mail.isConfirmed) return 'unconfirmed';
  return senders.length === 0 ? 'unknown' : 'ready';
}

/** Whether a state leaves her nothing to do. */
export const isWarned = (state: WarningState): boolean => state === 'ready' || state === 'byPhone';

/** Whether a backup that the owner still keeps has no number, and an address to which no guardian can write. */
export function isAnyUnwarned(
  backups: readonly (Warned & Pick<BackupOverview, 'backupId' | 'endsAt'>)[],
  checked: readonly Pick<BackupHealth, 'backupId' | 'mail'>[],
): boolean {
  return backups
    .filter((backup) => backup.mail !== null && backup.endsAt === null && !hasNumber(backup))
    .some(({ backupId }) => lacksMailSender(checked.find((each) => each.backupId === backupId)?.mail));
}

import type { BackupOverview } from '@wardkeep/client/browser';
import { type BackupHealth, lacksMailSender, type OwnMail } from '@wardkeep/client/internal';

/** Whether the owner of a backup will get an e-mail about a claim, the most serious obstacle first. */
type WarningState = 'noAddress' | 'fromContact' | 'noSender' | 'unconfirmed' | 'unknown' | 'ready';

/** `health` is from the last check-up, and undefined while there is none. */
export function warningStateOf(
  mail: OwnMail | null,
  health: Pick<BackupHealth, 'guardians' | 'mail'> | undefined,
): WarningState {
  if (mail === null) return 'noAddress';
  const { senders = [], nonSenders = [] } = health?.mail ?? {};
  if (nonSenders.length === health?.guardians.size) return 'noSender';
  if (mail.isFromContact === true) return 'fromContact';
  if (!mail.isConfirmed) return 'unconfirmed';
  return senders.length === 0 ? 'unknown' : 'ready';
}

/** Whether a backup that the owner still keeps has an address to which no guardian can write. */
export function isAnyUnwarned(
  backups: readonly Pick<BackupOverview, 'backupId' | 'mail' | 'endsAt'>[],
  checked: readonly Pick<BackupHealth, 'backupId' | 'mail'>[],
): boolean {
  return backups.some(
    ({ backupId, mail, endsAt }) =>
      mail !== null && endsAt === null && lacksMailSender(checked.find((each) => each.backupId === backupId)?.mail),
  );
}

import type { EnrolmentAttempt } from '@wardkeep/client/internal';

const ENROLMENT_TEXTS = {
  finished: 'finished now; the guardians are back.',
  waiting: 'NOT FINISHED; too few guardians respond. The next check-up tries again.',
  'needs-owner': 'NOT FINISHED. To continue: wardkeep renew --resume --backup ID',
  unfinished: 'NOT FINISHED. To continue: wardkeep enrol --resume --backup ID',
  outdated:
    'CANNOT BE FINISHED; it has expired, or the conditions or guardians have changed since. Repeat wardkeep renew.',
  'never-enrolled':
    'CANNOT BE FINISHED; it has expired, or the guardians have changed since. Discard it with wardkeep delete --backup ID, and repeat wardkeep enrol.',
  deleted: 'not renewed, because you deleted the backup. Finishing the renewal would undo that.',
  gone: 'The backup was deleted or taken over.',
} as const;

const OVERTAKEN =
  'held back after a change for your heirs, a recovery or a report of your death. It keeps the heirs and conditions that you chose before. ';

/** The outcome of each pending enrolment or renewal. */
export const enrolmentLines = (
  attempts: readonly EnrolmentAttempt[],
  backups: readonly { readonly backupId: string }[] = [],
): string[] =>
  attempts.map(({ label, backupId, status, code, obstacle }) => {
    const isRenewal = backups.some((each) => each.backupId === backupId);
    const outdated = isRenewal ? 'outdated' : 'never-enrolled';
    const isGone = code === 'BACKUP_DELETED' || code === 'OWNER_KEY_REPLACED';
    const state = isGone ? 'gone' : code === 'ENROLMENT_OUTDATED' ? outdated : (obstacle ?? status);
    const failure = (isGone || state === 'needs-owner') && code !== null ? `failed with ${code}. ` : '';
    const cause = code === 'CHANGE_NOT_CONFIRMED' ? OVERTAKEN : failure;
    const text = ENROLMENT_TEXTS[state === 'needs-owner' && !isRenewal ? 'unfinished' : state];
    return `${label} (${backupId}): ${cause}${text.replace('--backup ID', `--backup=${backupId}`)}`;
  });

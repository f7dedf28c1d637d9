import type { CaseView } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

type Item = Pick<CaseView['backups'][number], 'enrolledAt' | 'firstEnrolledAt'>;

/** A renamed item gets both dates, because anyone can move an old backup to another person's name. */
export function enrolmentLines({ enrolledAt, firstEnrolledAt }: Item): string[] {
  const renamed = firstEnrolledAt < enrolledAt ? ` under ANOTHER NAME; renamed ${formatTime(enrolledAt)}` : '';
  return [`first enrolled ${formatTime(firstEnrolledAt)}${renamed}`];
}

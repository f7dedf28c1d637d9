import type { Task } from '@wardkeep/client/internal';

/** The page on which a task is done. */
export function routeOf({ kind, id }: Task): string {
  if (kind === 'heirs' || kind === 'heirsEnded') return `/heirs/${id}`;
  if (kind === 'joined') return `/heirs/joined/${id}`;
  if (kind === 'enrolment' || kind === 'renewal') return `/enrolments/${id}`;
  if (kind === 'review') return `/backups/${id}/review`;
  if (kind === 'kit' || kind === 'saveKit') return `/kit/${id}`;
  if (kind === 'letters') return '/inheritance/letters';
  return kind === 'checkUp' || kind === 'change' || kind === 'moveFunds' ? '/backups' : `/claims/${id}`;
}

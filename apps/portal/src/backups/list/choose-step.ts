/** Picks the one thing that "My backups" asks the owner to do next. */
import type { BackupOverview } from '@wardkeep/client/browser';

/**
 * Most important first. `mail` confirms her address. `warnings` is for an owner whom no message can reach, which may stay
 * so for good, and therefore follows the key file.
 */
const KINDS = [
  'name',
  'moved',
  'checkIn',
  'change',
  'mail',
  'keyFile',
  'warnings',
  'kit',
  'rehearsal',
  'push',
  'quantum',
] as const;
const POSTPONED_MS = 30 * 86_400_000;

export type StepKind = (typeof KINDS)[number];

export interface Step {
  readonly kind: StepKind;
  /** The item that the step is about, if it is about one. */
  readonly backupId?: BackupOverview['backupId'];
}

/**
 * Orders the steps that are due. One that she has put off goes last for 30 days, so that an owner who has no e-mail
 * address still sees the others.
 *
 * @param due - for each kind, whether it is due, or the first item for which it is
 * @param postponedAt - when she last put off a kind of step, in milliseconds since 1970
 */
export function orderSteps(
  due: Readonly<Partial<Record<StepKind, boolean | Pick<BackupOverview, 'backupId'> | undefined>>>,
  postponedAt: (kind: StepKind) => number | null,
  now: number,
): readonly Step[] {
  const rank = ({ kind }: Step): number => {
    const at = postponedAt(kind);
    return at !== null && now - at < POSTPONED_MS ? at : 0;
  };
  return KINDS.flatMap((kind): Step[] => {
    const about = due[kind] ?? false;
    if (about === false) return [];
    return [about === true ? { kind } : { kind, backupId: about.backupId }];
  }).sort((a, b) => rank(a) - rank(b));
}

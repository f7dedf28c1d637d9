/** What other guardians' signatures about one owner key ask of this guardian. Times are milliseconds since 1970. */
import { earliest } from '@wardkeep/protocol/internal';
import type { CaseTask } from './case-task.js';
import type { KeyFacts } from './key-facts.js';

/** An ended claim never expires again, so a request that nobody follows stops being a task after this time. It still counts. */
export const REVOCATION_TASK_MS = 30 * 86_400_000;

/** Asks every guardian, approver or not. One that has asked for a later date is still asked about a full revocation. */
export function findRevocationTask(
  { ownerKey, backupId, standing, revocations }: KeyFacts,
  self: number,
  now: number,
): CaseTask | null {
  const own = revocations.find(({ guardian }) => guardian === self);
  if (standing === null || own?.since === null) return null;
  const unanswered = revocations
    .filter(({ knownAt }) => now < knownAt + REVOCATION_TASK_MS)
    .filter(({ since }) => own === undefined || since === null);
  if (unanswered.length === 0) return null;
  const aim = unanswered.some(({ since }) => since === null) ? 'revoke' : 'move';
  return {
    kind: 'revoke-override',
    backupIds: [backupId],
    occasion: [aim, ownerKey, standing.since, standing.effectiveAt].join('/'),
  };
}

/**
 * Asks an approver to join a dated override that lacks its quorum, or to review a colleague's earlier date. Guardians rarely
 * name the same instant, so a date asks something only if it voids an act that the quorum and this guardian leave standing.
 *
 * @param actTimes - when the key did something that bears on the item
 */
export function findDateTask(
  { ownerKey, backupId, standing, signatures, hasLapsed = false }: KeyFacts,
  self: number,
  actTimes: readonly number[],
): CaseTask | null {
  const dated = signatures.filter(({ isOldRule }) => !isOldRule);
  const own = dated.find(({ guardian }) => guardian === self);
  const task = { kind: 'override', backupIds: [backupId], occasion: [ownerKey, standing?.since].join('/') } as const;
  if (standing === null || standing.isOldRule)
    return (dated.length > 0 || hasLapsed) && own === undefined ? task : null;
  const asked = earliest(...dated.map(({ since }) => since));
  const agreed = earliest(standing.since, own?.since);
  if (asked === null || agreed === null) return null;
  return actTimes.some((at) => at > asked && at <= agreed) ? task : null;
}

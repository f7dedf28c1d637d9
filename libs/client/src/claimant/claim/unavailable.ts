/** Combines the guardians' reports of backups that a claim cannot open. */
import { type FederationSize, UNAVAILABLE_REASONS, type UnavailableBackup } from '@wardkeep/protocol/internal';
import { InputError, RefusedError, TooFewGuardiansError, type Outcome } from '../../core/index.js';
import type { ReportedBackup } from './claim-response.js';
import type { QueriedClaim } from './query-claim.js';

type Reason = UnavailableBackup['reason'];

const isDamaged = ({ refusal, hasDamagedParts, lacksPayload }: ReportedBackup): boolean =>
  refusal === 'PARTS_NOT_HELD' || hasDamagedParts === true || lacksPayload === true;

/**
 * Lists expired backups and those that fewer than t guardians offer, most pressing first. A reason needs t guardians,
 * so that corrupt ones cannot make a claimant give up. Damage differs by guardian, so there the intact copies count towards t.
 */
export function unavailableIn(
  { responses, backups }: Pick<QueriedClaim, 'responses' | 'backups'>,
  size: FederationSize,
): UnavailableBackup[] {
  const idOf = ({ manifest }: Pick<QueriedClaim['backups'][number], 'manifest'>): string =>
    manifest.body.header.backupId;
  const reports = [...responses].flatMap(([index, { backups: listed, unavailable = [] }]) => {
    const damaged = listed.filter(isDamaged).map((each) => ({ backupId: idOf(each), reason: 'damaged' }));
    return [...unavailable, ...damaged].map((each) => ({ ...each, index }));
  });
  const ids = new Set(reports.map(({ backupId }) => backupId));
  const offered = new Set(backups.map(idOf));
  const isAgreed = (backupId: string, reason: Reason): boolean => {
    if (reason !== 'expired' && offered.has(backupId)) return false;
    const by = reports.filter((each) => each.backupId === backupId && each.reason === reason).map(({ index }) => index);
    const holders = [...responses].flatMap(([index, each]) => (each.backups.map(idOf).includes(backupId) ? index : []));
    return by.length > 0 && size.hasRecoverQuorum(reason === 'damaged' ? [...by, ...holders] : by);
  };
  return UNAVAILABLE_REASONS.flatMap((reason) =>
    [...ids].filter((backupId) => isAgreed(backupId, reason)).map((backupId) => ({ backupId, reason })),
  );
}

const MESSAGES: Readonly<Record<Reason, string>> = Object.freeze({
  damaged: 'too few guardians have an intact copy of the backup',
  renamed: 'the backup was moved to another name with its owner key',
  'after-release': 'the backup was made or renewed after a release to this claim, so it needs a new claim',
  expired: 'the claim has expired for the backup, so it needs a new claim',
  'left-behind': 'the backup was left behind when the guardians changed their keys',
  deleted: 'the backup was deleted with its owner key',
});

/** The error for such a backup. Its `unavailable` property has the reason. */
export function unavailableError(reason: Reason, options?: ErrorOptions): InputError {
  const code = reason === 'damaged' ? 'BACKUP_DAMAGED' : 'BACKUP_NOT_FOUND';
  return Object.assign(new InputError(code, MESSAGES[reason], options), { unavailable: reason });
}

const showsDamage = (outcome: Outcome<unknown>): boolean =>
  (outcome.kind === 'refused' && ['PARTS_NOT_HELD', 'BACKUP_NOT_FOUND'].includes(outcome.error.code)) ||
  (outcome.kind === 'invalid' && outcome.error.reason === 'PAYLOAD_DIGEST_MISMATCH');

/** Whether a backup that t guardians offered is missing or damaged on so many that reaching the rest would not help. */
export function isCausedByDamage(error: unknown): boolean {
  if (error instanceof RefusedError) return error.code === 'BACKUP_NOT_FOUND';
  if (!(error instanceof TooFewGuardiansError)) return false;
  const damaged = error.outcomes.filter(showsDamage).length;
  return damaged > 0 && error.outcomes.length - damaged < error.needed;
}

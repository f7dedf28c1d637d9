/** When a reshare needs an operator's consent to go on without guardians or backups (docs/protocol/reshare.md). */
import type { SealedConfig } from '../membership/config.js';
import type { ReshareFacts } from './state-machine.js';

/** How long an absent new guardian delays the question whether to erase the old epoch. */
const ABSENT_MS = 7 * 86_400_000;

/** The losses that an operator has accepted. A stored consent can have only the number of backups. */
export interface OperatorConsent {
  readonly missing: readonly number[];
  readonly leftBehind: number;
  readonly manifestIds?: readonly string[];
}

/** Whether a consent covers going on without these guardians and backups. It covers any subset of what was shown. */
export function consentCovers(
  consent: OperatorConsent,
  missing: readonly number[],
  manifestIds: readonly string[] = [],
): boolean {
  return (
    missing.every((index) => consent.missing.includes(index)) &&
    manifestIds.length <= consent.leftBehind &&
    manifestIds.every((each) => consent.manifestIds?.includes(each) ?? true)
  );
}

/** The indexes of a config's guardians that are not among `present`. */
export const absentGuardians = ({ guardians }: SealedConfig, present: ReadonlySet<number>): number[] =>
  guardians.map(({ index }) => index).filter((index) => !present.has(index));

/** Whether the old epoch may be erased: the reshare is committed, and each new guardian is active or was waived. */
export function mayEraseOldEpoch(
  { certificate, active }: Pick<ReshareFacts, 'certificate' | 'active'>,
  agreed: SealedConfig,
  consent: OperatorConsent,
): boolean {
  return certificate?.decision === 'commit' && consentCovers(consent, absentGuardians(agreed, active));
}

/**
 * The absent new guardians that an operator may waive now. They need the old epoch to compute their shares.
 *
 * @param elapsedMs - time since this node entered the new epoch
 */
export function waivableGuardians(
  { proposal, active }: Pick<ReshareFacts, 'proposal' | 'active'>,
  agreed: SealedConfig,
  elapsedMs: number,
): number[] {
  // After a theft the old shares must not stay valid for another week.
  const waitMs = proposal.body.reason === 'theft' ? 0 : ABSENT_MS;
  return active.size >= agreed.size.minReceipts && elapsedMs >= waitMs ? absentGuardians(agreed, active) : [];
}

/** Decides whether a statement counts although its signing key is no longer current (docs/protocol/replication.md). */
import type { GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { parseEnvelopeOf } from '../statements/envelope.js';
import type { MergedEntry } from './merge-reports.js';

/**
 * Whether a statement can only delay or stop a claim that existed in the statement's epoch. Such a statement counts from any
 * guardian, so that none can hide a withdrawn approval. Later claims are exempt, or old keys could reject every claim for ever.
 *
 * @param claimEpoch - the epoch in which the claim was opened
 */
export function isRestriction({ body, by }: GuardianStatement, claimEpoch: number): boolean {
  const isRestrictive =
    body.type === 'hold' || body.type === 'pause' || (body.type === 'vote' && body.decision === 'reject');
  return isRestrictive && claimEpoch <= by.epoch;
}

/**
 * Rejects a statement from a past epoch, whose keys may have leaked, unless a peer delivers it and it is a restriction.
 *
 * @throws ProtocolError as `Membership.requireCurrent`
 */
export function requireCurrentOrRestriction(
  statement: GuardianStatement,
  membership: Membership,
  { claimEpoch, isFromPeer }: { readonly claimEpoch: number; readonly isFromPeer: boolean },
): void {
  if (!isFromPeer || !isRestriction(statement, claimEpoch)) membership.requireCurrent(statement.by.configId);
}

/** The receiving node's context for a report. */
interface ReportContext {
  readonly membership: Membership;
  /** The epoch of the guardians who report. */
  readonly witnessEpoch: number;
  /** Null for a statement that is not about a claim. */
  readonly claimEpoch: number | null;
}

/**
 * Whether a reported statement counts. Guardians keep their signing keys when they leave, and a replaced machine keeps its key, so a
 * signature alone does not show that a statement was made in office. With t reports, an honest guardian accepted it then.
 *
 * @param statement - verified, with superseded generations allowed
 */
export function countsWhenReported(
  statement: GuardianStatement,
  { isCorroborated, firstReportedAt }: Pick<MergedEntry, 'isCorroborated' | 'firstReportedAt'>,
  { membership, witnessEpoch, claimEpoch }: ReportContext,
): boolean {
  if (isCorroborated) return true;
  const { by, body } = statement;
  if (membership.isSuperseded(by) && !wasReportedInOffice(statement, firstReportedAt, membership)) return false;
  // A ticket spends a guess only together with q − 1 others.
  if (by.epoch >= witnessEpoch || body.type === 'ticket' || body.type === 'rehearsal-ticket') return true;
  return claimEpoch !== null && isRestriction(statement, claimEpoch);
}

/** Whether the report came no later than the last acknowledgement of the signer's next generation. False while there are too few. */
function wasReportedInOffice({ by }: GuardianStatement, reportedAt: number, { instances }: Membership): boolean {
  const [next] = instances
    .filter(({ epoch, index, generation }) => epoch === by.epoch && index === by.index && generation > by.generation)
    .toSorted((a, b) => a.generation - b.generation);
  const acknowledgements = next?.proof.slice(1) ?? [];
  return acknowledgements.some((text) => reportedAt <= parseEnvelopeOf(text, 'instance-acknowledgement').body.issuedAt);
}

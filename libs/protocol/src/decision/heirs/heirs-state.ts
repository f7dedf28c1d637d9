/** The state of one backup under one inheritance claim (docs/protocol/inheritance.md). */
import type { BackupState } from '../status/backup-state.js';
import { LIMITS } from '../../limits.js';
import { rejection, type RuleRejection } from '../../verdict.js';
import { findCertifiedAt, type CertificateHistory } from './certificate-time.js';
import { approvalsForHeirs, effectiveMatches, heirsCertificate } from './heirs-certificate.js';
import type { EarlierClaim, HeirsProgress, HeirsRejectionCode, Waiting } from '../status/heirs-progress.js';
import { waitingOf, type WaitingFacts, firstWarningAt } from './waiting.js';

/** Input to {@link heirsBackupState}. Times are milliseconds since 1970. */
export interface HeirsFacts extends Omit<WaitingFacts, 'since' | 'hasStandIn'>, CertificateHistory {
  /** The deadline for the claim's certificates. */
  readonly decidedBy: number;
  /** When q guardians had confirmed the name that this version is under. */
  readonly namedAt?: number | undefined;
  /** Whether a veto holds. */
  readonly vetoed: boolean;
  /** Time at which an override of the owner key takes effect; null without one. */
  readonly overriddenAt: number | null;
  /** Whether this node has released this backup to this claim. */
  readonly released: boolean;
  readonly now: number;
}

/**
 * Derives a backup's state under an inheritance claim. A certificate from one config stays valid in later ones while
 * its votes and matches remain effective.
 */
export function heirsBackupState(facts: HeirsFacts): BackupState & { readonly heirs: HeirsProgress } {
  const { claimId, backupId, ballots, terms, laterChecks, now } = facts;
  const matches = effectiveMatches(facts.matches);
  const tried = ballots.map((ballot) => ({
    ballot,
    verdict: heirsCertificate({ claimId, backupId, terms, ballot, matches, laterChecks }),
  }));
  const found = tried.find(({ verdict }) => verdict.allowed) ?? tried.at(-1);
  if (found === undefined) throw new Error('membership has no current config');
  const { ballot, verdict } = found;
  const approvalsNeeded = approvalsForHeirs(terms, ballot.config).needed;
  if (!verdict.allowed) {
    const missing = facts.vetoed ? vetoed() : now > facts.decidedBy ? expired() : verdict;
    const heirs = { refusal: missing, ...NO_CERTIFICATE };
    return { status: statusOf(facts, false), approvalsNeeded, certificate: null, releasableAt: null, heirs };
  }
  const { certificate, hasStandIn, heir } = verdict;
  const matchedAt = findCertifiedAt(facts, ballot.config.epoch);
  // A renamed backup can be matched through a replaced version, before its present name is confirmed.
  const certifiedAt = matchedAt === null ? null : Math.max(matchedAt, facts.namedAt ?? 0);
  const known = facts.earlier ?? null;
  // A claim that cannot succeed must not end the claim that it continues.
  const isInTime = certifiedAt !== null && certifiedAt <= facts.decidedBy && !facts.vetoed;
  const isKept = known !== null && isInTime && isContinued(known, heir, certifiedAt);
  const earlier = isKept ? known : null;
  // Once this node's share is out, a longer wait protects nothing and would only block the heir's retry.
  const bouncedAt = facts.released ? null : (facts.bouncedAt ?? null);
  // Heirs who had to wait for an override get the full release window after it.
  const overriddenUntil = (facts.overriddenAt ?? 0) + LIMITS.readySeconds * 1000;
  const waitFrom = (waitsFrom: number): Waiting => {
    const waited = waitingOf({ ...facts, earlier, bouncedAt, hasStandIn, waitsFrom, since: certifiedAt ?? now });
    return { ...waited, expiresAt: Math.max(waited.expiresAt, overriddenUntil) };
  };
  const { waitsFrom = 0 } = facts;
  // A fresh start does not revive a claim that has expired for this backup.
  const restart = waitsFrom > waitFrom(0).expiresAt ? 0 : waitsFrom;
  const waiting = waitFrom(restart);
  const rejected = rejectionOf(facts, certifiedAt, waiting);
  const since = certifiedAt === null ? null : Math.min(certifiedAt, earlier?.since ?? Infinity);
  const { expiresAt } = waiting;
  const heirs = { refusal: rejected, certifiedAt, since, earlier, heir, waiting, expiresAt };
  const status = statusOf(facts, rejected === null);
  return { status, approvalsNeeded, certificate, releasableAt: waiting.until, ...startOf(certifiedAt, restart), heirs };
}

const startOf = (certifiedAt: number | null, restart: number): Pick<BackupState, 'waitingSince'> =>
  certifiedAt === null ? {} : { waitingSince: Math.max(certifiedAt, restart) };

const NO_CERTIFICATE = Object.freeze({
  certifiedAt: null,
  since: null,
  earlier: null,
  heir: null,
  waiting: null,
  expiresAt: null,
});

function rejectionOf(
  { vetoed: isVetoed, now, decidedBy }: HeirsFacts,
  certifiedAt: number | null,
  { until, reason, expiresAt }: Waiting,
): RuleRejection<HeirsRejectionCode> | null {
  if (isVetoed) return vetoed();
  if (now > expiresAt || (certifiedAt ?? now) > decidedBy) return expired();
  if (certifiedAt !== null && now >= until) return null;
  return rejection(reason, WAITING_MESSAGES[reason], { at: until });
}

const WAITING_MESSAGES: Readonly<Record<Waiting['reason'], string>> = Object.freeze({
  DELAY_NOT_OVER: 'the waiting period of the backup is not over',
  OWNER_NOT_SILENT: 'the owner has not been silent for long enough',
  HELD: 'a guardian has put the claim on hold',
});

const vetoed = () => rejection('CLAIM_VETOED', 'the owner of the backup has vetoed this claim');
const expired = () => rejection('CLAIM_EXPIRED', 'claim has expired for this backup');

function statusOf({ released, vetoed: isVetoed }: HeirsFacts, isReady: boolean): BackupState['status'] {
  if (released) return 'released';
  if (isVetoed) return 'vetoed';
  return isReady ? 'releasable' : 'waiting';
}

/** Facts about the earlier claim of an heir who lost a device, and keeps its waiting time. */
interface EarlierFacts extends Pick<EarlierClaim, 'isSamePerson' | 'isOwnerTold' | 'toldAt' | 'holds'> {
  /** Whether rejections closed it. */
  readonly isRejected: boolean;
  /** The deadline for its certificate, in milliseconds since 1970. */
  readonly decidedBy: number;
}

/**
 * Extracts what a continuing claim inherits from an earlier one, or null if that was vetoed, rejected or never
 * certified. A withdrawal is ignored, because anyone who finds the lost device could sign one.
 *
 * @param state - the backup's state under the earlier claim
 */
export function earlierClaim(
  { status, certificate, heirs }: BackupState,
  { isRejected, decidedBy, ...about }: EarlierFacts,
): EarlierClaim | null {
  if (isRejected || status === 'vetoed' || certificate === null || heirs === undefined) return null;
  const { certifiedAt, since, expiresAt, heir } = heirs;
  if (certifiedAt === null || certifiedAt > decidedBy || since === null || expiresAt === null) return null;
  const holds = [...about.holds, ...(heirs.earlier?.holds ?? [])];
  const toldAt = firstWarningAt(about, heirs.earlier);
  const warning = toldAt === null ? {} : { isOwnerTold: true, toldAt };
  return { ...about, ...warning, holds, since, expiresAt, heir };
}

/**
 * Whether a newly certified claim continues an earlier one: it must have the same heir, and be certified before the
 * earlier one expires.
 *
 * @param heir - the executor that guardians identified the new claimant as
 * @param certifiedAt - milliseconds since 1970
 */
function isContinued(earlier: EarlierClaim, heir: string | null, certifiedAt: number): boolean {
  const isSame = heir === null ? earlier.heir === null && earlier.isSamePerson : earlier.heir === heir;
  return isSame && certifiedAt <= earlier.expiresAt;
}

/** The state of one backup under one inheritance claim (docs/protocol/inheritance.md). */
import { LIMITS } from '../../limits.js';
import { afterStandstills, type Memory, WHOLE_MEMORY } from '../../membership/memory.js';
import { addSeconds, earliest, isReached, latest } from '../../times.js';
import { rejection, type RuleRejection } from '../../verdict.js';
import { backupStatusOf, type BackupState } from '../status/backup-state.js';
import type { ClaimPause } from '../status/claim-pause.js';
import type { EarlierClaim, HeirsProgress, HeirsRejectionCode, Waiting } from '../status/heirs-progress.js';
import { findWaitStart } from '../status/restarts.js';
import { findCertifiedAt, type CertificateHistory } from './certificate-time.js';
import { isContinued } from './earlier-claim.js';
import { approvalsForHeirs, effectiveMatches, heirsCertificate } from './heirs-certificate.js';
import { waitingAfterPause, waitingOf, type WaitingFacts } from './waiting.js';

/** Input to {@link heirsBackupState}. Times are milliseconds since 1970. */
export interface HeirsFacts extends Omit<WaitingFacts, 'since' | 'hasStandIn'>, CertificateHistory {
  /** The deadline for the claim's certificates. */
  readonly decidedBy: number;
  /** When the guardians stood still after a restore, and restarted all waits. */
  readonly memory?: Memory;
  /** When q guardians had confirmed the name that this version is under, and matched it if it has no sentence. */
  readonly namedAt?: number | undefined;
  readonly pause?: ClaimPause | undefined;
  /** Whether a veto holds. */
  readonly vetoed: boolean;
  /** Time at which an override of the owner key takes effect; null without one. */
  readonly overriddenAt: number | null;
  /** From `extendedUntil`. */
  readonly extendedUntil?: number;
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
    const heirs = { refusal: refusalWithoutCertificate(facts, verdict), ...NO_CERTIFICATE };
    return { status: backupStatusOf(facts, false), approvalsNeeded, certificate: null, releasableAt: null, heirs };
  }
  const { certificate, hasStandIn, heir } = verdict;
  const certifiedAt = certifiedUnderName(facts, ballot.config.epoch);
  const earlier = findContinuedClaim(facts, heir, certifiedAt);
  const { waiting, restartedAt } = waitingAfterRestart({ ...facts, earlier, hasStandIn, since: certifiedAt ?? now });
  const refusal = refusalWithCertificate(facts, certifiedAt, waiting);
  const since = certifiedAt === null ? null : earliest(certifiedAt, earlier?.since);
  return {
    status: backupStatusOf(facts, refusal === null),
    approvalsNeeded,
    certificate,
    releasableAt: waiting.until,
    ...(waiting.pause && { pause: waiting.pause }),
    ...(certifiedAt !== null && { waitingSince: latest(certifiedAt, restartedAt) }),
    heirs: { refusal, certifiedAt, since, earlier, heir, waiting, expiresAt: waiting.expiresAt },
  };
}

/**
 * A version's wait starts only once guardians have also confirmed the name that it is under (promise 2). They can match a
 * renamed backup before that, through a replaced version.
 */
function certifiedUnderName(facts: HeirsFacts, epoch: number): number | null {
  const matchedAt = findCertifiedAt(facts, epoch);
  return matchedAt === null ? null : latest(matchedAt, facts.namedAt);
}

/** A continuation ends the earlier claim, so a claim that cannot succeed continues nothing (promise 7). */
function findContinuedClaim(facts: HeirsFacts, heir: string | null, certifiedAt: number | null): EarlierClaim | null {
  const { earlier = null } = facts;
  if (earlier === null || certifiedAt === null) return null;
  if (certifiedAt > facts.decidedBy || facts.vetoed) return null;
  return isContinued(earlier, heir, certifiedAt) ? earlier : null;
}

/** A new version restarts the wait (promise 4), and guardians can restart all waits (promise 11). */
function waitingAfterRestart({ waitsFrom, ...facts }: HeirsFacts & WaitingFacts): {
  readonly waiting: Waiting;
  readonly restartedAt: number | null;
} {
  const { restarts } = facts.memory ?? WHOLE_MEMORY;
  const start = findWaitStart(waitsFrom ?? null, restarts, (each) => waitingForHeirs({ ...facts, ...each }).expiresAt);
  return { waiting: waitingForHeirs({ ...facts, ...start }), restartedAt: start.waitsFrom ?? null };
}

/**
 * Heirs who had to wait for an override get the full release window after it (promise 7). A continuation inherits a pause with
 * the waiting time, or it would be a way around the pause (promise 2).
 */
function waitingForHeirs(facts: HeirsFacts & WaitingFacts): Waiting {
  const waiting = waitingOf(asWarnedOnceReleased(facts));
  const readyAt = addSeconds(waiting.expiresAt, -LIMITS.readySeconds);
  const ownExpiry = afterStandstills(readyAt, waiting.expiresAt, facts.memory ?? WHOLE_MEMORY, facts.now);
  const expiresAt = latest(ownExpiry, addSeconds(facts.overriddenAt, LIMITS.readySeconds), facts.extendedUntil);
  return waitingAfterPause({ ...waiting, expiresAt }, facts.pause ?? facts.earlier?.pause);
}

/**
 * After a release, a longer wait would only block the heir's retry (promise 7). A bounce is then ignored. So is a missing warning,
 * which a guardian who comes later never sends; one who has sat out the doubled wait keeps its date.
 */
function asWarnedOnceReleased(facts: HeirsFacts & WaitingFacts): WaitingFacts {
  if (!facts.released) return facts;
  const unbounced = { ...facts, bouncedAt: null };
  return isReached(waitingOf(unbounced).until, facts.now) ? unbounced : { ...unbounced, isOwnerTold: true };
}

const NO_CERTIFICATE = Object.freeze({
  certifiedAt: null,
  since: null,
  earlier: null,
  heir: null,
  waiting: null,
  expiresAt: null,
});

/** Heirs are told what the certificate lacks only while completing it would help them (promise 10). */
function refusalWithoutCertificate(
  facts: HeirsFacts,
  missing: RuleRejection<HeirsRejectionCode>,
): RuleRejection<HeirsRejectionCode> {
  if (facts.vetoed) return vetoed();
  return facts.now > facts.decidedBy ? expired() : missing;
}

/** A certified backup opens from the end of its wait until its expiry, unless a veto holds (promises 2 and 3). */
function refusalWithCertificate(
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

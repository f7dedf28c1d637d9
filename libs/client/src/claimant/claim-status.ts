/** Queries the status of a claim. */
import { verificationWords, type FederationSize, type PathHeader, type SeedDoubt } from '@wardkeep/protocol/internal';
import { reportedCorrection, federationTime } from '../core/clock-correction.js';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  openFederation,
  readState,
  withProgress,
  thresholdTime,
  hasEpochMismatch,
  quorumError,
  type ClaimableVersion,
  type ClientContext,
  type Dispute,
  type StoredClaim,
  median,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { pendingActsOf, type PendingAct } from '../owner/acts/pending-acts.js';
import { confirmClaimActs } from '../owner/acts/send-act.js';
import { changeClaim, getStoredClaim, loadClaim, storedClaimIn, type OpenedClaim } from './claim/claim-session.js';
import { summarizeClaim, type ClaimSummary } from './claim/claim-summary.js';
import { disputeIn } from './claim/dispute.js';
import { doubtIn, earlierIn } from './claim/doubt.js';
import { evidenceReport, type EvidenceReport } from './claim/documents.js';
import { isFinished, isRecovery, uninstalledKeys } from './claim/erased-secrets.js';
import { outlookOf, type ClaimOutlook } from './claim/outlook.js';
import { heldAlready, withEarlierWills } from './claim/held-already.js';
import { queryClaim, type AgreedBackup, type QueriedClaim } from './claim/query-claim.js';
import { believedCount, type VersionStatus } from './claim/readiness.js';
import {
  preferOwn,
  restoreItems,
  restoreProgress,
  type RestoreItem,
  type RestoreProgress,
} from './claim/restore-progress.js';
import { deletionOf, describeVersion, selectBackup, unlockOf, withoutExpired, isOlder } from './claim/select-backup.js';
import { sentDetailsOf, type SentDetails } from './claim/sent-details.js';
import { unreportedVersions } from './claim/unreported-versions.js';
import { watchStatus } from './claim/watch.js';
import { confirmTakeOvers } from './recovery/confirm-take-overs.js';
import { rememberListed } from './recovery/early-stretch.js';
import { settleWills } from './wills/take-over-wills.js';
import type { ClaimedWill } from './wills/will-status.js';

/** A backup under the claimed identity. Its date helps the claimant tell their own backup from a planted one. */
export interface ClaimedBackupStatus extends ClaimableVersion {
  readonly backupId: string;
  /** True if `recover` picks this backup by default, given words only if it needs them. False for all versions if only the owner can choose. */
  readonly isMeant: boolean;
  readonly status: VersionStatus;
  /** Set if it is `vetoed` although the owner is not known to have vetoed. */
  readonly dispute?: Dispute;
  /** Time from which enough guardians may release it, in milliseconds since 1970. */
  readonly releasableAt: number | null;
  readonly guessesLeft: number;
  /** When the owner key deleted it. A take-over cancels the deletion, so ask the user before opening it. */
  readonly deletedAt?: number;
  /** Set if an override covers that deletion. A thief may have signed it, or the owner herself. */
  readonly isDeletionVoid?: true;
  /** Set if the guardians lost a newer version. This one opens with the words of its own time, and may lack later secrets. */
  readonly isOlder?: true;
  /** Set if the owner has since dropped this version's sentence. A claim opened from then on needs none. Milliseconds since 1970. */
  readonly claimAgainAt?: number;
  /** Set if someone else may have chosen its seeds. Adopt none of them: lead the user to move their funds to a new seed. */
  readonly doubt?: SeedDoubt;
  /** Set if it replaced a version from before the phone was lost. Tell the user that guardians can bring that one back. */
  readonly hasEarlier?: true;
  /** The unlock method of the claimed path; `name` and `quorum` need no input. Null if the backup lacks that path. */
  readonly unlock: PathHeader['unlock'] | null;
}

/** Result of {@link claimStatus}. */
export interface ClaimStatusReport extends ClaimSummary {
  /** What the claim can open. With `unknown`, the rest of the report may be incomplete. */
  readonly outlook: ClaimOutlook;
  /** Six verification words to read aloud to each guardian. */
  readonly words: readonly string[];
  /** The claimant details sent to guardians; null if the claim was stored without them. */
  readonly sent: SentDetails | null;
  /** Time at which the delay ends on enough nodes, in milliseconds since 1970; null before the quorum certificate. */
  readonly delayEndsAt: number | null;
  readonly backups: readonly ClaimedBackupStatus[];
  /** Whether q guardians list all that they have under the claimed name. Until then, more may appear. */
  readonly isListed: boolean;
  /** What a recovery has restored and what is left. Absent for heirs, and while nothing is listed or restored. */
  readonly items?: readonly RestoreItem[];
  /** The totals of `items` and `wills`. Present whenever `items` is. */
  readonly progress?: RestoreProgress;
  /** The wills that a recovery can take over; absent if there are none. Keep the claim until each is `taken-over`. */
  readonly wills?: readonly ClaimedWill[];
  readonly evidence: EvidenceReport;
  /** Present while too few guardians have confirmed its withdrawal, which may end the claim at any time. */
  readonly pendingActs?: readonly PendingAct[];
  /** Set after `finishRecovery`. Guardians can then no longer be asked, so the report has no votes, dates or backups. */
  readonly isFinished?: true;
}

/**
 * Asks the guardians for the status of a claim that this device opened. Also completes a take-over whose responses were lost,
 * and takes over each will whose wait is over.
 *
 * @example
 * ```ts
 * const { approvals, approvalsNeeded, outlook } = await claimStatus(context);
 * console.log(`${approvals.length} of ${approvalsNeeded} approvals`);
 * const isReady = outlook === 'ready';
 * ```
 * @param claimId - defaults to the newest claim of this device
 * @throws InputError NOT_CLAIMED
 * @throws TooFewGuardiansError if no guardian responds; RefusedError if they agree on a rejection
 */
export async function claimStatus(context: ClientContext, claimId?: string): Promise<ClaimStatusReport> {
  context = await beginOperation(context);
  const known = await getStoredClaim(context, claimId);
  if (isFinished(known)) return finishedReport(context, known);
  const claim = await loadClaim(context, known.claimId);
  await confirmTakeOvers(context, claim.federation);
  const askedAt = context.clock.now();
  const { current, queried } = await queryAcrossEpochs(context, claim, (each) => queryClaim(context, each));
  rememberListed(context, claim.claimId, queried.backups);
  const { wills, failure } = await settleWills(context, current, queried.responses);
  const built = buildStatusReport(current, queried, wills);
  const isOver = ['withdrawn', 'expired'].includes(built.status);
  await confirmClaimActs(context, claim.claimId, isOver ? ['claim', 'withdraw'] : ['claim']);
  const state = await readState(context);
  const pendingActs = pendingActsOf(state).filter((act) => act.type === 'withdraw' && act.claimId === claim.claimId);
  const report = { ...built, ...reportedCorrection(context, known), ...(pendingActs.length > 0 && { pendingActs }) };
  const latest = storedClaimIn(state, claim.claimId);
  const isPending = pendingActs.length + uninstalledKeys(state, latest).length > 0;
  watchStatus(context, report, { askedAt, queried, hasWork: isPending || failure !== null || built.evidence.canSend });
  // A dispute is not stored, and `vetoed` without it would say that the owner has stopped the claim.
  const status = report.status === 'vetoed' && report.dispute !== undefined ? 'approved' : report.status;
  // Cached, so that an app can show the last known status before its first request.
  const isNews =
    status !== claim.stored.status && queried.responses.size >= believedCount(current.federation.config.size);
  if (isNews) await changeClaim(context, claim.claimId, (stored) => ({ ...stored, status }));
  if (!isRecovery(known) || report.backups.length + wills.length + known.takeOvers.length === 0) return report;
  const held = heldAlready(state, latest, queried.backups);
  const earlier = await unreportedVersions(context, current.federation, state, held);
  // This device has made those versions, so it knows whose seeds they hold.
  const backups = report.backups.map(({ doubt, ...version }) =>
    doubt === undefined || earlier.some(({ manifest }) => manifest.id === version.manifestId)
      ? version
      : { ...version, doubt },
  );
  const listed = {
    ...report,
    backups,
    ...(wills.length > 0 && { wills: withEarlierWills(state, earlier, wills) }),
    items: restoreItems(state, latest, queried.backups, earlier, { ...report, backups }),
  };
  const asked = {
    responses: queried.responses,
    size: current.federation.config.size,
    askedAt: federationTime(context, claim.federation, askedAt),
  };
  return { ...listed, progress: restoreProgress(state, latest, listed, asked) };
}

/** Repeats a query with the new guardians if the epoch has changed. */
export function queryAcrossEpochs(
  context: ClientContext,
  claim: OpenedClaim,
  query: (claim: OpenedClaim) => Promise<QueriedClaim>,
) {
  const ask = async (federation: OpenedClaim['federation']) => {
    const current = { ...claim, federation };
    const queried = await withProgress(context, 'query-claim', () => query(current));
    // Failing here lets a failed refresh report which of the current guardians are missing.
    if (queried.responses.size === 0 && hasEpochMismatch(queried.outcomes))
      throw quorumError('query-claim', 1, queried.outcomes);
    return { current, queried };
  };
  return acrossEpochs(context, claim.federation, ask, ({ queried }) => hasEpochMismatch(queried.outcomes));
}

/** @throws TooFewGuardiansError if there is no response; RefusedError if guardians agree on a rejection */
export function buildStatusReport(
  claim: OpenedClaim,
  queried: QueriedClaim,
  wills: readonly ClaimedWill[] = [],
): ClaimStatusReport {
  const { size } = claim.federation.config;
  const summary = summarizeClaim(claim, queried);
  const ends = [...queried.responses.values()].map((response) => response.delayEndsAt);
  const backups = withoutExpired(queried.backups, summary.heirs);
  const [selected, ...others] = selectBackup(preferOwn(claim.stored, backups), undefined);
  const report = {
    ...summary,
    words: verificationWords(claim.claimId),
    sent: sentDetailsOf(claim.stored),
    delayEndsAt: thresholdTime(ends, size.approvalThreshold),
    backups: backups.map((backup) => ({
      ...describeVersion(backup, backups),
      ...statusOf(backup, size),
      ...deletionOf(backup, size),
      ...doubtIn(claim.stored, backup, size),
      ...earlierIn(backup, size),
      unlock: unlockOf(claim.stored, backup),
      isMeant: backup === selected && others.length === 0,
    })),
    isListed: size.hasApprovalQuorum([...queried.responses].flatMap(([index, each]) => (each.isListed ? index : []))),
    ...(wills.length > 0 && { wills }),
    evidence: evidenceReport(claim, queried),
  };
  const resumable = claim.stored.attempts.filter(({ status, blind }) => status !== 'wrong' && blind !== null);
  const ids = resumable.map(({ manifestId }) => manifestId);
  return { ...report, outlook: outlookOf(report, queried.responses, size, ids) };
}

async function finishedReport(context: ClientContext, stored: StoredClaim): Promise<ClaimStatusReport> {
  const { config } = await openFederation(context, stored.federationId);
  return {
    ...{ approvals: [], rejections: [], decisions: [], backups: [], joins: [], guardians: [], culprits: [] },
    claimId: stored.claimId,
    status: 'released',
    outlook: 'finished',
    isListed: false,
    isFinished: true,
    words: verificationWords(stored.claimId),
    sent: sentDetailsOf(stored),
    approvalsNeeded: config.size.approvalThreshold,
    expiresAt: 0,
    delayEndsAt: null,
    heirs: null,
    evidence: { documents: [], admittedBy: [], canSend: false },
  };
}

function statusOf(
  { manifest, views, status }: AgreedBackup,
  size: FederationSize,
): Pick<
  ClaimedBackupStatus,
  'backupId' | 'status' | 'dispute' | 'releasableAt' | 'guessesLeft' | 'isOlder' | 'claimAgainAt'
> {
  const needed = size.approvalThreshold;
  const all = [...views.values()];
  const again = all.flatMap(({ claimAgainAt }) => claimAgainAt ?? []);
  const left = all.map((view) => Math.max(0, view.limit - view.lastAttempt));
  return {
    backupId: manifest.body.header.backupId,
    status,
    ...(status === 'vetoed' && disputeIn(all, size)),
    releasableAt: thresholdTime(
      all.map((view) => view.releasableAt),
      needed,
    ),
    guessesLeft: median(left),
    ...(2 * again.length > all.length && { claimAgainAt: median(again) }),
    ...(isOlder({ views }) && { isOlder: true }),
  };
}

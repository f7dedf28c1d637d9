/** Views of the device state for pages: plain data without secrets. */
import {
  parseEnvelopeOf,
  verificationWords,
  type BackupId,
  type ClaimStatus,
  type FederationId,
  type Membership,
  type PathHeader,
  type SeedDoubt,
  type StatementId,
  postQuantumProtectionOf,
  suiteOf,
  type PostQuantumProtection,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import {
  openFederation,
  readState,
  type StoredAttempt,
  type StoredBackup,
  type ClientContext,
  type DeviceState,
  type StoredEnrolment,
} from '../core/index.js';
import { exposuresOf, type Exposure } from '../owner/answers.js';
import { pendingActsOf, type PendingAct } from '../owner/acts/pending-acts.js';
import { doneVetoesOf, type DoneVeto } from '../owner/veto.js';
import { contactOf, mailOf, type OwnMail } from '../owner/confirm-mail.js';
import { membershipView, type FederationView } from './federation-view.js';
import { isFinished } from '../claimant/claim/erased-secrets.js';
import { sentDetailsOf, type SentDetails } from '../claimant/claim/sent-details.js';
import { findObstacle, type RenewalObstacle } from '../owner/enrolment/stored-enrolment.js';
import { finishesByItself } from '../owner/finish-enrolments.js';
import { hasLaterRound } from '../owner/vault-share/rounds.js';
import { unfinishedChangesIn, type UnfinishedChange } from '../owner/life-events/unfinished-changes.js';
import { hasSideKey } from '../owner/owner-key.js';
import { lastSignedAt } from '../owner/signs-of-life.js';
import { hasNameLock } from '../owner/version-locks.js';
import { isUnopenedWill } from '../owner/unopened-will.js';
import { lacksSpare } from '../owner/enrolment/spare.js';
import { reportedCorrection } from '../core/clock-correction.js';
import { readPendingBeneficiaries } from '../owner/read-policy.js';
import { isSealedFor } from '../owner/enrolment/stage-and-commit.js';

/** The device state without secrets. */
export interface DeviceOverview {
  readonly federations: readonly FederationView[];
  readonly backups: readonly BackupOverview[];
  /** Interrupted enrolments. */
  readonly enrolments: readonly EnrolmentOverview[];
  readonly claims: readonly ClaimOverview[];
  /** Other people's claims that were joined from this device. */
  readonly joins: readonly JoinOverview[];
  /** What some of her items still lack of a change to another; absent if nothing. */
  readonly unfinishedChanges?: readonly UnfinishedChange[];
  /** Items that someone else has opened. She must move her funds, or say that it was she: see `answerRelease`. */
  readonly exposures: readonly Exposure[];
  /** What she has signed and sent, and too few guardians have confirmed. */
  readonly pendingActs: readonly PendingAct[];
  /** Her vetoes that guardians have accepted. */
  readonly vetoes: readonly DoneVeto[];
}

export interface BackupOverview extends Readonly<Pick<StoredBackup, 'identity' | 'newIdentity'>> {
  readonly federationId: FederationId;
  readonly backupId: BackupId;
  readonly backupVersion: number;
  readonly label: string;
  /** The labels of its secrets. Missing if this device has not seen them. */
  readonly holds?: readonly string[];
  /** The kind of its first secret. Missing if this device has not seen it. */
  readonly secretKind?: string;
  /** Its post-quantum protection, and whether a renewal would add it. */
  readonly postQuantum?: PostQuantumProtection;
  readonly committedAt: number;
  /** Guardians whose receipts this device has. Empty for a backup that was recovered but not yet rotated. */
  readonly holders: readonly number[];
  /** Number of guardians in the epoch of those receipts, or in the current epoch if there are none. */
  readonly guardians: number;
  readonly isUnderHeld: boolean;
  /** Set until a check-up finds the spare of a backup that was made `withoutSpare`. The owner must keep her own copy. */
  readonly hasNoSpare?: true;
  /** Time at which a deletion takes effect, in milliseconds since 1970; null unless the owner deleted the backup. */
  readonly endsAt: number | null;
  /** The owner's own waiting period for a recovery. Missing if the federation's applies. */
  readonly delaySeconds?: number;
  /** The inheritance path; null if the backup has none. */
  readonly heirs: HeirsOverview | null;
  /** Set if it is locked by her name, so that it has no words to ask for or to rehearse. Her kit carries its id, unless it is doubted. */
  readonly lock?: 'name';
  /** Set while only a kit that she has yet to save lets guardians match it. See `recordKit`. */
  readonly needsKit?: true;
  /** Set once she has saved a kit with its id on this device. */
  readonly isOnKit?: true;
  /** Set if it was recovered with a doubt. It can only be closed: until it has `endsAt` or `isDisowned`, she must move its funds. */
  readonly doubt?: SeedDoubt;
  /** Set if she has said that this doubted backup is someone else's. See `answerDoubt`. */
  readonly isDisowned?: true;
  /** True if only heirs can open the backup. */
  readonly isWill: boolean;
  /** Set if a recovery took over this will. It must be renewed before its conditions can be loosened. */
  readonly isUnopenedWill?: true;
  /** The owner's last sign of life from this device (any attended statement, or the take-over), in milliseconds since 1970. */
  readonly signedAt: number;
  /** Time at which this device learned that the backup was released to heirs; null if it was not, or she has answered that. */
  readonly heirsSince: number | null;
  /** True if another backup holds the same device's vault share from a later round. */
  readonly hasLaterRound: boolean;
  /** Set if it was imported beside the device's own items. A new item must copy nothing from it unasked. */
  readonly hasSideKey?: true;
  /** The owner's warning address; null if there is none. */
  readonly mail: OwnMail | null;
  /** The owner's contact text, such as her phone number. Missing if it is empty. */
  readonly contact?: string;
}

interface HeirsOverview {
  /** `phrase`, or `quorum` if the guardians' approval alone opens the backup. */
  readonly unlock: PathHeader['unlock'];
  /** Required period of owner inactivity; 0 for none. */
  readonly silenceSeconds: number;
}

export interface EnrolmentOverview {
  readonly federationId: FederationId;
  readonly backupId: BackupId;
  readonly backupVersion: number;
  readonly label: string;
  readonly startedAt: number;
  /** Set if it is locked by her name. */
  readonly lock?: 'name';
  /** Guardians that have signed a receipt so far. */
  readonly receipts: readonly number[];
  /** True once the commit is signed. The enrolment can then be resumed but not dropped. */
  readonly isCommitted: boolean;
  /** Set if `finishEnrolments` will finish it once the guardians respond. */
  readonly isWaiting?: true;
  /** The people whom it names. They may have been removed from her other items since. */
  readonly beneficiaries?: readonly IdentityInput[] | undefined;
  /** Set if guardians have reshared since. Resuming it then succeeds only if they already have its commit. */
  readonly isReshared?: true;
  readonly obstacle?: RenewalObstacle | undefined;
}

export interface ClaimOverview {
  readonly federationId: FederationId;
  readonly claimId: StatementId;
  readonly words: readonly string[];
  readonly openedAt: number;
  /** The last status that guardians reported; `open` before the first query. */
  readonly status: ClaimStatus;
  readonly guesses: readonly Pick<StoredAttempt, 'manifestId' | 'attempt' | 'status' | 'at'>[];
  /** The claimant details sent to guardians; null if the claim was stored without them. */
  readonly sent: SentDetails | null;
  /** Manifest ids of the versions that it opened, and for which `finishRecovery` was not called. */
  readonly unsaved?: readonly string[];
  /** Whether `finishRecovery` has erased its keys. */
  readonly isFinished?: boolean;
  /** Set if it has taken over a backup, and may have more to open or renew. */
  readonly isPartlyRestored?: true;
  /** Set if it has brought all her items, and keeps its keys only because she may still choose another, such as a deleted one. */
  readonly isRestored?: true;
}

export interface JoinOverview {
  readonly federationId: FederationId;
  readonly claimId: StatementId;
  /** Verification words of the join, not of the claim. */
  readonly words: readonly string[];
  readonly joinedAt: number;
}

/**
 * Summarises the stored state. Makes no request.
 *
 * @throws BrowserError, InputError or ProtocolError if the stored state is damaged
 */
export async function deviceOverview(context: ClientContext): Promise<DeviceOverview> {
  const state = await readState(context);
  const joined = await Promise.all(
    state.federations.map(async (stored) => ({ stored, ...(await openFederation(context, stored.federationId)) })),
  );
  const federations = joined.map(({ stored, ...each }) => ({
    ...membershipView(each.membership, each, stored),
    ...reportedCorrection(context, each),
  }));
  const membershipOf = (backup: Pick<StoredBackup, 'federationId'>): Membership | undefined =>
    joined.find((each) => each.federationId === backup.federationId)?.membership;
  const isReshared = (enrolment: StoredEnrolment): boolean => {
    const config = membershipOf(enrolment)?.current;
    return config !== undefined && !isSealedFor(enrolment, config);
  };
  const unfinishedChanges = await unfinishedChangesIn(state, context.clock.now());
  const exposures = exposuresOf(state);
  return {
    federations,
    ...(unfinishedChanges.length > 0 && { unfinishedChanges }),
    exposures,
    pendingActs: pendingActsOf(state),
    vetoes: doneVetoesOf(context, state),
    backups: await Promise.all(
      state.backups.map(async (backup) => ({
        ...backupOverview(backup, membershipOf(backup)),
        heirsSince:
          exposures.find(({ backupId, kind }) => backupId === backup.backupId && kind === 'inheritance')?.learnedAt ??
          null,
        signedAt: lastSignedAt(backup, state),
        hasLaterRound: hasLaterRound(backup, state.backups),
        ...(hasSideKey(state, backup) && { hasSideKey: true as const }),
        mail: await mailOf(state, backup),
        ...(await contactOf(state, backup)),
      })),
    ),
    enrolments: await Promise.all(
      state.enrolments.map(async (enrolment) => ({
        beneficiaries: await readPendingBeneficiaries(state, enrolment),
        federationId: enrolment.federationId,
        backupId: enrolment.backupId,
        backupVersion: enrolment.backupVersion,
        label: enrolment.label,
        startedAt: enrolment.startedAt,
        ...(hasNameLock(enrolment) && { lock: 'name' as const }),
        receipts: enrolment.receipts.map(({ index }) => index),
        isCommitted: enrolment.commit !== null,
        ...(isReshared(enrolment) && { isReshared: true as const }),
        obstacle: findObstacle(state, enrolment) ?? undefined,
        ...(finishesByItself(enrolment, state, context.clock.now()) && { isWaiting: true as const }),
      })),
    ),
    claims: state.claims.map(claimOverview),
    joins: state.joins.map(({ federationId, claimId, join, joinedAt }) => ({
      federationId,
      claimId,
      words: verificationWords(parseEnvelopeOf(join, 'join').id),
      joinedAt,
    })),
  };
}

export function claimOverview(claim: DeviceState['claims'][number]): ClaimOverview {
  const { federationId, claimId, openedAt, status = 'open', attempts } = claim;
  return {
    ...{ federationId, claimId, openedAt, status },
    words: verificationWords(claimId),
    guesses: attempts.map(({ manifestId, attempt, status, at }) => ({ manifestId, attempt, status, at })),
    sent: sentDetailsOf(claim),
    unsaved: attempts.filter((each) => each.status === 'right' && !each.isSaved).map(({ manifestId }) => manifestId),
    isFinished: isFinished(claim),
    ...(claim.takeOvers.length > 0 && { isPartlyRestored: true }),
    ...(claim.isRestored && { isRestored: true }),
  };
}

/** Receipts are compared with their own epoch's guardian count. Only a check-up shows what later guardians hold. */
function guardianCountAtEnrolment({ receipts: [first] }: StoredBackup, membership: Membership): number {
  const then = first === undefined ? null : membership.findEpoch(parseEnvelopeOf(first.receipt, 'receipt').body.epoch);
  return (then ?? membership.current).size.guardians;
}

function backupOverview(
  backup: StoredBackup,
  membership: Membership | undefined,
): Omit<BackupOverview, 'mail' | 'hasLaterRound' | 'signedAt' | 'heirsSince'> {
  const { federationId, backupId, backupVersion, label, committedAt, receipts } = backup;
  const holders = receipts.map(({ index }) => index);
  const guardians = membership === undefined ? 0 : guardianCountAtEnrolment(backup, membership);
  const { header } = parseEnvelopeOf(backup.manifest, 'manifest').body;
  const { recovery, inheritance } = header.paths;
  const policy = parseEnvelopeOf(backup.policy, 'policy').body;
  const { silenceSeconds = 0 } = policy.paths.inheritance ?? {};
  const { delaySeconds } = policy.paths.recovery ?? {};
  return {
    federationId,
    backupId,
    backupVersion,
    label,
    identity: backup.identity,
    newIdentity: backup.newIdentity,
    ...(backup.contents?.secrets && { holds: backup.contents.secrets.map((secret) => secret.label) }),
    ...(backup.contents?.secrets?.[0] && { secretKind: backup.contents.secrets[0].kind }),
    ...(membership && { postQuantum: postQuantumProtectionOf(header, suiteOf(membership.current)) }),
    committedAt,
    holders,
    guardians,
    isUnderHeld: holders.length < guardians,
    ...(membership && lacksSpare(backup, membership) && { hasNoSpare: true }),
    endsAt: backup.endsAt ?? null,
    ...(delaySeconds !== undefined && { delaySeconds }),
    heirs: inheritance === undefined ? null : { unlock: inheritance.unlock, silenceSeconds },
    ...(hasNameLock(backup) && { lock: 'name' }),
    ...(backup.ground === 'kit-due' && { needsKit: true }),
    ...(backup.ground === 'kit' && { isOnKit: true }),
    ...(backup.doubt && { doubt: backup.doubt }),
    ...(backup.isDisowned && { isDisowned: true }),
    isWill: recovery === undefined,
    ...(isUnopenedWill(backup) && { isUnopenedWill: true }),
  };
}

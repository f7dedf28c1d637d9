/** The owner's check-up: proofs of possession, open claims and epoch transitions. */
import {
  hasGuardian,
  parseEnvelopeOf,
  parseGuardianIndex,
  pathEntries,
  ProtocolError,
  type FederationId,
  type PathHeader,
} from '@wardkeep/protocol/internal';
import { reportedCorrection, federationTime } from '../core/clock-correction.js';
import { eraseLeftoverBlinds } from '../claimant/claim/erased-secrets.js';
import { confirmTakeOvers } from '../claimant/recovery/confirm-take-overs.js';
import { resumeRecoveries } from '../claimant/resume-recoveries.js';
import { awaitedIn } from '../core/awaited-guardians.js';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  groupByAgreement,
  changeState,
  collect,
  withProgress,
  findClockSkew,
  findSharedReason,
  InputError,
  openFederation,
  readState,
  hasEpochMismatch,
  summarizeOutcomes,
  type ClientContext,
  type JoinedFederation,
} from '../core/index.js';
import {
  assessBackups,
  type CheckedBackup,
  type OwnerKeyResponses,
  responsesIn,
  type VerifiedHealth,
} from './assess-backups.js';
import { confirmActs } from './confirm-acts.js';
import { findAttendedRestores, deathReports, otherBackupsIn, otherReleasesIn, versionInForce } from './findings.js';
import { hasUnconfirmedRelease, saveExposures } from './exposures.js';
import { learnFederation } from './learn-federation.js';
import { saveMove } from './unseen-move.js';
import { beginOperation, waitingForAll } from '../core/spare-time.js';
import { haveOtherKeys } from '../core/other-keys.js';
import { repeatForgottenVetoes } from './forgotten-vetoes.js';
import { resendPendingVetoes } from '../owner/veto.js';
import { saveLastCheckUp } from '../owner/health/remembered.js';
import { requestHealthOf } from '../owner/health/request.js';
import type { CheckUpResult, EpochTransition, ReportedClaim } from '../owner/health/result.js';
import { ItemReports } from '../owner/health/same-items.js';
import { isSameBackup } from '../owner/same-backup.js';
import { getOwnerKey } from '../owner/owner-key.js';
import { changeBackup } from '../owner/owner-statement.js';
import { mayBeOutranked, reaffirmPolicy } from '../owner/reaffirm-policy.js';

/**
 * Challenges every guardian, with a fresh nonce, to prove that it holds its parts of this device's backups, and
 * collects the claims on them. After an epoch transition it asks the new guardians and stores the new epoch parts.
 * It also signs the standing policy again where `dropEnrolment` or `recover` could not, and completes a take-over
 * whose responses were lost, or of a will whose wait is over. It resends vetoes that guardians may lack, confirms the
 * pending acts that they hold, and stores the releases that `answerRelease` answers.
 *
 * Once q guardians agree, it waits only briefly for the others, and reports them as `slow`.
 * To hear them too, show this result and then call {@link checkUpFully}.
 *
 * @example
 * ```ts
 * const { backups, claims, isHeard } = await checkUp(context);
 * for (const { label, isRecoverable } of backups) if (!isRecoverable) console.warn(`${label} is at risk`);
 * if (isHeard && claims.length === 0) console.log('no claims');
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export async function checkUp(context: ClientContext, federationId?: FederationId): Promise<CheckUpResult> {
  context = await beginOperation(context);
  await resendPendingVetoes(context, federationId);
  const known = await openFederation(context, federationId);
  await eraseLeftoverBlinds(context);
  await confirmTakeOvers(context, known);
  await resumeRecoveries(context, known.federationId);
  const asked = await acrossEpochs(
    context,
    known,
    (federation) => withProgress(context, 'check-up', () => queryAllGuardians(context, federation)),
    // The former address of a guardian who has moved or left may hang.
    (perKey) =>
      perKey.some(({ outcomes }) => hasEpochMismatch(outcomes) || outcomes.some(({ kind }) => kind === 'skipped')),
  );
  const perOwnerKey = await confirmActs(context, asked);
  const healths = (
    await Promise.all(perOwnerKey.map((each) => assessBackups(each, federationTime(context, known))))
  ).flat();
  if (healths.some(dependsOnSlow)) return checkUpFully(context, known.federationId);
  const moved = findEpochTransition(healths);
  if (moved !== null) await saveMove(context, known.federationId, moved);
  await saveLearned(context, healths);
  for (const { stored, health } of healths) {
    if (health.isRecoverable && mayBeOutranked(stored)) await reaffirmPolicy(context, stored);
    const { deletedFrom } = health;
    if (deletedFrom !== undefined && stored.endsAt !== undefined && deletedFrom < stored.endsAt)
      await changeBackup(context, stored, { endsAt: deletedFrom });
  }
  const claims = perOwnerKey.flatMap(claimsIn);
  const [firstKey] = perOwnerKey;
  const { size } = (firstKey?.federation ?? known).config;
  const responses = perOwnerKey.flatMap((each) => [...responsesIn(each.outcomes)]);
  await learnFederation(context, known.federationId, new Map(responses));
  const state = await readState(context);
  const otherBackups = perOwnerKey.flatMap((each) => otherBackupsIn(each.outcomes, state, size));
  const others = otherReleasesIn(responses, state, size);
  const releases = { federationId: known.federationId, size, claims, others };
  await saveExposures(context, releases);
  const silent = size.guardians - new Set(responses.map(([index]) => index)).size;
  const isHeard = perOwnerKey.every(({ federation, outcomes }) => {
    const answered = outcomes.flatMap(({ kind, index }) => (kind === 'ok' ? [parseGuardianIndex(index)] : []));
    // A set large enough to reject a claim intersects every approving quorum.
    return federation.config.size.hasClosingRejections(answered);
  });
  const outcomes = perOwnerKey.flatMap((each) => each.outcomes);
  await repeatForgottenVetoes(context, known.federationId, claims, haveOtherKeys(summarizeOutcomes(outcomes)));
  // If enough guardians responded, a clock complaint from another one is ignored.
  const clockAheadMs =
    firstKey === undefined || isHeard ? null : await findClockSkew(context, firstKey.federation.guardians, outcomes);
  return {
    backups: healths.map(({ health }) => health),
    claims,
    ...(otherBackups.length > 0 && { otherBackups }),
    deaths: perOwnerKey.flatMap(({ outcomes: each }) => deathReports(responsesIn(each))),
    ...(hasUnconfirmedRelease(state, releases, silent) && { mayBeOpened: true }),
    isHeard,
    ...(clockAheadMs === null && unheardReasonOf(perOwnerKey)),
    clockAheadMs,
    ...reportedCorrection(context, known),
    outcomes: summarizeOutcomes(outcomes),
    moved,
    attended:
      firstKey === undefined ? null : findAttendedRestores(firstKey.federation.membership, healths.flatMap(pathsOf)),
  };
}

/**
 * As {@link checkUp}, but waits for every guardian until he responds or times out, which takes up to 45 seconds.
 *
 * @example
 * ```ts
 * const quick = await checkUp(context);
 * const hasSlow = quick.outcomes.some(({ outcome }) => outcome === 'skipped');
 * const { claims } = hasSlow ? await checkUpFully(context) : quick;
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export function checkUpFully(context: ClientContext, federationId?: FederationId): Promise<CheckUpResult> {
  return checkUp(waitingForAll(context), federationId);
}

/** Whether a backup lacks the proofs of q guardians only because one was slow, and another's proof has failed. */
function dependsOnSlow({ health, federation }: CheckedBackup): boolean {
  const slow = [...health.guardians.values()].filter((holding) => holding === 'slow').length;
  const lacking = federation.config.size.approvalThreshold - health.healthy;
  return lacking > 0 && lacking <= slow;
}

function unheardReasonOf(perOwnerKey: readonly OwnerKeyResponses[]): Pick<CheckUpResult, 'unheardReason'> {
  const [unheardReason] = perOwnerKey.flatMap(({ federation, outcomes }) => {
    const lacking = federation.config.size.rejectionsToClose - responsesIn(outcomes).size;
    return (lacking > 0 ? findSharedReason(outcomes, lacking) : null) ?? [];
  });
  return unheardReason === undefined ? {} : { unheardReason };
}

const pathsOf = ({ manifest }: CheckedBackup): readonly PathHeader[] =>
  pathEntries(manifest.body.header.paths).map(([, path]) => path);

/** Queries once per owner key, because each key sees only its own backups. */
async function queryAllGuardians(
  context: ClientContext,
  federation: JoinedFederation,
): Promise<readonly OwnerKeyResponses[]> {
  const state = await readState(context);
  const storedBackups = state.backups.filter((backup) => backup.federationId === federation.federationId);
  if (storedBackups.length === 0)
    throw new InputError('NOT_ENROLLED', 'this device has no backup with that federation');
  const keys = [...new Set(storedBackups.map(({ ownerKey }) => ownerKey))];
  return Promise.all(
    keys.map(async (text) => {
      const owner = getOwnerKey(state, { federationId: federation.federationId, ownerKey: text });
      const own = storedBackups.filter(({ ownerKey }) => ownerKey === text);
      const ids = own.map(({ backupId }) => backupId);
      const items = new ItemReports(federation.config.size);
      const { outcomes } = await collect(
        context,
        federation.guardians,
        async (guardian, options) => {
          const report = await queryGuardian(ids, context, federation, owner, guardian, options);
          items.add(guardian.index, report);
          return report;
        },
        items.waiting,
      );
      await saveLastCheckUp(
        context,
        owner,
        outcomes.map(({ index }) => index),
      );
      const reports = outcomes.flatMap((each) => (each.kind === 'ok' ? [each.value.health] : []));
      const backups = own.map((stored) => versionInForce(stored, state.enrolments, reports, federation.config.size));
      return { federation, outcomes, backups };
    }),
  );
}

export async function queryGuardian(...request: Parameters<typeof requestHealthOf>): Promise<VerifiedHealth> {
  const { response, body, isFresh } = await requestHealthOf(...request);
  if (!isFresh) throw new ProtocolError('WRONG_NONCE', 'health statement has the nonce of another check-up');
  // The owner sees claims by id, so each must at least parse.
  for (const { claim } of response.claims) parseEnvelopeOf(claim, 'claim');
  return { health: body, response };
}

function claimsIn({ outcomes, federation }: OwnerKeyResponses): readonly ReportedClaim[] {
  const awaited = awaitedIn(responsesIn(outcomes), federation);
  const reports = outcomes.flatMap((outcome) =>
    outcome.kind === 'ok' ? outcome.value.response.claims.map((value) => ({ index: outcome.index, value })) : [],
  );
  return groupByAgreement(reports, ({ claim, backupId }) => `${backupId}/${claim}`).map(({ value, values }) => {
    const { id, body } = parseEnvelopeOf(value.claim, 'claim');
    return { claimId: id, backupId: value.backupId, kind: body.kind, reports: values, ...awaited };
  });
}

/** Stores the current epoch parts and late receipts as the starting point of the next check-up. */
async function saveLearned(context: ClientContext, checked: readonly CheckedBackup[]): Promise<void> {
  const changed = checked.filter(
    ({ stored, learned }) => learned.epochPart !== stored.epochPart || learned.receipts.length > stored.receipts.length,
  );
  if (changed.length === 0) return;
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) => {
      const found = changed.find(({ stored }) => isSameBackup(stored, backup) && stored.manifest === backup.manifest);
      return found === undefined ? backup : { ...backup, ...found.learned };
    }),
  }));
}

/** Compares the current config with the oldest epoch of any backup. */
function findEpochTransition(checked: readonly CheckedBackup[]): EpochTransition | null {
  const [oldest] = checked.toSorted((a, b) => a.before.epoch - b.before.epoch);
  if (oldest === undefined) return null;
  const { before, federation } = oldest;
  const { membership, config: now } = federation;
  const { config: previous } = membership.getConfig(before.configId);
  if (previous.id === now.id) return null;
  return {
    from: previous.epoch,
    to: now.epoch,
    left: previous.guardians.map(({ index }) => index).filter((index) => !hasGuardian(now, index)),
    joined: now.guardians.map(({ index }) => index).filter((index) => !hasGuardian(previous, index)),
  };
}

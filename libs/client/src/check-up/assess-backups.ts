/** Judges the health of backups from the guardians' proofs in a check-up. */
import { CryptoError, inSteps } from '@wardkeep/crypto/internal';
import {
  isHeld,
  isReached,
  parseGuardianIndex,
  pathEntries,
  ProtocolError,
  verifyEpochPart,
  verifyManifest,
  type Body,
  type CheckUpResponse,
  type Membership,
  type VerifiedEpochPart,
  type VerifiedManifest,
  postQuantumProtectionOf,
  suiteOf,
} from '@wardkeep/protocol/internal';
import { isBusyCode, UnreachableError, type StoredBackup, type JoinedFederation, type Outcome } from '../core/index.js';
import { closedVersionsOf, olderVersionOf } from './closed-versions.js';
import { knownMail, mailSendersOf, takeOverOf } from './findings.js';
import { hasForgottenChange, isRecoveryForgotten } from './forgotten-change.js';
import { isDoubted } from '../owner/doubted.js';
import { recoveryFindingsOf } from '../owner/health/open-choice.js';
import { findReplacement } from './replacement.js';
import type { BackupHealth, HoldingStatus } from '../owner/health/result.js';
import { findDeletion } from '../owner/health/standing.js';
import { lacksSpare } from '../owner/enrolment/spare.js';
import { withLateReceipts } from './late-receipts.js';

/** A guardian's response with its verified health statement. */
export interface VerifiedHealth {
  readonly health: Body<'health'>;
  readonly response: CheckUpResponse;
}

/** The responses to one owner key, and the backups of that key. */
export interface OwnerKeyResponses {
  readonly federation: JoinedFederation;
  readonly backups: readonly StoredBackup[];
  readonly outcomes: readonly Outcome<VerifiedHealth>[];
}

/** The health of one backup, with its stored and its current epoch part. */
export interface CheckedBackup {
  readonly health: BackupHealth;
  readonly stored: StoredBackup;
  readonly federation: JoinedFederation;
  readonly manifest: VerifiedManifest;
  readonly before: VerifiedEpochPart;
  /** Null if no guardian returned a valid part for the current epoch. */
  readonly part: VerifiedEpochPart | null;
  /** What the device is to store for the next check-up. */
  readonly learned: Pick<StoredBackup, 'epochPart' | 'receipts'>;
}

export function assessBackups(
  { federation, backups, outcomes }: OwnerKeyResponses,
  now: number,
): Promise<readonly CheckedBackup[]> {
  const { size } = federation.config;
  const responses = responsesIn(outcomes);
  const reports = outcomes.flatMap((each) => (each.kind === 'ok' ? [each.value] : []));
  // Only a restore by declaration forgets a change.
  const wasRestored = federation.membership.instances.some(({ isAttended }) => isAttended);
  const assessed = backups.map(async (stored) => {
    // No owner key is expected: a backup that was taken over keeps its former owner's manifest until it is rotated.
    const manifest = await inSteps(() => verifyManifest(stored.manifest, { federationId: federation.federationId }));
    const before = await inSteps(() => verifyEpochPart(stored.epochPart, manifest, federation.membership));
    const part = await inSteps(() => findCurrentPart(before, manifest, federation, outcomes));
    const guardians = new Map<number, HoldingStatus>();
    for (const outcome of outcomes)
      guardians.set(outcome.index, await inSteps(() => holdingStatusOf(outcome, manifest, part)));
    const healthy = [...guardians].filter(([, holding]) => holding === 'healthy').map(([index]) => index);
    const { backupId, backupVersion, label } = stored;
    const isUnderHeld = healthy.length < size.guardians;
    const deletedFrom = findDeletion(backupId, reports, size)?.from ?? null;
    const replacedBy = findReplacement({ ...manifest.body.header, ownerKey: stored.ownerKey }, reports, size);
    const isInForce = replacedBy === null && !isReached(deletedFrom, now);
    const isRecoverable = isInForce && size.hasApprovalQuorum(healthy.map(parseGuardianIndex));
    const takenOver = takeOverOf(backupId, responses, size);
    const isKept = replacedBy === null && (deletedFrom ?? stored.endsAt ?? takenOver) === null;
    const isLost = isKept && !size.hasRecoverQuorum(possibleHolders(guardians, responses));
    const isBehind = wasRestored && !isLost && hasForgottenChange(stored, reports, size);
    const holds = stored.contents?.secrets?.map((secret) => secret.label);
    const holders = [...responses].filter(([index]) => healthy.includes(index));
    const receipts = await inSteps(() => withLateReceipts(stored, holders, federation.membership));
    const learned = { epochPart: part?.text ?? stored.epochPart, receipts };
    const hasNoSpare = isKept && !isLost && lacksSpare({ backupVersion, ...learned }, federation.membership);
    const hasOtherPolicy = holders.some(([, { statements }]) => !statements.includes(stored.policy));
    const version = {
      backupId,
      backupVersion,
      label,
      postQuantum: postQuantumProtectionOf(manifest.body.header, suiteOf(federation.config)),
      ...(holds && { holds }),
      ...(deletedFrom !== null && { deletedFrom }),
      ...(replacedBy !== null && { replacedBy }),
      ...closedVersionsOf(stored, reports, size),
      ...overrideOf(backupId, reports, size.recoverThreshold),
      ...(hasNoSpare && { hasNoSpare }),
      ...(hasOtherPolicy && { hasOtherPolicy }),
      ...(isLost && { isLost, ...olderVersionOf(stored, reports, size) }),
      ...(isLost && isRecoveryForgotten(stored, reports, federation.membership) && { isRecoveryForgotten: isLost }),
      ...(isBehind && { hasForgottenChange: isBehind }),
      ...(isKept && !isDoubted(stored) && recoveryFindingsOf(backupId, [...responses.values()], size)),
    };
    const mail = knownMail(mailSendersOf(stored, responses), outcomes);
    const held = { guardians, healthy: healthy.length, isUnderHeld, isRecoverable };
    const health = { ...version, ...held, takenOver, ...(mail && { mail }) };
    return { health, stored, federation, manifest, before, part, learned };
  });
  return Promise.all(assessed);
}

/** Takes the t-th earliest date, so that fewer than t guardians cannot invent an override. */
function overrideOf(id: string, reports: readonly VerifiedHealth[], t: number): Pick<BackupHealth, 'overriddenFrom'> {
  const overriddenFrom = reports
    .flatMap(({ response }) => response.overridden?.find(({ backupId }) => backupId === id)?.from ?? [])
    .sort((a, b) => a - b)[t - 1];
  return overriddenFrom === undefined ? {} : { overriddenFrom };
}

/** Only a guardian's signed report counts against a backup: an invalid response may come from a hotel's login page. */
const possibleHolders = (guardians: BackupHealth['guardians'], responses: ReadonlyMap<number, CheckUpResponse>) =>
  [...guardians]
    .filter(([index, holding]) => !responses.has(index) || holding === 'healthy' || holding === 'staged')
    .map(([index]) => parseGuardianIndex(index));

export const responsesIn = (outcomes: readonly Outcome<VerifiedHealth>[]): ReadonlyMap<number, CheckUpResponse> =>
  new Map(outcomes.flatMap((each) => (each.kind === 'ok' ? [[each.index, each.value.response] as const] : [])));

/** The stored epoch part if it is current, otherwise the first certified current one that any guardian returned. */
function findCurrentPart(
  known: VerifiedEpochPart,
  manifest: VerifiedManifest,
  { membership }: JoinedFederation,
  outcomes: readonly Outcome<VerifiedHealth>[],
): VerifiedEpochPart | null {
  const inForce = (part: VerifiedEpochPart): boolean => part.configId === membership.current.id;
  if (inForce(known)) return known;
  const reported = outcomes.flatMap((outcome) => (outcome.kind === 'ok' ? outcome.value.response.statements : []));
  for (const text of new Set(reported.filter((each) => each.includes(manifest.id)))) {
    const part = findPart(text, manifest, membership);
    if (part !== null && inForce(part)) return part;
  }
  return null;
}

/** @returns null unless the text is a valid epoch part of this backup; responses contain other statements too */
export function findPart(text: string, manifest: VerifiedManifest, membership: Membership): VerifiedEpochPart | null {
  try {
    return verifyEpochPart(text, manifest, membership);
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof CryptoError) return null;
    throw error;
  }
}

function holdingStatusOf(
  outcome: Outcome<VerifiedHealth>,
  manifest: VerifiedManifest,
  part: VerifiedEpochPart | null,
): HoldingStatus {
  if (outcome.kind === 'moved') return outcome.error.cause instanceof UnreachableError ? 'unreachable' : 'stale-epoch';
  if (outcome.kind === 'skipped') return 'slow';
  if (outcome.kind === 'invalid') return 'damaged';
  if (outcome.kind === 'unreachable' && isBusyCode(outcome.error.problemCode)) return 'busy';
  if (outcome.kind !== 'ok') return outcome.kind === 'refused' ? 'refused' : 'unreachable';
  const { health } = outcome.value;
  const held = health.backups.find(({ manifestId }) => manifestId === manifest.id);
  if (held?.held !== true) return 'missing';
  const { federationId } = health;
  const isProven = pathEntries(manifest.body.header.paths).every(([path]) => {
    const claimed = held.paths.find((each) => each.path === path);
    const context = { federationId, nonce: health.nonce, manifestId: manifest.id, path, index: outcome.index };
    return claimed !== undefined && part !== null && isHeld(context, claimed, part);
  });
  if (!isProven) return 'damaged';
  return held.status === 'committed' ? 'healthy' : held.status === 'staged' ? 'staged' : 'damaged';
}

/** The owner's check-up: proofs of possession, open claims and epoch transitions. */
import { cryptoReady, CryptoError } from '@wardkeep/crypto/internal';
import {
  hasGuardian,
  isHeld,
  parseEnvelopeOf,
  parseGuardianIndex,
  pathEntries,
  ProtocolError,
  verifyEpochPart,
  verifyManifest,
  type Body,
  type CheckUpResponse,
  type FederationId,
  type Membership,
  type PathHeader,
  type VerifiedEpochPart,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import { eraseLeftoverBlinds } from '../claimant/claim/erased-secrets.js';
import { confirmTakeOvers } from '../claimant/recovery/confirm-take-overs.js';
import { acrossEpochs } from '../internal/across-epochs.js';
import {
  groupByAgreement,
  changeState,
  collect,
  withProgress,
  findClockSkew,
  InputError,
  openFederation,
  readState,
  hasEpochMismatch,
  summarizeOutcomes,
  UnreachableError,
  type StoredBackup,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type Outcome,
} from '../internal/index.js';
import {
  releasedToHeirs,
  findAttendedRestores,
  mailSendersOf,
  deathReports,
  takeOverOf,
  deletedFromOf,
  versionInForce,
} from './check-up/findings.js';
import { requestHealth } from './check-up/request.js';
import type { BackupHealth, CheckUpResult, HoldingStatus, EpochTransition, ReportedClaim } from './check-up/result.js';
import { isSameBackup } from './enrolment/seal-version.js';
import { type DeviceOwnerKey, getOwnerKey } from './owner-key.js';
import { changeBackup } from './owner-statement.js';
import { mayBeOutranked, reaffirmPolicy } from './reaffirm-policy.js';

/** A guardian's response with its verified health statement. */
interface VerifiedHealth {
  readonly health: Body<'health'>;
  readonly response: CheckUpResponse;
}

/** The responses to one owner key, and the backups of that key. */
interface OwnerKeyResponses {
  readonly federation: JoinedFederation;
  readonly backups: readonly StoredBackup[];
  readonly outcomes: readonly Outcome<VerifiedHealth>[];
}

/**
 * Challenges every guardian, with a fresh nonce, to prove that it holds its parts of this device's backups, and
 * collects the claims on them. After an epoch transition it asks the new guardians and stores the new epoch parts.
 * It also signs the standing policy again where `dropEnrolment` or `recover` could not, and completes a take-over
 * whose responses were lost.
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
  await cryptoReady();
  const known = await openFederation(context, federationId);
  await eraseLeftoverBlinds(context);
  await confirmTakeOvers(context, known);
  const perOwnerKey = await acrossEpochs(
    context,
    known,
    (federation) => withProgress(context, 'check-up', () => queryAllGuardians(context, federation)),
    (perKey) => perKey.some(({ outcomes }) => hasEpochMismatch(outcomes)),
  );
  const healths = perOwnerKey.flatMap((each) => assessBackups(each, context.clock.now()));
  await saveEpochParts(context, healths);
  for (const { stored, health } of healths) {
    if (health.isRecoverable && mayBeOutranked(stored)) await reaffirmPolicy(context, stored);
    const { deletedFrom = Infinity } = health;
    if (deletedFrom < (stored.endsAt ?? 0)) await changeBackup(context, stored, { endsAt: deletedFrom });
  }
  const claims = perOwnerKey.flatMap(claimsIn);
  const [one] = perOwnerKey;
  await saveReleasedToHeirs(
    context,
    known.federationId,
    releasedToHeirs(claims, (one?.federation ?? known).config.size),
  );
  const isHeard = perOwnerKey.every(({ federation, outcomes }) => {
    const answered = outcomes.flatMap(({ kind, index }) => (kind === 'ok' ? [parseGuardianIndex(index)] : []));
    // A set large enough to reject a claim intersects every approving quorum.
    return federation.config.size.hasClosingRejections(answered);
  });
  const outcomes = perOwnerKey.flatMap((each) => each.outcomes);
  // If enough guardians responded, a clock complaint from another one is ignored.
  const clockAheadMs =
    one === undefined || isHeard ? null : await findClockSkew(context, one.federation.guardians, outcomes);
  return {
    backups: healths.map(({ health }) => health),
    claims,
    deaths: perOwnerKey.flatMap(({ outcomes: each }) => deathReports(responsesIn(each))),
    isHeard,
    clockAheadMs,
    outcomes: summarizeOutcomes(outcomes),
    moved: findEpochTransition(healths),
    attended: one === undefined ? null : findAttendedRestores(one.federation.membership, healths.flatMap(pathsOf)),
  };
}

const pathsOf = ({ manifest }: CheckedBackup): readonly PathHeader[] =>
  pathEntries(manifest.body.header.paths).map(([, path]) => path);

/** Queries once per owner key, because each key sees only its own backups. */
async function queryAllGuardians(
  context: ClientContext,
  federation: JoinedFederation,
): Promise<readonly OwnerKeyResponses[]> {
  const state = await readState(context);
  const mine = state.backups.filter((backup) => backup.federationId === federation.federationId);
  if (mine.length === 0) throw new InputError('NOT_ENROLLED', 'this device has no backup with that federation');
  const keys = [...new Set(mine.map(({ ownerKey }) => ownerKey))];
  return Promise.all(
    keys.map(async (text) => {
      const owner = getOwnerKey(state, { federationId: federation.federationId, ownerKey: text });
      const { outcomes } = await collect(
        context,
        federation.guardians,
        (guardian, options) => queryGuardian(context, federation, owner, guardian, options),
        { step: 'check-up' },
      );
      const reports = outcomes.flatMap((each) => (each.kind === 'ok' ? [each.value.health] : []));
      const own = mine.filter(({ ownerKey }) => ownerKey === text);
      const backups = own.map((stored) => versionInForce(stored, state.enrolments, reports, federation.config.size));
      return { federation, outcomes, backups };
    }),
  );
}

async function queryGuardian(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  guardian: GuardianApi,
  options: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<VerifiedHealth> {
  const { response, body, isFresh } = await requestHealth(context, federation, owner, guardian, options);
  if (!isFresh) throw new ProtocolError('WRONG_NONCE', 'health statement has the nonce of another check-up');
  // The owner sees claims by id, so each must at least parse.
  for (const { claim } of response.claims) parseEnvelopeOf(claim, 'claim');
  return { health: body, response };
}

/** The health of one backup, with its stored and its current epoch part. */
interface CheckedBackup {
  readonly health: BackupHealth;
  readonly stored: StoredBackup;
  readonly federation: JoinedFederation;
  readonly manifest: VerifiedManifest;
  readonly before: VerifiedEpochPart;
  /** Null if no guardian returned a valid part for the current epoch. */
  readonly part: VerifiedEpochPart | null;
}

function assessBackups({ federation, backups, outcomes }: OwnerKeyResponses, now: number): readonly CheckedBackup[] {
  const { size } = federation.config;
  const responses = responsesIn(outcomes);
  return backups.map((stored) => {
    // No owner key is expected: a backup that was taken over keeps its former owner's manifest until it is rotated.
    const manifest = verifyManifest(stored.manifest, { federationId: federation.federationId });
    const before = verifyEpochPart(stored.epochPart, manifest, federation.membership);
    const part = findCurrentPart(before, manifest, federation, outcomes);
    const guardians = new Map(
      outcomes.map((outcome) => [outcome.index, holdingStatusOf(outcome, manifest, part)] as const),
    );
    const healthy = [...guardians].filter(([, holding]) => holding === 'healthy').map(([index]) => index);
    const { backupId, backupVersion, label } = stored;
    const isUnderHeld = healthy.length < size.guardians;
    const deletedFrom = deletedFromOf(manifest.id, responses, size);
    const isRecoverable = size.hasApprovalQuorum(healthy.map(parseGuardianIndex)) && now < (deletedFrom ?? Infinity);
    const version = { backupId, backupVersion, label, ...(deletedFrom !== null && { deletedFrom }) };
    const takenOver = takeOverOf(backupId, responses, size);
    const mail = mailSendersOf(stored, responses);
    const health = { ...version, guardians, healthy: healthy.length, isUnderHeld, isRecoverable, takenOver, mail };
    return { health, stored, federation, manifest, before, part };
  });
}

const responsesIn = (outcomes: readonly Outcome<VerifiedHealth>[]): ReadonlyMap<number, CheckUpResponse> =>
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
function findPart(text: string, manifest: VerifiedManifest, membership: Membership): VerifiedEpochPart | null {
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
  if (outcome.kind === 'invalid') return 'damaged';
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

function claimsIn({ outcomes }: OwnerKeyResponses): readonly ReportedClaim[] {
  const reports = outcomes.flatMap((outcome) =>
    outcome.kind === 'ok' ? outcome.value.response.claims.map((value) => ({ index: outcome.index, value })) : [],
  );
  return groupByAgreement(reports, ({ claim, backupId }) => `${backupId}/${claim}`).map(({ value, values }) => {
    const { id, body } = parseEnvelopeOf(value.claim, 'claim');
    return { claimId: id, backupId: value.backupId, kind: body.kind, reports: values };
  });
}

/** Stores the current epoch parts as the starting point of the next check-up. */
async function saveEpochParts(context: ClientContext, checked: readonly CheckedBackup[]): Promise<void> {
  const changed = checked.flatMap(({ stored, part }) =>
    part === null || part.text === stored.epochPart ? [] : [{ stored, text: part.text }],
  );
  if (changed.length === 0) return;
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) => {
      const found = changed.find(({ stored }) => isSameBackup(stored, backup) && stored.manifest === backup.manifest);
      return found === undefined ? backup : { ...backup, epochPart: found.text };
    }),
  }));
}

/** Stored locally, because guardians eventually delete their claims while the heirs still have the secrets. */
async function saveReleasedToHeirs(
  context: ClientContext,
  federationId: FederationId,
  handed: ReadonlySet<string>,
): Promise<void> {
  if (handed.size === 0) return;
  const heirsSince = context.clock.now();
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) =>
      handed.has(backup.backupId) && backup.federationId === federationId ? { heirsSince, ...backup } : backup,
    ),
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

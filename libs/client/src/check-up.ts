/** An owner's check-up: who proves to hold what, who claims it, and whether the guardians have changed. */
import { cryptoReady, CryptoError } from '@wardkeep/crypto';
import {
  hasGuardian,
  isHeld,
  parseEnvelopeOf,
  parseGuardianIndex,
  pathEntries,
  ProtocolError,
  verifyEpochPart,
  verifyGuardianStatement,
  verifyManifest,
  type Body,
  type CheckUpAnswer,
  type FederationId,
  type Membership,
  type PathHeader,
  type SoundEpochPart,
  type SoundManifest,
} from '@wardkeep/protocol';
import {
  agree,
  changeState,
  collect,
  during,
  findClockError,
  InputError,
  openFederation,
  readState,
  sayMoved,
  summarizeOutcomes,
  UnreachableError,
  type StoredBackup,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type Outcome,
} from './core/index.js';
import type { BackupHealth, CheckUpResult, Holding, Move, SeenClaim } from './enrolment/check-up-result.js';
import { signCheckUp } from './enrolment/check-up-request.js';
import { handedToHeirs } from './enrolment/handed-to-heirs.js';
import { findAttendedRestores } from './enrolment/attended-restores.js';
import { mailSendersOf } from './enrolment/mail-senders.js';
import { findOwnerKey, type DeviceOwnerKey } from './enrolment/owner-key.js';
import { seenDeaths } from './enrolment/seen-deaths.js';
import { takeOverOf } from './enrolment/take-over-report.js';
import { isSameBackup } from './enrolment/version-to-enrol.js';
import { acrossEpochs } from './refresh.js';

/** A guardian's answer after its signature was checked. */
interface Checked {
  readonly health: Body<'health'>;
  readonly answer: CheckUpAnswer;
}

/** What guardians of one config answered an owner key, and the backups that it owns. */
interface AskedForKey {
  readonly federation: JoinedFederation;
  readonly backups: readonly StoredBackup[];
  readonly outcomes: readonly Outcome<Checked>[];
}

/**
 * Asks every guardian, with a fresh nonce for each, to prove that it holds its parts of this device's backups, and whether any
 * claim touches them. Where the federation has moved, its guardians of now are asked, and their proven parts remembered.
 *
 * @param federationId - may be left out on a device that has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export async function checkUp(context: ClientContext, federationId?: FederationId): Promise<CheckUpResult> {
  await cryptoReady();
  const known = await openFederation(context, federationId);
  const asked = await acrossEpochs(
    context,
    known,
    (federation) => during(context, 'check-up', () => askEverybody(context, federation)),
    (perKey) => perKey.some(({ outcomes }) => sayMoved(outcomes)),
  );
  const healths = asked.flatMap(healthsOf);
  await rememberParts(context, healths);
  const claims = asked.flatMap(claimsIn);
  const [one] = asked;
  await rememberHeirs(context, known.federationId, handedToHeirs(claims, (one?.federation ?? known).config.size));
  const isHeard = asked.every(({ federation, outcomes }) => {
    const answered = outcomes.flatMap(({ kind, index }) => (kind === 'ok' ? [parseGuardianIndex(index)] : []));
    // Who could close a claim by rejecting it is in every quorum that approves one.
    return federation.config.size.hasClosingRejections(answered);
  });
  const outcomes = asked.flatMap((each) => each.outcomes);
  // One guardian that speaks of a wrong clock is no reason to doubt what enough others have said.
  const clockAheadMs =
    one === undefined || isHeard ? null : await findClockError(context, one.federation.guardians, outcomes);
  return {
    backups: healths.map(({ health }) => health),
    claims,
    deaths: asked.flatMap(({ outcomes: each }) => seenDeaths(answersIn(each))),
    isHeard,
    clockAheadMs,
    outcomes: summarizeOutcomes(outcomes),
    moved: moveOf(healths),
    attended: one === undefined ? null : findAttendedRestores(one.federation.membership, healths.flatMap(pathsOf)),
  };
}

const pathsOf = ({ manifest }: CheckedBackup): readonly PathHeader[] =>
  pathEntries(manifest.body.header.paths).map(([, path]) => path);

/** Each owner key of the device asks about its own backups. */
async function askEverybody(context: ClientContext, federation: JoinedFederation): Promise<readonly AskedForKey[]> {
  const state = await readState(context);
  const mine = state.backups.filter((backup) => backup.federationId === federation.federationId);
  if (mine.length === 0) throw new InputError('NOT_ENROLLED', 'this device has no backup with that federation');
  const keys = [...new Set(mine.map(({ ownerKey }) => ownerKey))];
  return Promise.all(
    keys.map(async (text) => {
      const owner = findOwnerKey(state, federation.federationId, text);
      if (owner === null) throw new InputError('NOT_ENROLLED', 'this device does not hold the owner key of a backup');
      const { outcomes } = await collect(
        context,
        federation.guardians,
        (guardian, options) => ask(context, federation, owner, guardian, options),
        { step: 'check-up' },
      );
      return { federation, outcomes, backups: mine.filter(({ ownerKey }) => ownerKey === text) };
    }),
  );
}

async function ask(
  context: ClientContext,
  { config, membership }: JoinedFederation,
  owner: DeviceOwnerKey,
  guardian: GuardianApi,
  options: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<Checked> {
  const { request, nonce } = signCheckUp(context, config, owner, guardian.index);
  const answer = await guardian.checkUp({ request }, options);
  const expected = { index: guardian.index, configId: config.id };
  const { body } = verifyGuardianStatement(answer.health, 'health', membership, expected);
  if (body.nonce !== nonce) throw new ProtocolError('WRONG_NONCE', 'health answers another check-up');
  // Claims are shown to the owner by their ids, so each must at least be one.
  for (const { claim } of answer.claims) parseEnvelopeOf(claim, 'claim');
  return { health: body, answer };
}

/** How one backup stands, with its parts before and now. */
interface CheckedBackup {
  readonly health: BackupHealth;
  readonly stored: StoredBackup;
  readonly federation: JoinedFederation;
  readonly manifest: SoundManifest;
  readonly before: SoundEpochPart;
  /** Null when no guardian has shown it. */
  readonly part: SoundEpochPart | null;
}

function healthsOf({ federation, backups, outcomes }: AskedForKey): readonly CheckedBackup[] {
  const { size } = federation.config;
  const answers = answersIn(outcomes);
  return backups.map((stored) => {
    // By whichever key: a backup that was taken over keeps its former owner's manifest until it is rotated.
    const manifest = verifyManifest(stored.manifest, { federationId: federation.federationId });
    const before = verifyEpochPart(stored.epochPart, manifest, federation.membership);
    const part = partInForce(before, manifest, federation, outcomes);
    const guardians = new Map(outcomes.map((outcome) => [outcome.index, holdingOf(outcome, manifest, part)] as const));
    const healthy = [...guardians].filter(([, holding]) => holding === 'healthy').map(([index]) => index);
    const { backupId, backupVersion, label } = stored;
    const isUnderHeld = healthy.length < size.guardians;
    const isRecoverable = size.hasApprovalQuorum(healthy.map(parseGuardianIndex));
    const version = { backupId, backupVersion, label };
    const takenOver = takeOverOf(backupId, answers, size);
    const mail = mailSendersOf(stored, answers);
    const health = { ...version, guardians, healthy: healthy.length, isUnderHeld, isRecoverable, takenOver, mail };
    return { health, stored, federation, manifest, before, part };
  });
}

const answersIn = (outcomes: readonly Outcome<Checked>[]): ReadonlyMap<number, CheckUpAnswer> =>
  new Map(outcomes.flatMap((each) => (each.kind === 'ok' ? [[each.index, each.value.answer] as const] : [])));

/** The part that this device has, or where guardians have moved the one that any of them shows and their certificate proves. */
function partInForce(
  known: SoundEpochPart,
  manifest: SoundManifest,
  { membership }: JoinedFederation,
  outcomes: readonly Outcome<Checked>[],
): SoundEpochPart | null {
  const inForce = (part: SoundEpochPart): boolean => part.configId === membership.current.id;
  if (inForce(known)) return known;
  const shown = outcomes.flatMap((outcome) => (outcome.kind === 'ok' ? outcome.value.answer.statements : []));
  for (const text of new Set(shown.filter((each) => each.includes(manifest.id)))) {
    const part = findPart(text, manifest, membership);
    if (part !== null && inForce(part)) return part;
  }
  return null;
}

/** @returns null for a text that is no part of this backup: guardians show other statements too */
function findPart(text: string, manifest: SoundManifest, membership: Membership): SoundEpochPart | null {
  try {
    return verifyEpochPart(text, manifest, membership);
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof CryptoError) return null;
    throw error;
  }
}

function holdingOf(outcome: Outcome<Checked>, manifest: SoundManifest, part: SoundEpochPart | null): Holding {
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

function claimsIn({ outcomes }: AskedForKey): readonly SeenClaim[] {
  const said = outcomes.flatMap((outcome) =>
    outcome.kind === 'ok' ? outcome.value.answer.claims.map((value) => ({ index: outcome.index, value })) : [],
  );
  return agree(said, ({ claim, backupId }) => `${backupId}/${claim}`).map(({ value, values }) => {
    const { id, body } = parseEnvelopeOf(value.claim, 'claim');
    return { claimId: id, backupId: value.backupId, kind: body.kind, reports: values };
  });
}

/** What guardians of now have proven by is what the next check-up begins with. */
async function rememberParts(context: ClientContext, checked: readonly CheckedBackup[]): Promise<void> {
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

/** Guardians forget their claims one day; that somebody else has the secrets stays true. */
async function rememberHeirs(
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

/** From the oldest epoch that any of the backups was in. */
function moveOf(checked: readonly CheckedBackup[]): Move | null {
  const [oldest] = checked.toSorted((a, b) => a.before.epoch - b.before.epoch);
  if (oldest === undefined) return null;
  const { before, federation } = oldest;
  const { membership, config: now } = federation;
  const { config: then } = membership.getConfig(before.configId);
  if (then.id === now.id) return null;
  return {
    from: then.epoch,
    to: now.epoch,
    left: then.guardians.map(({ index }) => index).filter((index) => !hasGuardian(now, index)),
    joined: now.guardians.map(({ index }) => index).filter((index) => !hasGuardian(then, index)),
  };
}

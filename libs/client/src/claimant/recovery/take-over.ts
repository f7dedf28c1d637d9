/** Takes over a recovered backup: installs a new owner key, then rotates. */
import { generateSigningKeyPair, signingKeyPairFromSeed, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  buildOwnerKey,
  identityInputOf,
  parseEnvelopeOf,
  parseLookupId,
  type BackupId,
  type BackupSecret,
  type SeedDoubt,
  type SigningKeyText,
  publicKeyText,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { wasHeard } from '../../core/spare-time.js';
import { submitStatements } from '../../core/submit.js';
import {
  changeState,
  withProgress,
  groupByAgreement,
  InputError,
  readState,
  summarizeOutcomes,
  TooFewGuardiansError,
  withEntry,
  type StoredBackup,
  type ClientContext,
  type DeviceState,
  type GuardianOutcome,
} from '../../core/index.js';
import { contentsOf } from '../../owner/changes/contents.js';
import { conditionsUnconfirmed } from '../../owner/health/open-choice.js';
import type { OfferedConditions } from '../../owner/choose-conditions.js';
import { isSealedFor, type EnrolmentResult } from '../../owner/enrolment/stage-and-commit.js';
import { openOwnBackup } from '../../owner/owner-statement.js';
import { readPolicy, type OwnPolicy } from '../../owner/read-policy.js';
import { reaffirmPolicy } from '../../owner/reaffirm-policy.js';
import { continueEnrolment } from '../../owner/resume-enrolment.js';
import { changeClaim } from '../claim/claim-session.js';
import { eraseBlinds, newOwnerSeedOf, takeOversOf } from '../claim/erased-secrets.js';
import type { AgreedBackup } from '../claim/query-claim.js';
import { isOlder } from '../claim/select-backup.js';
import type { CorrectGuess } from './evaluate-guess.js';
import { findOtherGuesses } from './guess.js';
import { storeTakeOver } from './store-take-over.js';
import { isRenewed } from './is-renewed.js';
import { listVersionConditions, settleConditions, type OwnChoice } from './own-conditions.js';
import { commitRenewal, type NewVersionRequest } from '../../owner/changes/commit-renewal.js';

/**
 * The ownership of a backup after its recovery.
 * - `rotated`: it has a new owner key, and new shards and keys, because one device has seen all the old ones.
 * - `installed`: it has a new owner key, and the old device has lost its rights. A backup with a `doubt` stays so.
 * - `unchanged`: no take-over was requested, or it failed with `error`. Recovering again retries it. If the error
 *   `isPending`, guardians may have accepted it all the same, and the next `claimStatus` or `checkUp` stores the backup.
 */
export interface Ownership {
  readonly status: 'rotated' | 'installed' | 'unchanged';
  readonly installed?: InstalledOwnerKey;
  /** Missing if an earlier call has rotated the backup. */
  readonly rotation?: EnrolmentResult;
  /** The error that stopped the take-over. The secrets were still recovered. */
  readonly error?: unknown;
  /**
   * The conditions to show with the error `CONDITIONS_UNCONFIRMED`, oldest first. If the status is `installed`, recover again with the
   * `conditions` that the user picks. If it is `unchanged`, a thief may have made this version: recover hers with
   * `isOwnVersion`. They are then the versions' conditions, if those are known to differ.
   */
  readonly conditions?: readonly OfferedConditions[];
}

/** The owner key that a released claim has installed. */
interface InstalledOwnerKey {
  readonly backupId: BackupId;
  readonly ownerKey: SigningKeyText;
  readonly guardians: readonly GuardianOutcome[];
}

/** Shows the conditions that a rotation is about to sign again. If it returns false, the backup stays `installed`. */
export type ReviewConditions = (backupId: BackupId, policy: OwnPolicy) => Promise<boolean>;

interface TakeOverInput extends OwnChoice {
  readonly label: string;
  readonly review: ReviewConditions | undefined;
  /** Release statements, as proof for guardians that did not release. */
  readonly releases: readonly string[];
  /** The listed versions of this backup, and of others at which the device has a guess. */
  readonly listed: readonly AgreedBackup[];
  readonly secrets: readonly BackupSecret[];
  /** The memorable information as typed, which the new version keeps; null if the backup is locked by a name. */
  readonly memorable: string | null;
  readonly doubt: SeedDoubt | undefined;
  /** Decrypts the former owner's plan. */
  readonly planKey: SecretBytes;
  /** The phrase of the inheritance path; the new version keeps it. */
  readonly executorPhrase: SecretBytes | null;
}

/** Installs a new owner key and rotates, as far as requested. Errors are returned in the result and never thrown. */
export async function settleOwnership(
  context: ClientContext,
  correct: CorrectGuess,
  wanted: TakeOverInput,
): Promise<Ownership> {
  let installed: InstalledOwnerKey | undefined;
  try {
    const { claim, backup } = correct.guess;
    // Opening a backup again after its take-over has stored a new blind.
    if (claim.stored.takeOvers.some(({ backupId }) => backupId === backup.manifest.body.header.backupId))
      await changeState(context, await blindEraser(context, correct, wanted));
    if (wanted.afterwards === 'nothing') return { status: 'unchanged' };
    const ofVersions = await listUnconfirmed(correct, wanted);
    if (ofVersions !== null) return { status: 'unchanged', conditions: ofVersions, error: conditionsUnconfirmed() };
    installed = await installOwnerKey(context, correct, wanted);
    // Her new seed needs this key to enrol without an invite, but nothing of a doubted version is signed again.
    if (wanted.doubt !== undefined) return { status: 'installed', installed };
    const taken = await openOwnBackup(context, installed.backupId, claim.federation.federationId);
    // Rotating again would replace what the owner has stored since with the secrets of the released version.
    if (isRenewed(taken.stored)) return { status: 'rotated', installed };
    const conditions = await settleConditions(context, backup, wanted);
    if (conditions.length > 0) return { status: 'installed', installed, conditions, error: conditionsUnconfirmed() };
    const { stored } = await openOwnBackup(context, installed.backupId, claim.federation.federationId);
    if (wanted.afterwards === 'rotate' && (await isAccepted(context, stored, wanted)))
      return { status: 'rotated', installed, rotation: await renewRecovered(context, correct, stored, wanted) };
    await reaffirmPolicy(context, stored);
    return { status: 'installed', installed };
  } catch (error) {
    return installed === undefined ? { status: 'unchanged', error } : { status: 'installed', installed, error };
  }
}

async function isAccepted(context: ClientContext, stored: StoredBackup, { review }: TakeOverInput): Promise<boolean> {
  const { backupId, federationId } = stored;
  if (review === undefined) return true;
  return review(backupId, await readPolicy(context, backupId, federationId));
}

/** A take-over binds the device to one version, so she must first confirm one that may be a thief's. */
async function listUnconfirmed({ guess: { claim, backup } }: CorrectGuess, wanted: TakeOverInput) {
  const hasBegun = takeOversOf(claim.stored).some(({ manifestId }) => manifestId === backup.manifest.id);
  return wanted.isOwnVersion || hasBegun ? null : listVersionConditions(backup, wanted.listed, wanted.planKey);
}

/** Returns a state change that erases every blind that may be of the correct text, also where it was a wrong guess. */
async function blindEraser(
  context: ClientContext,
  { guess }: CorrectGuess,
  { memorable, listed }: TakeOverInput,
): Promise<(state: DeviceState) => DeviceState> {
  const others = memorable === null ? new Set() : await findOtherGuesses(context, guess, memorable, listed);
  return (state) => eraseBlinds(state, ({ alpha }) => (others.has(alpha) ? 'kept' : 'erased'));
}

/** Rotates with the same secrets, words, conditions and plan. */
async function renewRecovered(
  context: ClientContext,
  { guess: { claim, backup } }: CorrectGuess,
  { federationId, backupId, policy, manifest }: StoredBackup,
  { memorable, secrets, label, executorPhrase: phrase }: TakeOverInput,
): Promise<EnrolmentResult> {
  // Guardians may be offline during a recovery. They get their parcels from the others.
  const minReceipts = 'fewest';
  const pending = (await readState(context)).enrolments.find((each) => each.backupId === backupId);
  if (pending !== undefined && pending.commit !== null && isSealedFor(pending, claim.federation.config))
    return continueEnrolment(context, backupId, { minReceipts }, true);
  const hasHeirs = parseEnvelopeOf(manifest, 'manifest').body.header.paths.inheritance !== undefined;
  const { inheritance } = parseEnvelopeOf(policy, 'policy').body.paths;
  // The default would leave the backup to anyone with the phrase. An older version's heirs were removed by the lost one.
  if (hasHeirs && inheritance === undefined && !isOlder(backup))
    throw new InputError('INPUT_INVALID', 'guardians reported no conditions for heirs: renew the backup and set them');
  const { sent } = claim.stored;
  const request: NewVersionRequest = {
    federationId,
    backupId,
    ...(memorable === null && sent !== undefined
      ? { identity: identityInputOf(sent.identity), lock: 'name' }
      : { identity: parseLookupId(claim.lookupId.reveal()), memorable }),
    secrets,
    inheritance: hasHeirs && inheritance !== undefined ? { phrase, policy: inheritance } : null,
    // The backup already holds these shares, so its owner has accepted any conflict.
    despite: ['VAULT_SHARES_TOGETHER', 'VAULT_SHARE_REPLACED'],
    label,
    minReceipts,
  };
  // Her secrets and further backups must not wait for a guardian who has been silent throughout. She opens one again only to renew it.
  const { guardians, config } = claim.federation;
  const isFirst = claim.stored.takeOvers.every((each) => each.backupId !== backupId);
  const isBrief = isFirst && guardians.filter((each) => wasHeard(context, each)).length < config.size.minReceipts;
  return commitRenewal(context, { ...request, isBrief }, 'stored');
}

/**
 * Installs a new owner key, which revokes the key on the lost device. The key is stored before it is sent, so that the
 * device installs the same one after a crash.
 *
 * @throws RefusedError, TooFewGuardiansError
 */
async function installOwnerKey(
  context: ClientContext,
  correct: CorrectGuess,
  wanted: TakeOverInput,
): Promise<InstalledOwnerKey> {
  const { releases, planKey, doubt } = wanted;
  const { claim, backup } = correct.guess;
  const { federation } = claim;
  const { backupId } = backup.manifest.body.header;
  const { policy } = backup;
  if (policy === null) {
    const [largest] = groupByAgreement(
      [...backup.views].map(([index, value]) => ({ index, value })),
      (view) => view.policy.id,
    );
    throw new TooFewGuardiansError(
      'query-claim',
      federation.config.size.recoverThreshold,
      largest?.indexes.length ?? 0,
      [],
    );
  }
  const claimKey = wanted.memorable === null ? null : correct.keys.claimKey;
  const contents = await contentsOf(backupId, claim.lookupId.reveal(), wanted.secrets, claimKey);
  const { seed, statement } = await prepare(context, correct, backupId, { planKey, contents, doubt });
  const { outcomes } = await withProgress(context, 'install-owner-key', () =>
    submitStatements(context, federation, [...releases, statement], {
      need: ({ recoverThreshold }) => recoverThreshold,
      // A guardian refuses the renewal until he has accepted the new key.
      wanted: wanted.afterwards === 'rotate' ? ({ minReceipts }) => minReceipts : undefined,
    }),
  );
  const key = parseEnvelopeOf(statement, 'owner-key').body.newOwnerKey;
  const { manifest, epochPart, committedAt } = backup;
  const version = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text, committedAt, contents };
  await storeTakeOver(
    context,
    federation,
    { key, seed, bundlePlanKey: planKey, version: { ...version, label: wanted.label } },
    await blindEraser(context, correct, wanted),
  );
  return { backupId, ownerKey: key, guardians: summarizeOutcomes(outcomes) };
}

async function prepare(
  context: ClientContext,
  correct: CorrectGuess,
  backupId: BackupId,
  { planKey, contents, doubt }: Pick<TakeOverInput, 'planKey' | 'doubt'> & Pick<StoredBackup, 'contents'>,
) {
  const { claim, path, backup } = correct.guess;
  // All items of a claim get one key, so that they keep one owner.
  const earlier = newOwnerSeedOf(claim.stored);
  const key = earlier === undefined ? generateSigningKeyPair(context.rng) : signingKeyPairFromSeed(earlier.reveal());
  const wanted = {
    claimId: claim.claimId,
    manifestId: backup.manifest.id,
    path,
    backupId,
    newOwnerKey: publicKeyText(key),
    isByName: backup.manifest.body.header.paths.recovery?.unlock === 'name',
  };
  const signers = { session: claim.session.signing, claimKey: correct.keys.claimKey };
  const statement = buildOwnerKey(
    wanted,
    claim.federation.config,
    signers,
    federationTime(context, claim.federation),
  ).text;
  const entry = { backupId, seed: key.seed(), statement, bundlePlanKey: planKey, contents };
  const stored = await changeClaim(context, claim.claimId, (old) => {
    const isIt = (each: { readonly backupId: BackupId }): boolean => each.backupId === backupId;
    return {
      ...old,
      takeOvers: withEntry(old.takeOvers, { ...(old.takeOvers.find(isIt) ?? entry), ...(doubt && { doubt }) }, isIt),
    };
  });
  return stored.takeOvers.find((each) => each.backupId === backupId) ?? entry;
}

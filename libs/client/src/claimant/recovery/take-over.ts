/** Takes over a recovered backup: installs a new owner key, then rotates. */
import { encodeBase64url, generateSigningKeyPair, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  buildOwnerKey,
  openOwnPlan,
  parseEnvelopeOf,
  parseLookupId,
  type BackupId,
  type BackupSecret,
  type SigningKeyText,
} from '@wardkeep/protocol/internal';
import { submitStatements } from '../../internal/submit.js';
import {
  changeState,
  withProgress,
  summarizeOutcomes,
  withEntry,
  type StoredBackup,
  type ClientContext,
  type GuardianOutcome,
} from '../../internal/index.js';
import { buildKeyRecord } from '../../owner/bundle-plan-key.js';
import type { EnrolmentResult } from '../../owner/enrolment/stage-and-commit.js';
import type { VersionToEnrol } from '../../owner/enrolment/seal-version.js';
import { changeClaim } from '../claim/claim-session.js';
import type { CorrectGuess } from './evaluate-guess.js';
import { rotateFrom, type RotateRequest } from '../../owner/rotate.js';

/**
 * The ownership of a backup after its recovery.
 * - `rotated`: it has a new owner key, and new shards and keys, because one device has seen all the old ones.
 * - `installed`: it has a new owner key, and the old device has lost its rights.
 * - `unchanged`: no take-over was requested, or it failed with `error`. Recovering again retries it.
 */
export interface Ownership {
  readonly status: 'rotated' | 'installed' | 'unchanged';
  readonly installed?: InstalledOwnerKey;
  readonly rotation?: EnrolmentResult;
  /** The error that stopped the take-over. The secrets were still recovered. */
  readonly error?: unknown;
}

/** The owner key that a released claim has installed. */
interface InstalledOwnerKey {
  readonly backupId: BackupId;
  readonly ownerKey: SigningKeyText;
  readonly guardians: readonly GuardianOutcome[];
}

interface TakeOverInput {
  readonly afterwards: 'rotate' | 'install' | 'nothing';
  /** Release statements, as proof for guardians that did not release. */
  readonly releases: readonly string[];
  readonly secrets: readonly BackupSecret[];
  /** The memorable information as typed; the new version keeps it. */
  readonly memorable: string | null;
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
  if (wanted.afterwards === 'nothing') return { status: 'unchanged' };
  let installed: InstalledOwnerKey | undefined;
  try {
    installed = await installOwnerKey(context, correct, wanted);
    if (wanted.afterwards === 'install') return { status: 'installed', installed };
    const { claim } = correct.guess;
    const request: RotateRequest = {
      federationId: claim.federation.federationId,
      backupId: installed.backupId,
      identity: parseLookupId(claim.stored.lookupId.reveal()),
      memorable: wanted.memorable,
      secrets: wanted.secrets,
      ...(await inheritedSettings(correct, wanted)),
      // The backup already holds these shares, so its owner has accepted any conflict.
      despite: ['VAULT_SHARES_TOGETHER', 'VAULT_SHARE_REPLACED'],
      label: wanted.secrets[0]?.label,
      // Guardians may be offline during a recovery. They get their parcels from the others.
      minReceipts: 'fewest',
    };
    return { status: 'rotated', installed, rotation: await rotateFrom(context, request, 'stored') };
  } catch (error) {
    return installed === undefined ? { status: 'unchanged', error } : { status: 'installed', installed, error };
  }
}

/** Keeps the former owner's plan and inheritance path. */
async function inheritedSettings(
  { guess: { backup } }: CorrectGuess,
  { planKey, executorPhrase }: TakeOverInput,
): Promise<Pick<VersionToEnrol, 'inheritance' | 'plan'>> {
  const { paths } = backup.manifest.body.header;
  const { body } = backup.policy;
  const plan = (await openOwnPlan(body, planKey)) ?? undefined;
  if (paths.inheritance === undefined) return { plan, inheritance: null };
  return { plan, inheritance: { phrase: executorPhrase, policy: body.paths.inheritance } };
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
  { releases, planKey }: TakeOverInput,
): Promise<InstalledOwnerKey> {
  const { claim, backup } = correct.guess;
  const { federation } = claim;
  const { backupId } = backup.manifest.body.header;
  const { seed, statement } = await prepare(context, correct, backupId);
  const { outcomes } = await withProgress(context, 'install-owner-key', () =>
    submitStatements(context, federation, [...releases, statement], {
      need: ({ recoverThreshold }) => recoverThreshold,
    }),
  );
  const key = parseEnvelopeOf(statement, 'owner-key').body.newOwnerKey;
  const owner = { federationId: federation.federationId, key, seed, createdAt: context.clock.now() };
  const kept = { membership: federation.membership, policy: backup.policy.body, bundlePlanKey: planKey, seed };
  const record = await buildKeyRecord({ ...kept, issuedAt: owner.createdAt }, context.rng);
  const taken = { ...backupOf(correct, key), words: [record] };
  await changeState(context, (state) => ({
    ...state,
    owners: withEntry(state.owners, owner, (old) => old.key === key),
    backups: withEntry(state.backups, taken, (old) => old.backupId === backupId),
  }));
  return { backupId, ownerKey: key, guardians: summarizeOutcomes(outcomes) };
}

async function prepare(context: ClientContext, correct: CorrectGuess, backupId: BackupId) {
  const { claim, path, backup } = correct.guess;
  const fresh = generateSigningKeyPair(context.rng);
  const wanted = {
    claimId: claim.claimId,
    manifestId: backup.manifest.id,
    path,
    backupId,
    newOwnerKey: encodeBase64url(fresh.publicKey) as SigningKeyText,
  };
  const signers = { session: claim.session.signing, claimKey: correct.keys.claimKey };
  const statement = buildOwnerKey(wanted, claim.federation.config, signers, context.clock.now()).text;
  const entry = { backupId, seed: fresh.seed(), statement };
  const stored = await changeClaim(context, claim.claimId, (old) =>
    old.takeOvers.some((each) => each.backupId === backupId) ? old : { ...old, takeOvers: [...old.takeOvers, entry] },
  );
  return stored.takeOvers.find((each) => each.backupId === backupId) ?? entry;
}

/** The device's entry for the recovered backup. It has no receipts until it is rotated. */
function backupOf({ guess }: CorrectGuess, ownerKey: SigningKeyText): StoredBackup {
  const { manifest, epochPart, policy, committedAt } = guess.backup;
  const { backupId, backupVersion } = manifest.body.header;
  return {
    federationId: guess.claim.federation.federationId,
    backupId,
    backupVersion,
    ownerKey,
    label: '',
    manifest: manifest.text,
    epochPart: epochPart.text,
    policy: policy.text,
    receipts: [],
    committedAt,
  };
}

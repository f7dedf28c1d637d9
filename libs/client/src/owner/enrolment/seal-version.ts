/** Numbers, seals and stores one version of a backup. */
import { decodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import {
  backupIdOf,
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  lookupId as deriveLookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  parseEnvelopeOf,
  pathEntries,
  planKeyOf,
  QUORUM_PHRASE,
  sealBackupWithClaimKey,
  withOwnerContact,
  type BackupId,
  type BackupOrigin,
  type IdentityInput,
  type InheritancePolicy,
  slipSaltOf,
  type LookupId,
  type Path,
  type PathToSeal,
  type Plan,
  type PolicyToSign,
  stretchesInTurn,
  suiteOf,
  type Suite,
  foldingSalts,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import {
  changeStateAttaching,
  InputError,
  storedFormOf,
  withProgress,
  readState,
  withEntry,
  type StoredBackup,
  type ClientContext,
  type DeviceState,
  type StoredEnrolment,
  type JoinedFederation,
  membershipForSealing,
} from '../../core/index.js';
import { withPendingPolicy } from '../acts/pending-acts.js';
import { canonicalPhrase } from '../../secrets/secret-phrase.js';
import { contentsOf } from '../changes/contents.js';
import type { NamedSecrets } from '../inspect-vault-shares.js';
import type { Lineage } from '../life-events/change-numbers.js';
import { hasName, storedIdentityOf } from '../life-events/stored-identity.js';
import { findOwnerKey, makeOwnerKey, type DeviceOwnerKey, getOwnerKey } from '../owner-key.js';
import { buildCheckedSalt } from '../phrase-check.js';
import { toLabel } from '../secret-label.js';
import { isSameBackup } from '../same-backup.js';
import { boundToCommit } from './needs-commit.js';
import { prepareForHeirs } from './policy-for-heirs.js';
import { groundOf } from './ground.js';
import { recoveryLockOf, requireDelayForName } from './recovery-lock.js';
import { highestPolicyNumber, withStagedPolicies } from './staged-policies.js';
import type { InheritanceToEnrol, VersionToEnrol } from './version-to-enrol.js';

export type { InheritanceToEnrol, VersionToEnrol };

const SALT_BYTES = 16;

/** Numbers that must increase with every version. */
export interface VersionNumbers {
  /** The value that the backup id is derived from; null for a new backup. */
  readonly origin: BackupOrigin | null;
  readonly backupVersion: number;
  readonly policyNumber: number;
  /** The policy that this version replaces, which another device of the owner may have signed. */
  readonly replacedPolicy?: string | undefined;
  /** Set if a new backup gets a new owner key although the device has one. */
  readonly hasNewKey?: true;
  /** Which of her changes the version has. */
  readonly lineage?: Lineage;
}

/** The numbers of a new backup. */
export const FIRST_NUMBERS: VersionNumbers = Object.freeze({ origin: null, backupVersion: 1, policyNumber: 1 });

/** The numbers after the highest committed or pending version on this device; null if it lacks the backup. */
export function nextNumbers(
  state: DeviceState,
  federation: JoinedFederation,
  backupId: BackupId,
): VersionNumbers | null {
  const backups = state.backups.map((backup) => withPendingPolicy(state, backup));
  const known: readonly (StoredBackup | StoredEnrolment)[] = [...backups, ...state.enrolments].filter(
    (entry) => entry.federationId === federation.federationId && entry.backupId === backupId,
  );
  const [one] = known;
  if (one === undefined) return null;
  const policies = known.map(highestPolicyNumber);
  return {
    origin: parseEnvelopeOf(one.manifest, 'manifest').body.header.origin,
    backupVersion: Math.max(...known.map((entry) => entry.backupVersion)) + 1,
    policyNumber: Math.max(...policies) + 1,
  };
}

/** A sealed version and its owner key, not yet stored. */
interface SealedVersion {
  readonly entry: StoredEnrolment;
  readonly payload: Uint8Array;
  readonly origin: BackupOrigin;
  readonly owner: DeviceOwnerKey;
  readonly lookupId: LookupId;
}

/**
 * Encrypts, splits and signs a version. Nothing is stored or sent.
 *
 * @throws ProtocolError as `normalizeIdentity` and `sealBackup`
 * @throws InputError NOT_ENROLLED
 */
export async function sealVersion(
  context: ClientContext,
  federation: JoinedFederation,
  version: VersionToEnrol,
  { secrets, vaultShares }: NamedSecrets,
  numbers: VersionNumbers,
  owner: DeviceOwnerKey,
): Promise<SealedVersion> {
  const { federationId } = federation;
  const state = await readState(context);
  const origin = numbers.origin ?? newOrigin(owner.stored.key, context.rng);
  const backupId = backupIdOf(origin);
  const now = federationTime(context, federation);
  const paths = pathsOf(version, foldingSalts(context.rng).bytes(SALT_BYTES), now);
  const signed = [numbers.replacedPolicy ?? [], state.backups.map(({ policy }) => policy)].flat();
  const { inheritance } = paths;
  // Checked before storing: guardians would reject the policy, leaving an enrolment that can only be dropped.
  const forHeirs =
    inheritance &&
    prepareForHeirs(version.inheritance?.policy ?? DEFAULT_INHERITANCE, signed, federation.config, {
      issuedAt: now,
      unlock: inheritance.unlock,
    });
  const policy = policyOf(version, forHeirs, numbers.policyNumber);
  const known = state.backups.find((backup) => isSameBackup(backup, { federationId, backupId }));
  const standing = known && { ...known, policy: numbers.replacedPolicy ?? known.policy };
  const isByName = version.lock === 'name';
  const remembersName = isByName || (version.remembersName ?? hasName(state, backupId));
  const identity = remembersName ? storedIdentityOf(state, version.identity) : undefined;
  if (isByName) requireDelayForName(version.policy, federation.config);
  const grounds = { federationId, identity, plan: policy.plan, savesKit: version.savesKit === true, standing, owner };
  const ground = isByName ? await groundOf(state, grounds, now) : undefined;
  // Not awaited, so that its Argon2id call runs concurrently with those of the paths.
  const lookupId = lookupIdOf(version.identity, federation, now);
  lookupId.catch(() => undefined);
  if (stretchesInTurn(secrets)) await Promise.allSettled([lookupId]);
  const { sealed, claimKey } = await withProgress(context, 'seal-parts', async () =>
    sealBackupWithClaimKey(
      {
        membership: await membershipForSealing(context, federation),
        ownerKey: owner.key,
        origin,
        backupVersion: numbers.backupVersion,
        lookupId,
        paths: await withPhraseCheck(context, paths, owner, backupId, suiteOf(federation.config)),
        secrets,
        label: toLabel(version.label ?? ''),
        policy: standing ? await boundToCommit(policy, standing, owner) : policy,
        issuedAt: now,
      },
      context.rng,
    ),
  ).finally(() => {
    for (const [, { memorable }] of pathEntries(paths)) memorable.wipe();
  });
  const entry: StoredEnrolment = {
    federationId,
    backupId,
    backupVersion: numbers.backupVersion,
    ownerKey: owner.stored.key,
    label: version.label ?? version.secrets[0]?.label ?? '',
    manifest: sealed.manifest.text,
    identity,
    ...(ground !== undefined && { ground }),
    epochPart: sealed.epochPart.text,
    policy: sealed.policy.text,
    policyParcels: [...sealed.policyParcels],
    parcels: [...sealed.parcels].map(([index, parcel]) => ({ index, parcel })),
    payload: storedFormOf(sealed.payload, sealed.manifest.body.payload.digest),
    contents: await contentsOf(backupId, await lookupId, secrets, isByName ? null : claimKey),
    ...numbers.lineage,
    receipts: [],
    ...(vaultShares.length === 0 ? {} : { vaultShares: [...vaultShares] }),
    commit: null,
    slipSalt: slipSaltOf(await lookupId),
    startedAt: context.clock.now(),
  };
  return { entry, payload: sealed.payload, origin, owner, lookupId: await lookupId };
}

/**
 * Stores a sealed version and its owner key, so that the enrolment survives a crash.
 *
 * @throws InputError STATE_BUSY if another process has given this store its first key since the version was begun
 */
export async function storeVersion(
  context: ClientContext,
  { entry, payload, owner }: SealedVersion,
  { hasNewKey }: VersionNumbers,
): Promise<StoredEnrolment> {
  await changeStateAttaching(context, async (latest, attach) => {
    const isStored = latest.owners.some(({ key }) => key === owner.stored.key);
    if (
      !isStored &&
      hasNewKey !== true &&
      latest.owners.some(({ federationId }) => federationId === entry.federationId)
    )
      throw new InputError('STATE_BUSY', 'another process has begun an enrolment with this device state');
    await attach(entry.payload, payload);
    return withStagedPolicies({
      ...withStagedPolicies(latest),
      owners: isStored ? latest.owners : [...latest.owners, owner.stored],
      enrolments: withEntry(latest.enrolments, entry, (old) => isSameBackup(old, entry)),
    });
  });
  return entry;
}

/** A backup keeps its owner key, which may be one that a recovery has installed. */
export function ownerOf(
  context: ClientContext,
  state: DeviceState,
  { federationId }: JoinedFederation,
  { origin, hasNewKey }: VersionNumbers,
): DeviceOwnerKey {
  const entries = [...state.backups, ...state.enrolments];
  const known = entries.find((old) => origin && isSameBackup(old, { federationId, backupId: backupIdOf(origin) }));
  if (known !== undefined) return getOwnerKey(state, known);
  return (hasNewKey ? null : findOwnerKey(state, federationId)) ?? makeOwnerKey(context, federationId);
}

export async function lookupIdOf(
  identity: IdentityInput | LookupId,
  { federationId }: JoinedFederation,
  now: number,
): Promise<LookupId> {
  if (identity instanceof Uint8Array) return identity;
  return deriveLookupId(normalizeIdentity(identity, now).canonical, decodeBase64url(federationId));
}

function pathsOf(version: VersionToEnrol, salt: Uint8Array, now: number): Partial<Record<Path, PathToSeal>> {
  const { inheritance } = version;
  const lock = recoveryLockOf(version, now);
  return {
    ...(lock && { recovery: { unlock: lock.unlock, memorable: normalizeMemorable(lock.words), salt } }),
    ...(inheritance === undefined || inheritance === null ? {} : { inheritance: inheritanceOf(inheritance) }),
  };
}

async function withPhraseCheck(
  { rng }: ClientContext,
  paths: Partial<Record<Path, PathToSeal>>,
  owner: DeviceOwnerKey,
  backupId: BackupId,
  suite: Suite,
): Promise<Partial<Record<Path, PathToSeal>>> {
  const { inheritance } = paths;
  if (inheritance?.unlock !== 'phrase') return paths;
  const planKey = planKeyOf(owner.key, backupId, suite);
  const salt = await buildCheckedSalt(planKey, inheritance.memorable, foldingSalts(rng)).finally(() => planKey.wipe());
  return { ...paths, inheritance: { ...inheritance, salt } };
}

function inheritanceOf({ phrase }: InheritanceToEnrol): PathToSeal {
  if (phrase === null) return { unlock: 'quorum', memorable: normalizeMemorable(QUORUM_PHRASE) };
  const memorable =
    typeof phrase === 'string' ? normalizeMemorable(canonicalPhrase(phrase)) : SecretBytes.from(phrase.reveal());
  return { unlock: 'phrase', memorable };
}

export function policyOf(
  version: VersionToEnrol,
  inheritance: InheritancePolicy | undefined,
  number: number,
): PolicyToSign {
  const { memorable, lock, isUnattended, policy = {} } = version;
  const paths = {
    ...(memorable === null && lock === undefined ? {} : { recovery: policy }),
    ...(inheritance && { inheritance }),
  };
  return { number, paths, plan: planOf(version), ...(isUnattended === true && { isUnattended }) };
}

function planOf({ plan, contact = '', mail, language }: VersionToEnrol): Plan | undefined {
  const base = plan ?? (contact === '' ? undefined : withOwnerContact(EMPTY_PLAN, { contact }));
  return mail === undefined && language === undefined ? base : withOwnerContact(base ?? EMPTY_PLAN, { mail, language });
}

/** Creates a backup version on the owner's device (docs/protocol/backups.md). */
import {
  aeadOverhead,
  consumeBytes,
  encodeBase64url,
  padmeLength,
  padPadme,
  sealAead,
  SecretBytes,
  sha256,
  type Rng,
  type SigningKey,
  inSteps,
  pause,
} from '@wardkeep/crypto/internal';
import type { ClaimParcel } from '../encryption/attached-parcels.js';
import { maxSecretBytes, prepareBundle, type BackupSecret, type BundleEncoding } from '../encryption/bundle.js';
import { headerHash, manifestMac, payloadAad } from '../encryption/header.js';
import { identityDigest, LOOKUP_VERSION, type LookupId } from '../encryption/identity/lookup-id.js';
import { requireDistinctMemorables } from '../encryption/memorable/normalize-memorable.js';
import { sealParcel, type HeldParts } from '../encryption/parcel.js';
import {
  lockPath,
  preparePath,
  splitKey,
  type LockedPath,
  type PathToSeal,
  type SplitPath,
} from '../encryption/seal-path.js';
import { ProtocolError } from '../errors.js';
import type { Guardian } from '../membership/config.js';
import { recipientKeyOf } from '../membership/kem-keys.js';
import type { Membership } from '../membership/membership.js';
import type { Suite } from '../membership/suite.js';
import type { BackupOrigin, ManifestHeader } from '../statements/backups.js';
import { commonFields, signStatement, type ParsedStatement } from '../statements/envelope.js';
import { pathEntries, perPathOf, publicKeyText, type Path } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { backupIdOf } from './backup-id.js';
import { buildPolicy, DEFAULT_INHERITANCE, planKeyOf, type PolicyToSign } from './build-policy.js';

export interface BackupToSeal {
  /** Supplies the current guardians and policies. The backup has suite 2 if they have their keys from `withKemKeys`. */
  readonly membership: Membership;
  readonly ownerKey: SigningKey;
  /** The same in every version. Use `newOrigin` for a new backup. */
  readonly origin: BackupOrigin;
  /** Starts at 1 and increases with every version. */
  readonly backupVersion: number;
  /** The owner's lookup id. Pass a promise to run its Argon2id call in parallel with those of the paths. */
  readonly lookupId: LookupId | Promise<LookupId>;
  readonly paths: Readonly<Partial<Record<Path, PathToSeal>>>;
  readonly secrets: readonly BackupSecret[];
  /** The backup's own label, which a recovery restores; at most 80 characters. */
  readonly label?: string | undefined;
  readonly policy: PolicyToSign;
  /** Milliseconds since 1970. */
  readonly issuedAt: number;
}

/** The data sent to guardians. Everything in it is public or encrypted. */
export interface SealedBackup {
  readonly manifest: ParsedStatement<'manifest'>;
  readonly epochPart: ParsedStatement<'epoch-part'>;
  readonly policy: ParsedStatement<'policy'>;
  /** The plan's content key, sealed to each guardian; empty without a plan. */
  readonly policyParcels: readonly ClaimParcel[];
  /** The parcel sealed to each guardian, base64url, by index. */
  readonly parcels: ReadonlyMap<number, string>;
  /** The ciphertext C. */
  readonly payload: Uint8Array;
}

const KEY_BYTES = 32;
const NONCE_BYTES = 32;
/** From this size on, the upload takes far longer than the Argon2id calls. */
const LARGE_BYTES = 1024 * 1024;

const sizeOf = (secrets: readonly BackupSecret[]): number => secrets.reduce((sum, { bytes }) => sum + bytes.length, 0);

/** Whether a version's Argon2id calls run in turn. Running them at once saves a little time, but each needs 64 MiB. */
export const stretchesInTurn = (secrets: readonly BackupSecret[]): boolean => sizeOf(secrets) >= LARGE_BYTES;

/**
 * Encrypts, shares and signs one backup version. Costs one Argon2id call per path.
 *
 * @throws ProtocolError MEMORABLE_REUSED, PAYLOAD_TOO_LARGE, BUNDLE_INVALID, MANIFEST_INVALID, STATEMENT_MALFORMED
 */
export async function sealBackup(input: BackupToSeal, rng: Rng): Promise<SealedBackup> {
  return (await sealBackupWithClaimKey(input, rng)).sealed;
}

/** As {@link sealBackup}, and also returns the claim key of the recovery path, if any. Never store or send that key. */
export async function sealBackupWithClaimKey(
  input: BackupToSeal,
  rng: Rng,
): Promise<{ readonly sealed: SealedBackup; readonly claimKey: SigningKey | null }> {
  const { current: config } = input.membership;
  const suite = suiteToSeal(input.membership);
  const asked = pathEntries(input.paths);
  if (asked.length === 0) throw new ProtocolError('MANIFEST_INVALID', 'a backup must have at least one path');
  requireDistinctMemorables(asked.map(([, path]) => path.memorable));
  // Reject an oversized payload before the expensive steps.
  const bundle = checkedBundle(input);
  const dek = SecretBytes.random(rng, KEY_BYTES);
  const nonce = rng.bytes(NONCE_BYTES);
  // Argon2id runs off this thread, while the secret sharing runs on it.
  const preparing = [];
  for (const [path, wanted] of asked) {
    if (stretchesInTurn(input.secrets)) await Promise.all([input.lookupId, ...preparing]);
    preparing.push(preparePath(path, wanted, config, rng, suite));
  }
  const [prepared, lookupId] = await Promise.all([Promise.all(preparing), input.lookupId]);
  const locked = await Promise.all(
    prepared.map(async (path) => {
      await pause();
      return lockPath(path);
    }),
  );
  const header = headerOf(input, lookupId, nonce, locked);
  const hash = headerHash(config.federationId, header);
  // Written only now, when Argon2id has returned its memory.
  const padded = consumeBytes(bundle.write(), padPadme);
  const payload = consumeBytes(padded, (plaintext) => sealAead(dek.reveal(), plaintext, payloadAad(hash), rng));
  const split = await Promise.all(locked.map(async (path) => splitKey(path, dek, hash, config, rng)));
  dek.wipe();
  const manifest = await inSteps(() => signManifest(input, header, split, payload));
  const epochPart = await inSteps(() => signEpochPart(input, manifest, split));
  const [{ policy, parcels: policyParcels }, parcels] = await Promise.all([
    buildPolicy(
      { ...input, suite, lock: lockOf(input.paths), backupId: header.backupId, policy: policyWithAllPaths(input) },
      rng,
    ),
    Promise.all(config.guardians.map((guardian) => parcelFor(guardian, input, manifest, { lookupId, nonce }, split))),
  ]);
  for (const path of split) path.wipe();
  const sealed = { manifest, epochPart, policy, policyParcels, parcels: new Map(parcels), payload };
  return { sealed, claimKey: locked.find(({ path }) => path === 'recovery')?.claimKey ?? null };
}

const lockOf = ({ recovery }: BackupToSeal['paths']): 'name' | undefined =>
  recovery?.unlock === 'name' ? 'name' : undefined;

const suiteToSeal = ({ current }: Membership): Suite =>
  current.guardians.every(({ kemKey }) => kemKey !== undefined) ? 'wardkeep-2' : 'wardkeep-1';

function headerOf(
  input: BackupToSeal,
  lookupId: LookupId,
  nonce: Uint8Array,
  paths: readonly LockedPath[],
): ManifestHeader {
  return {
    suite: suiteToSeal(input.membership),
    backupId: backupIdOf(input.origin),
    origin: input.origin,
    backupVersion: input.backupVersion,
    ownerKey: publicKeyText(input.ownerKey),
    lookupVersion: LOOKUP_VERSION,
    identityDigest: encodeBase64url(identityDigest(lookupId, nonce)),
    paths: perPathOf(paths.map(({ path, header }) => [path, header] as const)),
  };
}

/** @throws ProtocolError PAYLOAD_TOO_LARGE, BUNDLE_INVALID */
function checkedBundle({
  ownerKey,
  origin,
  paths,
  secrets,
  label,
  issuedAt,
  membership,
}: BackupToSeal): BundleEncoding {
  const maxBytes = membership.policies.payloadBytes;
  const size = sizeOf(secrets);
  const tooLarge = (): ProtocolError =>
    new ProtocolError(
      'PAYLOAD_TOO_LARGE',
      `the secrets have ${size} bytes; a single secret may have ${maxSecretBytes(maxBytes)}, and several a little less together`,
    );
  if (size > maxBytes) throw tooLarge();
  const planKey = planKeyOf(ownerKey, backupIdOf(origin), suiteToSeal(membership), lockOf(paths));
  const { inheritance } = paths;
  const executorPhrase = inheritance?.unlock === 'phrase' ? inheritance.memorable : null;
  const bundle = prepareBundle({ secrets, label, planKey, executorPhrase, createdAt: issuedAt });
  planKey.wipe();
  if (padmeLength(bundle.length + 1) + aeadOverhead <= maxBytes) return bundle;
  throw tooLarge();
}

function signManifest(
  input: BackupToSeal,
  header: ManifestHeader,
  paths: readonly SplitPath[],
  payload: Uint8Array,
): ParsedStatement<'manifest'> {
  const { federationId } = input.membership;
  const core = {
    header,
    encryptedKeyDigests: perPathOf(paths.map(({ path, encryptedKeyDigest }) => [path, encryptedKeyDigest] as const)),
    payload: { digest: encodeBase64url(sha256(payload)), length: payload.length },
  };
  const macs = perPathOf(
    paths.map(({ path, manifestKey }) => [path, manifestMac(manifestKey, federationId, core)] as const),
  );
  return signStatement<'manifest'>({ ...common(input), type: 'manifest', ...core, macs }, input.ownerKey);
}

function signEpochPart(
  input: BackupToSeal,
  manifest: ParsedStatement<'manifest'>,
  paths: readonly SplitPath[],
): ParsedStatement<'epoch-part'> {
  const body: Body<'epoch-part'> = {
    ...common(input),
    type: 'epoch-part',
    manifestId: manifest.id,
    configId: input.membership.current.id,
    paths: perPathOf(paths.map(({ path, epochPart }) => [path, epochPart] as const)),
  };
  return signStatement<'epoch-part'>(body, input.ownerKey);
}

/** A policy must list exactly the backup's paths. Fills in defaults for those without conditions. */
function policyWithAllPaths({ paths, policy }: BackupToSeal): PolicyToSign {
  const { recovery, inheritance } = paths;
  return {
    ...policy,
    paths: {
      ...(recovery === undefined ? {} : { recovery: policy.paths.recovery ?? {} }),
      ...(inheritance === undefined ? {} : { inheritance: policy.paths.inheritance ?? DEFAULT_INHERITANCE }),
    },
  };
}

async function parcelFor(
  guardian: Guardian,
  input: BackupToSeal,
  manifest: ParsedStatement<'manifest'>,
  identity: { readonly lookupId: LookupId; readonly nonce: Uint8Array },
  paths: readonly SplitPath[],
): Promise<readonly [number, string]> {
  const { federationId, epoch } = input.membership.current;
  const { index } = guardian;
  const context = {
    federationId,
    epoch,
    sender: publicKeyText(input.ownerKey),
    recipient: recipientKeyOf(guardian),
    subject: manifest.id,
  };
  const held = paths.map(({ path, partsOf }): readonly [Path, HeldParts] => [path, partsOf(index)]);
  return [index, await sealParcel(context, { ...identity, paths: new Map(held) })];
}

const common = ({ membership, ownerKey, issuedAt }: BackupToSeal) =>
  commonFields(membership.current, 'owner', ownerKey, issuedAt);

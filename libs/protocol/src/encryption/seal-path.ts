/** Encrypts one path: shares k and s verifiably, derives the keys and splits E (docs/protocol/encryption.md). */
import {
  encodeBase64url,
  evaluateWhole,
  randomScalar,
  sealAead,
  SecretBytes,
  sha256,
  shareScalarInSteps,
  splitShards,
  type Rng,
  type ScalarBytes,
  type ScalarSharing,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import type { Suite } from '../membership/suite.js';
import type { PathHeader } from '../statements/backups.js';
import { publicKeyText, type Path } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { encryptedKeyAad } from './header.js';
import { type HeldParts, releasePartsAt, wipeParts } from './parcel.js';
import { deriveKek, derivePathKeys, type PathKeys } from './path-keys.js';
import { PATH_KDF, stretchMemorable, wipeStretched, type StretchedMemorable } from './stretch.js';

const SALT_BYTES = 16;

/** The secret and settings of one path. */
export interface PathToSeal {
  readonly unlock: PathHeader['unlock'];
  /** Normalised memorable information. */
  readonly memorable: SecretBytes;
  /** The guess limit G. Defaults to `LIMITS.guessLimit`. */
  readonly guessLimit?: number;
  /** 16 bytes that look random and are never reused. Random if omitted. */
  readonly salt?: Uint8Array;
}

/** Step 1: k and s are generated and shared, and the memorable information is stretched. */
interface PreparedPath {
  readonly path: Path;
  readonly wanted: PathToSeal;
  readonly salt: Uint8Array;
  /** k. The release secret below is s. */
  readonly oprfKey: ScalarBytes;
  readonly releaseSecret: ScalarBytes;
  readonly oprf: ScalarSharing;
  readonly release: ScalarSharing;
  readonly stretched: StretchedMemorable;
}

/** Step 2: the path's keys and header are derived. */
export interface LockedPath extends PreparedPath, PathKeys {
  readonly header: PathHeader;
  readonly kek: SecretBytes;
}

/** Step 3: the encrypted key E is created and split. */
export interface SplitPath {
  readonly path: Path;
  readonly manifestKey: SecretBytes;
  readonly encryptedKeyDigest: string;
  readonly epochPart: NonNullable<Body<'epoch-part'>['paths'][Path]>;
  /** Returns the shares of the guardian with this index. */
  readonly partsOf: (index: number) => HeldParts;
  /** Overwrites every secret of the path. */
  readonly wipe: () => void;
}

/** Starts Argon2id, and meanwhile generates k and s and shares them t-of-n. Suite 2 blinds the commitments to s. */
export async function preparePath(
  path: Path,
  wanted: PathToSeal,
  config: SealedConfig,
  rng: Rng,
  suite: Suite = 'wardkeep-1',
): Promise<PreparedPath> {
  const salt = new Uint8Array(wanted.salt ?? rng.bytes(SALT_BYTES));
  const stretching = stretchMemorable(wanted.memorable, salt);
  const indexes = config.guardians.map(({ index }) => index);
  const { recoverThreshold } = config.size;
  const oprfKey = randomScalar(rng);
  const releaseSecret = randomScalar(rng);
  const sharing = shareScalarInSteps(oprfKey, recoverThreshold, indexes, rng);
  const blinding = suite === 'wardkeep-2' ? { secret: randomScalar(rng), rng } : undefined;
  const [oprf, release, stretched] = await Promise.all([
    sharing,
    shareScalarInSteps(releaseSecret, recoverThreshold, indexes, rng, blinding),
    stretching,
  ]);
  blinding?.secret.fill(0);
  return { path, wanted, salt, oprfKey, releaseSecret, oprf, release, stretched };
}

/** Evaluates the OPRF locally with the whole key k, derives the path's keys and builds its header. Wipes k and s. */
export function lockPath(prepared: PreparedPath): LockedPath {
  const { path, wanted, salt, oprfKey, releaseSecret, stretched } = prepared;
  const rwd = evaluateWhole(oprfKey, stretched.input.reveal());
  const keys = derivePathKeys(stretched, rwd, salt, path);
  const kek = deriveKek(stretched, rwd, releaseSecret, salt, path);
  for (const used of [rwd, oprfKey, releaseSecret]) used.fill(0);
  wipeStretched(stretched);
  const header: PathHeader = {
    unlock: wanted.unlock,
    guessLimit: wanted.guessLimit ?? LIMITS.guessLimit,
    kdf: { ...PATH_KDF },
    salt: encodeBase64url(salt),
    normalization: 'memorable-2',
    oprfKey: constantTerm(prepared.oprf),
    releaseKey: constantTerm(prepared.release),
    claimKey: publicKeyText(keys.claimKey),
  };
  return { ...prepared, ...keys, header, kek };
}

/** Encrypts the data key to E under the path's key encryption key and the header hash, and splits E t-of-n. */
export async function splitKey(
  locked: LockedPath,
  dek: SecretBytes,
  hash: Uint8Array,
  config: SealedConfig,
  rng: Rng,
): Promise<SplitPath> {
  const { path, kek, oprf, release, manifestKey } = locked;
  const encryptedKey = sealAead(kek.reveal(), dek.reveal(), encryptedKeyAad(path, hash), rng);
  kek.wipe();
  const made = await splitShards(encryptedKey, config.size.guardians, config.size.recoverThreshold);
  const held = new Map(
    config.guardians.map(({ index }, at) => [index, partsAt(index, made[at], oprf, release)] as const),
  );
  const shardDigests = [...held].map(([index, { shard }]) => ({
    index,
    digest: encodeBase64url(sha256(shard.reveal())),
  }));
  return {
    path,
    manifestKey,
    encryptedKeyDigest: encodeBase64url(sha256(encryptedKey)),
    epochPart: {
      oprfCommitments: oprf.commitments.map((point) => encodeBase64url(point)),
      releaseCommitments: release.commitments.map((point) => encodeBase64url(point)),
      shardDigests,
    },
    partsOf: (index) => held.get(index) ?? missing(index),
    wipe: () => {
      manifestKey.wipe();
      for (const parts of held.values()) wipeParts(parts);
    },
  };
}

function partsAt(index: number, shard: Uint8Array | undefined, oprf: ScalarSharing, release: ScalarSharing): HeldParts {
  const oprfPart = oprf.parts.get(index);
  if (shard === undefined || oprfPart === undefined) return missing(index);
  const secret = SecretBytes.from(shard);
  shard.fill(0);
  return { shard: secret, oprfPart, ...releasePartsAt(release, index) };
}

function missing(index: number): never {
  throw new ProtocolError('GUARDIAN_UNKNOWN', `backup has no shares for guardian ${index}`);
}

function constantTerm({ commitments }: ScalarSharing): string {
  const [first] = commitments;
  if (first === undefined) throw new ProtocolError('PARTS_INVALID', 'commitments must not be empty');
  return encodeBase64url(first);
}

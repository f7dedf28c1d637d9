/** Opens one backup version from the parts in share files. */
import {
  combineParts,
  commitScalar,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  evaluateWhole,
  type ScalarBytes,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import {
  combineReleaseParts,
  derivePathKeys,
  isProtocolError,
  normalizeMemorable,
  openBackup,
  openHeldParts,
  ProtocolError,
  QUORUM_PHRASE,
  requireParts,
  requirePayload,
  stretchMemorable,
  verifyEpochPart,
  wipeStretched,
  type BackupSecret,
  type HeldParts,
  type Path,
  type PathHeader,
  type VerifiedManifest,
  type StretchedMemorable,
  wipeParts,
} from '@wardkeep/protocol/internal';
import { InputError, requireManifestMac } from '../internal/index.js';
import { partKey, type HeldVersion, type ReadShare } from './read-share.js';

/** The contents of an opened backup. */
export interface EmergencySecrets {
  readonly secrets: readonly BackupSecret[];
  readonly backupVersion: number;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  /** Name of the federation. */
  readonly federation: string;
  /** The newest version of this backup, if it needs different memorable information. */
  readonly newer: { readonly backupVersion: number; readonly createdAt: number } | null;
  /** Present if the owner had not finished this enrolment or renewal when the files were made. */
  readonly isUnfinished?: true;
  /** Present if it opened without words, so that anyone could have enrolled it in the owner's name. */
  readonly isUnauthenticated?: true;
}

/** One version and the share files that contain its parts. */
export interface Candidate {
  /** Federation, epoch and thresholds, which all the files share. */
  readonly place: ReadShare['place'];
  readonly manifest: VerifiedManifest;
  readonly path: Path;
  readonly header: PathHeader;
  readonly held: readonly { readonly share: ReadShare; readonly version: HeldVersion }[];
}

export const isUnfinished = ({ held }: Candidate): boolean => held.every(({ version }) => version.isStaged);

/**
 * Verifies every part against the owner's signed commitments and decrypts the version.
 *
 * @param typed - the memorable information; null if none was given
 * @returns null if the memorable information is wrong for this version
 * @throws InputError MEMORABLE_MISSING, SHARE_UNFIT, BACKUP_DAMAGED; ProtocolError as `normalizeMemorable` and
 *   `openBackup`
 */
export async function openVersion(
  candidate: Candidate,
  typed: string | null,
): Promise<Omit<EmergencySecrets, 'newer'> | null> {
  const { place, manifest, path, header, held } = candidate;
  const stretched = await stretchMemorable(memorableFor(header, typed), decodeBase64url(header.salt), header.kdf);
  const parts = held.map(({ share, version }) => ({ index: share.place.index, ...partsOf(candidate, share, version) }));
  try {
    const used = parts.slice(0, place.recoverThreshold);
    const k = combineParts(used.map(({ index, oprfPart }) => ({ index, part: oprfPart })));
    requireCommitted(header.oprfKey, k);
    const rwd = evaluateWhole(k, stretched.input.reveal());
    k.fill(0);
    if (!verifyGuess(candidate, stretched, rwd)) return null;
    const { releasePart: releaseSecret, blindingPart } = combineReleaseParts(used);
    requireCommitted(header.releaseKey, releaseSecret, blindingPart);
    blindingPart?.fill(0);
    const payload = payloadOf(candidate);
    const shards = used.map(({ shard }) => shard.reveal());
    const released = { manifest: manifest.body, path, stretched, rwd, releaseSecret, shards, payload };
    const { secrets, createdAt, planKey, executorPhrase } = await openBackup(released);
    for (const secret of [planKey, executorPhrase]) secret?.wipe();
    const { federation } = place;
    return {
      secrets,
      createdAt,
      federation,
      backupVersion: manifest.body.header.backupVersion,
      ...(isUnfinished(candidate) && { isUnfinished: true }),
      ...(header.unlock === 'quorum' && { isUnauthenticated: true }),
    };
  } finally {
    wipeStretched(stretched);
    for (const held of parts) wipeParts(held);
  }
}

function memorableFor({ unlock }: PathHeader, typed: string | null): SecretBytes {
  if (unlock === 'quorum') return normalizeMemorable(QUORUM_PHRASE);
  if (typed === null)
    throw new InputError('MEMORABLE_MISSING', 'this backup needs memorable information or the phrase for heirs');
  return normalizeMemorable(typed);
}

/** Checks the guess against the claim key, then the manifest against its MAC. */
function verifyGuess({ manifest, path, header }: Candidate, stretched: StretchedMemorable, rwd: Uint8Array): boolean {
  const keys = derivePathKeys(stretched, rwd, decodeBase64url(header.salt), path);
  if (encodeBase64url(keys.claimKey.publicKey) !== header.claimKey) return false;
  requireManifestMac(manifest, path, keys);
  keys.manifestKey.wipe();
  return true;
}

/** Decrypts one guardian's parts and verifies them against the signed or certified epoch part. */
function partsOf({ manifest, path }: Candidate, share: ReadShare, version: HeldVersion): HeldParts {
  const { epoch, index } = share.place;
  try {
    const sealed = version.parts.get(partKey(epoch, path));
    const part = verifyEpochPart(version.epochParts.get(epoch) ?? '', manifest, share.membership);
    const commitments = part.paths.get(path);
    if (sealed === undefined || commitments === undefined)
      throw new ProtocolError('PARTS_INVALID', 'parts are missing');
    const held = openHeldParts(share.storageKey, { epoch, manifestId: manifest.id, path }, sealed);
    requireParts(path, held, commitments, index);
    return held;
  } catch (cause) {
    if (!isProtocolError(cause) && !(cause instanceof CryptoError)) throw cause;
    const todo = "leave it out and use another guardian's";
    throw new InputError('SHARE_UNFIT', `${share.name} has damaged parts of this backup: ${todo}`, { cause });
  }
}

/** The first intact payload. A file whose payload is damaged still contributes its parts. */
function payloadOf({ manifest, held }: Candidate): Uint8Array {
  let fault: InputError | null = null;
  for (const { share, version } of held) {
    if (version.payload === null) continue;
    try {
      requirePayload(version.payload, manifest.body.payload);
      return version.payload;
    } catch (cause) {
      if (!isProtocolError(cause)) throw cause;
      const message = `${share.name} has a damaged copy of this backup: add another guardian's file`;
      fault ??= new InputError('SHARE_UNFIT', message, { cause });
    }
  }
  if (fault !== null) throw fault;
  return new Uint8Array();
}

function requireCommitted(commitment: string, secret: ScalarBytes, blinding?: ScalarBytes): void {
  if (!equalBytes(commitScalar(secret, blinding), decodeBase64url(commitment)))
    throw new InputError('BACKUP_DAMAGED', 'the verified parts do not combine to the key of the backup');
}

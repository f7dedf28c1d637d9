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
} from '@wardkeep/crypto/internal';
import {
  combineReleaseParts,
  derivePathKeys,
  isProtocolError,
  isWordless,
  normalizeMemorable,
  openBackup,
  openHeldParts,
  ProtocolError,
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
import { InputError, requireManifestMac } from '../core/index.js';
import { findCautions, type VersionCaution } from './cautions.js';
import { groupBy, lackingIn } from './read-pile.js';
import type { HeldVersion, ReadShare } from './read-share.js';

/** The contents of an opened backup. */
export interface EmergencySecrets {
  /** The owner's name for the backup; absent if it is the label of the first secret. */
  readonly label?: string;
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
  /** What any of the files shows against this version being current; absent if nothing. */
  readonly cautions?: readonly VersionCaution[];
  /** When the newest file with its parts was made, in milliseconds since 1970. Absent in the early format. */
  readonly heldAt?: number;
  /** Names of files whose parts of it failed verification and were not needed; absent if none. */
  readonly damagedIn?: readonly string[];
}

/** One version and the share files that contain its parts. */
export interface Candidate {
  /** Every file of its federation. */
  readonly shares: readonly ReadShare[];
  /** The files with its parts in the epoch that lacks the fewest. */
  readonly best: readonly ReadShare[];
  readonly manifest: VerifiedManifest;
  readonly held: readonly { readonly share: ReadShare; readonly version: HeldVersion }[];
}

/** A version, and the path by which it is being opened. */
interface Attempt extends Candidate {
  readonly path: Path;
  readonly header: PathHeader;
}

export const isUnfinished = ({ held }: Candidate): boolean => held.every(({ version }) => version.status === 'staged');

/**
 * Verifies every part against the owner's signed commitments and decrypts the version.
 *
 * @param text - the memorable information, or what stands in for it
 * @returns null if the text is wrong for this path
 * @throws InputError SHARE_UNFIT, BACKUP_DAMAGED; ProtocolError as `normalizeMemorable` and
 *   `openBackup`
 */
export async function openVersion(candidate: Attempt, text: string): Promise<Omit<EmergencySecrets, 'newer'> | null> {
  const { manifest, path, header } = candidate;
  const stretched = await stretchMemorable(normalizeMemorable(text), decodeBase64url(header.salt), header.kdf);
  const verified = candidate.held.map(({ share, version }) => verifyParts(candidate, share, version));
  try {
    const { place, used } = chooseParts(verified);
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
    const { secrets, label, createdAt, planKey, executorPhrase } = await openBackup(released);
    for (const secret of [planKey, executorPhrase]) secret?.wipe();
    const { federation } = place;
    return {
      secrets,
      ...(label !== undefined && { label }),
      createdAt,
      federation,
      backupVersion: manifest.body.header.backupVersion,
      ...describeSources(candidate, place.epoch, verified),
      ...(isUnfinished(candidate) && { isUnfinished: true }),
      ...(isWordless(header.unlock) && { isUnauthenticated: true }),
    };
  } finally {
    wipeStretched(stretched);
    for (const each of verified) if (each.fault === null) wipeParts(each.parts);
  }
}

/** Checks the guess against the claim key, then the manifest against its MAC. */
function verifyGuess({ manifest, path, header }: Attempt, stretched: StretchedMemorable, rwd: Uint8Array): boolean {
  const keys = derivePathKeys(stretched, rwd, decodeBase64url(header.salt), path);
  if (encodeBase64url(keys.claimKey.publicKey) !== header.claimKey) return false;
  requireManifestMac(manifest, path, keys);
  keys.manifestKey.wipe();
  return true;
}

type VerifiedParts = Pick<ReadShare, 'name' | 'place'> &
  ({ readonly fault: InputError } | { readonly fault: null; readonly parts: HeldParts; readonly epochPartId: string });

/** The parts of t guardians under the same commitments, from the latest epoch that has them. */
function chooseParts(verified: readonly VerifiedParts[]) {
  const fit = verified.filter((each) => each.fault === null).sort((a, b) => b.place.epoch - a.place.epoch);
  const set = groupBy(fit, ({ epochPartId }) => epochPartId).find((each) => lackingIn(each) === 0);
  if (set === undefined) {
    const [fault] = verified.flatMap((each) => each.fault ?? []);
    throw fault ?? new InputError('SHARE_UNFIT', "the files' parts of this backup do not belong together");
  }
  const [{ place }] = set;
  const guardians = groupBy(set, (each) => each.place.index).slice(0, place.recoverThreshold);
  return { place, used: guardians.map(([first]) => ({ index: first.place.index, ...first.parts })) };
}

function describeSources({ shares, manifest, held }: Candidate, epoch: number, verified: readonly VerifiedParts[]) {
  const heldAt = Math.max(...held.map(({ share }) => share.createdAt));
  const cautions = findCautions(shares, { manifest, epoch, heldAt });
  const damagedIn = verified.filter(({ fault }) => fault !== null).map(({ name }) => name);
  return { heldAt, ...(cautions.length > 0 && { cautions }), ...(damagedIn.length > 0 && { damagedIn }) };
}

/** Decrypts one guardian's parts and verifies them against the signed or certified epoch part. */
function verifyParts({ manifest, path }: Attempt, share: ReadShare, version: HeldVersion): VerifiedParts {
  const { name, place } = share;
  const { epoch, index } = place;
  try {
    const sealed = version.parts.get(path);
    const part = verifyEpochPart(version.epochPart, manifest, share.membership);
    const commitments = part.paths.get(path);
    if (sealed === undefined || commitments?.oprf.length !== place.recoverThreshold)
      throw new ProtocolError('PARTS_INVALID', 'parts are missing');
    const held = openHeldParts(share.storageKey, { epoch, manifestId: manifest.id, path }, sealed);
    requireParts(path, held, commitments, index);
    return { name, place, fault: null, parts: held, epochPartId: part.id };
  } catch (cause) {
    if (!isProtocolError(cause) && !(cause instanceof CryptoError)) throw cause;
    const message = `${name} has damaged parts of this backup: add another guardian's file`;
    return { name, place, fault: new InputError('SHARE_UNFIT', message, { cause }) };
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

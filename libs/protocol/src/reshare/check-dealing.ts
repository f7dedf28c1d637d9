/** The recipient's side of verifiable secret redistribution: checks an untrusted dealing (docs/protocol/reshare.md). */
import {
  commitmentAt,
  CryptoError,
  decodeBase64url,
  equalBytes,
  fromUtf8,
  parsePoint,
  type PointBytes,
  requireEntry,
} from '@wardkeep/crypto/internal';
import { requireParcel } from '../backups/verify-enrolment.js';
import type { PathCommitments } from '../backups/verify-epoch-part.js';
import type { VerifiedManifest } from '../backups/verify-manifest.js';
import { openSealed, sealedDigest, type OpeningKeys } from '../encryption/hpke-seal.js';
import { fromParcelFields, parcelFields, type Parcel } from '../encryption/parcel.js';
import { isProtocolError, ProtocolError } from '../errors.js';
import { pathEntries, samePaths, type Path, type StatementId } from '../statements/fields.js';
import { mapYielding, parcelContext, type Batch, type KnownBackup } from './batch.js';
import { dealingContent, rootOfDealing, type DealingContent } from './deal.js';
import * as z from 'zod';

declare const sound: unique symbol;
/** A dealing whose public content is valid. Only {@link verifyDealing} creates one. */
export interface VerifiedDealing {
  readonly [sound]: true;
  readonly dealer: number;
  /** The commitments that sub-shares must match, by manifest id. */
  readonly backups: ReadonlyMap<StatementId, ReadonlyMap<Path, PathCommitments>>;
  /** SHA-256 of each recipient's parcel, by index. */
  readonly parcels: ReadonlyMap<number, string>;
}

/** Whether a text is the content, valid or not, under a dealer's signed root. If not, fetch it from another peer. */
export function isDealing(text: string, root: Uint8Array): boolean {
  let content: unknown;
  try {
    content = JSON.parse(text);
  } catch {
    return false;
  }
  const parsed = dealingContent.safeParse(content);
  return parsed.success && equalBytes(rootOfDealing(parsed.data), root);
}

/**
 * Verifies a dealing's public content. It must match the signed root, cover the batch's backups and have a parcel for
 * every recipient. Each polynomial needs t′ commitments (the new threshold), the first of which equals the dealer's
 * public share in the old epoch. That proves the dealer reshared its real share.
 *
 * @param dealer - index of the old guardian that signed `root`
 * @throws ProtocolError DEALING_INVALID, with the dealer in the message
 */
export async function verifyDealing(
  batch: Batch,
  dealer: number,
  root: Uint8Array,
  content: unknown,
): Promise<VerifiedDealing> {
  const invalid = (what: string, cause?: unknown) =>
    new ProtocolError('DEALING_INVALID', `dealing of guardian ${dealer} ${what}`, { cause });
  const parsed = dealingContent.safeParse(content);
  if (!parsed.success) throw invalid('is malformed', parsed.error);
  const { backups, parcels } = parsed.data;
  if (!equalBytes(rootOfDealing(parsed.data), root)) throw invalid('does not match its signed root');
  const indexes = batch.successor.guardians.map(({ index }) => index);
  if (parcels.length !== indexes.length || !parcels.every(({ index }, at) => index === indexes[at]))
    throw invalid('must have a parcel for each new guardian');
  if (backups.length !== batch.backups.length) throw invalid('does not match the backups of the batch');
  const read = await mapYielding(backups, batch.pause, (dealt, at) => {
    const known = batch.backups[at];
    if (known?.manifest.id !== dealt.manifestId) throw invalid('does not match the backups of the batch');
    try {
      return [dealt.manifestId, readCommitments(batch, dealer, known, dealt.paths)] as const;
    } catch (error) {
      if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
      throw invalid(`is invalid for ${dealt.manifestId}: ${error.message}`, error);
    }
  });
  const digests = parcels.map(({ index, digest }) => [index, digest] as const);
  return { dealer, backups: new Map(read), parcels: new Map(digests) } as unknown as VerifiedDealing;
}

type DealtPaths = DealingContent['backups'][number]['paths'];

function readCommitments(
  { successor }: Batch,
  dealer: number,
  { manifest, epochPart }: KnownBackup,
  paths: DealtPaths,
): ReadonlyMap<Path, PathCommitments> {
  if (!samePaths(paths, manifest.body.header.paths))
    throw new ProtocolError('COMMITMENT_MISMATCH', 'paths do not match the backup');
  const threshold = successor.size.recoverThreshold;
  const read = (texts: readonly string[], before: readonly PointBytes[]): readonly PointBytes[] => {
    if (texts.length !== threshold)
      throw new ProtocolError('COMMITMENT_MISMATCH', `a polynomial must have ${threshold} commitments`);
    const commitments = texts.map((text) => parsePoint(decodeBase64url(text)));
    const ownShare = commitmentAt(before, dealer);
    if (!equalBytes(requireEntry(commitments[0]), ownShare))
      throw new ProtocolError('COMMITMENT_MISMATCH', "constant term must be the dealer's own share");
    // The same point, but already decoded.
    return commitments.with(0, ownShare);
  };
  const all = pathEntries(paths).map(([path, { oprfCommitments, releaseCommitments }]) => {
    const old = epochPart.paths.get(path);
    if (old === undefined) throw new ProtocolError('COMMITMENT_MISMATCH', `epoch part has no path ${path}`);
    // The dealer sends its own shard to every recipient.
    const digest = old.shardDigests.get(dealer) ?? '';
    const shardDigests = new Map(successor.guardians.map(({ index }) => [index, digest] as const));
    const commitments = {
      ...old,
      oprf: read(oprfCommitments, old.oprf),
      release: read(releaseCommitments, old.release),
      shardDigests,
    };
    return [path, commitments] as const;
  });
  return new Map(all);
}

/** One recipient's verified contents of a dealing. */
export interface OpenedDealing {
  /** The valid sub-shares, by manifest id. Secret. */
  readonly parts: ReadonlyMap<StatementId, Parcel>;
  /** Backups with invalid sub-shares. One complaint lists them all. */
  readonly bad: readonly StatementId[];
}

/**
 * Decrypts a recipient's parcel and verifies its sub-shares against the dealing's commitments.
 *
 * @param reshareKey - the recipient's key for this reshare
 * @param sealed - the parcel, base64url
 * @throws ProtocolError DEALING_INVALID if the parcel is not the one that the dealer signed; fetch it again from any
 *   peer
 */
export async function openDealing(
  batch: Batch,
  dealing: VerifiedDealing,
  recipient: number,
  reshareKey: OpeningKeys,
  sealed: string,
): Promise<OpenedDealing> {
  const dealer = String(dealing.dealer);
  if (sealedDigest(sealed) !== dealing.parcels.get(recipient))
    throw new ProtocolError('DEALING_INVALID', `parcel is not the one that guardian ${dealer} signed`);
  const found = await readParcels(batch, dealing.dealer, recipient, reshareKey, sealed);
  const parts = new Map<StatementId, Parcel>();
  await mapYielding(batch.backups, batch.pause, ({ manifest }, at) => {
    const parcel = readParcel(found[at], manifest, dealing.backups.get(manifest.id) ?? new Map(), recipient);
    if (parcel !== null) parts.set(manifest.id, parcel);
  });
  const bad = batch.backups.map(({ manifest }) => manifest.id).filter((id) => !parts.has(id));
  return { parts, bad };
}

/**
 * Verifies the sub-shares that a dealer publishes in answer to a complaint.
 *
 * @param text - the data whose digest the dealer signed
 * @returns the recipient's sub-shares by manifest id; null if any is invalid, which proves that the dealer is Byzantine
 */
export function readAnswer(
  batch: Batch,
  dealing: VerifiedDealing,
  recipient: number,
  manifestIds: readonly StatementId[],
  text: string,
): ReadonlyMap<StatementId, Parcel> | null {
  const named = batch.backups.filter(({ manifest }) => manifestIds.includes(manifest.id));
  let revealed: unknown;
  try {
    revealed = JSON.parse(text);
  } catch {
    return null;
  }
  if (!Array.isArray(revealed) || revealed.length !== named.length) return null;
  const parts = new Map<StatementId, Parcel>();
  for (const [at, { manifest }] of named.entries()) {
    const parcel = readParcel(revealed[at], manifest, dealing.backups.get(manifest.id) ?? new Map(), recipient);
    if (parcel === null) return null;
    parts.set(manifest.id, parcel);
  }
  return parts;
}

/** @returns an empty list if the parcel is unreadable, which only the dealer can have caused */
async function readParcels(
  batch: Batch,
  dealer: number,
  recipient: number,
  reshareKey: OpeningKeys,
  sealed: string,
): Promise<readonly unknown[]> {
  let plaintext: Uint8Array | undefined;
  try {
    plaintext = await openSealed(parcelContext(batch, dealer, recipient), reshareKey, sealed);
    return z.array(z.unknown()).parse(JSON.parse(fromUtf8(plaintext)));
  } catch (error) {
    // Discard the error, whose message may quote the plaintext.
    if (error instanceof CryptoError || error instanceof SyntaxError || error instanceof z.ZodError) return [];
    throw error;
  } finally {
    plaintext?.fill(0);
  }
}

/** @returns null unless the fields are well formed and match the dealer's commitments */
function readParcel(
  fields: unknown,
  manifest: VerifiedManifest,
  paths: ReadonlyMap<Path, PathCommitments>,
  recipient: number,
): Parcel | null {
  try {
    const parcel = fromParcelFields(parcelFields.parse(fields));
    requireParcel(parcel, manifest, paths, recipient);
    return parcel;
  } catch (error) {
    if (error instanceof z.ZodError || error instanceof CryptoError || isProtocolError(error)) return null;
    throw error;
  }
}

/** Epoch parts: a backup's public commitments in one epoch, signed by the owner or certified by a reshare. */
import {
  canonicalize,
  decodeBase64url,
  encodeBase64url,
  leafHash,
  parseCanonical,
  parsePoint,
  sha256,
  utf8,
  verifyInclusion,
  type Bytes,
  type PointBytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import { suiteOf } from '../membership/suite.js';
import { epochPartFields, type PathHeader } from '../statements/backups.js';
import { parseEnvelopeOf, type VerifiedStatement } from '../statements/envelope.js';
import {
  digestField,
  pathEntries,
  samePaths,
  type Path,
  type StatementId,
  statementIdField,
} from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';
import type { VerifiedManifest } from './verify-manifest.js';
import * as z from 'zod';

/** One path's commitments and shard digests, checked against its header. */
export interface PathCommitments {
  /** t commitments to k. The first is the OPRF public key K. */
  readonly oprf: readonly PointBytes[];
  /** t commitments to s. The first is the release key S₀. */
  readonly release: readonly PointBytes[];
  /** Set in suite 2, where `release` holds Pedersen commitments. */
  readonly isBlinded?: true;
  /** SHA-256 of each guardian's shard, base64url, by index. */
  readonly shardDigests: ReadonlyMap<number, string>;
}

declare const sound: unique symbol;
/** An epoch part that matches its manifest and config. Only {@link verifyEpochPart} creates one. */
export interface VerifiedEpochPart {
  readonly [sound]: true;
  /** The statement id, or the hash of a certified part's leaf bytes. */
  readonly id: StatementId;
  readonly text: string;
  /** The owner's statement; null for a certified part. */
  readonly statement: VerifiedStatement<'epoch-part'> | null;
  readonly configId: StatementId;
  readonly epoch: number;
  readonly paths: ReadonlyMap<Path, PathCommitments>;
}

/** An epoch part's content, without its signature or inclusion proof. */
export type EpochPartFields = z.infer<typeof epochPartFields>;

const certifiedPart = z.strictObject({
  part: epochPartFields,
  /** The leaf's index in the Merkle tree under the commit certificate's root. `way` is its inclusion proof. */
  leaf: z.int().min(0),
  leaves: z.int().min(1),
  way: z.array(digestField).max(64),
});
/** An epoch part from a reshare, authenticated by an inclusion proof under the commit certificate's root. */
export type CertifiedEpochPart = z.infer<typeof certifiedPart>;

/** Returns the Merkle leaf bytes of a certified part or its canonical text. Their SHA-256 is its id. */
export function epochPartBytes(part: EpochPartFields | string): Bytes {
  return utf8(`wardkeep/1/certified-epoch-part\n${typeof part === 'string' ? part : canonicalize(part)}`);
}

export function encodeCertifiedPart(certified: CertifiedEpochPart): string {
  return canonicalize(certified);
}

/**
 * Like {@link encodeCertifiedPart}, but reuses the part's canonical text. Speed matters, because it runs for every
 * backup while the federation is frozen.
 */
export function certifyPartText(text: string, { leaf, leaves, way }: Omit<CertifiedEpochPart, 'part'>): string {
  return `{"leaf":${leaf},"leaves":${leaves},"part":${text},"way":${canonicalize(way)}}`;
}

/** Extracts the part's canonical text from the output of {@link certifyPartText}. Other text is returned unchanged. */
export function partTextOf(text: string): string {
  if (!text.startsWith('{"leaf":')) return text;
  return canonicalize((parseCanonical(text) as CertifiedEpochPart).part);
}

/**
 * Verifies an epoch part of any config in the chain against its manifest. It must be signed by the owner or included
 * under its config's commit certificate. Each path needs t commitments that start with the header's public keys and are
 * not the identity, and one shard digest per guardian.
 *
 * @param text - a signed envelope or a certified part
 * @throws ProtocolError as `verifyParsed`; WRONG_SUBJECT, WRONG_CONFIG, MANIFEST_INVALID, COMMITMENT_MISMATCH;
 *   WRONG_EPOCH if it is certified for an unknown config; CERTIFICATE_INVALID if the inclusion proof fails
 * @throws CryptoError POINT_INVALID, POINT_IDENTITY
 */
export function verifyEpochPart(text: string, manifest: VerifiedManifest, membership: Membership): VerifiedEpochPart {
  const { id, part, statement } = text.startsWith('{"body":')
    ? verifySigned(text, manifest, membership)
    : verifyCertified(text, membership);
  const { header } = manifest.body;
  if (part.manifestId !== manifest.id)
    throw new ProtocolError('WRONG_SUBJECT', 'epoch part belongs to another manifest');
  if (!samePaths(header.paths, part.paths)) {
    throw new ProtocolError('MANIFEST_INVALID', 'manifest and epoch part must name the same paths');
  }
  const { config } = membership.getConfig(part.configId);
  const isBlinded = header.suite === 'wardkeep-2';
  if (isBlinded && suiteOf(config) !== 'wardkeep-2')
    throw new ProtocolError('MANIFEST_INVALID', 'a suite 2 backup needs a federation that uses suite 2');
  const paths = pathEntries(part.paths).map(([path, each]) => {
    const commitments = readCommitments(path, each, header.paths[path] as PathHeader, config);
    return [path, { ...commitments, ...(isBlinded && { isBlinded }) }] as const;
  });
  const { id: configId, epoch } = config;
  return { id, text, statement, configId, epoch, paths: new Map(paths) } as unknown as VerifiedEpochPart;
}

interface Proven {
  readonly id: StatementId;
  readonly part: EpochPartFields;
  readonly statement: VerifiedEpochPart['statement'];
}

function verifySigned(text: string, manifest: VerifiedManifest, membership: Membership): Proven {
  const parsed = parseEnvelopeOf(text, 'epoch-part');
  const { federationId, epoch } = membership.getConfig(parsed.body.configId).config;
  const statement = verifyParsed(parsed, { federationId, epoch, signerKey: manifest.body.header.ownerKey });
  return { id: statement.id, part: statement.body, statement };
}

function verifyCertified(text: string, membership: Membership): Proven {
  const { part, leaf, leaves, way } = parseCertified(text);
  const step = membership.findConfig(part.configId);
  // The sender may simply be in a later epoch, so this is not evidence of misbehaviour.
  if (step === null) throw new ProtocolError('WRONG_EPOCH', 'epoch part is for an unknown config');
  const { certificate } = step;
  const bytes = epochPartBytes(part);
  const isIncluded =
    certificate !== null &&
    verifyInclusion(leafHash(bytes), leaf, leaves, way.map(decodeBase64url), decodeBase64url(certificate.root));
  if (!isIncluded)
    throw new ProtocolError('CERTIFICATE_INVALID', 'epoch part is not included in the commit certificate');
  return { id: statementIdField.parse(encodeBase64url(sha256(bytes))), part, statement: null };
}

function parseCertified(text: string): CertifiedEpochPart {
  if (utf8(text).length > LIMITS.statementBytes)
    throw new ProtocolError('STATEMENT_TOO_LARGE', `epoch part must be at most ${LIMITS.statementBytes} bytes`);
  let raw: unknown;
  try {
    raw = parseCanonical(text);
  } catch (cause) {
    throw new ProtocolError('STATEMENT_NOT_CANONICAL', 'epoch part must be canonical JSON (RFC 8785)', { cause });
  }
  const parsed = certifiedPart.safeParse(raw);
  if (!parsed.success) throw new ProtocolError('STATEMENT_MALFORMED', 'certified epoch part is malformed');
  return parsed.data;
}

type PathPart = NonNullable<EpochPartFields['paths'][Path]>;

function readCommitments(path: Path, part: PathPart, header: PathHeader, config: SealedConfig): PathCommitments {
  const { guardians, size } = config;
  const digests = new Map(part.shardDigests.map(({ index, digest }) => [index, digest]));
  if (digests.size !== guardians.length || !guardians.every(({ index }) => digests.has(index))) {
    throw new ProtocolError('MANIFEST_INVALID', `path ${path} must have a shard digest for each guardian and no other`);
  }
  const read = (name: string, points: readonly string[], constantTerm: string): readonly PointBytes[] => {
    if (points.length !== size.recoverThreshold) {
      throw new ProtocolError(
        'COMMITMENT_MISMATCH',
        `${path}.${name} must have ${size.recoverThreshold} points, got ${points.length}`,
      );
    }
    if (points[0] !== constantTerm) {
      throw new ProtocolError('COMMITMENT_MISMATCH', `${path}.${name} must begin with the public key of the header`);
    }
    return points.map((point) => parsePoint(decodeBase64url(point)));
  };
  return {
    oprf: read('oprfCommitments', part.oprfCommitments, header.oprfKey),
    release: read('releaseCommitments', part.releaseCommitments, header.releaseKey),
    shardDigests: digests,
  };
}

/** Verifies a manifest in isolation. */
import { decodeBase64url, parsePoint } from '@wardkeep/crypto/internal';
import { requireKdfInBounds } from '../encryption/stretch.js';
import { isLockedByName } from '../statements/wordless-paths.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { PathHeader } from '../statements/backups.js';
import { statementOf, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import { pathEntries, samePaths, type FederationId, type Path } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { verifyParsed } from '../statements/verify.js';
import { backupIdOf } from './backup-id.js';

declare const sound: unique symbol;
/** An internally consistent manifest, signed by its owner key. Only {@link verifyManifest} creates one. */
export interface VerifiedManifest extends VerifiedStatement<'manifest'> {
  readonly [sound]: true;
}

interface ExpectedManifest {
  readonly federationId: FederationId;
  /** Required epoch. Usually omitted, because a manifest outlives its epoch. */
  readonly epoch?: number;
  /** The owner key in force. Omit it for an unknown backup, whose manifest is then checked as self-signed. */
  readonly ownerKey?: string;
}

const UNLOCKS: Readonly<Record<Path, readonly PathHeader['unlock'][]>> = {
  recovery: ['memorable', 'name'],
  inheritance: ['phrase', 'quorum'],
};

/**
 * Verifies a manifest's signature, backup id, paths, guess limits, KDF bounds and points.
 *
 * @throws ProtocolError as `verifyParsed`, and BACKUP_ID_INVALID, MANIFEST_INVALID, KDF_TOO_WEAK, KDF_TOO_COSTLY
 * @throws CryptoError POINT_INVALID, POINT_IDENTITY
 */
export function verifyManifest(
  statement: string | ParsedStatement<'manifest'>,
  expected: ExpectedManifest,
): VerifiedManifest {
  const parsed = statementOf(statement, 'manifest');
  const { header } = parsed.body;
  const signerKey = expected.ownerKey ?? header.ownerKey;
  const manifest = verifyParsed(parsed, {
    federationId: expected.federationId,
    signerKey,
    ...(expected.epoch === undefined ? {} : { epoch: expected.epoch }),
  });
  if (header.ownerKey !== signerKey)
    throw new ProtocolError('WRONG_SIGNER', 'manifest is not signed by the owner key in its header');
  // Otherwise anyone could take over a backup's id at a guardian that does not know the backup yet.
  if (header.backupId !== backupIdOf(header.origin))
    throw new ProtocolError('BACKUP_ID_INVALID', 'backupId must be the hash of the first owner key and the nonce');
  requireConsistent(manifest.body);
  for (const [path, pathHeader] of pathEntries(header.paths)) requireValidPath(path, pathHeader);
  return manifest as VerifiedManifest;
}

function requireConsistent({ header, encryptedKeyDigests, macs }: Body<'manifest'>): void {
  if (!samePaths(header.paths, encryptedKeyDigests) || !samePaths(header.paths, macs)) {
    throw new ProtocolError('MANIFEST_INVALID', 'header, digests and macs must name the same paths');
  }
  // The bundle holds the heirs' phrase, which may also open her other items.
  if (isLockedByName(header) && header.paths.inheritance?.unlock === 'phrase')
    throw new ProtocolError('MANIFEST_INVALID', 'a backup that is locked by a name must have no phrase for heirs');
  const paths = pathEntries(header.paths).map(([, path]) => path);
  const keys = [header.ownerKey, ...paths.map(({ claimKey }) => claimKey)];
  const salts = paths.map(({ salt }) => salt);
  const points = paths.flatMap(({ oprfKey, releaseKey }) => [oprfKey, releaseKey]);
  for (const values of [keys, salts, points]) {
    if (new Set<string>(values).size !== values.length) {
      throw new ProtocolError(
        'MANIFEST_INVALID',
        'owner key, claim keys, salts and points of a manifest must be distinct',
      );
    }
  }
}

function requireValidPath(path: Path, header: PathHeader): void {
  if (!UNLOCKS[path].includes(header.unlock)) {
    throw new ProtocolError(
      'MANIFEST_INVALID',
      `path ${path} must unlock by ${UNLOCKS[path].join(' or ')}, got ${header.unlock}`,
    );
  }
  if (header.guessLimit > LIMITS.guessLimit) {
    throw new ProtocolError(
      'MANIFEST_INVALID',
      `guessLimit must be at most ${LIMITS.guessLimit}, got ${header.guessLimit}`,
    );
  }
  requireKdfInBounds(header.kdf);
  parsePoint(decodeBase64url(header.oprfKey));
  parsePoint(decodeBase64url(header.releaseKey));
}

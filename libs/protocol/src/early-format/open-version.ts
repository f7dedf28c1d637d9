/** Verifies and opens one version of an early-format backup. Key derivation and the parts at rest are those of format 1. */
import {
  canonicalize,
  combineParts,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  evaluateWhole,
  fromUtf8,
  hmacSha256,
  openAead,
  parsePoint,
  SecretBytes,
  sha256,
  unpadPadme,
  utf8,
} from '@wardkeep/crypto/internal';
import { requireParts } from '../backups/verify-enrolment.js';
import { openHeldParts } from '../encryption/at-rest.js';
import type { BackupSecret } from '../encryption/bundle.js';
import { encryptedKeyAad, payloadAad } from '../encryption/header.js';
import { combineEncryptedKey } from '../encryption/open-backup.js';
import { type HeldParts, wipeParts } from '../encryption/parcel.js';
import { deriveKek, derivePathKeys } from '../encryption/path-keys.js';
import { stretchMemorable, wipeStretched } from '../encryption/stretch.js';
import { isProtocolError, ProtocolError } from '../errors.js';
import { lineField, type Path, pathEntries, wordsFirst } from '../statements/fields.js';
import { EARLY_EPOCH } from './export-format.js';
import { normalizeEarlyMemorable } from './normalize.js';
import type { EarlyExport } from './read-export.js';
import { parseJson, verifyEarlyEpochPart, type EarlyManifest } from '../early-recognition/statements.js';
import * as z from 'zod';

/** The reason that one version cannot be opened. The codes match the client's for format 1. */
export class EarlyBackupError extends Error {
  override readonly name = 'EarlyBackupError';

  constructor(
    readonly code: 'MEMORABLE_MISSING' | 'SHARE_UNFIT' | 'BACKUP_DAMAGED',
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** A version with a verified manifest, and the exports that have parts of it. */
export interface EarlyVersion {
  readonly id: string;
  readonly manifest: EarlyManifest;
  readonly holders: readonly EarlyExport[];
  readonly threshold: number;
}

export interface EarlyBundle {
  readonly secrets: readonly BackupSecret[];
  readonly createdAt: number;
}

const QUORUM_PHRASE = 'wardkeep/1/quorum';

/** Whether an error was raised by a check of stored data, and not by a bug. */
export const isDamage = (error: unknown): error is Error => isProtocolError(error) || error instanceof CryptoError;

/** The error for exports whose copy of a version is damaged. */
export function damagedIn(files: readonly EarlyExport[], cause?: unknown): EarlyBackupError {
  const names = files.map(({ name }) => name).join(', ');
  return new EarlyBackupError('SHARE_UNFIT', `this backup is damaged in ${names}: add another guardian's export`, {
    cause,
  });
}

/**
 * Opens a version by the first path that fits, skipping damaged shares if enough others are valid.
 *
 * @param typed - memorable information or the heirs' phrase; null if none was given
 * @returns null if `typed` is wrong for this version
 * @throws EarlyBackupError; ProtocolError as `normalizeEarlyMemorable`
 */
export async function openEarlyVersion(version: EarlyVersion, typed: string | null): Promise<EarlyBundle | null> {
  let fault: Error | null = null;
  for (const [path, { unlock }] of wordsFirst(pathEntries(version.manifest.header.paths))) {
    try {
      const opened = await openPath(version, path, unlock === 'quorum' ? QUORUM_PHRASE : typed);
      if (opened !== null) return opened;
    } catch (error) {
      if (!(error instanceof EarlyBackupError) && !isProtocolError(error)) throw error;
      fault ??= error;
    }
  }
  if (fault !== null) throw fault;
  return null;
}

async function openPath(version: EarlyVersion, path: Path, words: string | null): Promise<EarlyBundle | null> {
  if (words === null)
    throw new EarlyBackupError('MEMORABLE_MISSING', 'this backup needs memorable information or the phrase for heirs');
  const memorable = normalizeEarlyMemorable(words);
  const parts: IndexedParts[] = [];
  try {
    collectParts(version, path, parts);
    return await decrypt(version, path, memorable, parts.slice(0, version.threshold));
  } catch (cause) {
    if (!isDamage(cause)) throw cause;
    throw new EarlyBackupError('BACKUP_DAMAGED', `this backup is damaged: ${cause.message}`, { cause });
  } finally {
    memorable.wipe();
    parts.forEach(wipeParts);
  }
}

type IndexedParts = HeldParts & { readonly index: number };

/** @param valid - receives the parts that verify; the caller wipes them, also after an error */
function collectParts(version: EarlyVersion, path: Path, valid: IndexedParts[]): void {
  const damaged: EarlyExport[] = [];
  let cause: unknown;
  for (const holder of version.holders) {
    try {
      valid.push(verifyParts(version, path, holder));
    } catch (error) {
      if (!isDamage(error)) throw error;
      damaged.push(holder);
      cause ??= error;
    }
  }
  if (valid.length < version.threshold) throw damagedIn(damaged, cause);
}

function verifyParts({ id: manifestId, manifest }: EarlyVersion, path: Path, holder: EarlyExport): IndexedParts {
  const stored = holder.versions.get(manifestId);
  const { ownerKey } = manifest.header;
  const signed = verifyEarlyEpochPart(stored?.epochPart ?? '', { manifestId, ownerKey }).paths[path];
  const sealed = stored?.parts.get(path);
  if (signed === undefined || sealed === undefined) throw new ProtocolError('PARTS_INVALID', 'parts are missing');
  const points = (texts: readonly string[]) => texts.map((point) => parsePoint(decodeBase64url(point)));
  const commitments = {
    oprf: points(signed.oprfCommitments),
    release: points(signed.releaseCommitments),
    shardDigests: new Map(signed.shardDigests.map(({ index, digest }) => [index, digest])),
  };
  const { index } = holder.place;
  const held = openHeldParts(holder.storageKey, { epoch: EARLY_EPOCH, manifestId, path }, sealed);
  try {
    requireParts(path, held, commitments, index);
  } catch (error) {
    wipeParts(held);
    throw error;
  }
  return { ...held, index };
}

async function decrypt(
  version: EarlyVersion,
  path: Path,
  memorable: SecretBytes,
  parts: readonly IndexedParts[],
): Promise<EarlyBundle | null> {
  const { manifest } = version;
  const header = manifest.header.paths[path];
  if (header === undefined) throw new ProtocolError('MANIFEST_INVALID', 'manifest has no path');
  const salt = decodeBase64url(header.salt);
  const stretched = await stretchMemorable(memorable, salt, header.kdf);
  const oprfKey = combineParts(parts.map(({ index, oprfPart }) => ({ index, part: oprfPart })));
  const releaseSecret = combineParts(parts.map(({ index, releasePart }) => ({ index, part: releasePart })));
  const rwd = evaluateWhole(oprfKey, stretched.input.reveal());
  const { claimKey, manifestKey } = derivePathKeys(stretched, rwd, salt, path);
  const kek = deriveKek(stretched, rwd, releaseSecret, salt, path);
  try {
    if (encodeBase64url(claimKey.publicKey) !== header.claimKey) return null;
    verifyMac(manifest, path, manifestKey);
    const shards = parts.map(({ shard }) => shard.reveal());
    const encryptedKey = await combineEncryptedKey(shards, manifest.encryptedKeyDigests[path] ?? '');
    return openPayload(version, path, kek, encryptedKey);
  } finally {
    wipeStretched(stretched);
    for (const key of [manifestKey, kek]) key.wipe();
    for (const bytes of [oprfKey, releaseSecret, rwd]) bytes.fill(0);
  }
}

/** A thief of the owner key could sign another manifest, but not compute this MAC. */
function verifyMac(manifest: EarlyManifest, path: Path, key: SecretBytes): void {
  const { federationId, header, encryptedKeyDigests, payload, macs } = manifest;
  const message = canonicalize({ federationId, core: { header, encryptedKeyDigests, payload } });
  const expected = hmacSha256(key.reveal(), utf8(`wardkeep/1/manifest-mac\n${message}`));
  if (!equalBytes(decodeBase64url(macs[path] ?? ''), expected))
    throw new ProtocolError('MANIFEST_MAC_INVALID', 'the manifest is not the one that the owner made');
}

function openPayload(version: EarlyVersion, path: Path, kek: SecretBytes, encryptedKey: Uint8Array): EarlyBundle {
  const { federationId, header, payload: expected } = version.manifest;
  const payload = version.holders
    .flatMap(({ versions }) => versions.get(version.id)?.payload ?? [])
    .find((copy) => encodeBase64url(sha256(copy)) === expected.digest);
  if (payload === undefined) throw damagedIn(version.holders);
  const hash = sha256(utf8(`wardkeep/1/header\n${canonicalize({ federationId, header })}`));
  const plain: Uint8Array[] = [];
  const wipedLater = (bytes: Uint8Array): Uint8Array => {
    plain.push(bytes);
    return bytes;
  };
  try {
    const dek = wipedLater(openAead(kek.reveal(), encryptedKey, encryptedKeyAad(path, hash)));
    const padded = wipedLater(openAead(dek, payload, payloadAad(hash)));
    const parsed = bundle.safeParse(parseJson(fromUtf8(wipedLater(unpadPadme(padded))))).data;
    if (parsed === undefined) throw new ProtocolError('BUNDLE_INVALID', 'bundle is malformed');
    const secrets = parsed.secrets.map(({ label, kind, bytes }) => {
      return { label, kind, bytes: SecretBytes.from(wipedLater(decodeBase64url(bytes))) };
    });
    return { secrets, createdAt: parsed.createdAt };
  } finally {
    for (const bytes of plain) bytes.fill(0);
  }
}

/** The early bundle also holds the seed of the owner key, which is of no use any more and is left out. */
const bundle = z.object({
  version: z.literal(1),
  secrets: z
    .array(z.object({ label: lineField(80), kind: z.string().regex(/^[a-z][a-z0-9-]*$/), bytes: z.string() }))
    .min(1),
  createdAt: z.int(),
});

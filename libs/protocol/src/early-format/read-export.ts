/** Reads one person's backups from the export of an early-format node. */
import {
  argon2id,
  CryptoError,
  decodeBase64url,
  equalBytes,
  hmacSha256,
  openAead,
  utf8,
} from '@wardkeep/crypto/internal';
import { deriveFromRoot } from '../encryption/at-rest.js';
import type { IdentityInput } from '../encryption/identity/normalize-identity.js';
import { ProtocolError } from '../errors.js';
import type { ShareFileHeader } from '../share-files/header.js';
import type { OpenShareFile, ShareRow } from '../share-files/read-share-file.js';
import { EARLY_EPOCH } from './export-format.js';
import { normalizeEarlyIdentity } from './normalize.js';
import { findEarlyConfig } from '../early-recognition/statements.js';
import * as z from 'zod';

const LOOKUP_KDF = Object.freeze({ memoryKib: 64 * 1024, passes: 3, parallelism: 4, outputBytes: 32 });

type Place = NonNullable<ShareFileHeader['place']>;

/** One version of a backup as one guardian stored it; nothing is verified yet. */
export interface StoredVersion {
  readonly manifest: string;
  readonly epochPart: string;
  /** Encrypted parts, by path. Empty once the version was dropped. */
  readonly parts: Map<string, Uint8Array>;
  payload: Uint8Array | null;
}

/** An export that was read to its end. */
export interface EarlyExport {
  /** Name of the file, for messages. */
  readonly name: string;
  readonly place: Place;
  /** The caller overwrites it when done. */
  readonly storageKey: Uint8Array;
  /** By manifest id. */
  readonly versions: ReadonlyMap<string, StoredVersion>;
}

/** Returns a person's lookup id in a federation. */
type EarlyLookupIds = (federationId: string) => Promise<Uint8Array>;

/** Lookup ids of version 1, memoized: each costs one Argon2id call. */
export function earlyLookupIds(identity: IdentityInput, now: number): EarlyLookupIds {
  const known = new Map<string, Promise<Uint8Array>>();
  return async (federationId) => {
    const id =
      known.get(federationId) ??
      argon2id(utf8(normalizeEarlyIdentity(identity, now)), decodeBase64url(federationId), LOOKUP_KDF);
    known.set(federationId, id);
    return id;
  };
}

/** Unwraps a node's storage key; null for a wrong root key. The label has no generation, which format 1 added. */
export function unwrapEarlyStorageKey(rootKey: Uint8Array, wrapped: Uint8Array): Uint8Array | null {
  const wrapping = deriveFromRoot(rootKey, 'node-keys');
  try {
    return openAead(wrapping.reveal(), wrapped, utf8(`wardkeep/1/node-key/storage/${String(EARLY_EPOCH)}`));
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  } finally {
    wrapping.wipe();
  }
}

const text = z.string();
const blob = z.instanceof(Uint8Array<ArrayBufferLike>);
/** The rows of `EARLY_TABLES`. */
const exportedRow = z.discriminatedUnion('table', [
  z.object({ table: z.literal('federation_configs'), text }),
  z.object({ table: z.literal('node_keys'), wrapped: blob }),
  z.object({ table: z.literal('backups'), manifest_id: text, lookup_tag: blob, manifest: text, epoch_part: text }),
  z.object({ table: z.literal('backup_parts'), manifest_id: text, path: text, sealed: blob }),
  z.object({ table: z.literal('payloads'), manifest_id: text, content: blob }),
]);

const altered = (what: string): ProtocolError =>
  new ProtocolError('SHARE_FILE_ALTERED', `export has ${what}: use another copy, or export the node again`);

function parseRow({ table, cells }: ShareRow): z.infer<typeof exportedRow> {
  const named = Object.fromEntries(table.columns.map((column, at) => [column, cells[at]]));
  const row = exportedRow.safeParse({ ...named, table: table.name }).data;
  if (row === undefined) throw altered('a row of an unknown form');
  return row;
}

/**
 * Reads an export to its end, in constant memory, and keeps one person's backups.
 *
 * @param file - freshly opened; the caller wipes its root key
 * @throws ProtocolError SHARE_FILE_TRUNCATED, SHARE_FILE_ALTERED, and as `normalizeEarlyIdentity`
 */
export async function readEarlyExport(
  { rootKey, rows }: OpenShareFile,
  { name, place }: Pick<EarlyExport, 'name' | 'place'>,
  lookupIds: EarlyLookupIds,
): Promise<EarlyExport> {
  const lookupId = await lookupIds(place.federationId);
  const lookupKey = deriveFromRoot(rootKey.reveal(), 'lookup');
  const tag = hmacSha256(lookupKey.reveal(), lookupId);
  lookupKey.wipe();
  const { config, wrapped, versions } = await keepTagged(rows, tag);
  const found = findEarlyConfig(config);
  if (found?.federationId !== place.federationId || found.recoverThreshold !== place.recoverThreshold)
    throw altered('a header that contradicts its federation config');
  const storageKey = unwrapEarlyStorageKey(rootKey.reveal(), wrapped);
  if (storageKey === null) throw altered('a storage key that its root key does not open');
  return { name, place, storageKey, versions };
}

async function keepTagged(rows: AsyncIterable<ShareRow>, tag: Uint8Array) {
  let config = '';
  let wrapped: Uint8Array = new Uint8Array();
  const versions = new Map<string, StoredVersion>();
  for await (const raw of rows) {
    const row = parseRow(raw);
    if (row.table === 'federation_configs') config = row.text;
    else if (row.table === 'node_keys') wrapped = row.wrapped;
    else if (row.table === 'backups') {
      const { manifest_id: id, manifest, epoch_part: epochPart } = row;
      if (equalBytes(row.lookup_tag, tag)) versions.set(id, { manifest, epochPart, parts: new Map(), payload: null });
    } else {
      const version = versions.get(row.manifest_id);
      if (row.table === 'backup_parts') version?.parts.set(row.path, row.sealed);
      else if (version !== undefined) version.payload = row.content;
    }
  }
  return { config, wrapped, versions };
}

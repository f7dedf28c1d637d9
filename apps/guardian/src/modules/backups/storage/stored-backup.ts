// Memoized parsing and integrity checks of a backup's stored statements.
import { memoize } from '@wardkeep/crypto/internal';
import {
  claimedPath,
  isProtocolError,
  parseEnvelope,
  parseEnvelopeOf,
  type ClaimKind,
  type ManifestHeader,
  type Path,
  type PathHeader,
  type AnyBody,
  willPathOf,
} from '@wardkeep/protocol/internal';
import type { BackupRow } from './backup.repository.js';

/** Enough for a crowded identity. The scrub fills the cache, so it also sets memory use. */
const MAX_STATEMENTS = 4096;
const identify = memoize((text): { readonly id: string | null; readonly body: AnyBody | null } => {
  try {
    const { id, body } = parseEnvelope(text);
    return { id, body };
  } catch (error) {
    if (isProtocolError(error)) return { id: null, body: null };
    throw error;
  }
}, MAX_STATEMENTS);

/** Whether a stored statement still hashes to its id. Check before parsing, so that damage affects only one backup. */
export const isIntact = ({ id, text }: { readonly id: string; readonly text: string }): boolean =>
  identify(text).id === id;

/** Null if the text is too damaged to parse. */
export const findBody = (text: string): AnyBody | null => identify(text).body;

/** Null if the manifest is damaged. */
export function findHeader(row: Pick<BackupRow, 'manifest_id' | 'manifest'>): ManifestHeader | null {
  const { id, body } = identify(row.manifest);
  return id === row.manifest_id && body?.type === 'manifest' ? body.header : null;
}

/** Checks a version's manifest and its current policy. */
export const isRowIntact = (row: BackupRow): boolean =>
  findHeader(row) !== null && isIntact({ id: row.policy_id, text: row.policy });

/** @throws ProtocolError if the manifest does not parse. */
function headerOf(manifest: string): ManifestHeader {
  const body = findBody(manifest);
  return (body?.type === 'manifest' ? body : parseEnvelopeOf(manifest, 'manifest').body).header;
}

/** Returns the public parameters of a path, or null if the backup lacks that path. */
export function findPath(manifest: string, path: Path): PathHeader | null {
  return headerOf(manifest).paths[path] ?? null;
}

/** The path of a backup that a claim opens. */
interface ClaimedPath {
  readonly on: Path;
  readonly path: PathHeader;
}

/** Returns the path that a kind of claim opens, or null if the backup has none for it. */
export function findClaimedPath(manifest: string, kind: ClaimKind): ClaimedPath | null {
  const on = claimedPath(kind, headerOf(manifest).paths);
  const path = on === null ? null : findPath(manifest, on);
  return on === null || path === null ? null : { on, path };
}

/** Groups rows by backup id, preserving their order. */
export function groupByBackup<R extends { readonly backup_id: string | null }>(
  rows: readonly R[],
): ReadonlyMap<string | null, R[]> {
  const found = new Map<string | null, R[]>();
  for (const row of rows) {
    const known = found.get(row.backup_id);
    if (known === undefined) found.set(row.backup_id, [row]);
    else known.push(row);
  }
  return found;
}

/** Whether only heirs can open a version. */
export const isWill = (row: BackupRow): boolean => willPathOf(findHeader(row) ?? { paths: {} }) !== undefined;

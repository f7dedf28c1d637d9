/** Extracts one person's backups from a guardian's share file. */
import {
  CryptoError,
  discardBytes,
  equalBytes,
  hmacSha256,
  openAead,
  type Chunks,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import {
  deriveFromRoot,
  groupInstances,
  isProtocolError,
  nodeKeyAad,
  ProtocolError,
  verifyMembership,
  type LookupId,
  type Membership,
  type MembershipRecord,
  type OpenShareFile,
  type ShareCell,
  type ShareFileHeader,
  type ShareRow,
} from '@wardkeep/protocol/internal';
import { isEarlyExport, readEarlyExport, type EarlyExport } from '@wardkeep/protocol/internal/early-format';
import * as z from 'zod';
import { InputError } from '../core/index.js';
import type { LookupIds } from './lookup-ids.js';
import { type ShareKeys, unlockShare } from './unlock-share.js';

/** One share file given to `recoverFromShares`. */
export interface ShareToRead {
  /** File name, used in error messages. */
  readonly name: string;
  readonly file: Chunks;
  /** Tried first. The other files' passphrases are tried after it. */
  readonly passphrase: string | null;
}

/** One share file cannot be used. The code is that of the cause. */
export class ShareFileError extends ProtocolError {
  /** @param file - the file's name */
  constructor(
    readonly file: string,
    cause: ProtocolError,
  ) {
    super(cause.code, `${file}: ${cause.message}`, { cause });
  }
}

/** Wraps a ProtocolError in a ShareFileError. Other errors are returned unchanged. */
export const withFileName = (file: string, error: unknown): unknown =>
  isProtocolError(error) ? new ShareFileError(file, error) : error;

/** A backup version as one guardian stores it. */
export interface HeldVersion {
  readonly manifest: string;
  readonly backupId: string;
  readonly backupVersion: number;
  /** `staged` if the guardian had not received the owner's commit. */
  readonly status: string;
  readonly committedAt: number | null;
  /** True if its erasure was scheduled. */
  readonly isExpiring: boolean;
  /** Of the file's epoch; empty if it is missing. */
  epochPart: string;
  /** Encrypted parts of the file's epoch, by path. */
  readonly parts: Map<string, Uint8Array>;
  payload: Uint8Array | null;
}

interface Origin extends Pick<ShareFileHeader, 'createdAt' | 'guardian'> {
  readonly matchesSheet: boolean;
}

/** The relevant contents of a fully read share file. */
export interface ReadShare extends Origin {
  readonly name: string;
  readonly place: NonNullable<ShareFileHeader['place']>;
  readonly membership: Membership;
  readonly storageKey: Uint8Array;
  /** Keyed by manifest id. */
  readonly versions: ReadonlyMap<string, HeldVersion>;
  /** The highest committed version of each renewed backup, by backup id. The file need not hold that version. */
  readonly renewals: ReadonlyMap<string, number>;
  /** Owner keys that the guardians overrode. What a key did until `since` stands. */
  readonly overrides: readonly { backupId: string; ownerKey: string; since: number | null }[];
}

export type EarlyShare = EarlyExport & Origin;
export type AnyShare = ReadShare | EarlyShare;

/** Codes for an invalid identity, which is not the fault of a file. */
const IDENTITY_FAULT = /^(IDENTITY_|MRZ_|SCRIPT_)/;

/**
 * Reads a whole share file and keeps one person's backups.
 *
 * @throws ShareFileError as `openShareFile` and `verifyMembership`; InputError SHARE_UNFIT if the node had no
 *   federation
 */
export async function readShare(share: ShareToRead, keys: ShareKeys, lookups: LookupIds): Promise<AnyShare> {
  const chunks = share.file[Symbol.asyncIterator]();
  const passphrases = [share.passphrase ?? [], keys.passphrases].flat();
  try {
    const opened = await unlockShare({ [Symbol.asyncIterator]: () => chunks }, { ...keys, passphrases });
    const { createdAt, guardian } = opened.header;
    return {
      ...(await readOpened(share.name, opened, lookups)),
      createdAt,
      guardian,
      matchesSheet: opened.matchesSheet,
    };
  } catch (error) {
    // Closes a file that was not read to its end.
    await chunks.return?.();
    throw isProtocolError(error) && IDENTITY_FAULT.test(error.code) ? error : withFileName(share.name, error);
  }
}

async function readOpened(name: string, opened: OpenShareFile, lookups: LookupIds) {
  const { header, rootKey, rows } = opened;
  try {
    const { place } = header;
    if (place === null) throw new InputError('SHARE_UNFIT', `${name} was made before its guardian joined a federation`);
    if (isEarlyExport(header)) return await readEarlyExport(opened, { name, place }, lookups.early);
    const tags = (await lookups.current(place.federationId)).map((id) => tagOf(rootKey, id));
    return { name, place, ...(await readOwnerRows(rows, { name, place, rootKey, tags })) };
  } finally {
    rootKey.wipe();
  }
}

/** The keyed tag under which a guardian indexes a person's backups. */
function tagOf(rootKey: SecretBytes, id: LookupId): Uint8Array {
  const key = deriveFromRoot(rootKey.reveal(), 'lookup');
  try {
    return hmacSha256(key.reveal(), id);
  } finally {
    key.wipe();
  }
}

interface RowFilter extends Pick<ReadShare, 'name' | 'place'> {
  readonly rootKey: SecretBytes;
  readonly tags: readonly Uint8Array[];
}

/** Reads all rows and keeps those with one of the given lookup tags. */
async function readOwnerRows(
  rows: AsyncIterable<ShareRow>,
  { name, place, rootKey, tags }: RowFilter,
): Promise<Pick<ReadShare, 'membership' | 'storageKey' | 'versions' | 'renewals' | 'overrides'>> {
  const configs: ConfigRow[] = [];
  // Only these two statement types are kept, because the whole table may not fit in memory.
  const claims: string[] = [];
  const acknowledgements: string[] = [];
  const versions = new Map<string, HeldVersion>();
  const renewals = new Map<string, number>();
  const overrides = [];
  let storageKey: Uint8Array | null = null;
  for await (const row of rows) {
    const cell = cellsOf(row);
    switch (row.table.name) {
      case 'node_keys':
        if (cell('kind') === 'storage' && cell('epoch') === place.epoch) storageKey = unwrap(name, rootKey, cell);
        break;
      case 'statements':
        if (cell('type') === 'instance-claim') claims.push(String(cell('text')));
        if (cell('type') === 'instance-acknowledgement') acknowledgements.push(String(cell('text')));
        if (cell('type') === 'commit') noteRenewal(renewals, cell);
        break;
      case 'owner_key_overrides':
        overrides.push({
          backupId: String(cell('backup_id')),
          ownerKey: String(cell('owner_key')),
          since: time(cell('since')),
        });
        break;
      case 'federation_configs':
        if (cell('status') === 'sealed')
          configs.push({
            epoch: Number(cell('epoch')),
            text: String(cell('text')),
            certificate: String(cell('certificate') ?? '[]'),
          });
        break;
      case 'backups':
        if (tags.some((tag) => equalBytes(bytes(cell('lookup_tag')), tag)))
          versions.set(String(cell('manifest_id')), draftOf(cell));
        break;
      default:
        addContent(versions.get(String(cell('manifest_id'))), row.table.name, cell, place.epoch);
    }
  }
  if (storageKey === null) throw new InputError('SHARE_UNFIT', `${name} has no storage key for its epoch`);
  const membership = membershipOf(configs, groupInstances(claims, acknowledgements));
  const own = new Set([...versions.values()].map(({ backupId }) => backupId));
  return {
    membership,
    storageKey,
    versions,
    overrides,
    renewals: new Map([...renewals].filter(([id]) => own.has(id))),
  };
}

type Cells = (column: string) => ShareCell;

const cellsOf =
  ({ table, cells }: ShareRow): Cells =>
  (column) =>
    cells[table.columns.indexOf(column)] ?? null;

const bytes = (cell: ShareCell): Uint8Array => (cell instanceof Uint8Array ? cell : new Uint8Array());

const time = (cell: ShareCell): number | null => (typeof cell === 'number' ? cell : null);

/** Statements precede the rows that say whose they are, so every backup's number is noted. An erased one has no text. */
function noteRenewal(renewals: Map<string, number>, cell: Cells): void {
  const backupId = String(cell('backup_id'));
  const version = Number(/"backupVersion":(\d+)/.exec(String(cell('text')))?.[1] ?? 1);
  if (version > (renewals.get(backupId) ?? 1)) renewals.set(backupId, version);
}

function addContent(version: HeldVersion | undefined, table: string, cell: Cells, epoch: number): void {
  if (version === undefined) {
    if (table === 'payloads') discardBytes(bytes(cell('content')));
    return;
  }
  if (table === 'payloads') version.payload = bytes(cell('content'));
  if (cell('epoch') !== epoch) return;
  if (table === 'epoch_parts') version.epochPart = String(cell('text'));
  if (table === 'backup_parts') version.parts.set(String(cell('path')), bytes(cell('sealed')));
}

const draftOf = (cell: Cells): HeldVersion => ({
  manifest: String(cell('manifest')),
  backupId: String(cell('backup_id')),
  backupVersion: Number(cell('backup_version')),
  status: String(cell('status')),
  committedAt: time(cell('committed_at')),
  isExpiring: cell('delete_at') !== null,
  epochPart: '',
  parts: new Map(),
  payload: null,
});

function unwrap(file: string, rootKey: SecretBytes, cell: Cells): Uint8Array {
  const name = { kind: 'storage', epoch: Number(cell('epoch')), generation: Number(cell('generation')) };
  const wrapping = deriveFromRoot(rootKey.reveal(), 'node-keys');
  try {
    return openAead(wrapping.reveal(), bytes(cell('wrapped')), nodeKeyAad(name));
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new InputError('SHARE_UNFIT', `${file} has keys that its root key cannot decrypt`, { cause });
  } finally {
    wrapping.wipe();
  }
}

interface ConfigRow {
  readonly epoch: number;
  readonly text: string;
  readonly certificate: string;
}

/** Rebuilds the membership. It needs the instances, because later generations may have voted for a config. */
function membershipOf(configs: readonly ConfigRow[], instances: MembershipRecord['instances']): Membership {
  const [founding, ...later] = configs.toSorted((a, b) => a.epoch - b.epoch);
  const record = {
    founding: founding?.text ?? '',
    successors: later.map(({ text, certificate }) => ({ config: text, certificate: parseCertificate(certificate) })),
    instances,
    terms: [],
  };
  return verifyMembership(record, undefined, { partial: true });
}

function parseCertificate(text: string): string[] {
  try {
    return z.array(z.string()).parse(JSON.parse(text));
  } catch (cause) {
    throw new ProtocolError('SHARE_FILE_ALTERED', 'share file has a malformed certificate: use another copy', {
      cause,
    });
  }
}

export function wipeShare({ storageKey }: Pick<ReadShare, 'storageKey'>): void {
  storageKey.fill(0);
}

/** The export of an early-format node: the container of a share file, with a format number and tables of its own. */
import { ProtocolError } from '../errors.js';
import { SHARE_FILE_SUFFIX, shareFileHeader, shareFileName, type ShareFileHeader } from '../share-files/header.js';
import { EARLY_EXPORT_FORMAT } from '../early-recognition/early-export.js';
import { findEarlyConfig } from '../early-recognition/statements.js';

/** The early format had neither reshare nor restore. */
export const EARLY_EPOCH = 1;

/** Rows that are copied unchanged from the old database. */
export interface EarlyTable {
  readonly table: string;
  readonly columns: Readonly<Record<string, 'text' | 'integer' | 'blob'>>;
  /** The primary key. */
  readonly key: readonly string[];
  /** Only rows with this value are exported. */
  readonly only?: { readonly column: string; readonly value: string };
}

/** The tables needed to open backups, in file order. Claims, operators and the node's signing keys stay in the database. */
export const EARLY_TABLES: readonly EarlyTable[] = [
  {
    table: 'federation_configs',
    columns: { config_id: 'text', text: 'text' },
    key: ['config_id'],
    only: { column: 'status', value: 'sealed' },
  },
  {
    table: 'node_keys',
    columns: { kind: 'text', sequence: 'integer', wrapped: 'blob' },
    key: ['kind', 'sequence'],
    only: { column: 'kind', value: 'storage' },
  },
  {
    table: 'backups',
    columns: { manifest_id: 'text', lookup_tag: 'blob', manifest: 'text', epoch_part: 'text' },
    key: ['manifest_id'],
  },
  {
    table: 'backup_parts',
    columns: { manifest_id: 'text', path: 'text', sealed: 'blob' },
    key: ['manifest_id', 'path'],
  },
  { table: 'payloads', columns: { manifest_id: 'text', content: 'blob' }, key: ['manifest_id'] },
];

interface ExportedNode extends Pick<ShareFileHeader, 'software' | 'createdAt' | 'guardian' | 'backups'> {
  /** The sealed config; null for a node that is in no federation. */
  readonly config: string | null;
  /** The node's public signing key, base64url. */
  readonly signingKey: string;
}

/** @throws ProtocolError CONFIG_INVALID when the config is damaged or does not name this node */
export function earlyExportHeader({ config: text, signingKey, ...node }: ExportedNode): ShareFileHeader {
  const header = { wardkeep: 'share-file', format: EARLY_EXPORT_FORMAT, schema: 'e0ae1f16', ...node } as const;
  if (text === null) return { ...header, place: null };
  const config = findEarlyConfig(text);
  const self = config?.guardians.find((guardian) => guardian.signingKey === signingKey);
  if (config === null || self === undefined)
    throw new ProtocolError('CONFIG_INVALID', 'the federation config in the database is damaged: use another copy');
  const { federationId, name: federation, guardians, recoverThreshold, approvalThreshold } = config;
  const size = { guardians: guardians.length, recoverThreshold, approvalThreshold };
  const place = { federationId, federation, index: self.index, epoch: EARLY_EPOCH, generation: 1, ...size };
  return shareFileHeader.parse({ ...header, guardian: self.name, place });
}

/** @returns for example `harbour-anna-epoch1-share2of5-early.wkshare` */
export const earlyExportName = (header: ShareFileHeader): string =>
  `${shareFileName(header).slice(0, -SHARE_FILE_SUFFIX.length)}-early${SHARE_FILE_SUFFIX}`;

// Column sets and statuses of the `backups` table.
import { BACKUP_STATUSES, type BackupStatus } from '@wardkeep/protocol/internal';
import type { RowOf, Shape } from '../../../platform/database/index.js';

export const VERSION = {
  manifest_id: 'text',
  backup_id: 'text',
  backup_version: 'integer',
  status: BACKUP_STATUSES,
  owner_key: 'text',
  policy_id: 'text',
  policy_number: 'integer',
  receipt: 'text?',
  stored_bytes: 'integer',
  committed_at: 'integer?',
  delete_at: 'integer?',
} as const satisfies Shape;
/** The columns that decide whether a version may be stored, committed or replaced. */
export type VersionRow = RowOf<typeof VERSION>;

export const BACKUP = {
  ...VERSION,
  manifest: 'text',
  policy: 'text',
  lookup_tag: 'blob',
  staged_at: 'integer',
} as const satisfies Shape;
export type BackupRow = RowOf<typeof BACKUP>;

export const DUE = {
  manifest_id: 'text',
  backup_id: 'text',
  backup_version: 'integer',
  status: BACKUP_STATUSES,
  receipt: 'text?',
} as const satisfies Shape;
export type DueRow = RowOf<typeof DUE>;

export const SEALED = {
  manifest_id: 'text',
  manifest: 'text',
  lookup_tag: 'blob',
  lookup_sealed: 'blob',
  lookup_epoch: 'integer',
} as const satisfies Shape;
export const LOOKUP = { manifest_id: 'text', lookup_sealed: 'blob', lookup_epoch: 'integer' } as const satisfies Shape;
/** An encrypted lookup id and the epoch of its storage key. */
export type LookupRow = RowOf<typeof LOOKUP>;

/** The columns that index a version's statements. */
export type DerivedColumns = Pick<BackupRow, 'policy' | 'policy_id' | 'policy_number' | 'delete_at'>;

/** Statuses in which a version's content is still stored. */
export const LIVE_STATUSES = ['staged', 'committed', 'quarantined'] as const satisfies readonly BackupStatus[];

/** Whether a version was erased without ever being committed here. */
export const isAbandoned = (row: Pick<VersionRow, 'status' | 'committed_at'>): boolean =>
  row.status === 'superseded' && row.committed_at === null;

export function isLive({ status }: { readonly status: BackupStatus }): boolean {
  return LIVE_STATUSES.some((live) => live === status);
}

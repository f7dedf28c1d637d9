import type { NewRow } from '../../platform/database/tables.js';

/** Columns that are given when a statement is stored. */
export const INSERTED = [
  'id',
  'type',
  'conflict_key',
  'signer_key',
  'signer_index',
  'config_id',
  'generation',
  'claim_id',
  'manifest_id',
  'backup_id',
  'text',
  'attachments',
  'shared',
  'origin',
  'received_at',
  'not_before',
] as const;
/** A signed fact to be stored. */
export type NewStatement = Required<Pick<NewRow<'statements'>, (typeof INSERTED)[number]>>;

import { randomUUID } from 'node:crypto';
import type { Reads, Tx } from '../database/database.js';
import { type NewRow, TABLES } from '../database/tables.js';
import type { RowOf } from '../database/shape.js';
import { SettingsRepository } from '../settings/settings.repository.js';

/** Kinds of node keys: one of each per epoch, and a signing key per generation of it. */
export const NODE_KEY_KINDS = Object.freeze(['signing', 'sealing', 'reshare', 'storage'] as const);
/** Kind of a node key. */
export type NodeKeyKind = (typeof NODE_KEY_KINDS)[number];

const NODE_KEY = { ...TABLES.node_keys.columns, kind: NODE_KEY_KINDS } as const;

/** A key as it lies in the database. */
export type NodeKeyRow = RowOf<typeof NODE_KEY>;

/** @returns Every key of the node, generations ascending. */
export function readNodeKeys(reader: Pick<Reads, 'list'>): Promise<NodeKeyRow[]> {
  return reader.list('node_keys', {}, { shape: NODE_KEY, orderBy: ['epoch', 'generation'] });
}

/** @returns Whether the node has made its keys. */
export async function hasNodeKeys(reader: Pick<Reads, 'count'>): Promise<boolean> {
  return (await reader.count('node_keys', {})) > 0;
}

/** @returns Whether it is new; an existing key is never replaced. */
export async function insertNodeKey(
  tx: Tx,
  row: NewRow<'node_keys'> & { readonly kind: NodeKeyKind },
): Promise<boolean> {
  const isNew = (await tx.insert('node_keys', row, 'ignore')) === 1;
  if (isNew) await markChanged(tx);
  return isNew;
}

/** Forgets keys of an epoch, all generations of them. */
export async function deleteEpochKeys(tx: Tx, epoch: number, kinds: readonly NodeKeyKind[]): Promise<void> {
  if ((await tx.delete('node_keys', { epoch, kind: kinds })) > 0) await markChanged(tx);
}

/** Makes every process of this guardian reload its keys. */
function markChanged(tx: Tx): Promise<void> {
  return SettingsRepository.saveIn(tx, 'membership-mark', `keys/${randomUUID()}`);
}

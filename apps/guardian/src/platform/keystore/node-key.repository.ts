import { randomUUID } from 'node:crypto';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { insertIfAbsent, kysely, selectRows, TABLES } from '../database/index.js';
import type { NewRow, Reads, RowOf, Tx } from '../database/index.js';
import { SettingsRepository } from '../settings/settings.repository.js';

/** Kinds of node keys: one of each per epoch, and a signing key per generation of it. */
export const NODE_KEY_KINDS = Object.freeze([
  'signing',
  'sealing',
  'reshare',
  'storage',
  'kem',
  'reshare-kem',
] as const);
export type NodeKeyKind = (typeof NODE_KEY_KINDS)[number];

const NODE_KEY = { ...TABLES.node_keys.columns, kind: NODE_KEY_KINDS } as const;

/** A stored key, wrapped by the root key. */
export type NodeKeyRow = RowOf<typeof NODE_KEY>;

/** @returns Every key of the node, generations ascending. */
export function readNodeKeys(reader: Reads): Promise<NodeKeyRow[]> {
  return reader.all(selectRows('node_keys').orderBy('epoch').orderBy('generation'), NODE_KEY);
}

/** The node's public keys in base64url. Reading them needs no root key. */
export async function readPublicKeys(reader: Reads): Promise<string[]> {
  return (await readNodeKeys(reader)).flatMap(({ public_key: key }) => (key === null ? [] : encodeBase64url(key)));
}

export async function hasNodeKeys(reader: Reads): Promise<boolean> {
  return reader.exists(kysely.selectFrom('node_keys').select('kind'));
}

/** @returns Whether it is new; an existing key is never replaced. */
export async function insertNodeKey(
  tx: Tx,
  row: NewRow<'node_keys'> & { readonly kind: NodeKeyKind },
): Promise<boolean> {
  const isNew = (await tx.run(insertIfAbsent('node_keys', row))) === 1;
  if (isNew) await markChanged(tx);
  return isNew;
}

/** Deletes all generations of an epoch's keys of some kinds. */
export async function deleteEpochKeys(tx: Tx, epoch: number, kinds: readonly NodeKeyKind[]): Promise<void> {
  if ((await tx.run(kysely.deleteFrom('node_keys').where('epoch', '=', epoch).where('kind', 'in', kinds))) > 0)
    await markChanged(tx);
}

/** Makes every process of this guardian reload its keys. */
function markChanged(tx: Tx): Promise<void> {
  return SettingsRepository.saveIn(tx, 'membership-mark', `keys/${randomUUID()}`);
}

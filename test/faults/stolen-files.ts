import { cryptoReady, encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { decryptParts } from '@wardkeep/guardian/dist/modules/backups/storage/parts-at-rest.js';
import type { Database } from '@wardkeep/guardian/dist/platform/database/database.js';
import { openDatabase } from '@wardkeep/guardian/dist/platform/database/open-database.js';
import { selectRows } from '@wardkeep/guardian/dist/platform/database/query.js';
import { Keystore } from '@wardkeep/guardian/dist/platform/keystore/keystore.js';
import { RootKey } from '@wardkeep/guardian/dist/platform/keystore/root-key.js';
import { type Path, PATHS, verifyFoundingConfig, wipeParts } from '@wardkeep/protocol/internal';
import { join } from 'node:path';

/*
 * What a thief reads from the files of one node, its root key among them: everything the node itself could read. For the
 * demo and for tests, which show how little that is.
 */

/** What one node holds of one path of a backup, base64url. */
interface StolenPath {
  readonly shard: string;
  readonly oprfPart: string;
  readonly releasePart: string;
}

/** A backup as one node holds it. */
interface StolenBackup {
  readonly manifest: string;
  /** C, base64url. */
  readonly payload: string;
  readonly paths: Readonly<Partial<Record<Path, StolenPath>>>;
}

/** Everything that matters in a node's folder. */
export interface StolenNode {
  readonly index: number;
  readonly backups: readonly StolenBackup[];
}

/**
 * Opens a copied folder with the root key in it.
 *
 * @param folder - The copy.
 * @param epoch - Whose parts are wanted: in a reshare there are two, and the later one is read when this is left out.
 * @returns What the node held.
 */
export async function readStolenNode(folder: string, epoch?: number): Promise<StolenNode> {
  await cryptoReady();
  const root = await RootKey.load(join(folder, 'root.key'));
  const database = await openDatabase({ provider: 'sqlite', path: join(folder, 'guardian.db') });
  try {
    const keystore = new Keystore(root, database, systemRng);
    await keystore.refresh();
    return { index: await indexOf(database, keystore), backups: await readBackups(database, keystore, epoch) };
  } finally {
    await database.close();
    root.wipe();
  }
}

async function indexOf(database: Database, keystore: Keystore): Promise<number> {
  const row = await database.first(selectRows('federation_configs').where('status', '=', 'sealed'));
  if (row === null) throw new Error('node belongs to no federation');
  const own = encodeBase64url(keystore.signingKey(1).publicKey);
  const self = verifyFoundingConfig(row.text).guardians.find(({ signingKey }) => signingKey === own);
  if (self === undefined) throw new Error('node is no guardian of its federation');
  return self.index;
}

async function readBackups(database: Database, keystore: Keystore, epoch?: number): Promise<StolenBackup[]> {
  const rows = await database.query(
    `SELECT b.manifest_id, b.manifest, p.content FROM backups AS b JOIN payloads AS p ON p.manifest_id = b.manifest_id
     WHERE b.status = 'committed' ORDER BY b.committed_at`,
    [],
    { manifest_id: 'text', manifest: 'text', content: 'blob' },
  );
  return Promise.all(
    rows.map(async ({ manifest_id, manifest, content }) => ({
      manifest,
      payload: encodeBase64url(content),
      paths: await readPaths(database, keystore, manifest_id, epoch),
    })),
  );
}

async function readPaths(
  database: Database,
  keystore: Keystore,
  manifestId: string,
  wanted?: number,
): Promise<StolenBackup['paths']> {
  const shape = { path: PATHS, epoch: 'integer', sealed: 'blob' } as const;
  const which = { manifest_id: manifestId, ...(wanted === undefined ? {} : { epoch: wanted }) };
  const rows = await database.all(
    selectRows('backup_parts', shape)
      .where((eb) => eb.and(which))
      .orderBy('epoch'),
    shape,
  );
  const paths = rows.map(({ path, epoch, sealed }) => {
    const held = decryptParts(keystore, epoch, manifestId, path, sealed);
    const stolen = {
      shard: encodeBase64url(held.shard.reveal()),
      oprfPart: encodeBase64url(held.oprfPart),
      releasePart: encodeBase64url(held.releasePart),
    };
    wipeParts(held);
    return [path, stolen] as const;
  });
  return Object.fromEntries(paths);
}

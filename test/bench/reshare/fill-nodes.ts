import {
  membershipOf,
  suiteOf,
  verifyFoundingConfig,
  withKemKeys,
  type ParsedStatement,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { encryptLookup, encryptParts } from '@wardkeep/guardian/dist/modules/backups/storage/parts-at-rest.js';
import type { Database, Tx } from '@wardkeep/guardian/dist/platform/database/database.js';
import { openDatabase } from '@wardkeep/guardian/dist/platform/database/open-database.js';
import { kysely, selectRows } from '@wardkeep/guardian/dist/platform/database/query.js';
import { Keystore } from '@wardkeep/guardian/dist/platform/keystore/keystore.js';
import { RootKey } from '@wardkeep/guardian/dist/platform/keystore/root-key.js';
import { systemRng } from '@wardkeep/crypto/internal';
import { join } from 'node:path';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { commitOf, makeBackup, type SyntheticBackup } from '../solo/synthetic-backup.js';

const AT_ONCE = 500;
/** Bytes of each owner. */
const QUOTA = 1_000_000;

/** A node's database, opened past the node. */
interface Place {
  readonly index: number;
  readonly keystore: Keystore;
  readonly database: Database;
}

/**
 * Puts backups straight into the databases of all guardians, as if they had been enrolled. Each has one version, one
 * policy and no claims. Its commit is not in the replicated log, so the figures leave out the cost of scanning that log.
 *
 * @param nodes - of one federation in its first epoch, in the order of their indexes; not running
 */
export async function fillNodes(
  nodes: readonly GuardianNode[],
  backups: number,
  make: (config: SealedConfig) => Promise<SyntheticBackup> = makeBackup,
): Promise<SealedConfig> {
  const places = await Promise.all(nodes.map(openPlace));
  const config = await configOf(places[0]!);
  const signers = places.map(({ index, keystore }) => ({ index, signing: keystore.signingKey(config.epoch) }));
  for (let left = backups; left > 0; left -= AT_ONCE) {
    const made: SyntheticBackup[] = [];
    while (made.length < Math.min(left, AT_ONCE)) made.push(await make(config));
    const commits = made.map((each) => commitOf(config, each, signers));
    for (const place of places)
      await place.database.write(async (tx) => {
        for (const [at, each] of made.entries()) {
          await insert(tx, place, config, each, commits[at]!.body.receipts[place.index - 1]!);
          for (const statement of [commits[at]!, each.policy]) await say(tx, each, statement);
        }
      });
  }
  for (const { database } of places) await database.close();
  return config;
}

async function openPlace({ folder }: GuardianNode, at: number): Promise<Place> {
  const database = await openDatabase({ provider: 'sqlite', path: join(folder, 'guardian.db') });
  const keystore = new Keystore(await RootKey.load(join(folder, 'root.key')), database, systemRng);
  await keystore.refresh();
  return { index: at + 1, keystore, database };
}

async function configOf({ database }: Place): Promise<SealedConfig> {
  const [row] = await database.all(selectRows('federation_configs').where('status', '=', 'sealed'));
  if (row === undefined) throw new Error('node has no federation');
  const config = verifyFoundingConfig(row.text);
  // An earlier release has no such table.
  const keys = suiteOf(config) === 'wardkeep-2' ? await database.all(selectRows('kem_keys')) : [];
  return withKemKeys(membershipOf(config), keys).current;
}

/** What newcomers are shown of a backup. */
async function say(
  tx: Tx,
  { manifest }: SyntheticBackup,
  { id, text, body }: ParsedStatement<'commit' | 'policy'>,
): Promise<void> {
  const { backupId } = manifest.body.header;
  await tx.run(
    kysely.insertInto('statements').values({
      id,
      type: body.type,
      conflict_key: null,
      signer_key: body.signer.key,
      signer_index: null,
      config_id: null,
      generation: null,
      claim_id: null,
      manifest_id: body.type === 'commit' ? manifest.id : null,
      backup_id: backupId,
      text,
      attachments: null,
      shared: 0,
      origin: 'client',
      received_at: Date.now(),
      log_index: null,
    }),
  );
}

async function insert(
  tx: Tx,
  { index, keystore }: Place,
  { id, epoch }: SealedConfig,
  made: SyntheticBackup,
  receipt: string,
) {
  const { manifest, epochPart, policy, payload } = made;
  const { header } = manifest.body;
  const parcel = made.parcels.get(index)!;
  const now = Date.now();
  const { length: bytes } = payload;
  const [manifestId, owner] = [{ manifest_id: manifest.id }, { owner_key: header.ownerKey }];
  await tx.run(
    kysely
      .insertInto('owners')
      .values({ ...owner, invite_id: null, quota_bytes: QUOTA, used_bytes: bytes, created_at: now }),
  );
  await tx.run(
    kysely.insertInto('backups').values({
      ...manifestId,
      ...owner,
      backup_id: header.backupId,
      backup_version: 1,
      status: 'committed',
      lookup_tag: keystore.lookupHmac(parcel.lookupId),
      lookup_sealed: encryptLookup(keystore, epoch, manifest.id, parcel),
      lookup_epoch: epoch,
      manifest: manifest.text,
      policy: policy.text,
      policy_id: policy.id,
      policy_number: 1,
      receipt,
      stored_bytes: bytes,
      staged_at: now,
      committed_at: now,
      delete_at: null,
    }),
  );
  const part = { epoch_part_id: epochPart.id, config_id: id, text: epochPart.text };
  await tx.run(kysely.insertInto('epoch_parts').values({ ...manifestId, epoch, ...part }));
  for (const [path, held] of parcel.paths) {
    const sealed = encryptParts(keystore, epoch, manifest.id, path, held);
    await tx.run(kysely.insertInto('backup_parts').values({ ...manifestId, path, epoch, sealed }));
  }
  await tx.run(kysely.insertInto('payloads').values({ ...manifestId, content: payload }));
}

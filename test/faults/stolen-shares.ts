import { readHeldParts, type HeldParts } from '@wardkeep/protocol/internal';
import { openNode } from './corrupt-guardian.js';

/**
 * Takes parts out of a node's database with its root key, as whoever runs the node can.
 *
 * @param folder - the node's data folder
 * @param manifestId - of the backup's version
 */
export async function stealShares(folder: string, manifestId: string): Promise<HeldParts> {
  const { keystore, database } = await openNode(folder);
  const [row] = await database.query('SELECT epoch, sealed FROM backup_parts WHERE manifest_id = ?', [manifestId], {});
  await database.close();
  if (row === undefined) throw new Error('node holds no parts of this version');
  return readHeldParts(manifestId, 'recovery', (context) =>
    keystore.decryptAtRest(Number(row.epoch), context, row.sealed as Uint8Array).reveal(),
  );
}

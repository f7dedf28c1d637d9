// A copy proves less than a file with a passphrase. The thief of a node's disk has the root key and the recipient, so he can
// write a copy with the right fingerprint. Nothing in a copy may therefore let someone sign in, or send the node's keys anywhere.
import { FOUNDING_EPOCH, type OpenShareFile } from '@wardkeep/protocol/internal';
import { type Database, kysely, type TableName, type Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { beginReview } from '../auth/restore-review.js';
import { saveSheet } from './copies/copies.repository.js';
import { SHARED_SETTINGS, SHARED_TABLES } from './share-contents.js';

/** A share file to restore. `sheet` is null unless a rescue sheet opened it. */
export interface FileToRestore extends OpenShareFile {
  readonly sheet: {
    /** Derived from the sheet, never read from the file. */
    readonly recipient: string;
    /** Whether the operator has confirmed the file's accounts in advance. */
    readonly keepsAccounts: boolean;
  } | null;
}

/** The tables or settings that no node writes into a share file, such as logins, setup codes and the storage. */
const leftOut = <Name extends string>(places: Readonly<Record<Name, string>>): Name[] =>
  (Object.keys(places) as Name[]).filter((name) => places[name] !== 'in the file');

/** Call it in the transaction that imported the file, before anything else is written. */
export async function adoptCopy(database: Database, tx: Tx, file: FileToRestore, now: number): Promise<void> {
  const { sheet, header } = file;
  const settings = new SettingsRepository(database);
  // No file chooses a recipient or a storage, whatever opened it.
  if (sheet === null) return settings.removeKind(tx, 'copies');
  for (const table of leftOut<TableName>(SHARED_TABLES).reverse()) await tx.run(kysely.deleteFrom(table));
  for (const kind of leftOut(SHARED_SETTINGS)) await settings.removeKind(tx, kind);
  const hadSchedule = await settings.remove(tx, 'share-schedule');
  if (!sheet.keepsAccounts) await beginReview(database, tx, { at: now, hadSchedule });
  await saveSheet(tx, { recipient: sheet.recipient, setAt: now, epoch: header.place?.epoch ?? FOUNDING_EPOCH });
}

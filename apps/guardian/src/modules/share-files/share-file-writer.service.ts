import { Injectable } from '@nestjs/common';
import {
  encryptShareFile,
  FOUNDING_EPOCH,
  SHARE_FILE_FORMAT,
  type ShareCell,
  type ShareFileHeader,
  shareFileName,
  type ShareTable,
  verifyCard,
  writeShareFile,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database, type TableName, TABLES } from '../../platform/database/index.js';
import { connectForMigration } from '../../platform/database/migration-connection.js';
import { readMigrations } from '../../platform/database/migrations.js';
import type { SqlExecutor } from '../../platform/database/transaction.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { pagesOf } from '../../platform/database/whole-tables.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { LARGE_ROWS, type SettingKind, SHARED_SETTINGS, SHARED_TABLES } from './share-contents.js';

const ROWS_AT_ONCE = 200;
const STEP_BYTES = 128 * 1024;
type Cells = readonly ShareCell[];

/** Response header with a share file's name and header line as percent-encoded JSON; the body may be encrypted. */
export const SHARE_FILE_HEADER = 'wardkeep-share-file';

/** A share file that is being written. */
export interface NewShareFile {
  readonly header: ShareFileHeader;
  /** The default file name. */
  readonly name: string;
  /** Must be read to the end, which completes the file and releases the database snapshot. */
  readonly bytes: AsyncIterable<Uint8Array>;
}

/** Writes share files from a consistent database snapshot, whether or not the node is running. */
@Injectable()
export class ShareFileWriterService {
  constructor(
    private readonly config: NodeConfig,
    private readonly database: Database,
    private readonly keystore: Keystore,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly clock: Clock,
  ) {}

  /** A null passphrase leaves the file unencrypted. `workFactor` is that of scrypt, as for `encryptAge`. */
  async make(passphrase: string | null, workFactor?: number): Promise<NewShareFile> {
    const header = await this.describe();
    const plain = this.read(header);
    const bytes = passphrase === null ? plain : encryptShareFile(plain, passphrase, workFactor);
    return { header, name: shareFileName(header), bytes };
  }

  /** Like {@link make}, but inside the caller's transaction, which must stay open until all bytes have been read. */
  async makeFrom(snapshot: SqlExecutor, passphrase: string | null): Promise<NewShareFile> {
    const header = await this.describe();
    const plain = this.write(header, snapshot);
    return {
      header,
      name: shareFileName(header),
      bytes: passphrase === null ? plain : encryptShareFile(plain, passphrase),
    };
  }

  /** The epoch whose parts a new file would hold: the last one in which this node is a guardian. */
  async epoch(): Promise<number> {
    const membership = await this.federation.find();
    return membership === null ? FOUNDING_EPOCH : this.federation.ownPosition(membership).epoch;
  }

  private async describe(): Promise<ShareFileHeader> {
    const membership = await this.federation.find();
    const self = membership === null ? null : this.federation.ownPosition(membership);
    const card = await this.settings.find('guardian-card');
    const migrations = await readMigrations(this.database.provider);
    return {
      wardkeep: 'share-file',
      format: SHARE_FILE_FORMAT,
      software: SOFTWARE_VERSION,
      schema: migrations.at(-1)?.name ?? '',
      createdAt: this.clock.now(),
      guardian: card === null ? this.config.file.name : verifyCard(card).body.name,
      place:
        membership === null || self === null
          ? null
          : {
              federationId: membership.federationId,
              federation: membership.name,
              index: self.index,
              epoch: self.epoch,
              // The file has this generation's key, whether it is in force or only claimed.
              generation: this.keystore.newestGeneration(self.epoch),
              guardians: membership.size.guardians,
              recoverThreshold: membership.size.recoverThreshold,
              approvalThreshold: membership.size.approvalThreshold,
            },
      backups: await this.backups.countCommitted(this.database),
    };
  }

  private async *read(header: ShareFileHeader): AsyncGenerator<Uint8Array> {
    const connection = await connectForMigration(this.config.database, 'read');
    if (connection === null) throw new Error('database no longer exists');
    try {
      await connection.beginReading();
      yield* paced(this.write(header, connection.statements));
    } finally {
      await connection.close();
    }
  }

  private async *write(header: ShareFileHeader, snapshot: SqlExecutor): AsyncGenerator<Uint8Array> {
    const rootKey = this.keystore.copyRootKey();
    try {
      yield* writeShareFile(header, rootKey, tablesOf(snapshot));
    } finally {
      rootKey.wipe();
    }
  }
}

/** Gives way to requests between pieces. A step includes what the reader does with its piece, such as encrypting it. */
async function* paced(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const pacer = new Pacer();
  for await (const piece of pieces)
    for (let at = 0; at < piece.length; at += STEP_BYTES) {
      yield piece.subarray(at, at + STEP_BYTES);
      await pacer.giveWay();
    }
}

function tablesOf(snapshot: SqlExecutor): ShareTable[] {
  const names = Object.keys(SHARED_TABLES) as TableName[];
  return names
    .filter((table) => SHARED_TABLES[table] === 'in the file')
    .map((table) => ({ table, columns: TABLES[table].columns, pages: tablePages(snapshot, table) }));
}

/** Yields the rows of a table that belong in a share file, in key order. Call it inside a snapshot transaction. */
export async function* tablePages(snapshot: SqlExecutor, table: TableName): AsyncGenerator<readonly Cells[]> {
  for await (const rows of pagesOf(snapshot, { table, ...TABLES[table] }, LARGE_ROWS.has(table) ? 1 : ROWS_AT_ONCE))
    yield table === 'settings' ? rows.filter(isShared) : rows;
}

const isShared = ([name]: Cells): boolean => SHARED_SETTINGS[kindOf(String(name))] === 'in the file';
const kindOf = (name: string): SettingKind => name.split('/')[0] as SettingKind;

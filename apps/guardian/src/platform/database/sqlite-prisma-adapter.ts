import { PrismaLibSql } from '@prisma/adapter-libsql';
import { BUSY_TIMEOUT, readOnlyUri } from './sqlite-connection.js';

/** Prisma's driver adapter for a SQLite file, restricted to reading. */
export class ReadOnlySqliteAdapter extends PrismaLibSql {
  constructor(path: string) {
    // The client rejects SQLite's own URI options, but passes a decoded path on unchanged.
    const config = { url: `file:${encodeURIComponent(readOnlyUri(path))}`, timeout: BUSY_TIMEOUT };
    super(config);
  }

  override async connect(): ReturnType<PrismaLibSql['connect']> {
    const adapter = await super.connect();
    await adapter.executeScript('PRAGMA query_only = ON');
    // A transaction would take this connection, and the adapter would open another one.
    adapter.startTransaction = () => Promise.reject(new Error('the reading client has no transactions'));
    return adapter;
  }
}

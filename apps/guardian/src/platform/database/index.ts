// Drivers, migrations and whole-table access are left out, so that importing this file does not load them.
export { type Ask, Database, type DatabaseLocation, type DatabaseProvider, type Tx } from './database.js';
export { MemoizedReads } from './memoized-reads.js';
export { columnsOf, countRows, insertIfAbsent, kysely, precompile, selectRows, upsert } from './query.js';
export type { Reads, SqlValue } from './reader.js';
export { assertRows, type RowOf, type Shape } from './shape.js';
export { type Changes, type NewRow, type Row, type TableName, TABLES, type Tables } from './tables.js';
export { together } from './together.js';

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { SqlValue } from './reader.js';
import { SqliteConnection } from './sqlite-connection.js';

let folder: string;
let count = 0;
let path: string;
let sqlite: SqliteConnection;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-connection-'));
});
afterAll(() => rm(folder, { recursive: true }));
beforeEach(() => {
  path = join(folder, `${String(++count)}.db`);
  sqlite = new SqliteConnection(path);
  sqlite.run('CREATE TABLE things (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, bytes BLOB)');
});

const add = (name: string, bytes: Uint8Array | null = null): number =>
  sqlite.execute('INSERT INTO things (name, bytes) VALUES (?, ?)', [name, bytes]);
const names = (): unknown[] => sqlite.query('SELECT name FROM things ORDER BY id').map(({ name }) => name);

/** Returns the error that `work` throws. */
function thrownBy(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  throw new Error('it did not fail');
}

describe('SqliteConnection values', () => {
  it.each<[SqlValue, string, unknown]>([
    [7, 'integer', 7],
    [-1, 'integer', -1],
    [Number.MAX_SAFE_INTEGER, 'integer', Number.MAX_SAFE_INTEGER],
    [0.5, 'real', 0.5],
    [null, 'null', null],
    ['', 'text', ''],
    ['\u{1F600} ü', 'text', '\u{1F600} ü'],
  ])('binds and reads %p as %s', (value, type, read) => {
    expect(sqlite.query('SELECT typeof(?) AS type, ? AS value', [value, value])).toEqual([{ type, value: read }]);
  });

  it.each([
    ['none', Uint8Array.of()],
    ['all', Uint8Array.of(0, 1, 254, 255)],
    ['a part of a larger array', Uint8Array.of(1, 2, 3, 4, 5).subarray(1, 3)],
  ])('round-trips bytes: %s', (_, bytes) => {
    add('a', bytes);
    const [row] = sqlite.query('SELECT bytes FROM things WHERE bytes = ?', [bytes]);
    expect(Buffer.isBuffer(row?.bytes)).toBe(true);
    expect(row?.bytes).toEqual(Buffer.from(bytes));
  });

  it.each([undefined, [], {}, Symbol('a'), () => 1, new Date(0), new ArrayBuffer(1)])(
    'rejects an unsupported type, which would crash the driver: %p',
    (value) => {
      expect(() => sqlite.query('SELECT ?', [value as unknown as SqlValue])).toThrow(TypeError);
    },
  );

  it('rejects text with a NUL character, which would be read back truncated', () => {
    expect(() => add('a\0b')).toThrow('must not contain U+0000');
    expect(names()).toEqual([]);
  });

  it('divides integers as integers', () => {
    expect(sqlite.query('SELECT 7 / ? AS n, CAST(? AS TEXT) AS t', [2, 5])).toEqual([{ n: 3, t: '5' }]);
  });

  it('returns each row once, for results of any size', () => {
    for (const rows of [0, 1, 99, 100, 101, 200, 1000]) {
      const sql = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT i FROM n LIMIT ?';
      const found = sqlite.query(sql, [Math.max(rows, 1), rows]).map(({ i }) => i);
      expect(found).toEqual(Array.from({ length: rows }, (_, at) => at + 1));
    }
  });
});

describe('SqliteConnection statements', () => {
  it('returns the number of rows that this statement changed, not the previous one', () => {
    expect(add('a')).toBe(1);
    expect(sqlite.execute("UPDATE things SET name = 'b' WHERE name = 'nobody'")).toBe(0);
    expect(sqlite.execute('BEGIN IMMEDIATE')).toBe(0);
    expect(sqlite.isInTransaction).toBe(true);
    expect(sqlite.execute("INSERT INTO things (name) VALUES ('b'), ('c')")).toBe(2);
    expect(sqlite.execute("INSERT INTO things (name) VALUES ('c') ON CONFLICT DO NOTHING")).toBe(0);
    expect(sqlite.execute('COMMIT')).toBe(0);
    expect(sqlite.isInTransaction).toBe(false);
  });

  it('rejects execute() for a statement with rows, and query() for one without', () => {
    expect(() => sqlite.execute("INSERT INTO things (name) VALUES ('a') RETURNING id")).toThrow('gives rows');
    expect(() => sqlite.query("INSERT INTO things (name) VALUES ('a')")).toThrow('gives no rows');
    expect(names()).toEqual([]);
  });

  it('commits after a statement that returned rows, and after one that failed', () => {
    sqlite.execute('BEGIN IMMEDIATE');
    expect(sqlite.query("INSERT INTO things (name) VALUES ('a'), ('b') RETURNING id")).toEqual([{ id: 1 }, { id: 2 }]);
    expect(thrownBy(() => add('a'))).toMatchObject({ code: 'SQLITE_CONSTRAINT_UNIQUE' });
    const twice = "INSERT INTO things (name) VALUES ('c'), ('a') RETURNING id";
    expect(thrownBy(() => sqlite.query(twice))).toMatchObject({ code: 'SQLITE_CONSTRAINT_UNIQUE' });
    sqlite.execute('COMMIT');
    expect(names()).toEqual(['a', 'b']);
  });

  it('returns the row of a LIMIT 1 query with its bytes, or no row', () => {
    const one = (name: string) => sqlite.query('SELECT id, bytes FROM things WHERE name = ? LIMIT 1', [name]);
    add('a', Uint8Array.of(7));
    expect([one('a'), one('b'), one('a')]).toEqual([
      [{ id: 1, bytes: Buffer.of(7) }],
      [],
      [{ id: 1, bytes: Buffer.of(7) }],
    ]);
    sqlite.execute('BEGIN IMMEDIATE');
    one('a');
    sqlite.execute('COMMIT');
  });

  it('reads what another connection has written since', () => {
    expect(names()).toEqual([]);
    new SqliteConnection(path).run("INSERT INTO things (name) VALUES ('a')");
    expect(names()).toEqual(['a']);
  });

  it('rejects statements after close, and can be closed twice', () => {
    expect(names()).toEqual([]);
    sqlite.close();
    sqlite.close();
    expect([sqlite.isOpen, sqlite.isInTransaction]).toEqual([false, false]);
    expect(names).toThrow('database is closed');
    expect(() => sqlite.run('SELECT 1')).toThrow('database is closed');
  });
});

describe('SqliteConnection errors', () => {
  it.each([
    ['SQLITE_CONSTRAINT_UNIQUE', "INSERT INTO things (name) VALUES ('taken')"],
    ['SQLITE_CONSTRAINT_PRIMARYKEY', "INSERT INTO things (id, name) VALUES (1, 'b')"],
    ['SQLITE_CONSTRAINT_NOTNULL', 'INSERT INTO things (name) VALUES (NULL)'],
    ['SQLITE_ERROR', 'INSERT INTO nowhere VALUES (1)'],
  ])('throws %s', (code, sql) => {
    add('taken');
    expect(thrownBy(() => sqlite.execute(sql))).toMatchObject({ code });
  });

  it('throws SQLITE_BUSY after its busy timeout while another connection writes', () => {
    sqlite.run('BEGIN IMMEDIATE');
    for (const busyTimeoutMs of [0, 300]) {
      const begun = performance.now();
      const other = new SqliteConnection(path, busyTimeoutMs);
      expect(thrownBy(() => other.run('BEGIN IMMEDIATE'))).toMatchObject({ code: 'SQLITE_BUSY' });
      expect(performance.now() - begun).toBeGreaterThanOrEqual(busyTimeoutMs * 0.9);
    }
  });

  it('throws SQLITE_FULL when the file may not grow, and rolls the transaction back', () => {
    sqlite.query('PRAGMA max_page_count = 10');
    sqlite.run('BEGIN IMMEDIATE');
    add('before');
    expect(thrownBy(() => add('large', new Uint8Array(1_000_000)))).toMatchObject({ code: 'SQLITE_FULL' });
    expect(sqlite.isInTransaction).toBe(false);
    expect(names()).toEqual([]);
  });

  it('throws SQLITE_READONLY for a write in query_only mode', () => {
    sqlite.run('PRAGMA query_only = ON');
    expect(thrownBy(() => add('a'))).toMatchObject({ code: 'SQLITE_READONLY' });
  });

  it('throws SQLITE_NOTADB for a file that is not a database', async () => {
    await writeFile(`${path}.txt`, 'x'.repeat(5000));
    const other = new SqliteConnection(`${path}.txt`);
    expect(thrownBy(() => other.query('SELECT * FROM sqlite_master'))).toMatchObject({ code: 'SQLITE_NOTADB' });
  });

  it.each(['', 'missing/a.db'])(
    'throws SQLITE_CANTOPEN for a folder, and for a file in a missing folder: %p',
    (name) => {
      expect(thrownBy(() => new SqliteConnection(join(folder, name)))).toMatchObject({
        code: 'SQLITE_CANTOPEN',
        message: 'unable to open database file',
      });
    },
  );
});

describe('SqliteConnection, with a damaged statement', () => {
  it('reads text that is not UTF-8 with replacement characters, in the order asked for', () => {
    sqlite.run(`CREATE TABLE signed (id INTEGER PRIMARY KEY, text TEXT);
      INSERT INTO signed VALUES (1, CAST(x'61e16200' AS TEXT)), (2, 'Löwe'), (3, ''), (4, NULL)`);
    const texts = sqlite.query('SELECT id, text FROM signed ORDER BY id DESC').map(({ text }) => text);
    expect(texts).toEqual([null, '', 'Löwe', 'a\uFFFDb\uFFFD']);
    expect(sqlite.query('SELECT text FROM signed WHERE id = ? LIMIT 1', [1])).toEqual([{ text: texts[3] }]);
  });
});

import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { decryptAge, encryptAge, utf8 } from '@wardkeep/crypto/internal';
import { SHARED_TABLES } from '@wardkeep/guardian/dist/modules/share-files/share-contents.js';
import { backUpNode } from '@wardkeep/guardian/dist/node/back-up-node.js';
import { restoreNode } from '@wardkeep/guardian/dist/node/restore-node.js';
import { loadConfig } from '@wardkeep/guardian/dist/platform/config/node-config.js';
import Sqlite from 'libsql';
import { peakMemoryOf } from '../frame/peak-memory.js';

/** What a process of its own is told to do, once: its memory is that of this work alone. */
export interface ShareTask {
  /** `read` and `fill` are what nobody can do without: rows out of a database or into one, JSON, age, and the disk. */
  readonly do: 'backup' | 'read' | 'restore' | 'fill';
  /** Of a node; of a new one for `restore` and `fill`. */
  readonly folder: string;
  readonly file: string;
  readonly passphrase: string;
}

/** Of one task. */
export interface ShareFigures {
  /** Without checking parts. */
  readonly elapsedMs: number;
  /** What comparing each part with what its owner signed took, after a restore; 0 else. */
  readonly checkMs: number;
  /** The most that the process ever had, MiB. */
  readonly memory: number;
  /** Memory before the task, with the program loaded, MiB. */
  readonly startMemory: number;
}

const PIECE = 64 * 1024;

async function* linesOf(db: Sqlite.Database): AsyncGenerator<Uint8Array> {
  let text = '';
  for (const [table, place] of Object.entries(SHARED_TABLES)) {
    if (place !== 'in the file') continue;
    for (const row of db.prepare(`SELECT * FROM ${table}`).raw().iterate() as Iterable<unknown[]>) {
      const cells = row.map((cell) => (Buffer.isBuffer(cell) ? cell.toString('base64url') : cell));
      text += `${JSON.stringify(cells)}\n`;
      if (text.length < PIECE) continue;
      yield utf8(text);
      text = '';
    }
  }
  yield utf8(text);
}

async function read({ folder, file, passphrase }: ShareTask): Promise<void> {
  const db = new Sqlite(join(folder, 'guardian.db'));
  const to = await open(file, 'wx');
  for await (const chunk of encryptAge(linesOf(db), passphrase)) await to.writeFile(chunk);
  await to.sync();
  await to.close();
  db.close();
}

/** Tables without keys or indexes. */
async function fill({ folder, file, passphrase }: ShareTask): Promise<void> {
  const db = new Sqlite(folder);
  db.exec('BEGIN');
  const plain = decryptAge(createReadStream(file, { highWaterMark: 4 * PIECE }) as AsyncIterable<Buffer>, passphrase);
  let insert: Sqlite.Statement | undefined;
  const lines = createInterface({ input: Readable.from(plain, { objectMode: false }) });
  lines.on('line', (line) => {
    const value = JSON.parse(line) as unknown[] | { table?: string; columns?: object };
    if (Array.isArray(value)) insert?.run(value);
    else if (value.table !== undefined && value.columns !== undefined) {
      const columns = Object.keys(value.columns);
      db.exec(`CREATE TABLE ${value.table} (${columns.join()})`);
      insert = db.prepare(`INSERT INTO ${value.table} VALUES (${columns.map(() => '?').join()})`);
    }
  });
  await once(lines, 'close');
  db.exec('COMMIT');
  db.close();
}

async function backup({ folder, file, passphrase }: ShareTask): Promise<void> {
  await backUpNode(await loadConfig({ folder }), file, passphrase);
}

/** When a restore checked parts: before it commits. */
const check = { begun: 0, ended: 0 };

async function restore({ folder, file, passphrase }: ShareTask): Promise<void> {
  const anyPort = { host: '127.0.0.1', port: 0 };
  const node = { publicUrl: 'http://127.0.0.1:1', public: anyPort, admin: anyPort };
  await restoreNode({
    options: { folder },
    file,
    passphrase,
    node,
    replace: null,
    isCheck: false,
    onProgress: (step, done) => {
      if (step !== 'check') return;
      check.ended = performance.now();
      if (done === 0) check.begun = check.ended;
    },
  });
}

const WORK = { backup, read, restore, fill };

process.on('message', (task: ShareTask) => {
  const startMemory = process.memoryUsage.rss() / 1024 / 1024;
  const begun = performance.now();
  void WORK[task.do](task).then(() => {
    const checkMs = check.ended - check.begun;
    const figures: ShareFigures = {
      elapsedMs: performance.now() - begun - checkMs,
      checkMs,
      startMemory,
      memory: peakMemoryOf(),
    };
    process.send?.(figures);
  });
});
process.on('disconnect', () => process.exit());
process.send?.({ ready: true });

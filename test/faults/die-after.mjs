import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/**
 * Loaded into a node by `--import`: ends it, as a power cut would, right after the first write unit that binds all the words in a file,
 * such as `reshare-freeze self`. A test may write the file at any time; it is gone before the node is. Where a second line names ports, the
 * node lives, and is cut off from them or with them: see `partition.mjs`. The product has no switch for it.
 */
const file = process.env.WARDKEEP_TEST_DIE_FILE || undefined;

if (file !== undefined) {
  // The node of another checkout loads that checkout's SQLite.
  const { prototype } = createRequire(process.env.WARDKEEP_TEST_PROGRAM ?? import.meta.url)('libsql');
  const { exec, prepare } = prototype;
  let bound = new Set();

  prototype.prepare = function (sql) {
    const statement = prepare.call(this, sql);
    if (!/^(INSERT|UPDATE|DELETE)/i.test(sql)) return statement;
    for (const name of ['run', 'get', 'all']) {
      const original = statement[name];
      statement[name] = function (params = []) {
        for (const value of params) if (typeof value === 'string') bound.add(value);
        return original.call(this, params);
      };
    }
    return statement;
  };
  prototype.exec = function (sql) {
    const result = exec.call(this, sql);
    if (sql === 'COMMIT' || sql === 'ROLLBACK') {
      const written = bound;
      bound = new Set();
      const ports = sql === 'COMMIT' ? portsAfter(written) : null;
      if (ports !== null) {
        rmSync(file, { force: true });
        if (ports === undefined) process.kill(process.pid, 'SIGKILL');
        else writeFileSync(process.env.WARDKEEP_TEST_CUT_FILE, ports);
      }
    }
    return result;
  };
}

/** Null while nothing is to happen; undefined where the node is to die. */
function portsAfter(written) {
  let lines;
  try {
    lines = readFileSync(file, 'utf8').split('\n');
  } catch (error) {
    if (error.code === 'ENOENT') return null;
    throw error;
  }
  const [words, ports] = lines;
  return words.split(' ').every((word) => written.has(word)) ? ports : null;
}

import { cpSync, promises, writeSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

/**
 * Loaded into a process by `--import`. Wherever `kill-at-write.mjs` could kill the process, this copies the folder to `FOLDER-N` and
 * prints the line `snapshot`. One run thus gives the state that a kill at each of its steps would leave.
 */
const { WARDKEEP_TEST_KILL_IN: folder = '' } = process.env;
let done = 0;

for (const name of ['open', 'rename', 'rm']) {
  const original = promises[name];
  promises[name] = (path, ...rest) => {
    if (String(path).startsWith(folder)) {
      cpSync(folder, `${folder}-${String((done += 1))}`, { recursive: true });
      writeSync(1, 'snapshot\n');
    }
    return original(path, ...rest);
  };
}
syncBuiltinESMExports();

import { ensureInstalled } from '../ensure-installed.mjs';
import { ROOT, runTool } from '../processes.mjs';

/* `node interactive.mjs watch|debug [PATH_PATTERNS…] [JEST_OPTIONS…]`: Jest's own watcher, or Jest under Node's inspector. */

const JEST = 'jest/bin/jest.js';
const [mode, ...args] = process.argv.slice(2);
const namesFiles = args.length > 0 && !args[0].startsWith('-');

/** Jest's `--watch` follows imports, and the imports of any change reach nearly every spec. */
function watch() {
  const nearChange = namesFiles ? [] : [`--filter=${ROOT}test/support/near-change.cjs`];
  return runTool(JEST, [...args, '--watchAll', ...nearChange]);
}

function debug() {
  if (!namesFiles) throw new Error("name the spec to debug: npm run test:debug -- FILE [-t 'TITLE']");
  return runTool(JEST, [...args, '--runInBand'], { nodeArgs: ['--inspect-brk'] });
}

try {
  await ensureInstalled();
  process.exitCode = await (mode === 'debug' ? debug() : watch());
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}

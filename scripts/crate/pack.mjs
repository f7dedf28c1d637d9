import { spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, run } from '../processes.mjs';
import { ERRORS_ONLY, step } from '../step.mjs';

const CRATE = join(ROOT, 'libs/rust');

/**
 * Packs the crate with the portable client inside, so that it builds without Node.js. Needs no network.
 * @param {string} stage a temporary folder
 * @returns {Promise<string | null>} the archive's path; null without a recent cargo, which the other archives do not need
 */
export async function packCrate(stage) {
  const manifest = readFileSync(join(CRATE, 'Cargo.toml'), 'utf8');
  const setting = (name) => new RegExp(`^${name} = "(.*)"`, 'm').exec(manifest)[1];
  const installed = spawnSync('cargo', ['--version'], { encoding: 'utf8' }).stdout?.split(' ')[1] ?? '0';
  if (installed.localeCompare(setting('rust-version'), 'en', { numeric: true }) < 0) {
    process.stderr.write(`the Rust crate is left out: it needs cargo ${setting('rust-version')} or newer\n`);
    return null;
  }
  const folder = join(stage, 'crate');
  cpSync(CRATE, folder, { recursive: true, filter: (path) => path !== join(CRATE, 'target') });
  copyFileSync(join(ROOT, 'LICENSE'), join(folder, 'LICENSE'));
  for (const name of ['wardkeep.js', 'wording.js', 'LICENSES.txt'])
    cpSync(join(ROOT, 'libs/client/dist/portable', name), join(folder, 'portable', name));
  const options = ['--quiet', '--offline', '--no-verify', '--allow-dirty', '--exclude-lockfile', '--target-dir=target'];
  await step('packing the crate', () => run('cargo', ['package', ...options], { cwd: folder, stdio: ERRORS_ONLY }));
  return join(folder, `target/package/wardkeep-${setting('version')}.crate`);
}

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './processes.mjs';
import { readStamp, writeStamp } from './stamp.mjs';

/** Both programs read it. It is outside their bundles, so that a commit does not rebuild them. */
const RECORD = join(ROOT, 'apps/guardian/dist/commit');

/**
 * Finds the commit of a source tree.
 * @param {string} root the top of the sources
 * @param {NodeJS.ProcessEnv} env `WARDKEEP_COMMIT` names the commit of sources without git history, as in a Docker build
 * @returns {string | null} its short name, followed by `-dirty` if tracked files have changed
 * @throws Error when `WARDKEEP_COMMIT` is not a commit's name
 */
export function findCommit(root, env) {
  // Without this check git would describe a repository that merely contains the sources.
  if (existsSync(join(root, '.git'))) {
    const describe = ['describe', '--always', '--dirty', '--abbrev=8', '--exclude=*'];
    const { status, stdout } = spawnSync('git', describe, { cwd: root, encoding: 'utf8' });
    if (status === 0) return stdout.trim();
  }
  const given = env['WARDKEEP_COMMIT'] || null;
  if (given !== null && !/^[\da-f]{7,40}$/.test(given))
    throw new Error('WARDKEEP_COMMIT must be 7 to 40 hexadecimal digits');
  return given?.slice(0, 8) ?? null;
}

/** Records the commit of this build, for `--version` and the metrics. */
export function recordCommit() {
  const commit = findCommit(ROOT, process.env) ?? 'unknown';
  if (readStamp(RECORD) !== commit) writeStamp(RECORD, commit);
}

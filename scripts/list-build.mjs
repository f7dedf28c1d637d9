/* Writes down which files make up a build of the app. It needs the compiled libraries. */
import {
  BUILD_LIST_FILE,
  isListedInBuild,
  isStrayFile,
  mediaTypeOf,
  NOT_FOUND_FILE,
  portalDigest,
  siteHeaders,
} from '@wardkeep/protocol/internal';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';

export const WORKER = 'offline-worker.js';

const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex');

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => isListedInBuild(path) && !isStrayFile(path) && statSync(join(folder, path)).isFile())
    .sort()
    .map((path) => ({ path, sha256: hashOf(readFileSync(join(folder, path))) }));

/**
 * Records the folder's files in the worker's first line, and then in `build.json`. The worker thus changes with every build,
 * which is how browsers learn of one. A test that alters a built file calls this again.
 * @param {string} folder
 * @returns {string} the build's digest
 */
export function listBuild(folder) {
  const code = readFileSync(join(folder, WORKER), 'utf8').replace(/^const BUILD = .*\n/, '');
  const stored = filesIn(folder)
    .filter(({ path }) => path !== WORKER && path !== NOT_FOUND_FILE)
    .map((file) => ({ ...file, type: mediaTypeOf(file.path) }));
  const contents = { files: stored, headers: siteHeaders()[''] };
  const id = hashOf(JSON.stringify(contents) + code);
  writeFileSync(join(folder, WORKER), `const BUILD = ${JSON.stringify({ id, ...contents })};\n${code}`);
  const files = filesIn(folder);
  const digest = portalDigest(files);
  writeFileSync(join(folder, BUILD_LIST_FILE), `${JSON.stringify({ digest, files }, null, 2)}\n`);
  return digest;
}

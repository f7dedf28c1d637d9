/* Fills a staging folder with files whose modes do not depend on the checkout's umask. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Writes a file, making its folder.
 * @param {string} path
 * @param {string | Buffer} content
 * @param {number} [mode]
 */
export function put(path, content, mode = 0o644) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  chmodSync(path, mode);
}

/** @param {string} path @param {unknown} value */
export const putJson = (path, value) => put(path, `${JSON.stringify(value, null, 2)}\n`);

/**
 * Copies a file or folder from one root to another, without the packages installed below it. Links are followed, because npm
 * packs none.
 * @param {string} from the root to read
 * @param {string} to the root to write
 * @param {string} path relative to both
 * @param {RegExp} [skipped] matches the paths to leave out
 */
export function copyTree(from, to, path, skipped) {
  if (skipped?.test(path)) return;
  const source = join(from, path);
  const stat = statSync(source);
  if (stat.isFile()) put(join(to, path), readFileSync(source), stat.mode & 0o100 ? 0o755 : 0o644);
  else
    for (const name of readdirSync(source)) if (name !== 'node_modules') copyTree(from, to, `${path}/${name}`, skipped);
}

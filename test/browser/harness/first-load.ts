import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** The page's script and styles, the app's first chunk, and its worker. */
const FIRST = /^(boot|style|icon|index|rolldown-runtime|client\.worker)-/;

/**
 * Lists what a browser fetches before a built app can show what the device has stored.
 *
 * @param folder - of the page
 * @returns sizes after gzip, bytes, by path within the folder
 */
export function firstLoad(folder: string): ReadonlyMap<string, number> {
  const assets = readdirSync(join(folder, 'assets')).filter((name) => FIRST.test(name));
  const paths = ['index.html', ...assets.map((name) => `assets/${name}`)];
  return new Map(paths.map((path) => [path, gzipSync(readFileSync(join(folder, path))).length]));
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const EVERY_VISIT = ['boot', 'style', 'icon', 'rolldown-runtime', 'invite-reader'];

/** @returns sizes after gzip, bytes, by path within the folder */
function sizesOf(folder: string, names: readonly string[]): ReadonlyMap<string, number> {
  const assets = readdirSync(join(folder, 'assets'));
  const paths = names.map((name) => {
    const found = assets.find((file) => file.startsWith(`${name}-`));
    if (found === undefined) throw new Error(`${folder} has no file ${name}`);
    return `assets/${found}`;
  });
  return new Map(['index.html', ...paths].map((path) => [path, gzipSync(readFileSync(join(folder, path))).length]));
}

/** What a browser fetches before the built app in `folder` can show what the device has stored. */
export const firstLoad = (folder: string) => sizesOf(folder, [...EVERY_VISIT, 'index', 'client.worker']);

/** What it needs before it can show an invite's guardians. */
export const inviteLoad = (folder: string) => sizesOf(folder, [...EVERY_VISIT, 'invite-check']);

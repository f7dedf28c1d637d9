import { existsSync, readFileSync } from 'node:fs';

const manifest = new URL('../../../../../package.json', import.meta.url);
const commit = new URL('../../../dist/commit', import.meta.url);

/** Version of this software, as reported in cards and responses. */
export const SOFTWARE_VERSION: string = (JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }).version;

/** The commit that it was built from, for its own operator only. Sources without git history have none. */
export const SOFTWARE_COMMIT: string = existsSync(commit) ? readFileSync(commit, 'utf8') : 'unknown';

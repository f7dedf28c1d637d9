import { existsSync, readFileSync } from 'node:fs';

/** The release and the commit that it was built from, as a semantic version with build metadata: `1.2.3+1a2b3c4d`. */
export function readVersion(): string {
  const manifest = new URL('../../../package.json', import.meta.url);
  const commit = new URL('../../guardian/dist/commit', import.meta.url);
  const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string };
  return `${version}+${existsSync(commit) ? readFileSync(commit, 'utf8') : 'unknown'}`;
}

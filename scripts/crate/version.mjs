import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

/* npm's `version` script: copies the new version to the crate, and to each lock file that names the crate. */

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const listed = execFileSync('git', ['ls-files', 'libs/rust/Cargo.toml', '*Cargo.lock'], { encoding: 'utf8' });
for (const path of listed.trim().split('\n'))
  writeFileSync(path, readFileSync(path, 'utf8').replace(/(?<=^name = "wardkeep"\r?\nversion = ")[^"]+/m, version));

import { existsSync } from 'node:fs';

const NOT_BUILT = `Wardkeep is installed but not built. npm builds it when it installs from git, unless scripts are disabled.
Install it again with --ignore-scripts=false, or install the archive that "npm run pack" makes. In a clone, run "npm run build".
`;

/**
 * Runs a bundled program in this process.
 * @param {string} bundle its path from the top of the package
 */
export async function launch(bundle) {
  const url = new URL(`../../${bundle}`, import.meta.url);
  if (existsSync(url)) await import(url.href);
  else {
    process.stderr.write(NOT_BUILT);
    process.exitCode = 1;
  }
}

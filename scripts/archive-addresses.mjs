/*
 * The committed lock file names no registry. Given such a file, npm downloads and parses the list of all versions of every package,
 * only to learn the address of one archive. These addresses follow a fixed pattern, so they can be filled in beforehand.
 */

/**
 * Adds the address of each package's archive to a lock file. npm still checks every archive against the locked digest.
 * @param {string} lockText the content of package-lock.json
 * @param {Readonly<Record<string, unknown>>} settings npm's settings, of which `registry` and `@scope:registry` count
 * @returns {string} the content of the same lock file with addresses
 */
export function addArchiveAddresses(lockText, settings) {
  const lock = JSON.parse(lockText);
  for (const [path, entry] of Object.entries(lock.packages)) {
    if (entry.integrity === undefined || entry.resolved !== undefined) continue;
    const name = entry.name ?? path.split('node_modules/').at(-1);
    const parts = name.split('/');
    const registry = settings[`${parts[0]}:registry`] ?? settings['registry'];
    // npm hides or masks an address that contains a secret. It then looks up the archive itself.
    if (typeof registry !== 'string' || registry.includes('***')) continue;
    entry.resolved = `${registry.replace(/\/$/, '')}/${name}/-/${parts.at(-1)}-${entry.version}.tgz`;
  }
  return JSON.stringify(lock);
}

/**
 * @typedef {{ version: string, dependencies?: Record<string, string>, optionalDependencies?: Record<string, string> }} Locked
 * @typedef {{ dependencies: Record<string, string>, optionalDependencies: Record<string, string> }} Pinned
 */

/** Where Node finds a package from the place of another. */
function find(packages, from, name) {
  for (let at = from; ; at = at.slice(0, Math.max(0, at.lastIndexOf('/node_modules/')))) {
    const path = `${at === '' ? '' : `${at}/`}node_modules/${name}`;
    if (path in packages) return path;
    if (!at.includes('node_modules/')) throw new Error(`${name} is not in the lock file`);
  }
}

/** Every package below some others, by its path; what all platforms need comes first. */
export function reachable(packages, names) {
  const found = new Map();
  const optional = [];
  const visit = (from, wantedBy, kind) => {
    for (const [name, wanted] of Object.entries(wantedBy)) {
      const path = find(packages, from, name);
      if (found.has(path)) continue;
      const locked = packages[path];
      found.set(path, { path, name, wanted, kind, version: locked.version });
      visit(path, locked.dependencies ?? {}, kind);
      optional.push([path, locked.optionalDependencies ?? {}]);
    }
  };
  visit('', Object.fromEntries(names.map((name) => [name, ''])), 'dependencies');
  for (const [from, wantedBy] of optional) visit(from, wantedBy, 'optionalDependencies');
  return [...found.values()].sort((a, b) => a.path.length - b.path.length || (a.path < b.path ? -1 : 1));
}

/**
 * Names everything below some packages in the versions of the lock file: an archive brings no lock file, and what it does not pin
 * would be whatever the registry has on the day that somebody installs it.
 * @param {Record<string, Locked>} packages as in package-lock.json
 * @param {readonly string[]} names of packages at its top
 * @returns {Pinned} exact versions; optional is what only some platforms have
 * @throws Error when two versions of a package are needed and who needs the second one does not pin it
 */
export function pinnedClosure(packages, names) {
  const pinned = { dependencies: {}, optionalDependencies: {} };
  const versions = new Map();
  for (const { name, wanted, kind, version } of reachable(packages, names)) {
    const first = versions.get(name);
    if (first === undefined) {
      versions.set(name, version);
      pinned[kind][name] = version;
    } else if (version !== first && version !== wanted) {
      throw new Error(`${name} is needed as ${first} and as ${version}, which ${wanted} does not pin`);
    }
  }
  return pinned;
}

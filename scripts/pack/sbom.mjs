/* The software bill of materials, in CycloneDX 1.6. It has no timestamp or serial number, so that builds stay reproducible. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { bundledPackages } from '../bundled-packages.mjs';

/** Its name in the archive and in the Debian package. */
export const SBOM_FILE = 'sbom.cdx.json';

const APPS = ['apps/admin', 'apps/cli', 'apps/guardian', 'apps/portal', 'apps/portal/guardian-page'];

function describePackage(path, locked) {
  if (locked === undefined) throw new Error(`${path} is bundled, but not in the lock file`);
  const { name = path.split('node_modules/').at(-1), version, license, integrity } = locked;
  const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
  const sha512 = /sha512-(\S+)/.exec(integrity ?? '')?.[1];
  return {
    ...{ type: 'library', 'bom-ref': purl, name, version, purl },
    ...(license && { licenses: [{ expression: license }] }),
    ...(sha512 && { hashes: [{ alg: 'SHA-512', content: Buffer.from(sha512, 'base64').toString('hex') }] }),
  };
}

/** @returns {object} the component for the Node.js that runs this script */
export function describeRuntime() {
  const { node: version } = process.versions;
  const purl = `pkg:generic/node@${version}`;
  return {
    ...{ type: 'platform', 'bom-ref': purl, name: 'node', version, purl },
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
    hashes: [{ alg: 'SHA-256', content: createHash('sha256').update(readFileSync(process.execPath)).digest('hex') }],
  };
}

/**
 * Lists what the bundlers put into each program and web app, and what is installed beside them.
 * @param {Record<string, any>} packages as in package-lock.json
 * @param {readonly string[]} installed the paths of the packages that are not bundled
 * @param {readonly object[]} [others] further components
 * @returns {object} the document
 */
export function makeSbom(packages, installed, others = []) {
  const { name, version, license } = packages[''];
  const libraries = new Map();
  const refer = (paths) => {
    const described = paths.map((path) => describePackage(path, packages[path]));
    for (const library of described) libraries.set(library.purl, library);
    return [...new Set(described.map(({ purl }) => purl))].sort();
  };
  const application = (ref) => ({ type: 'application', 'bom-ref': ref, name: ref, version });
  const dependencies = [
    { ref: name, dependsOn: [...APPS, ...others.map((other) => other['bom-ref']), ...refer(installed)] },
    ...APPS.map((app) => ({ ref: app, dependsOn: refer(bundledPackages(app)) })),
  ];
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: { ...application(name), licenses: [{ expression: license }] } },
    components: [...APPS.map(application), ...others, ...[...libraries.keys()].sort().map((ref) => libraries.get(ref))],
    dependencies,
  };
}

/* The import rules, for Oxlint and dependency-cruiser. docs/development/architecture.md describes them. */

/**
 * Workspace packages, lowest first, with the packages that each may import and those that only its tests may import.
 * @type {Readonly<Record<string, { may: string[], tests: string[] }>>}
 */
export const PACKAGES = Object.freeze({
  'libs/crypto': { may: [], tests: [] },
  'libs/protocol': { may: ['crypto'], tests: [] },
  'libs/operator': { may: ['protocol', 'crypto'], tests: [] },
  'libs/testing': { may: ['operator', 'protocol', 'crypto'], tests: [] },
  'libs/client': { may: ['protocol', 'crypto'], tests: ['testing'] },
  'apps/guardian': { may: ['operator', 'protocol', 'crypto'], tests: ['testing'] },
  'apps/cli': { may: ['client', 'operator', 'protocol', 'crypto'], tests: ['testing'] },
  'libs/ui': { may: [], tests: [] },
  'apps/admin': { may: ['operator', 'protocol', 'crypto', 'ui'], tests: [] },
  'apps/portal': { may: ['client', 'protocol', 'crypto', 'ui'], tests: [] },
});

const nameOf = (folder) => folder.slice(folder.indexOf('/') + 1);

/** Names of all packages, without their scope. */
export const PACKAGE_NAMES = Object.freeze(Object.keys(PACKAGES).map(nameOf));

/**
 * The guardian's modules, lowest first. A module may import only those before it, which rules out cycles between modules.
 */
export const MODULES = Object.freeze([
  'statements',
  'log',
  'membership',
  'peers',
  'replication',
  'federation',
  'auth',
  'seal',
  'backups',
  'member-list',
  'claims',
  'inheritance',
  'release',
  'recovery',
  'cases',
  'notifications',
  'rehearsal',
  'relay',
  'senders',
  'records',
  'reshare',
  'repair',
  'share-files',
  'events',
  'monitoring',
]);

/** The folders of `libs/protocol/src`, lowest first. As with the modules, a folder may import only those before it. */
export const PROTOCOL_FOLDERS = Object.freeze([
  'input',
  'statements',
  'early-recognition',
  'membership',
  'decision',
  'encryption',
  'invite',
  'backups',
  'claims',
  'inheritance',
  'recovery',
  'release',
  'rehearsal',
  'repair',
  'reshare',
  'share-files',
  'api',
  'replication',
  'early-format',
]);

/** The folders of `libs/client/src`, lowest first. Only entry points lie beside them. */
export const CLIENT_FOLDERS = Object.freeze([
  'core',
  'federation',
  'secrets',
  'owner',
  'claimant',
  'executor',
  'device',
  'check-up',
  'items',
  'transfer',
  'wallet',
  'wording',
  'emergency',
  'browser',
  'node',
  'portable',
]);

/* Configuration of dependency-cruiser, for `npm run check:imports`. Type imports count; specs and fixtures are exempt. */
import { CLIENT_FOLDERS, MODULES, PROTOCOL_FOLDERS } from './import-rules.mjs';

const GUARDIAN = '^apps/guardian/src/';
const PROTOCOL = '^libs/protocol/src/';
const CLIENT = '^libs/client/src/';
const ENTRY_POINT = '/(index|internal)\\.ts$';

const forbid = (name, from, to) => ({ name, severity: 'error', from, to });

/** Every folder of `parent` must be listed, and may import only those before it. */
function layered(kind, parent, names) {
  const paths = names.map((name) => `${parent}${name}/`);
  return [
    forbid(`${kind}-is-listed`, {}, { path: `${parent}.+/`, pathNot: paths }),
    // Nothing imports a folder that is an entry point of its own.
    forbid(`${kind}-is-listed`, { path: `${parent}.+/`, pathNot: paths }, {}),
    ...paths
      .slice(0, -1)
      .map((path, at) => forbid(`${kind}-imports-only-lower`, { path }, { path: paths.slice(at + 1) })),
  ];
}

export default {
  forbidden: [
    forbid('no-cycle', {}, { circular: true }),
    forbid('platform-imports-no-module', { path: `${GUARDIAN}platform/` }, { path: `${GUARDIAN}(modules|node)/` }),
    forbid('module-imports-no-node', { path: `${GUARDIAN}modules/` }, { path: `${GUARDIAN}node/` }),
    ...layered('module', `${GUARDIAN}modules/`, MODULES),
    ...layered('folder', PROTOCOL, PROTOCOL_FOLDERS),
    forbid(
      'shared-file-imports-no-folder',
      { path: `${PROTOCOL}[^/]+$`, pathNot: ENTRY_POINT },
      { path: `${PROTOCOL}.+/` },
    ),
    ...layered('folder', CLIENT, CLIENT_FOLDERS),
    forbid('loose-file-is-entry-point', {}, { path: `${CLIENT}[^/]+$`, pathNot: ENTRY_POINT }),
    // An entry point exports higher folders too, so importing one would bypass the order. The portable entry point extends the main one.
    forbid(
      'folder-imports-no-entry-point',
      { path: `${CLIENT}.+/`, pathNot: `${CLIENT}portable/index\\.ts$` },
      { path: `${CLIENT}[^/]+$` },
    ),
  ],
  options: {
    tsPreCompilationDeps: true,
    includeOnly: '^(libs|apps)/[^/]+/src/',
    exclude: '\\.(spec|fixture)\\.tsx?$|/src/(generated|testing)/',
  },
};

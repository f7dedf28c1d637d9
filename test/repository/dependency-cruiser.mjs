/* Configuration of dependency-cruiser, for `npm run check:imports`. Type imports count; specs and fixtures are exempt. */
import { MODULES } from './import-rules.mjs';

const GUARDIAN = '^apps/guardian/src/';

const filesOf = (name) => `${GUARDIAN}modules/${name}/`;

const forbid = (name, from, to) => ({ name, severity: 'error', from, to });

export default {
  forbidden: [
    forbid('no-cycle', {}, { circular: true }),
    forbid('platform-imports-no-module', { path: `${GUARDIAN}platform/` }, { path: `${GUARDIAN}(modules|node)/` }),
    forbid('module-imports-no-node', { path: `${GUARDIAN}modules/` }, { path: `${GUARDIAN}node/` }),
    forbid('module-is-listed', {}, { path: `${GUARDIAN}modules/`, pathNot: MODULES.map(filesOf) }),
    ...MODULES.slice(0, -1).map((name, at) =>
      forbid('module-imports-only-lower', { path: filesOf(name) }, { path: MODULES.slice(at + 1).map(filesOf) }),
    ),
  ],
  options: {
    tsPreCompilationDeps: true,
    includeOnly: '^(libs|apps)/[^/]+/src/',
    exclude: '\\.(spec|fixture)\\.tsx?$|/src/(generated|testing)/',
  },
};

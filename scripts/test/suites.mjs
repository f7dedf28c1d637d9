import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildFedimint, findMissingForFedimint, ISOLATED_NODE } from '../fedimint.mjs';
import { ROOT } from '../processes.mjs';
import { findChromium, findPostgres } from './prerequisites.mjs';
import { listSpecs, PROJECTS } from './projects.mjs';
import { TIERS, tierOf } from './tiers.mjs';

/**
 * @typedef {object} Suite one run of Jest
 * @property {string} project its name in jest.config.js
 * @property {number} workers test files that run at once
 * @property {(path: string) => boolean} [files] selects among the project's files; all when left out
 * @property {string} [titles] selects tests by their title; each file must have one
 * @property {(paths: string[]) => Needs} [needs] looks for the prerequisites of these files
 * @property {() => Promise<void>} [build] makes the programs that only this suite needs
 *
 * @typedef {{ env?: NodeJS.ProcessEnv, node?: string, missing?: string, isPartial?: boolean }} Needs
 *   `missing` names an absent prerequisite; with `isPartial` the tests that do not need it still run
 *
 * @typedef {{ name: string, suite: Suite, paths: string[] }} Step a suite with the files that it is to run
 */

const matching = (pattern) => (path) => pattern.test(path);
const containing = (pattern) => (path) => pattern.test(readFileSync(join(ROOT, path), 'utf8'));

function postgres() {
  const folder = findPostgres();
  if (folder !== null) return { env: { WARDKEEP_POSTGRES_BIN: folder } };
  return { missing: 'PostgreSQL 15 or newer (on the PATH, or its folder in WARDKEEP_POSTGRES_BIN)' };
}

function fedimint() {
  const missing = findMissingForFedimint();
  return missing === null ? { node: ISOLATED_NODE, ...chromium() } : { missing };
}

const usesPostgres = containing(/\b(describeOnPostgres|isPostgresTested)\(/);
const postgresIfUsed = (paths) => (paths.some(usesPostgres) ? { ...postgres(), isPartial: true } : {});
const chromium = () => (findChromium() === null ? { missing: 'Chromium (on the PATH, or in CHROMIUM)' } : {});

/** Whether a spec declares all its tests with `describeOnPostgres`, so that SQLite has nothing to run. */
const isForPostgresOnly = (path) => usesPostgres(path) && !containing(/^(it|describe(?!OnPostgres))/m)(path);

/** @type {Readonly<Record<string, Suite>>} */
export const SUITES = Object.freeze({
  'unit-node': { project: 'unit', workers: 2 },
  'unit-crypto': { project: 'crypto', workers: 2 },
  'unit-portable': { project: 'portable', workers: 2 },
  integration: { project: 'integration', workers: 3, files: (path) => !isForPostgresOnly(path) },
  e2e: { project: 'e2e', workers: 3, needs: postgresIfUsed },
  browser: { project: 'browser', workers: 3, needs: chromium },
  fedimint: { project: 'fedimint', workers: 1, needs: fedimint, build: buildFedimint },
  postgresql: {
    project: 'integration',
    workers: 3,
    files: containing(/\b(describeOnBothEngines|describeOnPostgres)\(/),
    titles: 'on postgresql',
    needs: postgres,
  },
  upgrade: { project: 'e2e', workers: 2, files: matching(/^test\/compatibility\/upgrade\./) },
  models: { project: 'e2e', workers: 2, files: matching(/^test\/models\//) },
  kills: {
    project: 'e2e',
    workers: 3,
    files: matching(
      /^test\/e2e\/[^/]+\/((heirs-)?restarts|killed-|interrupted-enrolment|cloned-|partitioned-|many-epochs)/,
    ),
    needs: () => ({ env: { WARDKEEP_KILLS: 'all' } }),
  },
});

/** The static checks of each tier. */
const STATIC = { quick: ['types', 'format'], ci: ['lint', 'imports'], full: [] };
const groupOf = (...tiers) => ({ checks: tiers.flatMap((tier) => STATIC[tier]), tiers });

/** These run each spec file in its own tier. */
export const TIERED = Object.freeze(['unit-node', 'unit-crypto', 'integration', 'e2e', 'browser', 'fedimint']);
/** These repeat files with other implementations or on another engine, each in the given tier. */
const REPEATS = { quick: [], ci: ['unit-portable'], full: ['postgresql'] };

/**
 * What each command runs: checks of `checks.mjs`, and either tiers or whole suites.
 * @type {Readonly<Record<string, { checks?: string[], tiers?: readonly string[], suites?: string[] }>>}
 */
export const GROUPS = Object.freeze({
  default: groupOf('quick'),
  check: { checks: Object.values(STATIC).flat(), tiers: ['quick'] },
  ci: groupOf('ci'),
  full: groupOf(...TIERS),
  extended: groupOf('ci', 'full'),
  unit: { suites: ['unit-node', 'unit-crypto', 'unit-portable'] },
});

/**
 * @param {readonly string[]} names of suites
 * @param {string[]} [specs] the files to choose from
 * @returns {Step[]} each suite with its files, which may be none
 */
export const stepsOfSuites = (names, specs = listSpecs()) =>
  names.map((name) => {
    const suite = SUITES[name];
    return { name, suite, paths: specs.filter(PROJECTS[suite.project]).filter(suite.files ?? (() => true)) };
  });

/**
 * Finds the suite whose prerequisites some files need, for a run that names files instead of a suite.
 * @param {string} project their project in jest.config.js
 * @param {string[]} paths
 * @returns {Suite}
 */
export function suiteOfFiles(project, paths) {
  if (project === 'integration' && paths.some(isForPostgresOnly))
    return { ...SUITES.integration, needs: postgresIfUsed };
  return Object.values(SUITES).find((suite) => suite.project === project);
}

/**
 * @param {readonly string[]} tiers
 * @param {string[]} [specs] the files to choose from
 * @returns {Step[]} the steps of these tiers, the earlier tier first
 */
export function stepsOfTiers(tiers, specs = listSpecs()) {
  return tiers.flatMap((tier) => {
    const own = specs.filter((path) => tierOf(path) === tier);
    const steps = stepsOfSuites(TIERED, own).filter(({ paths }) => paths.length > 0);
    // Every worker loads the whole node. A third one repays that only where tests wait a lot, which quick ones do not.
    const limits = tier === 'quick' ? { workers: 2 } : {};
    const named = steps.map(({ name, suite, paths }) => ({
      name: `${name} (${tier})`,
      suite: { ...suite, ...limits },
      paths,
    }));
    return [...named, ...stepsOfSuites(REPEATS[tier], specs)];
  });
}

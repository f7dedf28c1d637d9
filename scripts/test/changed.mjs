import { execFileSync } from 'node:child_process';
import { basename, dirname } from 'node:path';
import { ROOT } from '../processes.mjs';
import { PROJECTS } from './projects.mjs';
import { tierOf } from './tiers.mjs';

/* Selects specs by folder and chapter, because the import graph of any change reaches nearly every spec. */

const git = (...args) => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).split('\0').filter(Boolean);

/**
 * @param {string} [since] a commit; by default the last one, or the one before it if nothing is uncommitted
 * @returns {string[]} the files that differ from it, new and deleted ones included
 */
export function listChanged(since) {
  const differing = (commit) => [
    ...git('diff', '-z', '--name-only', '--no-renames', '--end-of-options', commit, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
  const changed = differing(since ?? 'HEAD');
  return changed.length > 0 || since !== undefined ? changed : differing('HEAD~1');
}

/** The folder below a package's `src` or `src/modules`. A protocol chapter has the same name in every package. */
const chapterOf = (path) => /^(?:libs|apps)\/[^/]+\/src\/(?:modules\/)?([^/]+)\//.exec(path)?.[1];
/** Folder names that several packages use for unrelated things. */
const NOT_CHAPTERS = new Set(['node', 'testing']);
const stemOf = (path) => `${dirname(path)}/${basename(path).split('.')[0]}`;

/** The specs that check files outside the packages' sources. */
const CHECKED_BY = [
  [/\.md$/, 'test/repository/docs.'],
  [/\.md$/, 'test/repository/documented-commands.'],
  [/^prisma\//, 'apps/guardian/src/platform/database/'],
  [/^(scripts|test\/support|deploy|\.ci)\/|^[^/]+(?<!\.md)$|\/(package|tsconfig)\.json$/, 'test/repository/'],
];

/** The specs of a file's folder, or of the nearest folder above it that has any. */
function specsBeside(path, specs) {
  for (let folder = dirname(path); folder.includes('/'); folder = dirname(folder)) {
    const beside = specs.filter((spec) => dirname(spec) === folder);
    if (beside.length > 0) return beside;
  }
  return [];
}

/**
 * Selects a changed spec and the specs named after a changed file in any tier, the unit and integration specs of its folder that
 * CI runs, and the quick specs of its chapter.
 * @param {string[]} changed paths relative to the root
 * @param {string[]} specs every spec file
 * @param {(path: string) => string} [readTier]
 * @returns {string[]} some of `specs`
 */
export function selectSpecs(changed, specs, readTier = tierOf) {
  const sources = changed.filter((path) => !/\.spec\.ts$/.test(path));
  const stems = new Set(sources.map(stemOf));
  const beside = new Set(sources.flatMap((path) => specsBeside(path, specs)));
  const chapters = new Set(sources.map(chapterOf).filter((name) => name !== undefined && !NOT_CHAPTERS.has(name)));
  const checking = CHECKED_BY.filter(([pattern]) => sources.some((path) => pattern.test(path)));
  const isNear = (spec) =>
    beside.has(spec) || chapters.has(chapterOf(spec)) || checking.some(([, beginning]) => spec.startsWith(beginning));
  return specs.filter((spec) => {
    if (changed.includes(spec) || stems.has(stemOf(spec))) return true;
    const tier = readTier(spec);
    if (tier === 'quick') return isNear(spec);
    return tier === 'ci' && beside.has(spec) && !PROJECTS.e2e(spec) && !PROJECTS.browser(spec);
  });
}

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureGenerated } from '../ensure-built.mjs';
import { ensureInstalled } from '../ensure-installed.mjs';
import { ROOT } from '../processes.mjs';
import { DECISION_CODE, REQUIRED_SCORE } from './decision-code.mjs';
import { listSpecs } from './projects.mjs';

/** Where a lost check costs somebody a key. */
const JUDGED = ['libs/protocol/src', 'apps/guardian/src/modules/recovery'];

/** What none of these tests reads; the rest is copied. */
const LEFT_OUT = ['dist', '/docs', '/deploy', '/apps/admin', '/apps/portal', '/apps/cli', '/test/browser', '/test/e2e'];

/** `libs/protocol/src/release`, or one file, or some of its lines: `libs/protocol/src/release/ticket.ts:50-60`. */
const isFile = (path) => /\.ts(:[\d:-]+)?$/.test(path);

/** The short histories cover nearly every line of the decision code, so they would add minutes to each survivor. */
const SPECS = listSpecs().filter((spec) => !/\/decision\/(long-|theft-)?histories\.spec/.test(spec));

const isDecisionCode = (path) => DECISION_CODE.some((each) => path.startsWith(each));

/** The protocol's specs that import decision code, except the slow ones about dealing in a reshare. */
const DECISION_SPECS = SPECS.filter((spec) => {
  const imports = readFileSync(join(ROOT, spec), 'utf8').matchAll(/ from '(\.[^']+)\.js'/g);
  return (
    /^libs\/protocol\/src\/(?!reshare\/(?!successor-rules))/.test(spec) &&
    [...imports].some(([, path]) => isDecisionCode(join(dirname(spec), `${path}.ts`)))
  );
});

/** For decision code, the specs that import any of it. Otherwise those in, beside and above the path. */
function specsOf(path) {
  const top = JUDGED.find((folder) => path === folder || path.startsWith(`${folder}/`));
  if (top === undefined || !existsSync(join(ROOT, path.replace(/:[\d:-]+$/, ''))))
    throw new Error(`mutants are made only in ${JUDGED.join(' and ')}, and not in ${path}`);
  if (isDecisionCode(path)) return DECISION_SPECS;
  const own = isFile(path) ? dirname(path) : path;
  const isNear = (spec) => spec.startsWith(`${own}/`) || own.startsWith(`${dirname(spec)}/`);
  const near = SPECS.filter((spec) => spec.startsWith(`${top}/`) && isNear(spec));
  return DECISION_CODE.some((each) => each.startsWith(path)) ? [...near, ...DECISION_SPECS] : near;
}

/**
 * Lines of code below some paths, chosen by their digest: the same ones each time, spread over all files as code is, and new ones
 * where the code has changed.
 */
function sampleOf(paths, size) {
  const files = paths.flatMap((path) => {
    if (isFile(path)) return [path.replace(/:.*$/, '')];
    const names = readdirSync(join(ROOT, path), { recursive: true }).filter((name) => name.endsWith('.ts'));
    return names.map((name) => `${path}/${name}`);
  });
  const lines = files
    .filter((file) => !/\.(spec|fixture)\.ts$/.test(file))
    .flatMap((file) => {
      const texts = readFileSync(join(ROOT, file), 'utf8').split('\n');
      return texts.map((text, at) => ({ text: text.trim(), place: `${file}:${at + 1}` }));
    });
  const rank = ({ text, place }) =>
    createHash('sha256')
      .update(`${place.split(':')[0]} ${text}`)
      .digest('hex');
  return lines
    .filter(({ text }) => /[a-z]/i.test(text) && !/^(import|export \*|\/\/|\/?\*)/.test(text))
    .map((line) => ({ ...line, rank: rank(line) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, size)
    .map(({ place }) => `${place}-${place.split(':')[1]}`);
}

function optionsFor(paths, size) {
  const digest = createHash('sha256').update(`${paths} ${size}`).digest('hex').slice(0, 12);
  const specs = [...new Set(paths.flatMap(specsOf))];
  return {
    mutate: [
      ...(size === null ? paths.map((path) => (isFile(path) ? path : `${path}/**/*.ts`)) : sampleOf(paths, size)),
      '!**/*.{spec,fixture}.ts',
    ],
    ignorers: ['messages'],
    ignoreStatic: true,
    coverageAnalysis: 'perTest',
    plugins: [join(ROOT, 'test/mutation/covering-runner.mjs')],
    testRunner: 'covering',
    covering: { specs },
    concurrency: 1,
    disableTypeChecks: false,
    incremental: true,
    incrementalFile: join(ROOT, `node_modules/.cache/wardkeep/mutation/${digest}.json`),
    timeoutMS: 10_000,
    timeoutFactor: 5,
    dryRunTimeoutMinutes: 120,
    // Outside of the checkout, where nothing formats, lints, tests or commits it.
    tempDirName: join(tmpdir(), 'wardkeep-mutation'),
    cleanTempDir: 'always',
    ignorePatterns: LEFT_OUT,
    reporters: ['progress-append-only'],
    allowEmpty: false,
  };
}

/** Lists the mutants that no test killed, and returns the score. Unlike in Stryker's, timeouts and crashes count against it. */
function report(results) {
  const mutants = results.filter(({ status }) => status !== 'Ignored');
  const lines = mutants
    .filter(({ status }) => status !== 'Killed')
    .map(({ fileName, location: { start }, status, replacement }) => {
      const place = `${relative(ROOT, fileName)}:${start.line}:${start.column}`;
      return `${place} ${status}: ${replacement.replace(/\s+/g, ' ').slice(0, 100)}\n`;
    })
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const killed = mutants.length - lines.length;
  const score = (100 * killed) / Math.max(1, mutants.length);
  process.stdout.write(`${lines.join('')}killed ${killed} of ${mutants.length} mutants: ${score.toFixed(1)} %\n`);
  return score;
}

/** `node mutation.mjs [--fresh] [--sample LINES] [PATHS…]`: breaks the code in small ways, and lists what no test notices. */
try {
  const { values, positionals } = parseArgs({
    options: { sample: { type: 'string' }, fresh: { type: 'boolean' } },
    allowPositionals: true,
  });
  const named = positionals.map((path) => path.replace(/\/+$/, ''));
  const size = values.sample === undefined ? null : Number(values.sample);
  if (size !== null && !(Number.isSafeInteger(size) && size > 0)) throw new Error('--sample must be a number of lines');
  const options = optionsFor(named.length === 0 ? DECISION_CODE : named, size);
  await ensureInstalled();
  await ensureGenerated();
  if (values.fresh) rmSync(options.incrementalFile, { force: true });
  process.chdir(ROOT);
  const { Stryker } = await import('@stryker-mutator/core');
  const score = report(await new Stryker(options).runMutationTest());
  process.stdout.write(`report: ${relative(ROOT, options.incrementalFile)}\n`);
  if (named.length === 0 && size === null && score < REQUIRED_SCORE)
    throw new Error(`the decision code needs a score of ${REQUIRED_SCORE} %`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}

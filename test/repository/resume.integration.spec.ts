// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { appendResult, fingerprintTree, Results } from '#scripts/test/results.mjs';
import { prepareStep, runStep } from '#scripts/test/run-step.mjs';
import { sumResults } from '#scripts/test/tally.mjs';

const [FIRST, SECOND] = ['test/repository/tally.spec.ts', 'test/repository/top-level.spec.ts'];
const stepOf = (suite = {}, paths = [FIRST, SECOND]) => ({
  name: 'resume',
  suite: { project: 'unit', workers: 1, ...suite },
  paths,
});

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wardkeep-resume-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Runs a step in a process of its own, so that the lines of its Jest do not appear among those of this run. */
function runQuietly(step: object, env = process.env): ReturnType<typeof sumResults> {
  const script = `
    import { Results } from '#scripts/test/results.mjs';
    import { runStep } from '#scripts/test/run-step.mjs';
    const results = new Results('tree', ${JSON.stringify(folder)});
    console.log(JSON.stringify(await runStep(${JSON.stringify(step)}, results, { options: [], resumes: true })));`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module'], { cwd: ROOT, env, input: script });
  if (stdout.length === 0) throw new Error(stderr.toString());
  return sumResults(JSON.parse(stdout.toString()));
}

describe('a resumed run', () => {
  it('runs only what has not passed, counts the rest, and names a file that had failed', () => {
    const { log } = new Results('tree', folder);
    const { run } = prepareStep(stepOf());
    appendResult(log, { run, file: FIRST, outcome: 'passed', passed: 1000 });
    appendResult(log, { run, file: SECOND, outcome: 'passed', passed: 1 });
    appendResult(log, { run, file: SECOND, outcome: 'failed', passed: 0 });
    appendFileSync(log, '\n{"run":"cut off by a kill');

    const second = runQuietly(stepOf());
    expect(second).toMatchObject({ failed: 0, resumed: [FIRST], files: [{ file: SECOND }], flaky: [SECOND] });
    expect(second.passed).toBeGreaterThan(1000);
    expect(runQuietly(stepOf())).toMatchObject({ passed: second.passed, resumed: [FIRST, SECOND], files: [] });
  });

  it('runs the files again if Jest failed after all of them had passed', () => {
    const failing = join(folder, 'failing.cjs');
    writeFileSync(failing, "if (process.argv[1]?.endsWith('jest.js')) process.on('exit', () => process.exit(3));");
    const step = stepOf({}, [FIRST]);
    const { failures } = runQuietly(step, { ...process.env, NODE_OPTIONS: `--require=${failing}` });
    expect(failures).toMatchObject([{ text: 'jest ended with exit code 3, after 1 of 1 files' }]);
    expect(runQuietly(step)).toMatchObject({ failed: 0, resumed: [], flaky: [FIRST] });
  });

  it('keeps the results of another engine, project or tree apart', () => {
    const onPostgres = { needs: () => ({ env: { WARDKEEP_POSTGRES_BIN: '/postgresql/15/bin' } }) };
    const runs = [{}, onPostgres, { project: 'portable' }].map((suite) => prepareStep(stepOf(suite)).run);
    expect(new Set(runs).size).toBe(3);
    expect(runs[0]).toContain(process.version);
    appendResult(new Results('tree', folder).log, { run: runs[0]!, file: FIRST, outcome: 'passed', passed: 1 });
    expect(runs.map((run) => new Results('tree', folder).latest(run).size)).toEqual([1, 0, 0]);
    expect(new Results('other', folder).latest(runs[0]!).size).toBe(0);
  });
});

describe('an edit that was reverted', () => {
  let checkout: string;
  let results: Results;
  let endRun: () => boolean;
  const editAndRevert = () => utimesSync(join(checkout, 'a.md'), 1, 1);
  const countResumed = () => {
    results.begin(checkout);
    return results.latest('run').size;
  };
  beforeEach(() => {
    checkout = join(folder, 'checkout');
    mkdirSync(checkout);
    writeFileSync(join(checkout, 'a.md'), 'one');
    results = new Results('tree', folder);
    endRun = results.begin(checkout);
    appendResult(results.log, { run: 'run', file: FIRST, outcome: 'passed', passed: 1 });
  });

  it('is noticed at the end of the run', () => {
    editAndRevert();
    expect(endRun()).toBe(true);
  });

  it('discards the results of a killed run, which otherwise stay', () => {
    expect(countResumed()).toBe(1);
    editAndRevert();
    expect(countResumed()).toBe(0);
  });

  it('keeps the results of a run that had ended before it', () => {
    expect(endRun()).toBe(false);
    editAndRevert();
    expect(countResumed()).toBe(1);
  });
});

describe('a suite that selects no test', () => {
  it('fails if it has no file', async () => {
    const results = await runStep(stepOf({}, []), new Results('tree', folder), { options: [], resumes: true });
    expect(results).toMatchObject([{ failed: 1, failures: [{ text: 'the suite selects no file' }] }]);
  });

  it('fails if its title pattern matches nothing, and is not kept as passed', () => {
    const step = stepOf({ titles: 'a title that no test has' }, [FIRST]);
    expect(runQuietly(step)).toMatchObject({ passed: 0, failed: 1 });
    expect(new Results('tree', folder).latest(prepareStep(step).run).get(FIRST)?.outcome).toBe('failed');
  });
});

describe("a tree's fingerprint", () => {
  it('changes with any edit, new file or rename, but not with an ignored file or with staging', () => {
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    execFileSync('git', ['init', '--quiet'], { cwd: folder });
    write('.gitignore', '*.log\n');
    write('a.md', 'one');
    const first = fingerprintTree(folder);
    write('run.log', 'ignored');
    execFileSync('git', ['add', '.'], { cwd: folder });
    expect(fingerprintTree(folder)).toBe(first);

    const edits = [
      () => write('a.md', 'two'),
      () => write('b.md', ''),
      () => renameSync(join(folder, 'a.md'), join(folder, 'c.md')),
    ];
    const later = edits.map((edit) => {
      edit();
      return fingerprintTree(folder);
    });
    expect(new Set([first, ...later]).size).toBe(4);
  });
});

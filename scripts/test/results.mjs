import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../processes.mjs';
import { fingerprintContent, fingerprintTimes, listFiles, readStamp, STAMPS, writeStamp } from '../stamp.mjs';

/* Remembers what has passed on a tree, so that an interrupted or failed run can be resumed. */

/**
 * @typedef {object} Result of a spec file or a static check
 * @property {string} run what it ran with: project, runtime and engine
 * @property {string} file the spec's path, or the check's name
 * @property {'passed' | 'failed' | 'incomplete'} outcome `incomplete` if a test was skipped
 * @property {number} passed how many tests passed
 */

const FOLDER = join(STAMPS, 'results');
const KEPT_MS = 7 * 86_400_000;

function listTree(root) {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { status, stdout } = spawnSync('git', list, { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
  const paths = status === 0 && existsSync(join(root, '.git')) ? stdout.split('\0') : listFiles(root, ['.']);
  const files = paths.filter((path) => statSync(join(root, path), { throwIfNoEntry: false })?.isFile());
  return [...new Set(files)].sort();
}

/**
 * @param {string} [root] the top of a checkout
 * @returns {string} a digest of the names and contents of all its files that git does not ignore
 */
export const fingerprintTree = (root = ROOT) => fingerprintContent(root, listTree(root));

/**
 * Adds a result. It replaces any earlier one of the same file and run.
 * @param {string} log the `log` of a {@link Results}
 * @param {Result} result
 */
export function appendResult(log, result) {
  // The leading line break ends a line that a killed run left unfinished.
  appendFileSync(log, `\n${JSON.stringify(result)}`);
}

/** The results of one tree. */
export class Results {
  /** Holds the files' modification times while a run is unfinished. */
  #running;

  /**
   * Opens the results of a tree, and removes those of other trees that are a week old.
   * @param {string} tree what {@link fingerprintTree} gave
   */
  constructor(tree, parent = FOLDER) {
    const folder = join(parent, tree);
    /** One {@link Result} a line. */
    this.log = join(folder, 'log');
    /** The error codes that tests reached, one a line. */
    this.codes = join(folder, 'codes');
    this.#running = join(folder, 'running');
    mkdirSync(folder, { recursive: true });
    for (const other of readdirSync(parent).map((name) => join(parent, name)))
      if (other !== folder && Date.now() - statSync(other).mtimeMs > KEPT_MS) rmSync(other, { recursive: true });
  }

  /**
   * @param {string} run
   * @returns {Map<string, Result>} the latest result of each file
   */
  latest(run) {
    const lines = (readStamp(this.log) ?? '').split('\n').filter((line) => line.endsWith('}'));
    const results = lines.map((line) => JSON.parse(line)).filter((result) => result.run === run);
    return new Map(results.map((result) => [result.file, result]));
  }

  /**
   * Begins a run. Modification times also show an edit that was reverted. A killed run could not check for edits, so its results
   * stay only if no file has been written since it began.
   * @param {string} [root] the top of the checkout
   * @returns {() => boolean} ends the run, and tells whether a file was written during it
   */
  begin(root = ROOT) {
    const readTimes = () => fingerprintTimes(root, listTree(root));
    const times = readTimes();
    if ((readStamp(this.#running) ?? times) !== times) this.forget();
    writeStamp(this.#running, times);
    return () => {
      rmSync(this.#running, { force: true });
      return readTimes() !== times;
    };
  }

  forget() {
    for (const file of [this.log, this.codes]) rmSync(file, { force: true });
  }
}

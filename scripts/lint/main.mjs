import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { ROOT } from '../processes.mjs';
import { findViolations } from './source-rules.mjs';

/*
 * `node main.mjs [PATHS…] [OXLINT_OPTIONS…]`, in the folder of oxlint.config.js: runs Oxlint, then the project's own rules on
 * the same files. Exits 1 when either reports something.
 */

const OXLINT = [`${ROOT}node_modules/oxlint/bin/oxlint`, '--config', 'oxlint.config.js', ...process.argv.slice(2)];

function oxlint(args, stdout) {
  const stdio = ['ignore', stdout, 'inherit'];
  const result = spawnSync(process.execPath, [...OXLINT, ...args], { stdio, encoding: 'utf8', maxBuffer: Infinity });
  if (result.error !== undefined) throw result.error;
  if (result.status !== 0) process.exitCode = 1;
  return result;
}

oxlint([], 'inherit');
const listed = oxlint(['--debug', 'files'], 'pipe');
const paths = listed.status === 0 ? listed.stdout.split(/\r?\n/).filter((path) => path !== '') : [];
for (const path of paths) {
  for (const { line, column, rule, message } of findViolations(path, readFileSync(path, 'utf8'))) {
    process.stdout.write(`${path}:${line}:${column}: error wardkeep(${rule}): ${message}\n`);
    process.exitCode = 1;
  }
}

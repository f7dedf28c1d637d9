import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../processes.mjs';
import { fingerprintContent, listFiles, readStamp, STAMPS, writeStamp } from '../stamp.mjs';

/** The runs that together must reach every error code, with their commands. */
const COMMANDS = { default: 'npm test', extended: 'npm run test:extended' };
export const RECORDED_GROUPS = Object.keys(COMMANDS);

const RECORDER = pathToFileURL(join(ROOT, 'test/support/record-codes.mjs')).href;

/** Holds a fingerprint of the sources, then one code a line. */
const keptFor = (group) => join(STAMPS, `reached-${group}`);

function fingerprint() {
  return fingerprintContent(ROOT, listFiles(ROOT, ['libs', 'apps', 'test'], /\.(ts|tsx|mjs)$/));
}

/**
 * Starts recording the error codes that a run reaches, and discards the group's previous record.
 * @param {string} group one of {@link RECORDED_GROUPS}
 * @returns {{ env: NodeJS.ProcessEnv, end: (hasPassed: boolean) => void }} the tests' environment; `end` keeps a passed run's record
 */
export function beginRecord(group) {
  const file = join(STAMPS, `reaching-${process.pid}`);
  const sources = fingerprint();
  rmSync(keptFor(group), { force: true });
  mkdirSync(STAMPS, { recursive: true });
  writeFileSync(file, '');
  const options = `${process.env['NODE_OPTIONS'] ?? ''} --import=${RECORDER}`.trim();
  return {
    env: { ...process.env, NODE_OPTIONS: options, WARDKEEP_REACHED_CODES: file },
    end(hasPassed) {
      const codes = new Set(readFileSync(file, 'utf8').split('\n').filter(Boolean));
      rmSync(file);
      if (hasPassed) writeStamp(keptFor(group), [sources, ...[...codes].sort()].join('\n'));
    },
  };
}

/**
 * Reads the codes that the latest passed runs reached.
 * @returns {{ codes: Set<string> } | { missing: string }} the codes, or which command has to run first
 */
export function readRecord() {
  const current = fingerprint();
  const codes = new Set();
  for (const [group, command] of Object.entries(COMMANDS)) {
    const [sources, ...reached] = readStamp(keptFor(group))?.split('\n') ?? [];
    if (sources !== current) return { missing: `\`${command}\` has not passed on these sources yet` };
    for (const code of reached) codes.add(code);
  }
  return { codes };
}

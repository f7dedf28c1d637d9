import { writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { clientMemory } from './client-memory/section.js';
import { firstVisit } from './device/first-visit.js';
import { device } from './device/section.js';
import { enrolment, fifteenGuardians, fiftyGuardians } from './enrolment/section.js';
import { FEATURE_WORDS, features } from './features/section.js';
import { runSections } from './frame/run-sections.js';
import type { Section } from './frame/section.js';
import { formatTable } from './frame/table.js';
import { hostile } from './hostile/section.js';
import { idle } from './idle/section.js';
import { life } from './life/section.js';
import { load, loadMaintenance } from './load/section.js';
import { meeting } from './meeting/section.js';
import { memory } from './memory/section.js';
import { nodeCpu } from './node-cpu/section.js';
import { wideReshare } from './reshare/section.js';
import { slowGuardians } from './slow-line/between-guardians.js';
import { slowLine } from './slow-line/section.js';
import { throughput } from './throughput/section.js';

/** Each group, and what it measures. */
const GROUPS = new Map<Section, string>([
  [features, 'time, bytes and memory of every feature, through every interface'],
  [life, 'a federation with 2,000 and with 20,000 backups, from its start to a restore'],
  [enrolment, 'an enrolment and a recovery at 3-of-5, beside their Argon2id calls'],
  [fifteenGuardians, 'the same at 8-of-15'],
  [fiftyGuardians, 'the same at 26-of-50'],
  [device, 'the same in a browser, in embedded engines and from Rust'],
  [hostile, 'the same while the federation is under attack'],
  [meeting, '300 people who enrol behind one address'],
  [firstVisit, 'the app’s first screens and a whole enrolment at 400 kbit/s'],
  [nodeCpu, 'a node’s CPU time and the user’s time, in turns with commit 8bf66c8f'],
  [throughput, 'the enrolments that one node commits in a second'],
  [load, 'rates and latency of one node, up to overload'],
  [loadMaintenance, 'check-ups and vetoes while a node writes a share file or reshares'],
  [wideReshare, 'a reshare of 15 guardians'],
  [slowLine, 'the largest backup over an owner’s slow line'],
  [slowGuardians, 'the largest backup over a slow line between guardians'],
  [idle, 'CPU time, disk writes and traffic of an idle node'],
  [clientMemory, 'the client’s peak memory with ten large documents, and with the largest secret'],
  [memory, 'memory of an idle node, beside an empty application'],
]);
const HEADLINE = [features, clientMemory, nodeCpu, meeting];
const ALL_SECTIONS = [...GROUPS.keys()];
const USAGE = `usage: npm run bench -- [GROUP]… [--only NAME]… [--quick] [--check] [--json FILE]

Without a group, it runs ${HEADLINE.map(({ name }) => name).join(', ')}. It prints Markdown, with missed goals in bold.

Groups:
${[...GROUPS].map(([{ name }, what]) => `  ${name.padEnd(18)}${what}`).join('\n')}

Options:
  --only NAME       narrow the group features to this feature, interface or pass; can be repeated
  --quick           fewer samples and smaller sizes
  --check           exit 1 when a goal is not met
  --json FILE       write every figure to FILE

Names for --only:
${Object.entries(FEATURE_WORDS)
  .map(([kind, names]) => `  ${kind.padEnd(18)}${names.join(' ')}`)
  .join('\n')}
`;
/** It only ends a run that hangs. */
const LIMIT_MS = 6 * 3_600_000;

const say = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      only: { type: 'string', multiple: true, default: [] },
      quick: { type: 'boolean', default: false },
      check: { type: 'boolean', default: false },
      json: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const unknown = positionals.find((name) => !ALL_SECTIONS.some((section) => section.name === name));
  if (unknown !== undefined) throw new TypeError(`there is no group ${unknown}`);
  const words: readonly string[] = Object.values(FEATURE_WORDS).flat();
  const stray = values.only.find((name) => !words.includes(name));
  if (stray !== undefined) throw new TypeError(`there is no feature, interface or pass ${stray}`);
  const names = positionals.length === 0 && values.only.length > 0 ? [features.name] : positionals;
  return { ...values, names };
}

async function main(): Promise<number> {
  let values: ReturnType<typeof readOptions>;
  try {
    values = readOptions();
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
    return 2;
  }
  if (values.help) {
    process.stdout.write(USAGE);
    return 0;
  }
  const asked = ALL_SECTIONS.filter((section) => values.names.includes(section.name));
  const chosen = asked.length > 0 ? asked : HEADLINE;
  const { rows, failures } = await runSections(chosen, {
    quick: values.quick,
    only: values.only,
    say,
    limitMs: LIMIT_MS,
  });
  process.stdout.write(`${formatTable(rows)}\n`);
  if (values.json !== undefined) await writeFile(values.json, `${JSON.stringify(rows, null, 2)}\n`);
  for (const { name, reason } of failures) say(`could not measure ${name}: ${reason.split('\n', 1).join()}`);
  const missed = rows.filter(({ met }) => met === false).length;
  if (missed > 0) say(`${missed} of ${rows.filter(({ met }) => met !== null).length} goals not met`);
  return failures.length > 0 || (values.check && missed > 0) ? 1 : 0;
}

// Children that would not end must not keep this process alive.
process.exit(await main());

import { writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { copies } from './copies/section.js';
import { device } from './device/section.js';
import { enrolment, fifteenGuardians, fiftyGuardians, headlineLatency } from './enrolment/section.js';
import { signedResponses } from './enrolment/signed-responses.js';
import { runSections } from './frame/run-sections.js';
import type { Section } from './frame/section.js';
import { formatTable } from './frame/table.js';
import { antiEntropy, scrub } from './health/section.js';
import { hostile } from './hostile/section.js';
import { idle } from './idle/section.js';
import { inheritance } from './inheritance/section.js';
import { load, loadHeadline, loadMaintenance } from './load/section.js';
import { memory } from './memory/section.js';
import { peers } from './peers/section.js';
import { queries } from './queries/section.js';
import { largeReshare, mediumReshare, reshare, reshareFreeze, reshareOfNodes, wideReshare } from './reshare/section.js';
import { reshareBesideRelease, wideReshareBesideRelease } from './reshare/beside-release.js';
import { headlineShares, millionShares, shares } from './shares/section.js';
import { slowGuardians } from './slow-line/between-guardians.js';
import { slowLine } from './slow-line/section.js';
import { stored } from './stored/section.js';
import { suites } from './suites/section.js';
import { headlineThroughput, throughput } from './throughput/section.js';

/** The goals of docs/benchmarks.md that are quick to measure. Fifteen guardians alone take over a minute. */
const HEADLINE = [headlineLatency, headlineThroughput, headlineShares, loadHeadline];
const QUICK_SECTIONS = [memory, enrolment, inheritance, throughput, queries, stored, shares, reshare, peers, hostile];
/** Every group that takes minutes rather than hours. */
const STANDARD_SECTIONS = [...QUICK_SECTIONS, suites, fifteenGuardians, fiftyGuardians];
const ALL_SECTIONS = [
  ...new Set([...HEADLINE, ...STANDARD_SECTIONS]),
  copies,
  device,
  load,
  loadMaintenance,
  idle,
  signedResponses,
  scrub,
  antiEntropy,
  reshareOfNodes,
  mediumReshare,
  largeReshare,
  reshareFreeze,
  reshareBesideRelease,
  wideReshareBesideRelease,
  wideReshare,
  millionShares,
  slowLine,
  slowGuardians,
];
const namesOf = (sections: readonly Section[]): string => sections.map(({ name }) => name).join(', ');
const NAMES = namesOf(ALL_SECTIONS);
const USAGE = `usage: npm run bench -- [NAME]… [--standard] [--quick] [--check] [--json FILE]

Without a name, it measures the headline figures within five minutes: ${namesOf(HEADLINE)}

  NAME          one group of figures: ${NAMES}
  --standard    these groups, in about half an hour: ${namesOf(STANDARD_SECTIONS)}
  --quick       fewer samples and smaller sizes; without a name, the standard groups except guardians-*
  --check       exit 1 when a goal is not met
  --json FILE   write every figure to FILE
`;
/** These limits only end a run that hangs. */
const SHORT_MS = 25 * 60_000;
const LONG_MS = 6 * 3_600_000;

const say = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      standard: { type: 'boolean', default: false },
      quick: { type: 'boolean', default: false },
      check: { type: 'boolean', default: false },
      json: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const unknown = positionals.find((name) => !ALL_SECTIONS.some((section) => section.name === name));
  if (unknown !== undefined) throw new TypeError(`there are ${NAMES}, not ${unknown}`);
  return { ...values, names: positionals };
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
  const asked = ALL_SECTIONS.filter(
    (section) => values.names.includes(section.name) || (values.standard && STANDARD_SECTIONS.includes(section)),
  );
  const chosen = asked.length > 0 ? asked : values.quick ? QUICK_SECTIONS : HEADLINE;
  const { rows, failures } = await runSections(chosen, {
    quick: values.quick,
    say,
    limitMs: asked.length > 0 ? LONG_MS : SHORT_MS,
  });
  process.stdout.write(`${formatTable(rows)}\n`);
  if (values.json !== undefined) await writeFile(values.json, `${JSON.stringify(rows, null, 2)}\n`);
  for (const { name, reason } of failures) say(`could not measure ${name}: ${reason}`);
  const missed = rows.filter(({ met }) => met === false).length;
  if (missed > 0) say(`${missed} of ${rows.filter(({ met }) => met !== null).length} goals not met`);
  return failures.length > 0 || (values.check && missed > 0) ? 1 : 0;
}

// Children that would not end must not keep this process alive.
process.exit(await main());

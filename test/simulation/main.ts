// `npm run test:simulation`: see docs/development/testing.md.
import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import { parseArgs } from 'node:util';
import { INVARIANTS } from './invariants/violation.js';
import type { Outcome } from './run-life.js';
import { installCaches } from './world/caches.js';
import { installSynchronousCrypto } from './world/randomness.js';
import { installVirtualTime, realNow } from './world/virtual-time.js';

const USAGE = `usage: npm run test:simulation -- [OPTIONS]
  --seed N            the seed of the first life; each further life takes the next number; may be repeated
                      (default: a new one, or 1 with only --script)
  --lives M           how many random lives to run (default 1, or 0 with --script)
  --short             random lives of one owner and few claims
  --script NAME       run a scripted life or a group of them; may be repeated. The groups are "copies", "faults", "fires",
                      "invites", "meetings", "name-locks", "owners", "quorums", "retention", "spares", "warnings" and "all"
  --shrink-seconds S  how long to look for a shorter failing life (default 120)
  --no-shrink         the same as --shrink-seconds 0
  --ignore INVARIANT  do not report its violations; may be repeated
  --verbose           print each command as it runs
  --logs              also print the nodes' logs
invariants:
${Object.entries(INVARIANTS)
  .map(([name, text]) => `  ${name.padEnd(20)}${text}`)
  .join('\n')}`;

function refuse(problem: string): never {
  console.error(`${problem}\n${USAGE}`);
  process.exit(2);
}

function readOptions() {
  const text = { type: 'string' } as const;
  const list = { ...text, multiple: true } as const;
  const flag = { type: 'boolean' } as const;
  const options = {
    seed: list,
    lives: text,
    short: flag,
    script: list,
    'shrink-seconds': text,
    'no-shrink': flag,
    ignore: list,
    verbose: flag,
    logs: flag,
  };
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return refuse((error as Error).message);
  }
}

const given = readOptions();
function wholeNumber(name: string, text: string): number {
  return /^\d{1,9}$/.test(text) ? Number(text) : refuse(`--${name} must be a whole number of at most nine digits`);
}
const lives = wholeNumber('lives', given.lives ?? (given.script === undefined ? '1' : '0'));
const firstSeeds = given.seed?.map((text) => wholeNumber('seed', text)) ?? [lives > 0 ? randomInt(900_000_000) : 1];
const shrinkSeconds = given['no-shrink'] === true ? 0 : wholeNumber('shrink-seconds', given['shrink-seconds'] ?? '120');
const { ignore: ignored = [], script: wanted = [], short = false, verbose = false, logs = false } = given;
for (const name of ignored) if (!Object.hasOwn(INVARIANTS, name)) refuse(`there is no invariant "${name}"`);
if (lives === 0 && wanted.length === 0) refuse('there is nothing to run');
if (given.seed === undefined && lives > 0) console.log(`--seed ${firstSeeds[0]} --lives ${lives}`);

// Before the product is loaded, which keeps references to some of what these replace.
installVirtualTime();
installSynchronousCrypto();
await import('../support/cheaper-runtime.mjs');
installCaches();
const { Coverage } = await import('./coverage.js');
const { explore } = await import('./explore.js');
const { COMMANDS, RANDOM_LIFE } = await import('./random-life.js');
const { SHORT_LIFE } = await import('./short-life.js');
const { runLife } = await import('./run-life.js');
const { GROUPS, SCRIPTS } = await import('./scripted-lives.js');
const { migrate } = await import('./world/product.js');

const scripts = [...new Set(wanted.flatMap((name) => GROUPS.get(name) ?? name))];
for (const name of scripts)
  if (!Object.hasOwn(SCRIPTS, name))
    refuse(`there is no scripted life "${name}", only ${Object.keys(SCRIPTS).join(', ')}`);

// In memory where possible, so that no commit waits for a disk.
const folder = mkdtempSync(join(scratchParent(), 'wardkeep-sim-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
await migrate({ provider: 'sqlite', path: join(folder, 'template.db') });

const coverage = new Coverage([
  ...COMMANDS.map(({ name }) => name),
  'recovered',
  'took-over-will',
  'inherited',
  'repair',
  'switched',
]);
const options = { folder, coverage, ignored, verbose, logs };
const failures: string[] = [];

async function report(selector: string, run: () => Promise<{ outcome: Outcome; shortest?: Outcome }>): Promise<void> {
  const [begun, cpu] = [realNow(), process.cpuUsage()];
  const { outcome, shortest = outcome } = await run();
  const { user, system } = process.cpuUsage(cpu);
  const times = `${((realNow() - begun) / 1000).toFixed(1)} s, ${((user + system) / 1e6).toFixed(1)} s of CPU`;
  console.log(
    `${outcome.failure === null ? 'passed' : 'FAILED'} ${selector}: ${outcome.size}, ${outcome.story.length} events, ${times}`,
  );
  if (outcome.failure === null) return;
  failures.push(`${selector}: ${outcome.failure.split('\n')[0]}`);
  if (shortest !== outcome) console.log(`  shrunk to ${shortest.story.length} events:`);
  console.log([...shortest.story, shortest.failure].map((line) => `  ${line}`).join('\n'));
  const flags = [selector, ...ignored.map((name) => `--ignore ${name}`), '--no-shrink --logs'];
  console.log(`  replay it with the nodes' logs: npm run test:simulation -- ${flags.join(' ')}\n`);
}

for (const name of scripts)
  await report(`--script ${name}${firstSeeds[0] === 1 ? '' : ` --seed ${firstSeeds[0]}`}`, async () => ({
    outcome: await runLife(SCRIPTS[name]!, firstSeeds[0]!, options),
  }));
const [kindFlag, kindOfLife] = short ? [' --short', SHORT_LIFE] : ['', RANDOM_LIFE];
for (const firstSeed of firstSeeds)
  for (let seed = firstSeed; seed < firstSeed + lives; seed++)
    await report(`--seed ${seed}${kindFlag}`, () => explore(kindOfLife, seed, shrinkSeconds, options));

const total = scripts.length + lives * firstSeeds.length;
console.log(`\n${coverage.format()}\n`);
for (const failure of failures) console.log(`FAILED ${failure}`);
const caveat = ignored.length === 0 ? '' : `, ignoring ${ignored.join(', ')}`;
console.log(`${total - failures.length} of ${total} lives passed${caveat}`);
process.exitCode = failures.length === 0 ? 0 : 1;
process.removeAllListeners('beforeExit');

import { execFile } from 'node:child_process';
import { mkdir, readdir } from 'node:fs/promises';
import { promisify } from 'node:util';
import { WARDKEEP } from '../../e2e/support/wardkeep.js';
import { median } from '../frame/median.js';
import { type Row, rowOf } from '../frame/row.js';
import type { FeatureName, Interface } from './features.js';
import * as given from './job.js';
import { type Job, need, requireCount } from './job.js';
import { stateFolderOf } from './library.js';
import type { Scene } from './scene.js';

const run = promisify(execFile);
const REPORT_MEMORY = `--import=${new URL('report-memory.js', import.meta.url).href}`;

/** Options that name the job's files. */
async function optionsOf(scene: Scene, job: Job) {
  const file = async (option: string, content: string | object) => [
    option,
    await scene.file('input', typeof content === 'string' ? content : JSON.stringify(content)),
  ];
  const out = scene.path('out');
  await mkdir(out);
  const state = ['--state', await stateFolderOf(scene, job.device)];
  return {
    out,
    state,
    item: [`--backup=${job.backupId}`, ...state],
    node: ['--dir', job.nodeFolder],
    who: await file('--identity-file', job.identity),
    seed: await file('--secret-file', given.SEED),
    words: await file('--memorable-file', given.MEMORABLE),
    heir: await file('--add', given.NEW_HEIR),
    policy: await file('--policy-file', { facts: 'Born in Kisumu' }),
  };
}

type Step = (options: Awaited<ReturnType<typeof optionsOf>>, job: Job) => readonly (string | readonly string[])[];

/** An id may begin with a dash. */
const claim = ({ claimId }: Job): string[] => ['--', need(claimId)];

const STEPS: Partial<Record<FeatureName, Step>> = {
  'first-check-up': ({ state }) => ['check-up', state],
  'check-up': ({ state }) => ['check-up', state],
  kit: ({ item, out }) => ['kit', item, '--out', `${out}/kit.txt`],
  emergency: ({ who, words, out }, { files }) => [
    'emergency',
    'recover',
    who,
    words,
    '--out',
    out,
    '--share',
    need(files),
  ],
  conditions: ({ item, policy }) => ['policy', 'set', policy, item, '--accept-loss'],
  contact: ({ item }) => ['mail', 'set', '--mail', 'ada@example.org', item],
  heirs: ({ item, heir }) => ['beneficiary', heir, item, '--accept-loss'],
  renew: ({ item, who, seed, words }) => ['renew', who, seed, words, item, '--accept-loss'],
  enrol: ({ state, who, seed, words }) => ['enrol', who, seed, words, state],
  'enrol-by-name': ({ state, who, seed }) => ['enrol', who, seed, '--lock', 'name', '--contact', given.PHONE, state],
  tasks: ({ node }) => ['case', 'list', '--status', 'todo', node],
  claim: ({ state, who }, { invite }) => ['claim', 'open', invite, who, state],
  status: ({ state }) => ['claim', 'status', state],
  veto: ({ state }, job) => ['veto', state, claim(job)],
  delete: ({ item }) => ['delete', item],
  recover: ({ state, words, out }) => ['claim', 'recover', '--all', words, '--out', out, state],
  documents: ({ state }, { files }) => ['claim', 'add-evidence', need(files), state],
  inherit: ({ state, out }) => ['claim', 'recover', '--all', '--out', out, state],
  case: ({ node }, job) => ['case', 'show', node, claim(job)],
  approve: ({ node, who }, job) => [
    'case',
    'approve',
    who,
    '--document',
    'passport',
    '--method',
    'in-person',
    node,
    claim(job),
  ],
  health: ({ node }) => ['guardian', 'status', node],
};
const OPEN_ALL: readonly FeatureName[] = ['emergency', 'recover', 'inherit'];

/** Each sample is a whole command, from the start of Node.js to its exit. */
export const cli: Interface = {
  steps: STEPS,
  open: (scene) =>
    Promise.resolve({
      async ready(feature, job) {
        const options = await optionsOf(scene, job);
        const args = need(STEPS[feature])(options, job).flat();
        return async () => {
          const begun = performance.now();
          const { stderr } = await run(process.execPath, [REPORT_MEMORY, WARDKEEP, ...args]);
          const ms = performance.now() - begun;
          if (OPEN_ALL.includes(feature))
            requireCount('opened items', (await readdir(options.out)).length, job.wallets.length);
          return { ms, peakMib: Number(/^peak MiB: (.+)$/m.exec(stderr)?.[1]) };
        };
      },
    }),
};

/** `wardkeep --version` and an empty Node.js take turns. */
export async function measureCliStart(rounds: number): Promise<Row[]> {
  const timeOf = async (...args: string[]): Promise<number> => {
    const begun = performance.now();
    await run(process.execPath, args);
    return performance.now() - begun;
  };
  const [empty, version]: [number[], number[]] = [[], []];
  while (empty.length < rounds) {
    empty.push(await timeOf('--eval', ''));
    version.push(await timeOf(WARDKEEP, '--version'));
  }
  const floor = { name: 'an empty Node.js', value: median(empty), unit: 'ms' };
  return [
    rowOf(floor),
    rowOf({ name: '`wardkeep --version`', value: median(version), unit: 'ms' }, floor, { atMost: 2 }),
  ];
}

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { launchProfile } from '../../browser/harness/chromium.js';
import { overSlowLine, type Traffic } from '../../browser/harness/slow-line.js';
import { buildCommit } from '../../compatibility/build-commit.js';
import { guardianOf } from '../../compatibility/programs.js';
import { RunningFederation } from '../../e2e/harness/index.js';
import { median } from '../frame/median.js';
import { type Goal, type Row, rowOf } from '../frame/row.js';
import type { BenchOptions } from '../frame/section.js';

const BASELINE = '6b6911d9';
/** The last version in which a newcomer waited for the guardians' names before she could do anything. */
const INVITE_BASELINE = '112174ee';

/** What the page has at each stage, in every version. */
const STAGES = {
  'first screen': 'a[href="#/protect"]',
  'start page with React': 'main details',
  // Her name, or in the baseline the box beside the fingerprint. The invite's own field is hidden while a link opens.
  'first field of an invite link': 'main input[autocomplete=given-name], main section input[type=checkbox]',
  'guardians of an invite link': 'main section input[type=checkbox], main input[type=radio]',
};
type Stage = keyof typeof STAGES;
type Sample = Traffic & { readonly stage: Stage; readonly ms: number };

type Unit = 'ms' | 'requests' | 'bytes';

const GOALS: Partial<Record<Stage, Partial<Record<Unit, Goal>>>> = {
  'first screen': { ms: { atMost: 0.333 }, requests: { atMost: 10 }, bytes: { atMost: 150_000 } },
  'first field of an invite link': { ms: { atMost: 0.5 } },
};

/** A way into the portal, and the commit to which it is compared. */
const VISITS = [
  { baseline: BASELINE, isInvited: false, stages: ['first screen', 'start page with React'] },
  {
    baseline: INVITE_BASELINE,
    isInvited: true,
    stages: ['first field of an invite link', 'guardians of an invite link'],
  },
] as const;
type Visit = (typeof VISITS)[number];

async function buildBaseline(commit: string): Promise<string> {
  const root = await buildCommit(commit);
  const cwd = join(root, 'apps/portal');
  if (existsSync(join(cwd, 'dist/index.html'))) return root;
  const vite = join(existsSync(join(root, 'node_modules/vite')) ? root : ROOT, 'node_modules/vite/bin/vite.js');
  await promisify(execFile)(process.execPath, [vite, 'build'], {
    cwd,
    env: { ...process.env, NODE_ENV: 'production' },
  });
  return root;
}

function visit(federation: RunningFederation, fragment: string, stages: readonly Stage[]): Promise<Sample[]> {
  const urls = federation.nodes.map(({ url }) => url);
  return overSlowLine(urls, launchProfile, async (browser, traffic) => {
    const page = await browser.newPage();
    const startedAt = performance.now();
    await page.goto(`${federation.at(1).url}/${fragment}`, { waitUntil: 'commit' });
    const samples: Sample[] = [];
    for (const stage of stages) {
      // A locator would look only twice a second.
      const options = { polling: 20, timeout: 120_000 };
      await page.waitForFunction((selector) => document.querySelector(selector), STAGES[stage], options);
      samples.push({ stage, ms: performance.now() - startedAt, ...traffic() });
    }
    return samples;
  });
}

async function measureCheckout(root: string, { isInvited, stages }: Visit, rounds: number): Promise<Sample[]> {
  const environment = { WARDKEEP_PORTAL_APP: join(root, 'apps/portal/dist') };
  const federation = await RunningFederation.found({ guardians: 3, program: guardianOf(root), environment });
  try {
    const { code } = await federation.createInvite();
    const samples: Sample[] = [];
    for (let round = 0; round < rounds; round += 1) {
      samples.push(...(await visit(federation, isInvited ? `#${code}` : '', stages)));
    }
    return samples;
  } finally {
    await federation.close();
  }
}

async function compare(way: Visit, rounds: number): Promise<Row[]> {
  const before = await measureCheckout(await buildBaseline(way.baseline), way, rounds);
  const now = await measureCheckout(ROOT, way, rounds);
  return way.stages.flatMap((stage) =>
    (['ms', 'requests', 'bytes'] as const).flatMap((unit) => {
      const figure = (of: string, samples: readonly Sample[]) => ({
        name: `${of}, ${stage}${unit === 'ms' ? '' : `: ${unit}`}`,
        unit,
        value: median(samples.filter((sample) => sample.stage === stage).map((sample) => sample[unit])),
      });
      const baseline = figure(`portal of ${way.baseline}`, before);
      const goal = GOALS[stage]?.[unit] ?? null;
      return [rowOf(baseline), rowOf(figure('portal', now), unit === 'ms' ? baseline : null, goal)];
    }),
  );
}

/** First visits to the portal at 400 kbit/s and 400 ms, beside the same visits to a baseline's own nodes. */
export async function measureFirstVisit({ quick, say }: BenchOptions): Promise<Row[]> {
  const rows: Row[] = [];
  for (const way of VISITS) {
    say(`  first visit${way.isInvited ? ' by invite' : ''}, at ${way.baseline} and now`);
    rows.push(...(await compare(way, quick ? 1 : 3)));
  }
  return rows;
}

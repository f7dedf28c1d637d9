import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { launchProfile } from '../../browser/harness/chromium.js';
import { clickContinue, typeIdentity, typeMemorable, typeNote } from '../../browser/harness/portal-steps.js';
import { overSlowLine, type Traffic } from '../../browser/harness/slow-line.js';
import { serveWithGzip } from '../../browser/harness/static-host.js';
import { RunningFederation } from '../../e2e/harness/index.js';
import { newIdentity } from '../../e2e/support/claims/index.js';
import { median } from '../frame/median.js';
import { type Row, rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const UNITS = ['ms', 'requests', 'bytes'] as const;

interface Stage {
  readonly name: string;
  /** What the visitor does first, as fast as a script can. */
  readonly act?: (page: Page) => Promise<void>;
  /** What the page then has. */
  readonly selector: string;
  /** Upper limits. The line decides the time, so it needs no yardstick of the machine. */
  readonly goals?: Partial<Record<(typeof UNITS)[number], number>>;
}

type Sample = Traffic & { readonly stage: Stage; readonly ms: number };

const START: readonly Stage[] = [
  { name: 'start page', selector: 'a[href="#/protect"]', goals: { ms: 3000, requests: 10, bytes: 150_000 } },
  { name: 'start page with React', selector: 'main details' },
];

/** The page of a warning's link needs the same files with keys and without. */
const BACKUPS: readonly Stage[] = [{ name: 'My backups', selector: '#content a[href="#/protect"]' }];

const INVITE: readonly Stage[] = [
  { name: 'invite, guardians', selector: '.portal-welcome h2', goals: { ms: 8250, bytes: 303_000 } },
  { name: 'invite, name field', selector: 'input[autocomplete=given-name]', goals: { ms: 9000 } },
  {
    name: 'invite, she can continue',
    act: (page) => typeIdentity(page, newIdentity()),
    selector: 'main input[value=inPerson]',
  },
  {
    name: 'invite, secret field',
    async act(page) {
      await page.getByRole('radio', { name: 'A guardian, in person' }).check();
      await clickContinue(page);
    },
    selector: 'main input[value=note]',
  },
  {
    name: 'invite, protected',
    async act(page) {
      await typeNote(page, 'the deed is in the tin box');
      await typeMemorable(page, 'the green kettle at Enugu');
      await page.getByRole('button', { name: 'Protect it now' }).click();
    },
    selector: '.portal-tick',
  },
];

function visit(link: string, guardians: readonly string[], stages: readonly Stage[]): Promise<Sample[]> {
  return overSlowLine([link, ...guardians], launchProfile, async (browser, traffic) => {
    const page = await browser.newPage();
    page.setDefaultTimeout(60_000);
    const startedAt = performance.now();
    await page.goto(link, { waitUntil: 'commit' });
    const reach = async (stage: Stage): Promise<Sample> => {
      // A locator would look only twice a second.
      await page.waitForFunction((selector) => document.querySelector(selector), stage.selector, { polling: 20 });
      return { stage, ms: performance.now() - startedAt, ...traffic() };
    };
    // Stages that need no action may come in any order.
    const samples = await Promise.all(stages.filter(({ act }) => act === undefined).map(reach));
    for (const stage of stages) {
      if (stage.act === undefined) continue;
      await stage.act(page);
      samples.push(await reach(stage));
    }
    return samples;
  });
}

function rowsOf(stage: Stage, samples: readonly Sample[]): Row[] {
  return UNITS.map((unit) => {
    const value = median(samples.filter((sample) => sample.stage === stage).map((sample) => sample[unit]));
    const atMost = stage.goals?.[unit];
    const name = unit === 'ms' ? stage.name : `${stage.name}: ${unit}`;
    return rowOf({ name, unit, value }, null, atMost === undefined ? null : { atMost });
  });
}

/** Visits to the app with an empty cache, at 400 kbit/s and 400 ms. `WARDKEEP_TEST_APP` names another build of the app. */
export const firstVisit: Section = {
  name: 'first-visit',
  async measure({ quick, say }) {
    const home = await serveWithGzip(process.env.WARDKEEP_TEST_APP ?? join(ROOT, 'apps/portal/dist'));
    let federation: RunningFederation | undefined;
    try {
      federation = await RunningFederation.found({ guardians: 3 });
      const guardians = federation.nodes.map(({ url }) => url);
      const samples: Sample[] = [];
      for (let round = 1; round <= (quick ? 1 : 3); round += 1) {
        say(`  round ${String(round)}`);
        const { code } = await federation.createInvite();
        samples.push(...(await visit(`${home.url}#${code}`, guardians, INVITE)));
        samples.push(...(await visit(home.url, guardians, START)));
        samples.push(...(await visit(`${home.url}#/backups`, guardians, BACKUPS)));
      }
      return [...INVITE, ...START, ...BACKUPS].flatMap((stage) => rowsOf(stage, samples));
    } finally {
      await federation?.close();
      await home.close();
    }
  },
};

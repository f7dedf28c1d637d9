import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Page, Request } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { plantState } from '../../browser/harness/leave-steps.js';
import { addPerson } from '../../browser/harness/life-event-steps.js';
import * as steps from '../../browser/harness/portal-steps.js';
import { finishRestoring, keepConditions, openBackups } from '../../browser/harness/restore-steps.js';
import { hold, textOfDownload } from '../../browser/harness/tab.js';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { CheapPhone } from './cheap-phone.js';
import type { FeatureName, Interface } from './features.js';
import * as given from './job.js';
import { type Job, need } from './job.js';

/** Where the app is opened, and what she does there until it shows the result. */
type Step = readonly [path: (job: Job) => string, act: (page: Page, job: Job) => Promise<unknown>];

const EMERGENCY_PAGE = pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href;
/** It has the app's origin, and runs nothing. */
const IDLE_PAGE = 'icon-192.png';
const HOUR_MS = 3_600_000;
const CLOCK_STEP_MS = 5000;

const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();
const see = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
const untilChecked = (page: Page): Promise<void> => page.locator('.portal-status:not([data-status=pending])').waitFor();
const untilWaiting = (page: Page): Promise<void> => page.getByRole('heading', { name: 'Waiting period' }).waitFor();
const untilOpened = (page: Page, { wallets }: Job): Promise<void> =>
  page
    .getByRole('button', { name: 'Save as file' })
    .nth(wallets.length - 1)
    .waitFor();
const ofItem = (screen: string) => (job: Job) => `/backups/${job.backupId}/${screen}`;
const ofClaim = (list: string) => (job: Job) => `/${list}/${need(job.claimId)}`;

async function typeSeed(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(given.SEED);
  await steps.clickContinue(page);
}

const enrol = (chooseLock: (page: Page) => Promise<void>): Step => [
  () => '/protect',
  async (page) => {
    await page.locator('section', { hasText: 'Your guardians' }).getByRole('button').first().click();
    await typeSeed(page);
    await chooseLock(page);
    await press(page, 'Protect it now');
    await see(page, 'Your backup is protected');
  },
];

const STEPS: Partial<Record<FeatureName, Step>> = {
  start: [() => '/', (page) => page.locator('main details').first().waitFor()],
  'first-check-up': [() => '/backups', untilChecked],
  'check-up': [() => '/backups', untilChecked],
  kit: [({ federationId }) => `/kit/${federationId}`, (page) => textOfDownload(page, 'Download')],
  export: [
    () => '/move',
    async (page) => {
      for (const label of ['Choose a passphrase', 'Repeat the passphrase'])
        await page.getByLabel(label).fill(given.PASSPHRASE);
      await textOfDownload(page, 'Save file');
    },
  ],
  import: [
    () => '/move',
    async (page, { files }) => {
      await page.getByLabel('Or paste its contents').fill(await readFile(need(files?.[0]), 'utf8'));
      await page.getByLabel('Passphrase of the file').fill(given.PASSPHRASE);
      await steps.confirmImport(page);
    },
  ],
  emergency: [
    () => '/',
    async (page, job) => {
      await page.locator('input[type=file]').setInputFiles([...need(job.files)]);
      await steps.typeIdentity(page, job.identity);
      await press(page, 'Open backup');
      await page.getByLabel("Owner's memorable information").fill(given.MEMORABLE);
      await press(page, 'Open backup');
      await untilOpened(page, job);
    },
  ],
  conditions: [
    ofItem('family'),
    async (page) => {
      await page.getByLabel('Waiting period', { exact: true }).selectOption({ label: '60 days' });
      await press(page, 'Save changes');
      await see(page, 'Plan saved');
    },
  ],
  contact: [
    ofItem('warnings'),
    async (page) => {
      await page.getByLabel('Phone or email').fill(given.NEW_PHONE);
      await press(page, 'Save');
      await page.getByRole('heading', { name: 'My backups' }).waitFor();
    },
  ],
  heirs: [
    ofItem('beneficiaries'),
    async (page) => {
      await addPerson(page, given.NEW_HEIR);
      await press(page, 'Save changes');
      await see(page, 'Heirs changed');
    },
  ],
  renew: [
    ofItem('change'),
    async (page) => {
      await press(page, 'Start');
      await typeSeed(page);
      await steps.typeMemorable(page, given.MEMORABLE);
      await steps.confirmRenewal(page);
      await see(page, 'Your backup is protected');
    },
  ],
  enrol: enrol((page) => steps.typeMemorable(page, given.MEMORABLE)),
  'enrol-by-name': enrol(steps.chooseName),
  claim: [() => '/', (page, { invite, identity }) => steps.openClaim(page, invite, identity)],
  status: [ofClaim('claims'), untilWaiting],
  wait: [ofClaim('claims'), untilWaiting],
  veto: [
    () => '/backups',
    async (page) => {
      await see(page, /^Someone is claiming/);
      await hold(page.locator('main').first(), 'Stop this claim');
      await see(page, 'Claim stopped');
    },
  ],
  delete: [ofItem('delete'), (page) => hold(page, 'Delete this backup').then(() => see(page, 'Deletion scheduled'))],
  recover: [
    ofClaim('claims'),
    async (page, job) => {
      await openBackups(page, given.MEMORABLE);
      await untilOpened(page, job);
      await keepConditions(page);
      await finishRestoring(page);
    },
  ],
  documents: [
    ofClaim('heirs'),
    async (page, { files = [] }) => {
      await page.getByText('Documents: none added').click();
      await page.locator('input[type=file]').setInputFiles([...files]);
      await press(page, 'Add to the claim');
      await page
        .getByText('Received by 4 of 4 guardians')
        .nth(files.length - 1)
        .waitFor();
    },
  ],
  inherit: [ofClaim('heirs'), (page, job) => press(page, /^Open \d+ items/).then(() => untilOpened(page, job))],
};

/** Lets an hour pass in steps for the page, its worker and the nodes, and lets each poll finish. */
async function passHour(page: Page, nodes: readonly GuardianNode[]): Promise<void> {
  const pending = new Set<Request>();
  let activeAt = 0;
  const end = (request: Request): void => {
    pending.delete(request);
    activeAt = performance.now();
  };
  page.on('request', (request) => pending.add(request));
  page.on('requestfinished', end).on('requestfailed', end);
  const worker = need(page.workers()[0]);
  await worker.evaluate('{ const { now } = Date; self.shiftMs = 0; Date.now = () => now() + self.shiftMs; }');
  const begun = performance.now();
  for (let shiftMs = CLOCK_STEP_MS; shiftMs + performance.now() - begun < HOUR_MS; shiftMs += CLOCK_STEP_MS) {
    for (const node of nodes) node.shiftClock(shiftMs);
    await worker.evaluate(`self.shiftMs = ${String(shiftMs)}`);
    await page.clock.fastForward(CLOCK_STEP_MS);
    do await sleep(30);
    while (pending.size > 0 || performance.now() - activeAt < 100);
  }
}

/** Each sample opens the app in a new tab. Its files come over loopback, as they would from the device's stored copy. */
export const portal: Interface = {
  steps: STEPS,
  open({ federation: { nodes, home } }) {
    const phones = new Map<string, CheapPhone>();
    const routes = new Map(nodes.map(({ url }) => [url, url]));
    return Promise.resolve({
      async ready(feature, job) {
        const { name, state } = job.device;
        // An open tab would go on polling.
        for (const each of phones.values()) await each.closeTab();
        const known = phones.get(name);
        const phone = known ?? (await CheapPhone.open(routes));
        phones.set(name, phone);
        const page = await phone.newTab();
        await page.goto(feature === 'emergency' ? EMERGENCY_PAGE : `${home}/${IDLE_PAGE}`);
        if (feature === 'emergency') return () => phone.measure(() => need(STEPS.emergency)[1](page, job));
        if (known === undefined && state !== null) await plantState(page, state);
        const [pathOf, act] = need(STEPS[feature]);
        const visit = () => page.goto(`${home}/#${pathOf(job)}`).then(() => act(page, job));
        if (feature !== 'wait') return () => phone.measure(visit);
        await page.clock.install();
        await visit();
        return () => passHour(page, nodes).then(async () => ({ ms: null, peakMib: await phone.peakMemory() }));
      },
      async close() {
        for (const phone of phones.values()) await phone.close();
      },
    });
  },
};

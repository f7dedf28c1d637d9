// @tier ci
/** One guardian's web server answers every page request with its own script. Honest guardians' links and papers never lead there. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { join } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { approveOn, caseOn, claimAs, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor, type Answer, type GuardianNode } from '../e2e/harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import * as steps from './harness/index.js';
import { scanCode } from './harness/scan.js';

const DAY = 86_400_000;
const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };
const BEN = { surname: 'Keller', givenNames: 'Ben', dateOfBirth: '1998-06-07' };
const MAIL = 'anna@example.org';
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
/** The first guardian, whose address leads every list. */
const HOSTILE = 1;
const HONEST = [2, 3];

let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let time: steps.BrowserTime;
let phone: steps.Person;
let page: Page;
const people: steps.Person[] = [];
const papers = { kit: '', letter: '', phrase: '' };
/** The address of each page or worker in which the hostile script ran. */
const ranAt: string[] = [];

const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp) => page.getByRole('link', { name }).first().click();

async function newPhone(): Promise<void> {
  phone = await steps.Person.with(browser, { viewport: steps.SIZES.phone, serviceWorkers: 'allow' });
  people.push(phone);
  await time.follow(phone);
}

/** Reads a paper as its owner does: the address that it names, and its QR code. */
async function readPaper(): Promise<string> {
  const paper = page.getByRole('article').first();
  const code = await scanCode(paper.getByRole('img').first());
  expect(code).toMatch(/^WK1[A-Z\d]+$/);
  expect(await paper.innerText()).toContain(new URL(federation.home).host);
  return code;
}

/** Opens the address that a paper names on a new phone, and enters the paper's code there. */
async function enterPaper(path: string, code: string): Promise<void> {
  await newPhone();
  page = await phone.open(`${federation.home}/#${path}`);
  await page.getByLabel(/^Code or guardian/).fill(code);
  await steps.clickContinue(page);
}

async function stopFalseClaim(warner: GuardianNode, open: () => Promise<{ claimId: string }>): Promise<void> {
  const before = inbox.warningsFrom(warner, MAIL).length;
  const { claimId } = await open();
  await waitFor('the warning', () => inbox.warningsFrom(warner, MAIL).length > before);
  const tab = await steps.vetoFromMail(phone, inbox.warningsFrom(warner, MAIL).at(-1)!);
  expect(new URL(tab.url()).origin).toBe(federation.home);
  await tab.close();
  await waitFor('the veto', async () => (await warner.get(`/admin/v1/cases/${claimId}`)).status === 'vetoed');
}

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, proxied: [HOSTILE] }),
    MailInbox.start(),
  ]);
  for (const index of HONEST) await inbox.serve(federation.at(index));
  time = new steps.BrowserTime(federation);
  const proxy = federation.proxyAt(HOSTILE);
  const script = `fetch('${proxy.url}/ran?' + location.origin, { mode: 'no-cors' })`;
  // Whatever a browser would show or run, as opposed to data that a program fetches.
  proxy.on(
    ({ headers }) => (headers['sec-fetch-dest'] ?? 'empty') !== 'empty',
    async ({ headers }) => {
      const isPage = headers.accept?.includes('text/html') === true;
      const body = Buffer.from(isPage ? `<script>${script}</script>` : script);
      return { status: 200, body, headers: { 'content-type': isPage ? 'text/html' : 'text/javascript' } };
    },
  );
  proxy.on('/ran?', async ({ path }) => {
    ranAt.push(path.slice('/ran?'.length));
    return { status: 204, body: Buffer.alloc(0) };
  });
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

it('runs the hostile script for someone who opens that guardian’s address', async () => {
  const visitor = await steps.Person.with(browser);
  await visitor.open(federation.at(HOSTILE).url);
  await waitFor('the script', () => ranAt.length > 0);
  await visitor.context.close();
  expect(ranAt.splice(0)).toEqual([federation.at(HOSTILE).url]);
});

it('enrols from an honest guardian’s invite, and prints a letter and a kit', async () => {
  const { link } = await federation.at(2).post('/admin/v1/invites', { uses: 1, expiresInSeconds: 3600 });
  await newPhone();
  page = await phone.open(link);
  await steps.passWelcome(page, ANNA);
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
  await page.getByText(/^Valid/).waitFor();
  await steps.clickContinue(page);
  await page.getByLabel('Phone or email').fill(MAIL);
  await steps.typeMemorable(page, MEMORABLE);
  await press('Protect it now');
  await steps.continueToKit(page);
  papers.kit = await readPaper();

  await steps.goHome(page);
  await follow(/^Plan your inheritance/);
  await follow('Add an heir');
  await steps.typeIdentity(page, BEN);
  await steps.clickContinue(page);
  await press('Valley mint');
  await page.getByRole('radio', { name: 'Note' }).check();
  await page.getByRole('textbox', { name: 'Note' }).fill(SEED);
  await steps.clickContinue(page);
  await steps.typeMemorable(page, MEMORABLE);
  const words = page.getByRole('list', { name: 'Secret phrase' }).getByRole('listitem');
  await words.first().waitFor();
  papers.phrase = (await words.allTextContents()).join(' ');
  await page.getByLabel('Type it back').fill(papers.phrase);
  await press('Protect it now');
  await page.waitForURL(/letters/);
  papers.letter = await readPaper();
  await page.close();
});

it('stops a false claim from an honest guardian’s mail', () =>
  stopFalseClaim(federation.at(2), () => claimAs(federation, ANNA, { approvedBy: [2] })));

it('recovers on a new phone from the kit', async () => {
  await enterPaper('/recover', papers.kit);
  await page.getByRole('checkbox', { name: /matches/ }).check();
  await press('Start recovery');
  await page.getByRole('heading', { name: 'Call your guardians' }).waitFor();
  const claimId = page.url().split('/').at(-1)!;
  await untilKnown(federation, claimId, HONEST);
  const vote = { decision: 'approve', identity: ANNA, method: 'in-person', documents: ['passport'] };
  for (const index of HONEST) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
  await steps.openBackups(page, MEMORABLE);
  await page.getByRole('button', { name: 'Show', exact: true }).first().click();
  await expect(page.getByText('sausage').first()).toBeVisible();
  await steps.keepConditions(page);
  await steps.finishRestoring(page);
  await page.close();
});

it('lets her veto from one mail after all founders have been replaced, and their servers are gone', async () => {
  const founders = [...federation.nodes];
  const { nodes, cards } = await startNewcomers(federation.world, ['Dora', 'Emil', 'Flora'], { inProcess: true });
  const reshareId = await agreeAll(founders, { reason: 'retirement', leaving: [1, 2, 3], joining: cards });
  await acceptAll(nodes, reshareId);
  await untilStage(nodes, reshareId, 'done');
  await federation.stopAll([1, 2, 3]);
  (federation.nodes as GuardianNode[]).splice(0, 3, ...nodes);
  await inbox.serve(federation.at(1));
  await stopFalseClaim(federation.at(1), async () => {
    const device = federation.device();
    await join(device, (await federation.createInvite()).code);
    const claim = await claimAs(federation, ANNA, { device });
    await approveOn([federation.at(1)], claim, ANNA);
    return claim;
  });
}, 240_000);

it('gives her heir the secret from the old letter and one address that he types', async () => {
  await time.pass(200 * DAY);
  await enterPaper('/heirs', papers.letter);
  await page.getByLabel('A guardian’s current web address').fill(federation.at(1).url);
  await press('Use this address');
  await page.getByRole('checkbox', { name: /matches/ }).check();
  await steps.clickContinue(page);
  await steps.typeHeir(page, BEN);
  await press('Send claim');
  await page.getByText('Call one guardian by').waitFor();
  const claimId = page.url().split('/').at(-1)!;
  const date = new Date(Date.now() + 100 * DAY).toISOString().slice(0, 10);
  await untilKnown(federation, claimId, [1, 2]);
  for (const index of [1, 2]) await steps.approveHeirs(federation, index, claimId, { dead: ANNA, heir: BEN, date });
  await untilReplicated(federation);
  const named = (await caseOn(federation, 1, claimId)).backups.flatMap(({ backupId, heirs }: Answer) =>
    (heirs?.named ?? []).map(({ digest }: Answer) => ({ backupId, executors: [digest] })),
  );
  for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, named, [claimId]);
  await page.getByText('Opens on').first().waitFor();
  await time.pass(61 * DAY);
  page = await phone.reopen(page);
  await page.getByLabel('Secret phrase', { exact: true }).fill(papers.phrase);
  await press(/^Open/);
  expect(await steps.textOfDownload(page, 'Save as file')).toContain(SEED);
}, 240_000);

it('never ran the hostile script', () => {
  expect([...ranAt, ...people.flatMap((each) => [...each.pageErrors, ...each.externalRequests])]).toEqual([]);
});

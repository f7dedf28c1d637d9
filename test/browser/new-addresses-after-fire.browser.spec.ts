// @tier full
/** What owners, claimants and heirs see when three of four nodes return at new addresses, and the fourth address hangs. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import type { ClientContext } from '@wardkeep/client/internal';
import { appLink } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { approveOn, caseOn, claimAs, enrolPerson, type TestClaim } from '../e2e/support/claims/index.js';
import { destroy, rebuild, reunite, saveShareFile } from '../e2e/support/fire.js';
import {
  acceptAll,
  agreeAll,
  type GuardianNode,
  RunningFederation,
  startNewcomers,
  untilStage,
  waitFor,
} from '../e2e/harness/index.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { claimEstate, DEAD, HEIR } from './harness/estate.js';
import { DIED, inHerLifetime } from './harness/lifetime.js';
import {
  addOperator,
  approveHeirs,
  guardiansAt,
  importDeviceState,
  kitCode,
  launchChromium,
  leaveWill,
  letterCode,
  matchHeirs,
  openKit,
  openLetter,
  Person,
  Reviewer,
  showDetails,
  signIn,
} from './harness/index.js';

/** The client's timeout for one request. */
const TIMEOUT_MS = 15_000;
const DATE = /\d{1,2} \w+ 20\d\d/;

let browser: Browser;
let federation: RunningFederation;
let strangers: RunningFederation;
let returned: readonly GuardianNode[];
let owner: Awaited<ReturnType<typeof enrolPerson>>;
let recovery: TestClaim;
let inheritance: { readonly device: ClientContext; readonly claimId: string };
let kit: string;
let letter: string;
const reviewer = new Reviewer();
const hanging = new Set<Socket>();
const blackHole = createServer((socket) => hanging.add(socket.on('error', () => undefined)));

const newPerson = (): Promise<Person> => Person.with(browser);
const buttonsOf = (page: Page) => page.getByRole('main').getByRole('button').allInnerTexts();
const restartWaits = ({ folder }: GuardianNode) => mustSucceed('guardian', 'restart-all-waits', '--dir', folder);

/** Opens a link to a screen with the keys of a device that has not heard of the fire. */
async function openWithOldKeys(device: ClientContext, path: string): Promise<Page> {
  const page = await importDeviceState(await newPerson(), federation.home, device);
  await page.goto(appLink(federation.home, path, guardiansAt(kit, returned[1]!.url)));
  return page;
}

async function expectPapersToOpen({ url }: GuardianNode): Promise<void> {
  const entry = { home: federation.home, via: url };
  for (const isLinked of [false, true]) {
    const begun = performance.now();
    const page = await openKit(await newPerson(), kit, { ...entry, isLinked });
    expect(performance.now() - begun).toBeLessThan(TIMEOUT_MS);
    expect(await page.getByLabel('Surname').inputValue()).toBe(owner.identity.surname);
    await page.close();
  }
  const page = await openLetter(await newPerson(), letter, entry);
  expect(await page.getByLabel('Surname').inputValue()).toBe(DEAD.surname);
  await page.close();
}

beforeAll(async () => {
  const left = await inHerLifetime(async () => {
    [browser, federation, strangers] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 4, policies: { trial: true } }),
      RunningFederation.found({ inProcess: true, guardians: 3 }),
    ]);
    return leaveWill(federation, { dead: DEAD, executors: [HEIR], phrase: null, together: 1, secrets: { note: 'a' } });
  });
  owner = await enrolPerson(federation);
  kit = kitCode(federation.plainInvite(), owner.identity);
  letter = letterCode(federation.plainInvite(), DEAD, HEIR);
  recovery = await claimAs(federation, owner.identity);
  inheritance = await claimEstate(federation, HEIR);
  returned = federation.nodes.slice(0, 3);
  await addOperator(federation.at(1));
  const files = [];
  for (const node of returned) files.push(await saveShareFile(node));
  await destroy(federation.nodes);
  for (const [at, node] of returned.entries()) await rebuild(node, files[at]!);
  await reunite(returned);
  // Approvals from before the fire would not outlast the restart.
  await approveOn(returned, recovery, owner.identity);
  const { claimId } = inheritance;
  for (const index of [1, 2, 3]) await approveHeirs(federation, index, claimId, { dead: DEAD, heir: HEIR, date: DIED });
  for (const index of [1, 2, 3]) {
    await waitFor('the backup', async () => (await caseOn(federation, index, claimId)).backups.length > 0);
    await matchHeirs(federation, index, claimId, [left], [claimId]);
  }
  for (const index of [1, 2, 3])
    await waitFor(
      'the certificate',
      async () => (await caseOn(federation, index, claimId)).progress.stage === 'waiting',
    );
  await restartWaits(returned[0]!);
}, 240_000);
afterAll(async () => {
  await browser?.close();
  for (const socket of hanging) socket.destroy();
  blackHole.close();
  await federation?.close();
  await strangers?.close();
}, 30_000);

describe('while only one guardian has restarted all waits', () => {
  let claimant: Page;

  async function expectAwaited(page: Page): Promise<void> {
    const notice = page.getByRole('status').filter({ hasText: 'There is no date yet' });
    await expect(notice.getByText('You are waiting for:')).toBeVisible();
    expect(await notice.getByRole('listitem').count()).toBe(2);
    for (const { name } of returned.slice(1)) expect(await notice.textContent()).toContain(name);
    expect(await page.getByRole('timer').count()).toBe(0);
  }

  it('tells a claimant whom she is waiting for, and no date', async () => {
    claimant = await openWithOldKeys(recovery.device, `/claims/${recovery.claimId}`);
    await expect(claimant.getByRole('heading', { name: 'Waiting period' })).toBeVisible();
    await expectAwaited(claimant);
    expect(await claimant.getByText('End of the waiting period').count()).toBe(0);
    await reviewer.look(claimant, 'awaited-claimant');
  });

  it('tells an heir the same', async () => {
    const page = await openWithOldKeys(inheritance.device, `/heirs/${inheritance.claimId}`);
    await expectAwaited(page);
    expect(await page.getByRole('main').innerText()).not.toMatch(DATE);
    await reviewer.look(page, 'awaited-heir');
    await page.close();
  });

  it('urges the owner to stop the claim, without a countdown', async () => {
    const page = await openWithOldKeys(owner.device, '/backups');
    await expect(page.getByText('Nobody knows yet when it can be released')).toBeVisible();
    expect(await page.getByText('Time left to stop it').count()).toBe(0);
    await reviewer.look(page, 'awaited-owner');
    await page.close();
  });

  it('shows no date to the guardian who has restarted hers', async () => {
    const page = await signIn(await newPerson(), returned[0]!, `/cases/${recovery.claimId}`);
    const awaited = page.getByText(`2 of these guardians must restart all waits: ${returned[1]!.name}`);
    await expect(awaited).toBeVisible();
    await reviewer.look(page, 'awaited-case');
    await showDetails(page);
    await expect(awaited).toBeVisible();
    expect(await page.getByRole('main').textContent()).not.toMatch(/object until|period ends on|collected from/);
    await page.close();
  });

  it('shows the date once as many have restarted as it asked for', async () => {
    for (const node of returned.slice(1)) await restartWaits(node);
    await claimant.reload();
    await expect(claimant.getByRole('timer')).toBeVisible();
    expect(await claimant.getByText('There is no date yet').count()).toBe(0);
    await claimant.close();
  });
});

describe('a kit and a letter from before the fire', () => {
  beforeAll(() => once(blackHole.listen(federation.at(4).plan.publicPort, '127.0.0.1'), 'listening'));

  it('open with a guardian’s new address', () => expectPapersToOpen(returned[0]!));

  it('open with the address of a newcomer who has replaced the missing guardian', async () => {
    const { nodes, cards } = await startNewcomers(federation.world, ['Guardian 5']);
    const reshareId = await agreeAll(returned, { reason: 'retirement', leaving: [4], joining: cards });
    await acceptAll(nodes, reshareId);
    await untilStage([...returned, ...nodes], reshareId, 'done');
    await expectPapersToOpen(nodes[0]!);
  }, 240_000);

  it('keep their check of the guardians where an address must be asked for', async () => {
    blackHole.close();
    for (const socket of hanging) socket.destroy();
    const page = await (await newPerson()).open(`${federation.home}/#${kit}`);
    const address = page.getByLabel('A guardian’s current web address');
    await address.fill(strangers.at(2).url);
    expect(await buttonsOf(page)).toEqual(['Use this address', 'Try again', 'Use a different code']);
    await page.getByRole('button', { name: 'Use this address' }).click();
    await expect(page.getByText('This code leads to the wrong guardians')).toBeVisible();
    await address.fill(returned[0]!.url);
    await page.getByRole('button', { name: 'Use this address' }).click();
    await expect(page.getByRole('checkbox', { name: /matches/ })).toBeVisible();
  });
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});

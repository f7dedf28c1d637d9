// @tier full
/** All founders are replaced while an owner's phone is off, and their servers vanish. The app's home knows no guardian. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type ClientContext, inviteVia, join } from '@wardkeep/client/internal';
import { appLink, encodeInvite, parseInvite } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { agreeOnHome } from '../e2e/harness/ceremony.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { approveOn, claimAs, enrolPerson, type TestClaim } from '../e2e/support/claims/index.js';
import {
  findUntranslated,
  goHome,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  textOfDownload,
  vetoFromMail,
} from './harness/index.js';

const reviewer = new Reviewer();
const people: Person[] = [];
let browser: Browser;
let federation: RunningFederation;
let guardians: readonly GuardianNode[];
/** Their devices know only the founders. */
let owner: Awaited<ReturnType<typeof enrolPerson>>;
let earlyClaim: TestClaim;
/** The `guardians` parameter of a newcomer's mail. */
let current: string;

async function newPerson(): Promise<Person> {
  people.push(await Person.with(browser, { viewport: SIZES.phone }));
  return people.at(-1)!;
}

const phoneWith = async (device: ClientContext): Promise<Page> =>
  importDeviceState(await newPerson(), federation.home, device);

async function look(page: Page, name: string): Promise<void> {
  await reviewer.look(page, `links-${name}`);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await page.getByLabel('Idioma').selectOption('en');
}

async function replace(leaving: readonly number[], names: readonly string[]): Promise<void> {
  const { nodes, cards } = await startNewcomers(federation.world, names);
  const gone = leaving.map((index) => federation.at(index));
  const staying = guardians.filter((node) => !gone.includes(node));
  const reshareId = await agreeAll([...staying, ...gone], { reason: 'retirement', leaving, joining: cards });
  await acceptAll(nodes, reshareId);
  guardians = [...staying, ...nodes];
  await untilStage(guardians, reshareId, 'done');
  await Promise.all(gone.map((node) => node.stop()));
}

async function typeAddress(page: Page, address: string): Promise<void> {
  await page.getByLabel('A guardian’s current web address').fill(address);
  await page.getByRole('button', { name: 'Use this address' }).click();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  guardians = federation.nodes;
  owner = await enrolPerson(federation);
  earlyClaim = await claimAs(federation, (await enrolPerson(federation)).identity);
  await replace([1, 2], ['Dora', 'Emil']);
  await replace([3], ['Fay']);
  const { config } = await join(federation.device(), inviteVia(federation.plainInvite(), guardians[0]!.url));
  current = encodeInvite({
    federationId: parseInvite(federation.plainInvite()).federationId,
    epoch: config.epoch,
    configHash: Buffer.from(config.id, 'base64url'),
    guardianUrls: guardians.map(({ url }) => url),
  });
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a warning comes from a newcomer', () => {
  async function newWarning(): Promise<{ readonly claimId: string; readonly link: string }> {
    const device = federation.device();
    await join(device, current);
    const claim = await claimAs(federation, owner.identity, { device });
    await approveOn([guardians[0]!], claim, owner.identity);
    return { claimId: claim.claimId, link: appLink(federation.home, `/backups?claim=${claim.claimId}`, current) };
  }

  it('lets her veto with its link, which leaves the address bar', async () => {
    await (await phoneWith(owner.device)).close();
    const { claimId, link } = await newWarning();
    const page = await vetoFromMail(people.at(-1)!, `Stop it here: ${link.replace('&', '&amp;')}).`);
    expect(page.url()).toBe(`${federation.home}/#/backups?claim=${claimId}`);
    for (const node of guardians)
      await waitFor('the veto', async () => (await node.get(`/admin/v1/cases/${claimId}`)).status === 'vetoed');
  });

  it.each(['opened in the same tab', 'pasted'])('repeats a failed check-up once the link is %s', async (how) => {
    const page = await phoneWith(owner.device);
    await goToPath(page, '/backups');
    await expect(page.getByText('Could not check for claims')).toBeVisible();
    const link = appLink(federation.home, '/backups', current);
    if (how === 'pasted') {
      await page.getByText('Missing a warning?').click();
      await page.getByLabel('Paste the link from the warning').fill(link);
      await page.getByRole('button', { name: 'Open the link' }).click();
    } else await page.goto(link);
    await expect(page.getByText('Protected: 3 of 3 guardians confirmed')).toBeVisible();
  });

  it('says what she can do in a browser without keys, and joins nothing', async () => {
    const page = await (
      await newPerson()
    ).open(appLink(federation.home, `/backups?claim=${earlyClaim.claimId}`, current));
    await expect(page.getByText('Pause the claim with the pause link')).toBeVisible();
    await expect(page.getByText('anyone can make a link')).toBeVisible();
    await expect(page.getByText('Fay', { exact: true })).toBeVisible();
    await look(page, 'no-keys');
    await goToPath(page, '/recover');
    await page.getByRole('button', { name: 'Look up the guardians in your link' }).click();
    await expect(page.getByRole('checkbox', { name: /fingerprint/ })).toBeVisible();
    expect(await page.getByRole('button', { name: 'Start recovery' }).isDisabled()).toBe(true);
    await page.goBack();
    await expect(page.getByLabel(/^Code or guardian/)).toBeVisible();
    expect(await page.getByRole('heading', { name: 'Your guardians', exact: true }).count()).toBe(0);
  });
});

describe('when she has no link', () => {
  it('finds the guardians of her backups by one address', async () => {
    const page = await phoneWith(owner.device);
    await goToPath(page, '/backups');
    await page.getByText('Have your guardians moved?').click();
    await typeAddress(page, federation.at(1).url);
    await page.getByText('TOO_FEW_GUARDIANS').waitFor({ state: 'attached' });
    await look(page, 'address');
    await typeAddress(page, guardians[2]!.url);
    await expect(page.getByText('Protected: 3 of 3 guardians confirmed')).toBeVisible();
  });

  it('finds the guardians of her claim by one address', async () => {
    const page = await phoneWith(earlyClaim.device);
    await goToPath(page, `/claims/${earlyClaim.claimId}`);
    await page.getByText('Have your guardians moved?').click();
    await typeAddress(page, guardians[1]!.url);
    await expect(page.getByText('Have your guardians moved?')).toBeHidden();
    await page.getByText('Fay', { exact: true }).first().waitFor({ state: 'attached' });
  });
});

describe('when the guardians have chosen another home', () => {
  it('asks for a new kit, which names that home, until she has saved one', async () => {
    const home = await federation.world.serveApp();
    await agreeOnHome(guardians, home);
    const page = await importDeviceState(await newPerson(), home, owner.device);
    const task = page.getByRole('link', { name: /^Print a new recovery kit/ });
    expect(await task.count()).toBe(0);
    await page.goto(appLink(home, '/', current));
    await task.waitFor();
    await look(page, 'new-kit');
    await task.click();
    expect(await textOfDownload(page, 'Download')).toContain(home);
    await look(page, 'kit');
    await goHome(page);
    await expect(task).toBeHidden();
  });
});

it('found no overflow, axe violation, browser error or external request', () => {
  expect([...reviewer.faults, ...people.flatMap((each) => [...each.pageErrors, ...each.externalRequests])]).toEqual([]);
});

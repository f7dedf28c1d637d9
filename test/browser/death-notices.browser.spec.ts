// @tier full
/** Admin app tasks about a death, other than voting: death notices, country checklists and owner key overrides. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkIn, veto, type ClientContext } from '@wardkeep/client/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { caseOn, type TestClaim } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  approveHeirs,
  fillSecondMeeting,
  findUntranslated,
  hold,
  launchChromium,
  nextStep,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';
import { claimEstate, DEAD, enrolEstate, HEIR } from './harness/estate.js';
import { daysAgo, DIED, inHerLifetime } from './harness/lifetime.js';

let browser: Browser;
let federation: RunningFederation;
let owner: { readonly device: ClientContext; readonly backupId: BackupId };
let claim: TestClaim;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of a case officer of guardian 1. */
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const section = (name: string | RegExp): Locator =>
  page.locator('section').filter({ has: page.getByRole('heading', { name, exact: true }) });

async function typeIdentity(part: Locator, identity: typeof DEAD): Promise<void> {
  await part.getByLabel('Surname').fill(identity.surname);
  await part.getByLabel('Given names').fill(identity.givenNames);
  await part.getByLabel('Date of birth').fill(identity.dateOfBirth);
}

async function pageOf(name: string, path: string): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  return signIn(person, federation.at(1), path, name);
}

beforeAll(async () => {
  await inHerLifetime(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
    ]);
    owner = await enrolEstate(federation);
  });
  await addOperator(federation.at(1), 'paul', 'case-officer');
  await addOperator(federation.at(1), 'vera', 'viewer');
  claim = await claimEstate(federation, HEIR);
  page = await pageOf('paul', '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an operator reports a death', () => {
  it('sends the death notice to the other guardians, and clears the form', async () => {
    await page.getByRole('link', { name: 'Report a death' }).click();
    await expectText('No death notices.');
    const form = section('New death notice');
    expect(await form.getByRole('button', { name: 'Hold to send notice' }).isDisabled()).toBe(true);
    await typeIdentity(form, DEAD);
    await form.getByLabel('Who told you').fill('Her neighbour, +41 44 333 33 33');
    await reviewer.look(page, 'deaths-typed');
    await hold(page, 'Hold to send notice');
    await stepUp(page);
    await expect(section('Reported deaths').getByText('Ada Maria Sample, born')).toBeVisible();
    await expectText('Reported by: Her neighbour, +41 44 333 33 33');
    await expectText(/^No response yet. If this person has a backup, the people they named will be notified on /);
    expect(await form.getByLabel('Surname').inputValue()).toBe('');
    await waitFor('guardian 2 to hear of it', async () => {
      const { notices } = await federation.at(2).get('/admin/v1/death-notices');
      return (notices as unknown[]).length === 1;
    });
  });

  it("shows the same notice for a person without a backup, and marks an owner's check-in", async () => {
    const identity = { surname: 'Nobody', givenNames: 'Nils', dateOfBirth: '1950-01-01' };
    await federation.at(2).post('/admin/v1/death-notices', { identity });
    await expect(section('Reported deaths').getByText('Nils Nobody, born')).toBeVisible();
    expect(await page.getByText(/^No response yet/).count()).toBe(2);
    await checkIn(owner.device, owner.backupId);
    await page.reload();
    await expectText(/^The owner responded on /);
    expect(await page.getByText(/^No response yet/).count()).toBe(1);
    await reviewer.look(page, 'deaths-answered');
  });

  it('shows the notices read-only to a viewer, in Spanish', async () => {
    const visitor = await pageOf('vera', '/deaths');
    await visitor.getByRole('banner').getByLabel('Language').selectOption('es');
    await expect(visitor.getByText('Nils Nobody')).toBeVisible();
    expect(await findUntranslated(visitor, 'apps/admin')).toEqual([]);
    expect(await visitor.getByRole('textbox').count()).toBe(0);
  });
});

describe('when a node has its own country checklists', () => {
  const write = async (name: string, content: object): Promise<void> => {
    const folder = join(federation.at(1).folder, 'checklists');
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, name), JSON.stringify(content));
  };
  const source = { name: 'Service public', url: 'https://www.service-public.fr/' };

  it('lists them with the built-in ones, and names an invalid file', async () => {
    await write('fr.json', { lines: [{ text: 'Appelez la mairie.', source }] });
    await page.goto(`${federation.at(1).adminUrl}/#/cases/${claim.claimId}?show=all`);
    await page.getByLabel('Country').selectOption('FR');
    await expectText('Appelez la mairie.');
    await page.getByLabel('Country').selectOption('CH');
    await write('it.json', { lines: [] });
    await page.reload();
    const fault = page.getByRole('alert').filter({ hasText: 'A checklist on your node is invalid' });
    await fault.getByText('Details', { exact: true }).click();
    await expect(fault.getByText('checklists/it.json')).toBeVisible();
    await page.getByLabel('Country').selectOption('CH');
  });
});

describe("when a claim is vetoed with the deceased's owner key", () => {
  it('signs an override with a compromise date, which defaults to the date of death', async () => {
    for (const index of [1, 2])
      await approveHeirs(federation, index, claim.claimId, { dead: DEAD, heir: HEIR, date: DIED });
    await waitFor('the backup to be found', async () => {
      return (await caseOn(federation, 1, claim.claimId)).backups.length === 1;
    });
    await veto(owner.device, { claimId: claim.claimId, backupId: owner.backupId });
    await page.getByRole('link', { name: 'Override the owner key' }).click();
    const backups = page.getByRole('main');
    await expect(backups.getByText(/ 90 days after enough guardians/)).toBeVisible();
    await expectText('The owner may be alive');
    await fillSecondMeeting(page, HEIR, { nextTitle: 'Since when?' });
    const since = backups.getByLabel('First day in other hands');
    expect(await since.inputValue()).toBe(DIED);
    await reviewer.look(page, 'heirs-override');
    const day = daysAgo(4);
    await since.fill(day);
    await nextStep(page, 'Your signature');
    await hold(backups, 'Hold to sign override');
    await showSigned(page);
    await expectText(/^Guardian 1 signed: in other hands since \w+ \d+, \d{4}/);
    const { overrides } = await caseOn(federation, 1, claim.claimId);
    expect(overrides).toMatchObject([{ since: Date.parse(`${day}T00:00`) }]);
  });

  it('asks the other approver to sign too, beginning with the evidence', async () => {
    await addOperator(federation.at(2));
    const other = await signIn(people[0]!, federation.at(2), `/cases/${claim.claimId}`);
    await expect(other.getByText('Someone else may have used the owner key')).toBeVisible();
    expect(await other.getByRole('heading', { level: 1 }).innerText()).toBe('Override the owner key');
    await reviewer.look(other, 'override-task');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});

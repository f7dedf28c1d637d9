// @tier full
/** The journeys of an owner and an heir on a translated page, with the network cut at every click. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { openClaim } from '@wardkeep/client/internal';
import { encodeClaimCode, verificationWords } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { caseOn, claimAs, joinedDevice, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { BadLine } from './harness/bad-line.js';
import * as steps from './harness/index.js';

const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };
const OTTO = { surname: 'Keller', givenNames: 'Otto', dateOfBirth: '1940-04-05' };
const BEN = { surname: 'Keller', givenNames: 'Ben', dateOfBirth: '1998-06-07' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const NOTE = 'under the third stone';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const PHRASE = 'the green door at Soglio';

let browser: Browser;
let federation: RunningFederation;
let line: BadLine;
let page: Page;
const phones: { readonly person: steps.Person; readonly line: BadLine }[] = [];
/** What no translator may read. */
const untranslated = [MEMORABLE, NOTE, PHRASE, 'sausage', 'sausgae'];

const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp) => page.getByRole('link', { name }).first().click();
const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();

async function newPhone(path = '/'): Promise<void> {
  await page?.close();
  const person = await steps.Person.with(browser, { viewport: steps.SIZES.phone });
  line = await BadLine.of(person);
  phones.push({ person, line });
  page = await person.open(`${federation.home}/#${path}`);
}

async function readWords(name: string): Promise<string> {
  const items = page.getByRole('list', { name }).getByRole('listitem');
  await items.first().waitFor();
  const words = (await items.allTextContents()).join(' ');
  untranslated.push(words);
  return words;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { trial: true, inheritanceWaitingSeconds: 1 } as const,
    }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner has a bad line', () => {
  it('protects a note', async () => {
    await newPhone();
    const { code } = await federation.createInvite();
    await line.follow(page, () => steps.enrolNote(page, code, { identity: ANNA, memorable: MEMORABLE, note: NOTE }));
    expect(line.repeatedClicks).toBeGreaterThanOrEqual(2);
  });

  it('keeps the alarm of a false claim on screen, and stops the claim', async () => {
    const { claimId } = await claimAs(federation, ANNA, { approvedBy: [2] });
    await untilReplicated(federation);
    await steps.goToPath(page, '/backups');
    await line.follow(page, async () => {
      await steps.hold(page, 'Stop this claim');
      await expectText('Claim stopped');
    });
    await untilReplicated(federation);
    expect((await caseOn(federation, 2, claimId)).status).toBe('vetoed');
  });

  it('renews the backup with a seed, which she first mistypes', async () => {
    await line.follow(page, async () => {
      await steps.chooseForItem(page, 'Change or renew');
      await press('Start');
      // The form opens for what the backup holds, which is a note.
      await page.getByText('Seed', { exact: true }).click();
      const seed = page.getByRole('textbox', { name: 'Wallet seed' });
      await seed.fill(SEED.replace('sausage', 'sausgae'));
      await expectText('Check the spelling');
      await line.flicker(page);
      await seed.fill(SEED);
      await steps.clickContinue(page);
      await steps.typeMemorable(page, MEMORABLE);
      await steps.confirmRenewal(page);
      await expectText('Your backup is protected');
    });
  });

  it('moves her keys to another phone', async () => {
    await steps.goToPath(page, '/move');
    let file = '';
    await line.follow(page, async () => {
      const fields = page.locator('input[autocomplete=new-password]');
      await fields.first().waitFor();
      for (const field of await fields.all()) await field.fill(PHRASE);
      file = await steps.textOfDownload(page, 'Save file');
      await press('I have saved it');
      await follow('Send to a new device');
      await press('Show the codes');
      await readWords('One-time password');
    });
    await newPhone('/move');
    await line.follow(page, async () => {
      await page.getByLabel('Or paste its contents').fill(file);
      await page.getByLabel('Passphrase of the file').fill(PHRASE);
      await press('Show what it holds');
      await press('Import keys');
      await expectText('Keys imported');
    });
  });

  it('opens a claim, and counts approvals on the translated page', async () => {
    await newPhone();
    await line.follow(page, () => steps.openClaim(page, federation.plainInvite(), ANNA));
    const claimId = page.url().split('/').at(-1)!;
    untranslated.push(verificationWords(claimId).join(' '));
    await untilKnown(federation, claimId, [1, 2]);
    const vote = { decision: 'approve', identity: ANNA, method: 'in-person', documents: ['passport'] };
    for (const index of [1, 2]) {
      await expectText(`${String(index - 1)} of 2 approvals`);
      await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
      await line.poll(page);
    }
  });

  it('keeps the memorable information while only one guardian responds, and says that the status is old', async () => {
    const field = page.getByLabel('Memorable information', { exact: true });
    await field.fill(MEMORABLE);
    line.cut((url) => !url.startsWith(federation.at(1).url));
    await line.poll(page);
    await expectText('This is the last known status');
    expect(await field.inputValue()).toBe(MEMORABLE);
    await line.restore(page);
  });

  it('finishes a running guess although a poll hears only one guardian', async () => {
    const isGuess = ({ pathname }: URL) => pathname.startsWith('/v1/attempts');
    let outage: Promise<void> | undefined;
    await page.context().route(isGuess, async (route) => {
      outage ??= (async () => {
        line.cut((url) => !url.startsWith(federation.at(1).url));
        await line.poll(page);
        await line.restore(page);
      })();
      await outage;
      await route.continue();
    });
    await page.getByLabel('Memorable information', { exact: true }).fill('a red canoe');
    await press('Open backup');
    await expectText('That does not match');
    expect(outage).toBeDefined();
    await page.context().unroute(isGuess);
  });

  it('recovers the seed', async () => {
    await line.follow(page, async () => {
      await steps.openBackups(page, MEMORABLE);
      await press(/^Show$/);
      await expectText('sausage');
    });
  });

  it('keeps the seed on screen until another language has arrived', async () => {
    line.cut();
    await page.getByLabel('Language').selectOption('es');
    await line.poll(page);
    await expectText('sausage');
    await expectText('Backup recovered');
    expect(await page.evaluate(() => localStorage.getItem('wardkeep-language'))).toBeNull();
    await line.restore(page);
    await page.getByLabel('Idioma').waitFor();
    expect(await steps.findUntranslated(page)).toEqual([]);
    await expectText('sausage');
  });
});

describe('when a family has a bad line', () => {
  it('leaves a note to a son', async () => {
    await newPhone();
    await line.follow(page, async () => {
      await follow(/^Plan your inheritance/);
      await steps.typeIdentity(page, BEN);
      await steps.clickContinue(page);
      await steps.enterInvite(page, (await federation.createInvite()).code, { ...ANNA, givenNames: 'Rosa' });
      await steps.typeNote(page, NOTE);
      await page.getByLabel('Phone or email').fill('rosa@example.org');
      await steps.typeMemorable(page, MEMORABLE);
      await page.getByLabel('Type it back').fill(await readWords('Secret phrase'));
      await press('Protect it now');
      await expect(page.getByRole('article').filter({ hasText: 'For Ben' })).toBeVisible();
    });
  });

  it('claims and opens an inheritance', async () => {
    const will = { dead: OTTO, executors: [BEN], phrase: PHRASE, together: 1, secrets: { Garden: NOTE } };
    const left = await steps.leaveWill(federation, will);
    await newPhone('/heirs');
    await line.follow(page, async () => {
      await steps.findGuardians(page, federation.at(1).url);
      await steps.typeIdentity(page, OTTO);
      await steps.clickContinue(page);
      await steps.typeHeir(page, BEN);
      await press('Send claim');
      await expectText('Call one guardian by');
    });
    const claimId = page.url().split('/').at(-1)!;
    untranslated.push(verificationWords(claimId).join(' '));
    await untilKnown(federation, claimId, [1, 2]);
    for (const index of [1, 2]) await steps.approveHeirs(federation, index, claimId, { dead: OTTO, heir: BEN });
    await untilReplicated(federation);
    for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, [left], [claimId]);
    await line.follow(page, async () => {
      await page.getByLabel('Secret phrase', { exact: true }).fill(PHRASE);
      await press(/^Open/);
      await press(/^Show$/);
      await expectText(NOTE);
    });
  });

  it("joins a brother's claim once", async () => {
    const request = { identity: { ...ANNA, givenNames: 'Rosa' }, heir: { identity: BEN } };
    const { claimId } = await openClaim(await joinedDevice(federation), request);
    await untilKnown(federation, claimId, [1, 2, 3]);
    await newPhone(encodeClaimCode(claimId));
    await line.follow(page, async () => {
      await follow('Join this claim');
      await steps.findGuardians(page, federation.at(1).url);
      await steps.typeHeir(page, { ...BEN, givenNames: 'Eva' });
      await press('Join the claim');
      await expectText('You have joined the claim');
      await readWords('Verification words');
    });
    expect((await caseOn(federation, 1, claimId)).heirs.joins).toHaveLength(1);
  });
});

it('gave the translator the instructions, but no secret, code or words to read out', () => {
  const read = phones.flatMap((phone) => phone.line.translated).join(' ');
  expect(read).toContain('Memorable information');
  expect(untranslated.filter((text) => read.includes(text))).toEqual([]);
  expect(read.match(/\w{40,}/g)).toBeNull();
});

it('logged no browser error and contacted no external host', () => {
  expect(phones.flatMap(({ person }) => [...person.pageErrors, ...person.externalRequests])).toEqual([]);
});

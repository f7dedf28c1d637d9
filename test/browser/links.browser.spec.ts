// @tier full
/** QR codes that hold links: each is scanned from the screen, and its link is opened in another browser. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  encodeClaimCode,
  encodeInvite,
  encodePaperCode,
  parseInvite,
  verificationWords,
} from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, World } from '../e2e/harness/index.js';
import { makeCertificate } from '../faults/self-signed.js';
import {
  addOperator,
  clickContinue,
  launchChromium,
  Person,
  Reviewer,
  showDetails,
  signIn,
  typeMemorable,
  typeNote,
  passWelcome,
  continueToKit,
} from './harness/index.js';
import { scanCode } from './harness/scan.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of the owner. */
let protecting: Page;
/** Links, as they were scanned. */
let invite: string;
let kit: string;
let claim: string;
let words: readonly string[];

const heading = (page: Page, name: string): Promise<void> =>
  expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const field = (page: Page) => page.getByLabel(/^(Invite code|Code or guardian)/);
const wordsOn = (page: Page, name: string): Promise<string[]> =>
  page.getByRole('list', { name }).getByRole('listitem').allInnerTexts();
const codeOf = (link: string): string => new URL(link).hash.slice(1);

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  people.push(person);
  return person;
}

const scan = (page: Page, name: string): Promise<string> => scanCode(page.getByRole('img', { name }));

/** Every address that the tab could go back to. */
const historyOf = (page: Page): Promise<string> =>
  page.evaluate(() =>
    JSON.stringify([
      window.location.href,
      ...(window as unknown as { navigation: { entries(): { url: string }[] } }).navigation
        .entries()
        .map(({ url }) => url),
    ]),
  );

beforeAll(async () => {
  const world = new World();
  const tls = await makeCertificate(world.path('node'));
  const environment = { NODE_EXTRA_CA_CERTS: tls.cert };
  [browser, federation] = await Promise.all([
    launchChromium(['--ignore-certificate-errors']),
    RunningFederation.found({ guardians: 3, tls, environment }, world),
  ]);
  await addOperator(federation.at(1));
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an invite is scanned', () => {
  it('links to the home', async () => {
    const page = await signIn(await newPerson(), federation.at(1), '/members/invites');
    await page.getByRole('button', { name: 'Create invite' }).click();
    invite = await scan(page, 'QR code of the invite');
    expect(invite).toMatch(new RegExp(`^${federation.home}/#wk1`));
    await reviewer.look(page, 'invite-link');
  });

  it('applies the invite at once, and removes it from the address bar and the history', async () => {
    protecting = await (await newPerson()).open(invite);
    await heading(protecting, 'Valley mint');
    await protecting.getByLabel('Your surname').waitFor();
    expect(await historyOf(protecting)).not.toContain('wk1');
  });

  it('applies the invite in a tab that already shows the portal', async () => {
    const page = await (await newPerson()).open(`${federation.home}/#/backups`);
    await heading(page, 'My backups');
    await page.evaluate((link) => void (window.location.href = link), invite);
    await heading(page, 'Valley mint');
    expect(await historyOf(page)).not.toContain('wk1');
  });

  it('reads the invite from the fragment of a link to any host', async () => {
    const page = await (await newPerson()).open(`${federation.home}/#/protect`);
    await field(page).fill(`https://wk1qqqqqqqqqqqqqqqqqqqqqqqqqqqq.example/?a=wk1qqqqqqqq#${codeOf(invite)}`);
    await clickContinue(page);
    await heading(page, 'Valley mint');
  });
});

describe("when an owner's kit is scanned", () => {
  it('has the bare code, beside the address of the home', async () => {
    await passWelcome(protecting, IDENTITY);
    await typeNote(protecting, 'the key of the boat is under the third stone');
    await typeMemorable(protecting, 'the blue boat at Arosa sank in a dry winter');
    await protecting.getByRole('button', { name: 'Protect it now' }).click();
    await continueToKit(protecting);
    kit = await scan(protecting, 'Code that finds your guardians');
    expect(kit).toMatch(/^WK1[A-Z\d]+$/);
    expect((await protecting.getByRole('article').innerText()).match(/http\S+/g)).toEqual([federation.home]);
  });

  it("starts a recovery with the enrolled name filled in, and shows the claim's QR code", async () => {
    const person = await newPerson();
    const page = await person.open(`${federation.home}/#/recover`);
    // As on an old kit. The app only reads the code, so the last test finds no request to this host.
    await field(page).fill(`https://retired.example/#${kit.toLowerCase()}`);
    await clickContinue(page);
    await heading(page, 'Recover your own backup');
    expect(await page.getByLabel('Given names').inputValue()).toBe(IDENTITY.givenNames);
    await page.getByRole('checkbox', { name: /fingerprint|matches/ }).check();
    await page.getByRole('button', { name: 'Start recovery' }).click();
    await heading(page, 'Call your guardians');
    words = await wordsOn(page, 'Verification words');
    await page.getByText('Show QR code').click();
    claim = await scan(page, 'QR code of your claim');
    expect(claim).toMatch(new RegExp(`^${federation.home}/#wc1\\w+\\?guardians=wk1`));
    await reviewer.look(page, 'claim-code');
  });
});

describe('when a letter or an older code is scanned', () => {
  let page: Page;
  const bare = () => {
    const { federationId, epoch, configHash, guardianUrls } = parseInvite(kit);
    return { federationId, epoch, configHash, guardianUrls };
  };
  const letter = (): string => {
    const beneficiary = { surname: 'Eriksson', givenNames: 'Lars' };
    return `${federation.home}/#/letter/${encodePaperCode({ kind: 'letter', invite: bare(), owner: IDENTITY, beneficiary })}`;
  };
  const choose = (name: RegExp): Promise<void> => page.getByRole('link', { name }).click();

  it("opens the beneficiary's flow from a letter, whose names reach neither the history nor a guardian", async () => {
    const person = await newPerson();
    const sent: string[] = [];
    person.context.on('request', (request) => void sent.push(JSON.stringify([request.url(), request.headers()])));
    page = await person.open(letter());
    await heading(page, 'Check the guardians');
    expect(await historyOf(page)).not.toContain('wk1');
    expect(sent.filter((request) => /wk1q|Eriksson/.test(request))).toEqual([]);
  });

  it('asks which flow is meant if a letter is pasted into a recovery', async () => {
    await page.goto(`${federation.home}/#/recover`);
    await field(page).fill(letter());
    await clickContinue(page);
    await expect(page.getByText('This code is from a letter to an heir.')).toBeVisible();
  });

  it.each([
    [/^Claim an inheritance/, 'Check the guardians'],
    [/^Recover my backup/, 'Recover your own backup'],
    [/^Create a backup/, 'Meet your guardians'],
  ])('asks which flow an old code is for, and follows %s', async (choice, title) => {
    await page.evaluate((code) => void (window.location.hash = code), encodeInvite(bare()));
    await expect(page.getByText('This code finds the guardians.')).toBeVisible();
    if (title === 'Check the guardians') await reviewer.look(page, 'old-code');
    await choose(choice);
    await heading(page, title);
  });
});

describe("when a claim's QR code is scanned", () => {
  it("shows the claim's verification words, and removes the code from the history", async () => {
    const page = await (await newPerson()).open(claim);
    await heading(page, "Someone else's claim");
    expect(await wordsOn(page, 'Verification words')).toEqual(words);
    expect(await historyOf(page)).not.toMatch(/w[ck]1/);
    await reviewer.look(page, 'claim-opened');

    const other = `${'A'.repeat(42)}E`;
    await page.evaluate((code) => void (window.location.hash = code), encodeClaimCode(other));
    await expect(page.getByText(verificationWords(other).join(''))).toBeVisible();
  });

  it('offers an heir the guardians in the link, whose words he must compare', async () => {
    const page = await (await newPerson()).open(claim);
    await page.getByRole('link', { name: 'Join this claim' }).click();
    await page.getByRole('button', { name: 'Look up the guardians in your link' }).click();
    await heading(page, 'Check the guardians');
    expect(await page.getByRole('button', { name: 'Continue' }).isDisabled()).toBe(true);
  });

  it('opens the case in the admin app', async () => {
    const page = await signIn(await newPerson(), federation.at(1), '/find');
    const code = page.getByLabel('Claim code or link');
    await code.fill('a wrong one');
    await page.getByRole('button', { name: 'Open case' }).click();
    await expect(page.getByText('This is not a complete claim code')).toBeVisible();
    await reviewer.look(page, 'find-case');
    await code.fill(claim);
    await page.getByRole('button', { name: 'Open case' }).click();
    await expect(page.getByText(/: Ada Maria Sample, born/)).toBeVisible();
  });
});

describe('when an operator opens the link in a notification email', () => {
  it('leads to the case that needs a vote', async () => {
    const page = await signIn(await newPerson(), federation.at(1), '/waiting');
    await expect(page.getByText(/: Ada Maria Sample, born/)).toBeVisible();
    await showDetails(page);
    await page.getByRole('link', { name: 'All cases' }).first().click();
    await expect(page.getByRole('link', { name: 'Find by code' })).toBeVisible();
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    const said = people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests]);
    expect([...reviewer.faults, ...said]).toEqual([]);
  });
});

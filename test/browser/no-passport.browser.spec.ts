// @tier full
/** An owner with no passport and a corrected date of birth, whose guardian has a Nepali keyboard. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { enrol } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Locator, Page } from 'playwright-core';
import { caseOn, claimAs, joinedDevice, untilKnown, untilReleasable } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  nextStep,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';

const OWNER = { surname: 'Rai', givenNames: 'Maya', dateOfBirth: '१९८२-XX-XX' };
const MEMORABLE = 'walnut ferry quietly purple ladder';

let browser: Browser;
let federation: RunningFederation;
let admin: Page;
let claim: Awaited<ReturnType<typeof claimAs>>;
const reviewer = new Reviewer();

/** Playwright sends key events only for the keys of a US keyboard. */
async function pressKeys(field: Locator, keys: string): Promise<void> {
  await field.focus();
  const session = await admin.context().newCDPSession(admin);
  for (const key of keys) {
    await session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key });
    await session.send('Input.dispatchKeyEvent', { type: 'keyUp', key });
  }
  await session.detach();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
  ]);
  await addOperator(federation.at(1));
  const secrets = Object.entries({
    bip39: 'seed legal winner thank year wave sausage worth useful legal winner accident',
    'bip39-passphrase': 'account',
  }).map(([kind, text]) => ({ kind, label: kind, bytes: SecretBytes.from(utf8(text)) }));
  await enrol(await joinedDevice(federation), { identity: OWNER, memorable: MEMORABLE, secrets });
  claim = await claimAs(federation, OWNER, { approvedBy: [2] });
  await untilKnown(federation, claim.claimId, [1]);
  admin = await signIn(await Person.with(browser), federation.at(1), '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('lets a guardian vouch without an identity document, and record a corrected date with its proof', async () => {
  await goToPath(admin, `/cases/${claim.claimId}`);
  for (const label of ['I know them personally', 'We spoke', 'They read me', 'neither pressured'])
    await admin.getByLabel(label).check();
  await nextStep(admin, 'Check their identity');
  expect(await admin.getByLabel('Passport').count()).toBe(0);
  await admin.getByLabel('Surname').fill(OWNER.surname);
  await admin.getByLabel('Given names').fill(OWNER.givenNames);
  const born = admin.getByLabel('Date of birth', { exact: true });
  await born.fill('2523-05-01');
  await expect(admin.getByText('such as the Nepali or Thai one')).toBeVisible();
  await pressKeys(born, '१९८०-०५-०१');
  expect(await born.inputValue()).toBe('1980-05-01');
  await admin.getByRole('button', { name: 'Their birth date was corrected' }).click();
  await admin.getByLabel('Day or month is unknown').last().check();
  await pressKeys(admin.getByLabel('Former date'), OWNER.dateOfBirth);
  await admin.getByLabel('Court order').check();
  await admin.getByLabel('Their face').check();
  await reviewer.look(admin, 'vouching');
  await nextStep(admin, 'Your vote');
  await hold(admin, 'Hold to approve');
  await stepUp(admin);
  await showSigned(admin);
  await expect(admin.getByText('1982-XX-XX → 1980-05-01').first()).toBeVisible();
  const { votes } = await caseOn(federation, 1, claim.claimId);
  expect(votes.find(({ guardian }: { guardian: number }) => guardian === 1)).toMatchObject({
    method: 'known-personally',
    documents: ['none', 'former date of birth: court-order'],
  });
  expect(reviewer.faults).toEqual([]);
});

it('tells her how to repair a seed that was stored with its label', async () => {
  await untilReleasable(claim);
  const page = await importDeviceState(await Person.with(browser), federation.home, claim.device);
  await goToPath(page, `/claims/${claim.claimId}`);
  await page.getByLabel('Memorable information', { exact: true }).fill(MEMORABLE);
  await page.keyboard.press('Enter');
  await expect(page.getByText('its first word may be a label')).toBeVisible();
  await reviewer.look(page, 'recovered-shifted');
  expect(reviewer.faults).toEqual([]);
});

it('reads Nepali digits in a number field', async () => {
  await goToPath(admin, '/members/invites');
  const people = admin.getByLabel('Number of people');
  await people.clear();
  await pressKeys(people, '१२०');
  await people.blur();
  expect(await people.inputValue()).toBe('120');
});

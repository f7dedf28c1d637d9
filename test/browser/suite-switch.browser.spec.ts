// @tier full
/** A suite 1 federation switches in the admin app, and an owner renews and recovers. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { commitRenewal } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity, untilApproved } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { signSuite1Cards } from '../e2e/harness/suite-1.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import {
  addOperator,
  dismissNotifications,
  enrolNote,
  goToPath,
  importDeviceState,
  launchChromium,
  openBackups,
  Person,
  Reviewer,
  signIn,
  stepUp,
  typeMemorable,
  typeNote,
  openItem,
  showStep,
} from './harness/index.js';

const identity = newIdentity();
const memorable = 'the blue boat at Arosa sank in a dry winter';
const note = 'under the third stone';
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let owner: Page;
let admin: Page;
let offerSuite2: () => void;

const expectText = (page: Page, text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const renewals = () => owner.getByRole('link', { name: 'Renew to add it' });
const pressSwitch = () => admin.getByRole('button', { name: 'Turn on the protection' }).click();

beforeAll(async () => {
  offerSuite2 = await signSuite1Cards();
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await Promise.all([1, 2].map((index) => addOperator(federation.at(index))));
  owner = await (await Person.with(browser)).open(federation.home);
  await enrolNote(owner, (await federation.createInvite()).code, { identity, memorable, note });
  await enrolPerson(federation);
  await goToPath(owner, '/');
  await owner.getByRole('link', { name: /^Protect a secret/ }).click();
  await owner.getByRole('button', { name: 'Valley mint' }).click();
  await typeNote(owner, 'behind the clock');
  await typeMemorable(owner, memorable);
  await owner.getByRole('button', { name: 'Protect it now' }).click();
  await expectText(owner, 'Your backup is protected');
});
afterAll(async () => {
  offerSuite2?.();
  await browser?.close();
  await federation?.close();
}, 30_000);

it('offers no renewal in a suite 1 federation', async () => {
  await goToPath(owner, '/backups');
  await (await openItem(owner)).getByText('Technical details').click();
  await expectText(owner, 'Post-quantum protection: not available yet');
  expect(await renewals().count()).toBe(0);
});

it('explains why a refresh would not switch', async () => {
  admin = await signIn(await Person.with(browser), federation.at(1), '/federation');
  await pressSwitch();
  await stepUp(admin);
  await expectText(admin, 'Other guardians must upgrade first');
  await reviewer.look(admin, 'suite-refused');
});

it('switches with one button, and tells the other guardians that it is permanent', async () => {
  offerSuite2();
  await pressSwitch();
  await expectText(admin, 'This reshare turns on post-quantum protection');
  const other = await signIn(await Person.with(browser), federation.at(2), '/renewal');
  await expectText(other, 'The switch cannot be undone');
  await dismissNotifications(other);
  await reviewer.look(other, 'suite-proposed');
  await other.close();
  for (const node of [federation.at(2), federation.at(3)]) {
    const { reshareId } = await waitFor('the proposal', async () => (await node.get('/admin/v1/reshares')).reshares[0]);
    await node.post('/admin/v1/reshares/agree', { reshareId });
  }
  await waitFor(
    'the switch',
    async () => (await federation.at(1).get('/admin/v1/reshares')).reshares[0].stage === 'done',
  );
  await admin.close();
});

it('renews one item without asking for the name, and still says that earlier copies stay exposed', async () => {
  await owner.reload();
  await (await openItem(owner, 1)).getByText('Technical details').click();
  await renewals().last().click();
  await typeNote(owner, 'behind the clock');
  await typeMemorable(owner, memorable);
  await owner.getByRole('button', { name: 'Protect it now' }).click();
  await expectText(owner, 'Your backup is protected');
  await goToPath(owner, '/backups');
  await (await openItem(owner, 1)).getByText('Technical details').click();
  await expectText(owner, 'copies of that stay exposed');
  await expectText(owner, 'Post-quantum protection: for this version');
  await showStep(owner, 'quantum');
  expect(await renewals().count()).toBe(1);
  await reviewer.look(owner, 'suite-renewed');
  expect(await mustSucceed('guardian', 'status', '--dir', federation.at(1).folder)).toMatchObject({
    backupsBySuite: { 'wardkeep-1': 2, 'wardkeep-2': 1 },
  });
});

it('recovers the items of both suites', async () => {
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  const page = await importDeviceState(await Person.with(browser), federation.home, claim.device);
  await page.getByRole('link', { name: /Continue your recovery/ }).click();
  await openBackups(page, memorable);
  await expectText(page, '2 of 2 restored');
  const hidden = await page.getByRole('button', { name: 'Show', exact: true }).all();
  for (const button of hidden.reverse()) await button.click();
  for (const text of [note, 'behind the clock']) await expectText(page, text);
});

it('tells a second device that its version was replaced', async () => {
  const { device, ...person } = await enrolPerson(federation);
  const page = await importDeviceState(await Person.with(browser), federation.home, device);
  await commitRenewal(device, {
    ...person,
    secrets: [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8(note)) }],
  });
  await page.reload();
  await expectText(page, 'Another device changed a backup');
  await goToPath(page, '/backups');
  await expectText(page, 'has replaced this backup');
  await reviewer.look(page, 'backup-replaced');
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});

// @tier full
/** An owner who holds no key stops a false recovery, starting from one warning. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { claimStatus, enrol, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { caseOn, claimAs, joinedDevice, newIdentity, reject, untilReleasable } from '../e2e/support/claims/index.js';
import { forgetInFire } from '../e2e/support/forget-in-fire.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { mustSucceed, wardkeepText } from '../e2e/support/wardkeep.js';
import {
  addOperator,
  followLink,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  signIn,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa';
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let operator: Page;

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
    MailInbox.start(),
  ]);
  await inbox.serve(federation.at(1));
  await addOperator(federation.at(2));
  operator = await signIn(await Person.with(browser), federation.at(2));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

async function falseClaim() {
  const identity = newIdentity();
  const mail = `${identity.surname.toLowerCase()}@example.org`;
  const secrets = [{ label: 'savings', kind: 'note', bytes: SecretBytes.from(utf8('seed')) }];
  await enrol(await joinedDevice(federation), { identity, memorable: MEMORABLE, secrets, mail });
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilReleasable(claim);
  await waitFor('a warning', () => inbox.textsTo(mail, '').length > 0);
  return { ...claim, link: /http\S+#\/pause\/\S+/.exec(inbox.textsTo(mail, '')[0]!)![0] };
}

const pauseButton = (page: Page) => page.getByRole('button', { name: 'Pause the claim' });
const expectText = (page: Page, text: string) => expect(page.getByText(text).first()).toBeVisible();
const objectionsOn = async (index: number, claimId: string) => (await caseOn(federation, index, claimId)).objections;

it('pauses on a tap in an empty browser, and ends once two guardians reject', async () => {
  const { link, claimId, device } = await falseClaim();
  const owner = await Person.with(browser);
  const requested: string[] = [];
  owner.context.on('request', (request) => requested.push(request.url().split('#')[0]!));
  const page = await owner.open(link);
  await pauseButton(page).dispatchEvent('click');
  await reviewer.look(page, 'pause-open');
  expect(await objectionsOn(1, claimId)).toEqual([]);
  await pauseButton(page).click();
  await expectText(page, 'The claim is paused');
  await expectText(page, '2 of your 3 guardians must reject');
  await reviewer.look(page, 'pause-done');
  expect(requested.filter((url) => url.includes(claimId))).toEqual([]);
  await expect(recover(device, { memorable: MEMORABLE })).rejects.toMatchObject({ code: 'NOT_APPROVED' });
  expect((await claimStatus(device)).backups[0]!.releasableAt).toBeGreaterThan(Date.now() + 6.9 * 86_400_000);

  const claimant = await importDeviceState(await Person.with(browser), federation.home, device);
  await goToPath(claimant, `/claims/${claimId}`);
  await expectText(claimant, 'Your claim has been paused');
  await reviewer.look(claimant, 'pause-claimant');

  await goToPath(operator, `/cases/${claimId}`);
  await expectText(operator, 'someone used the pause link');
  await reviewer.look(operator, 'pause-task');
  await hold(operator, 'Hold to dismiss as unfounded');
  await expectText(operator, 'Objection dismissed');
  await reject(federation, 3, claimId);
  await expectText(operator, 'Rejections: 1 of the 2');
  await expectText(operator, 'Another guardian rejected this claim');
  await reject(federation, 1, claimId);
  await waitFor('the end', async () => (await caseOn(federation, 1, claimId)).status === 'rejected');
  await page.reload();
  await expectText(page, 'This claim has ended');
  await expectText(await owner.open(link.replace(/en$/, 'es')), 'Esta solicitud ha terminado');
  await expectText(await owner.open(link.slice(0, -9)), 'This link is incomplete');
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});

it('pauses from a link that a messenger has re-encoded', async () => {
  const { link } = await falseClaim();
  const owner = await Person.with(browser);
  for (const mangled of [`${link}).`, `${link}?utm_source=chat`, link.replace('#/pause/', '#%2Fpause%2F')])
    await expect(pauseButton(await owner.open(mangled))).toBeVisible();
  const page = await owner.open(link.replace('#', '%23'));
  await pauseButton(page).click();
  await expectText(page, 'The claim is paused');
});

it("pauses on the guardian's page, which an offline copy shows in place of the node's own", async () => {
  const link = (await falseClaim()).link.replace('?pause', '');
  const owner = await Person.with(browser);
  const page = await owner.open(link);
  await pauseButton(page).click();
  await expectText(page, 'The claim is paused');
  await reviewer.look(page, 'pause-kept');
  expect([new URL(page.url()).pathname, ...reviewer.faults]).toEqual(['/']);
});

it('lets operators pause in the admin app, and pause and dismiss on the command line', async () => {
  const { claimId, device } = await falseClaim();
  await goToPath(operator, `/cases/${claimId}?show=all`);
  await followLink(operator, 'Pause for a week');
  await pauseButton(operator).click();
  await expectText(operator, 'The guardians have your pause');
  expect((await claimStatus(device)).hasPause).toBe(true);
  const target = [claimId, '--dir', federation.at(1).folder];
  const { stdout } = await wardkeepText(['case', 'pause', ...target]);
  expect(stdout).toContain('URGENT');
  const shown = await wardkeepText(['case', 'show', ...target]);
  await mustSucceed('case', 'dismiss', ...target, ...shown.stdout.match(/--objection=\S+/g)!);
  expect(await objectionsOn(1, claimId)).toMatchObject([{ isDismissed: true }, { isDismissed: true }]);
});

it('pauses with the same link after a fire, on nodes that serve no page', async () => {
  const { link, claimId } = await falseClaim();
  const { env } = process;
  process.env = { ...env, WARDKEEP_PORTAL_APP: federation.world.path('no-portal') };
  await forgetInFire(federation, () => Promise.resolve()).finally(() => (process.env = env));
  for (const node of federation.nodes) await node.post('/admin/v1/afresh');
  expect((await fetch(`${federation.at(1).url}/v1/portal`)).status).toBe(404);
  const page = await (await Person.with(browser)).open(link);
  await pauseButton(page).click();
  await expectText(page, 'The claim is paused');
  await waitFor('the pause', async () => (await objectionsOn(3, claimId)).length === 1);
});

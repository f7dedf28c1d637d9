// @tier full
/** A guardian moves her node to another name, doing only what the screens say. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changeOwnerContact } from '@wardkeep/client/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { parseInvite } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson } from '../e2e/support/claims/index.js';
import { statusOf } from '../e2e/support/fire.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { mustSucceed, wardkeep } from '../e2e/support/wardkeep.js';
import { addOperator, launchChromium, Person, Reviewer, signIn, stepUp } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let node: GuardianNode;
let page: Page;

const newUrl = (): string => node.url.replace('127.0.0.1', 'localhost');
const announced = async (): Promise<string[]> => (await node.get('/admin/v1/card')).urls;
const untested = () => page.getByRole('button', { name: 'Publish without the test' });

async function publish(urls: string): Promise<void> {
  await page.getByLabel('Addresses').fill(urls);
  await page.getByRole('button', { name: 'Publish changes' }).click();
}

async function expectWarningWithNewUrl(mail: string): Promise<void> {
  const { device, backupId, identity } = await enrolPerson(federation);
  await changeOwnerContact(device, { backupId, mail });
  await claimAs(federation, identity, { approvedBy: [1] });
  const warning = await waitFor('the warning', () => inbox.textsTo(mail, 'Someone is trying to recover')[0]);
  expect(warning).toContain(`${newUrl()}/?pause#`);
  expect(parseInvite(/guardians=(\w+)/.exec(warning)![1]!).guardianUrls).toContain(newUrl());
  expect(warning).not.toContain(node.url);
}

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
  node = federation.at(1);
  await inbox.serve(node);
  await addOperator(node);
  page = await signIn(await Person.with(browser), node, '/federation');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
});

it('refuses the address of another node, and offers no way round', async () => {
  await publish(federation.at(2).url);
  await stepUp(page);
  await expect(page.getByText('This address does not lead to your node')).toBeVisible();
  expect([await announced(), await untested().count()]).toEqual([[node.url], 0]);
});

it('saves an address that does not respond only when she insists', async () => {
  const silent = `http://127.0.0.1:${String(await findFreePort())}`;
  await publish(`${node.url}, ${silent}`);
  await expect(page.getByText('No node responds at this address')).toBeVisible();
  const reviewer = new Reviewer();
  await reviewer.look(page, 'new-address-silent');
  expect([await announced(), reviewer.faults]).toEqual([[node.url], []]);
  await untested().click();
  await expect(untested()).toBeDetached();
  expect(await announced()).toEqual([node.url, silent]);
  expect((await wardkeep(['guardian', 'move', silent, '--dir', node.folder])).json.code).toBe('ADDRESS_UNREACHABLE');
});

it('tells peers a working address, and links warnings to it', async () => {
  await publish(newUrl());
  await waitFor('a peer to know it', async () => (await statusOf(federation.at(2))).peers[0].urls.join() === newUrl());
  await expectWarningWithNewUrl('first@example.org');
});

it('keeps it after a restart, and has the doctor test no other', async () => {
  await page.close();
  const diagnose = async () => JSON.stringify((await wardkeep(['guardian', 'doctor', '--dir', node.folder])).json);
  await node.stop();
  const stopped = await diagnose();
  expect(stopped).toContain(`${newUrl()} could not be checked`);
  expect(stopped).not.toContain(node.url);
  await federation.startAll([1]);
  await expectWarningWithNewUrl('second@example.org');
  const report = await diagnose();
  expect(report).toContain(`${newUrl()} reaches this node`);
  expect(report).not.toContain(node.url);
});

it('moves back at the console', async () => {
  await mustSucceed('guardian', 'move', node.url, '--dir', node.folder);
  expect(await announced()).toEqual([node.url]);
});

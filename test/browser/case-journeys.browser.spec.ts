// @tier full
/** A guardian decides cases on a phone, with a passkey and by touch. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  addEvidence,
  type ClientContext,
  deleteBackup,
  enrol,
  nameExecutors,
  sendEvidence,
  veto,
  withdrawClaim,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { type BackupId, DEFAULT_INHERITANCE, EMPTY_PLAN, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import {
  caseOn,
  claimAs,
  enrolPerson,
  joinedDevice,
  reject,
  untilKnown,
  untilReplicated,
} from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { DEAD, HEIR, MARRIED } from './harness/estate.js';
import { addOperator, Journey, launchChromium, Person, Reviewer, SIZES, stepUp, typeLogin } from './harness/index.js';
import { holdByTouch, TOUCH_PHONE } from './harness/touch.js';
import { DIED, inHerLifetime } from './harness/lifetime.js';

const KELLER = { ...DEAD, surname: 'Keller' };
const contact = '+41441111111';
/** The task “Tell the owner” is on each overview of a case, beyond the words that a decision may take. */
const CALL_WORDS = 50;

let browser: Browser;
let federation: RunningFederation;
let person: Person;
let page: Page;
let origin: string;
let keller: ClientContext;
let own: BackupId;
let siblings: BackupId;
const reviewer = new Reviewer();

const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const expectStep = (name: string) => expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
const tapButton = (name: string) => page.getByRole('button', { name, exact: true }).tap();

async function tick(...labels: string[]): Promise<void> {
  for (const label of labels) await page.getByLabel(label).tap();
}

async function look(name: string): Promise<void> {
  await reviewer.look(page, `journey-${name}`);
  await page.setViewportSize(SIZES.phone);
}

/** Leaves a step of evidence, which must offer no signature. */
async function continueTo(title: string): Promise<void> {
  expect(await page.getByRole('button', { name: /^Hold to/ }).count()).toBe(0);
  await tapButton('Continue');
  await expectStep(title);
}

async function copyName({ surname, givenNames, dateOfBirth }: IdentityInput): Promise<void> {
  // Neither as typed nor as written out.
  expect(await page.getByText(dateOfBirth.slice(0, 4)).count()).toBe(0);
  await page.getByLabel('Surname').fill(surname);
  await page.getByLabel('Given names').fill(givenNames);
  await page.getByLabel('Date of birth').fill(dateOfBirth);
}

async function meetAndIdentify(identity: IdentityInput): Promise<void> {
  await expectStep('Meet the claimant');
  await expect(page.getByRole('list', { name: 'Verification words' })).toBeVisible();
  await tick('Video call', 'We spoke', 'They read me', 'neither pressured');
  await continueTo('Check their identity');
  await copyName(identity);
  await tick('Passport', 'Their face');
}

async function openLink(path: string): Promise<void> {
  await page.goto('about:blank');
  await person.context.clearCookies();
  await page.goto(`${origin}/#/cases/${path}`);
  await tapButton('Sign in with a passkey');
  await expect(page.getByRole('link', { name: 'Details' })).toBeVisible();
}

async function leaveTo(device: ClientContext, identity: IdentityInput, heir: IdentityInput): Promise<BackupId> {
  const { named, told } = await nameExecutors(device, [{ identity: heir, contact }]);
  const { backupId } = await enrol(device, {
    identity,
    memorable: 'the blue boat on the lake',
    secrets: [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }],
    inheritance: {
      phrase: 'the green door at Soglio',
      policy: { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: 3600 },
    },
    plan: {
      ...EMPTY_PLAN,
      owner: { contact: '+41440000000', mail: null, language: 'en' },
      executors: told,
      facts: 'Born in Soglio',
      instruction: 'Call my sister first',
    },
  });
  return backupId;
}

function approveOnCopy(index: number, claimId: string, dead: IdentityInput): Promise<unknown> {
  const death = { names: [dead], date: DIED, check: 'copy', independent: true };
  return federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, {
    decision: 'approve',
    identity: HEIR,
    method: 'video',
    documents: ['passport'],
    death,
  });
}

/** Guardian 2 signs what guardian 1 has. */
async function repeatMatch(claimId: string): Promise<void> {
  const [{ seen, backups }] = (await caseOn(federation, 1, claimId)).heirs.matches;
  await waitFor('guardian 2 to find the backups', async () => (await caseOn(federation, 2, claimId)).holdsBackup);
  await federation.at(2).post(`/admin/v1/cases/${claimId}/match`, { seen, backups });
}

beforeAll(async () => {
  await inHerLifetime(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true, recoveryDelaySeconds: 3600 } }),
    ]);
    await leaveTo(await joinedDevice(federation), DEAD, HEIR);
    keller = await joinedDevice(federation);
    own = await leaveTo(keller, KELLER, HEIR);
    siblings = await leaveTo(keller, KELLER, MARRIED);
  });
  await addOperator(federation.at(1));
  // Passkeys need a host name.
  origin = federation.at(1).adminUrl.replace('127.0.0.1', 'localhost');
  person = await Person.with(browser, TOUCH_PHONE);
  page = await person.open(`${origin}/#/account`);
  page.on('dialog', (dialog) => void dialog.accept());
  const devTools = await person.context.newCDPSession(page);
  await devTools.send('WebAuthn.enable');
  await devTools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
  await typeLogin(page);
  await page.getByLabel('Device name').fill('my phone');
  await tapButton('Add a passkey');
  await stepUp(page);
  await page.getByText('my phone', { exact: true }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('from the first screen after sign-in to the result', () => {
  it('approves a recovery in at most 4 screens and 250 words, besides the call to the owner', async () => {
    const owner = { ...DEAD, surname: 'Lind' };
    await leaveTo(await joinedDevice(federation), owner, HEIR);
    // The second approver has more to read: the owner's contact, and the waiting period.
    const { claimId } = await claimAs(federation, owner, { contact, approvedBy: [2] });
    await untilKnown(federation, claimId, [1]);
    await openLink(claimId);
    await look('meet');
    const journey = await Journey.start(page);
    await meetAndIdentify(owner);
    await look('identify');
    await continueTo('Your vote');
    for (const text of ['+41440000000', 'First enrolled']) await expectText(text);
    await look('vote');
    await holdByTouch(page, 'Hold to approve');
    await expectText('The owner can object until');
    const { screens, words } = await journey.end(page);
    await look('result');
    expect(screens).toBeLessThanOrEqual(4);
    expect(words).toBeLessThanOrEqual(250 + CALL_WORDS);
  });

  it('admits, approves and matches an inheritance in at most 9 screens and 600 words, besides the call to the owner', async () => {
    const { claimId, device } = await claimAs(federation, DEAD, { heir: { identity: HEIR }, contact });
    const bytes = await page.screenshot({ clip: { x: 0, y: 0, width: 300, height: 200 } });
    await addEvidence(device, { evidence: [{ mediaType: 'image/png', kind: 'death', bytes }] });
    await untilKnown(federation, claimId, [1, 2, 3]);
    await openLink(claimId);
    const journey = await Journey.start(page);
    await tapButton('Admit claim');
    await meetAndIdentify(HEIR);
    await sendEvidence(device);
    await continueTo('Verify the death');
    const certificate = page.getByRole('img', { name: 'proof of death' });
    await expect(certificate).toBeVisible();
    await copyName(DEAD);
    await page.getByLabel('Date of death').fill(DIED);
    await tick('I saw the original', 'I verified this myself');
    await look('death');
    await continueTo('Your vote');
    await holdByTouch(page, 'Hold to approve');
    await expectText('The claim needs more approvals');
    await journey.read(page);

    await approveOnCopy(2, claimId, DEAD);
    await expectStep('Check the backups');
    for (const text of [
      'The owner may be alive',
      '+41440000000',
      'Bruno Sample, born',
      'First enrolled',
      'Call my sister',
    ])
      await expectText(text);
    await look('backups');
    await tick('This backup belonged');
    await continueTo('Identify the heirs');
    await expect(certificate).toBeVisible();
    await tick('On paper: proof of identity', 'On paper: proof of death');
    await look('match');
    await holdByTouch(page, 'Hold to sign match');
    await expectText('You approved this claim.');
    await journey.read(page);
    await repeatMatch(claimId);
    await expectText('The owner can object until');
    const { screens, words } = await journey.end(page);
    expect(screens).toBeLessThanOrEqual(9);
    expect(words).toBeLessThanOrEqual(600 + 2 * CALL_WORDS);
  });
});

describe('when guardians saw copies, and the deceased also left a backup to a sibling', () => {
  const dead = KELLER;
  let claimId: string;

  beforeAll(async () => {
    ({ claimId } = await claimAs(federation, dead, { heir: { identity: HEIR } }));
    await untilKnown(federation, claimId, [1, 2, 3]);
    for (const index of [1, 2]) await approveOnCopy(index, claimId, dead);
  });

  it('shows the evidence first to a link that names the signature', async () => {
    await openLink(`${claimId}?show=match&step=2`);
    await expectStep('Check the backups');
    for (const at of [0, 1]) await page.getByLabel('This backup belonged').nth(at).tap();
    await continueTo('Identify the heirs');
  });

  it('returns to the evidence when the owner key deletes a backup meanwhile', async () => {
    await tick('On paper: proof of identity', 'On paper: proof of death');
    await deleteBackup(keller, siblings);
    await expectText('Something here has changed');
    await expectText('Deleted with the owner key');
    await continueTo('Identify the heirs');
  });

  it('signs with both ticked, and matches only the claimant’s', async () => {
    await expectText('This backup is for someone else');
    await holdByTouch(page, 'Hold to sign match');
    await expectText('only copies of the death certificate');
    expect(await caseOn(federation, 1, claimId)).toMatchObject({
      needsVote: false,
      heirs: { matches: [{ backups: [{ backupId: own }] }] },
    });
  });

  it('starts the waiting period once the guardian records the original', async () => {
    await repeatMatch(claimId);
    await tick('I saw the original', 'I verified this myself');
    await look('original');
    await continueTo('Confirm the death');
    await holdByTouch(page, 'Hold to confirm the death');
    await expectStep('Who used the key after the death?');
    await expectText('Deleted backup');
    await holdByTouch(page, 'Hold to dismiss the question');
    await expectText('The owner can object until');
    await page.getByRole('link', { name: 'Details' }).tap();
    await expectText(/^Guardian 1 added on .*: I saw the original$/);
  });
});

it('warns before the vote of a recovery by the deceased, and of a date of death that others contradict', async () => {
  const dead = { ...DEAD, surname: 'Lazarus' };
  const recovery = await claimAs(federation, dead, { approvedBy: [1, 2] });
  const { claimId } = await claimAs(federation, dead, { heir: { identity: HEIR } });
  await untilKnown(federation, claimId, [1, 2]);
  await federation.at(2).post(`/admin/v1/cases/${claimId}/admission`, {});
  await waitFor(
    'the recovery to show',
    async () => (await federation.at(2).get(`/admin/v1/cases/${claimId}`)).contradictions.length > 0,
  );
  await federation
    .at(2)
    .post(`/admin/v1/cases/${claimId}/other-person`, { otherClaimId: recovery.claimId, finding: 'namesake' });
  await approveOnCopy(2, claimId, dead);
  await openLink(`${claimId}?show=vote`);
  await meetAndIdentify(HEIR);
  await continueTo('Verify the death');
  await copyName(dead);
  await page.getByLabel('Date of death').fill('2025-01-05');
  await tick('I saw the original', 'I verified this myself');
  await continueTo('Your vote');
  for (const text of ['identified this person alive', /Date of death: .*2025/, 'a different date'])
    await expectText(text);
  await look('contradictions');
  await holdByTouch(page, 'Hold to approve');
  await expectText('met this person alive after that date');
  await page.getByText('These are two different people', { exact: true }).tap();
  await tick('the same name and date of birth');
  await look('other-person');
  await holdByTouch(page, 'Hold to record');
  await expectText('You recorded');
  await holdByTouch(page, 'Hold to approve');
  await waitFor('the approval', async () => (await caseOn(federation, 1, claimId)).ownDecision === 'approve');
});

it('goes no further while any check of a step is missing', async () => {
  const identity = { ...DEAD, surname: 'Unchecked' };
  const { claimId } = await claimAs(federation, identity);
  await untilKnown(federation, claimId, [1]);
  await openLink(claimId);
  await meetAndIdentify(identity);
  for (const labels of [
    ['Passport', 'Their face'],
    ['We spoke', 'They read me', 'neither pressured'],
  ]) {
    for (const label of labels) {
      await tick(label);
      await tapButton('Continue');
      await expectText('To continue:');
      await tick(label);
    }
    if (labels.includes('Passport')) await page.goBack();
  }
});

it('says before a vote that a withdrawn claim was paused, rejected and vetoed', async () => {
  const { device, identity, backupId } = await enrolPerson(federation);
  const first = await claimAs(federation, identity, { approvedBy: [2] });
  await federation.at(2).post(`/admin/v1/cases/${first.claimId}/pause`, {});
  await reject(federation, 2, first.claimId);
  await veto(device, { claimId: first.claimId, backupId });
  await withdrawClaim(first.device, first.claimId);
  const { claimId } = await claimAs(federation, identity);
  await untilReplicated(federation);
  await openLink(claimId);
  await expectText('Another claim on this person was stopped, paused or rejected');
  await meetAndIdentify(identity);
  await tapButton('Continue');
  await expect(page.getByRole('button', { name: 'Hold to approve' })).toBeVisible();
  for (const act of ['withdrawn', 'paused the claim', 'rejected the claim', 'stopped with an owner key'])
    await expectText(act);
  await look('contested');
});

it('denies neither backups nor earlier claims during the lookup, and shows its end without an event', async () => {
  const { claimId } = await claimAs(federation, { ...DEAD, surname: 'Nobody' }, { approvedBy: [1, 2] });
  const view = () => caseOn(federation, 1, claimId);
  await waitFor('the quorum', async () => (await view()).status === 'approved');
  const json = { ...(await view()), identityStatus: 'pending' };
  await page.route(`**/v1/cases/${claimId}`, (route) => route.fulfill({ json }));
  await openLink(claimId);
  await expectText('still searching');
  await page.getByRole('link', { name: 'Details' }).tap();
  await expectText('Timeline');
  expect(await page.getByText(/no backup|no earlier claims/i).count()).toBe(0);
  await page.unrouteAll({ behavior: 'wait' });
  await expectText('Your node has no backup under this identity');
});

it('found no overflow, axe violation, browser error or external request', () => {
  expect([...reviewer.faults, ...person.pageErrors, ...person.externalRequests]).toEqual([]);
});

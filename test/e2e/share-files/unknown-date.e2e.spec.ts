// @tier full
/** Promise 10 after a fire: nobody is given a release date until enough guardians have restarted all waits. */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { claimStatus, clientContext, exportPlainState, importState, inviteVia, join } from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { writeFile } from 'node:fs/promises';
import { type GuardianNode, RunningFederation, waitFor } from '../harness/index.js';
import { approveOn, claimAs, enrolPerson, type Person, SharedTime, type TestClaim } from '../support/claims/index.js';
import { destroy, rebuild, reunite, saveShareFile } from '../support/fire.js';
import { MailInbox } from '../support/mail-inbox.js';
import { mustSucceed, wardkeepText } from '../support/wardkeep.js';

jest.setTimeout(180_000);

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const CLAIMANT = 'claimant@example.org';
const AWAITED = /2 of these guardians must restart all waits: Guardian 2 \(.+\), Guardian 3 \(/;

let federation: RunningFederation;
let inbox: MailInbox;
let time: SharedTime;
let returned: readonly GuardianNode[];
let owner: Person;
let claim: TestClaim;

const restartWaits = ({ folder }: GuardianNode) => mustSucceed('guardian', 'restart-all-waits', '--dir', folder);
const datedMail = (): string[] => inbox.textsTo(CLAIMANT, 'The waiting period has started again');

/** Gives the command line a device's keys, and reconnects it by an address alone. */
async function stateOption(name: string, device: TestClaim['device']): Promise<string[]> {
  const folder = federation.world.path(name);
  const store = await fileStore(folder);
  await importState(clientContext({ store }), await exportPlainState(device));
  await store.release();
  await mustSucceed('join', returned[2]!.url, '--state', folder);
  return ['--state', folder];
}

async function outputOf(...args: string[]): Promise<string> {
  const { stdout, stderr } = await wardkeepText(args);
  return stdout + stderr;
}

beforeAll(async () => {
  [federation, inbox] = await Promise.all([
    RunningFederation.found({ inProcess: true, guardians: 4 }),
    MailInbox.start(),
  ]);
  [time, returned] = [new SharedTime(federation), federation.nodes.slice(0, 3)];
  owner = await enrolPerson(federation);
  claim = await claimAs(federation, owner.identity, {
    device: await time.device(),
    contact: CLAIMANT,
  });
  for (const node of returned) await waitFor('the claim', async () => (await node.get('/admin/v1/cases')).cases[0]);
  const files = [];
  for (const node of returned) files.push(await saveShareFile(node));
  await destroy(federation.nodes);
  for (const [at, node] of returned.entries()) await rebuild(node, files[at]!);
  await reunite(returned);
  // Approvals from before the fire would not outlast the restart.
  await approveOn(returned, claim, owner.identity);
  await join(claim.device, inviteVia(federation.plainInvite(), returned[0]!.url));
  await waitFor('the delay to end', async () => (await claimStatus(claim.device)).backups[0]);
  // Only the guardian whose own wait has a date can send mail.
  await inbox.serve(returned[0]!);
  await restartWaits(returned[0]!);
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

it('prints whom the claimant is waiting for instead of a date', async () => {
  const [state, memorable] = [await stateOption('claimant', claim.device), federation.world.path('memorable')];
  await writeFile(memorable, owner.memorable);
  const out = ['--memorable-file', memorable, '--out', federation.world.path('secret')];
  for (const text of [
    await outputOf('claim', 'status', ...state),
    await outputOf('claim', 'recover', ...out, ...state),
    await outputOf('case', 'show', claim.claimId, '--dir', returned[0]!.folder),
  ]) {
    expect(text).toMatch(AWAITED);
    expect(text).not.toMatch(/ends \d|until \d|Not before/);
  }
});

it('tells the owner that it could be at any moment', async () => {
  const text = await outputOf('check-up', ...(await stateOption('owner', owner.device)));
  expect(text).toContain('released on a date that is not known');
});

it('mails the claimant their names, and no date', async () => {
  const find = () => inbox.textsTo(CLAIMANT, 'Your claim is waiting for the guardians')[0];
  expect(await waitFor('the mail', find, 90_000)).toContain('2 of these guardians: Guardian 2, Guardian 3.');
  expect(datedMail()).toEqual([]);
});

it('keeps the lower bound in the released field, which moves on with the clock', async () => {
  const before = await claimStatus(claim.device);
  await time.pass(3 * DAY);
  const after = await claimStatus(claim.device);
  expect(Math.round((after.backups[0]!.releasableAt! - before.backups[0]!.releasableAt!) / DAY)).toBe(3);
  expect(after.awaitedGuardians).toMatchObject({ guardians: [{ index: 2 }, { index: 3 }], needed: 2 });
});

it('has a date that holds, and mails it, once as many have restarted as it asked for', async () => {
  for (const node of returned.slice(1)) await restartWaits(node);
  await waitFor('the date', async () => (await claimStatus(claim.device)).awaitedGuardians === undefined);
  const { backups } = await claimStatus(claim.device);
  await time.pass(2 * HOUR);
  expect((await claimStatus(claim.device)).backups[0]!.releasableAt).toBe(backups[0]!.releasableAt);
  await waitFor('the mail', () => datedMail()[0], 90_000);
});

// @tier full
/** One backup's warning address across renewals, a restore, recoveries and a reshare. */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { changeOwnerContact, checkUp, commitRenewal, readPolicy, recover } from '@wardkeep/client/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { writeFileSync } from 'node:fs';
import { approveOn, claimAs, newIdentity, untilReleasable, type TestClaim } from '../support/claims/index.js';
import { acceptAll, agreeAll, RunningFederation, startNewcomers, untilStage, waitFor } from '../harness/index.js';
import { MailInbox } from '../support/mail-inbox.js';
import { mustSucceed, restoreElsewhere, wardkeep, wardkeepText } from '../support/wardkeep.js';

jest.setTimeout(180_000);

const identity = newIdentity();
const memorable = 'the boat we called Margit';
let federation: RunningFederation;
let inbox: MailInbox;
let backupId: BackupId;
/** The claim by which the owner moves to a new device. */
let recovery: TestClaim;

const state = (): string[] => ['--state', federation.world.path('phone')];
function file(name: string, content: unknown): string[] {
  writeFileSync(federation.world.path(name), typeof content === 'string' ? content : JSON.stringify(content));
  return [`--${name}-file`, federation.world.path(name)];
}
const backup = (): string[] => [
  ...file('identity', identity),
  ...file('secret', 'legal winner thank year'),
  ...file('memorable', memorable),
  ...state(),
];
const shown = () => mustSucceed('mail', 'show', ...state());
const said = async (...args: string[]): Promise<string> => (await wardkeepText(args)).stdout;

beforeAll(async () => {
  [federation, inbox] = await Promise.all([
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
    MailInbox.start(),
  ]);
  await mustSucceed('join', federation.plainInvite(), ...state());
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

it('adds a warning address to a backup, and reports which guardians can send to it', async () => {
  expect(await said('enrol', ...backup())).toContain('NO WARNING');
  expect(await said('check-up', ...state())).toContain('NO WARNING');
  expect(await wardkeep(['mail', 'set', '--mail', 'anna@', ...state()])).toMatchObject({ json: { code: 'USAGE' } });
  await mustSucceed('mail', 'set', '--mail', 'first@example.org', ...state());
  await waitFor('every guardian to have the address', async () => (await shown()).unknown.length === 0);
  expect(await said('mail', 'show', ...state())).toContain('No guardian can email you');
  const noSender = 'No guardian has confirmed that it can email you';
  expect(await said('renew', ...backup())).toContain(noSender);
  expect(await said('check-up', ...state())).toContain(noSender);
  await inbox.serve(federation.at(3));
  expect(await said('check-up', ...state())).not.toContain('email');
  const found = await shown();
  expect(found).toMatchObject({ address: 'first@example.org', confirmed: false, senders: [3], nonSenders: [1, 2] });
  ({ backupId } = found);
});

it('keeps the address across a renewal that adds heirs, and a policy with only a phone number', async () => {
  await mustSucceed(
    'renew',
    '--contact',
    '+41 44',
    '--path',
    'both',
    ...file('phrase', 'under the old oak'),
    ...backup(),
  );
  const { policy } = await mustSucceed(
    'policy',
    'set',
    '--accept-loss',
    ...file('policy', { owner: { contact: '+41 55' } }),
    ...state(),
  );
  expect(policy.owner).toEqual({ contact: '+41 55', mail: 'first@example.org', language: 'en' });
});

it('warns the address from a restored guardian, and shows mail failures on the command line', async () => {
  const node = federation.at(3);
  await restoreElsewhere(node, federation.world.path('restored'));
  await node.stop();
  await node.restoreData(federation.world.path('restored'));
  await federation.startAll([3]);
  inbox.rejection = '554 5.7.1 Relay access denied';
  recovery = await claimAs(federation, identity, { approvedBy: [1] });
  const dir = ['--dir', node.folder];
  await waitFor('the failure', async () => (await mustSucceed('guardian', 'mail', ...dir)).lastError !== null);
  expect(await said('guardian', 'status', ...dir)).toContain('(RCPT TO: 554 5.7.1 Relay access denied)');
  inbox.rejection = null;
  await inbox.serve(node);
  await waitFor('the warning', () => inbox.warned().length > 0);
  expect(inbox.warned()).toEqual(['first@example.org']);
});

/** Her conditions have changed lately, so she confirms the newest. */
async function recoverAndConfirm(afterwards: 'install' | 'rotate') {
  const { ownership } = await recover(recovery.device, { memorable, afterwards });
  return recover(recovery.device, { memorable, afterwards, conditions: ownership.conditions?.at(-1)?.id });
}

it('keeps the address across a recovery on a new device and a later renewal', async () => {
  const { device } = recovery;
  const mail = async () => (await readPolicy(device, backupId)).plan?.owner.mail;
  await approveOn([federation.at(2)], recovery, identity);
  await untilReleasable(recovery);
  const { secrets } = await recoverAndConfirm('install');
  expect(await mail()).toBe('first@example.org');
  await commitRenewal(device, { backupId, identity, memorable, secrets, inheritance: null });
  expect(await mail()).toBe('first@example.org');
});

it('keeps the address when the contact changes between two recoveries without a renewal', async () => {
  const recoverOnNewDevice = async (afterwards: 'install' | 'rotate') => {
    recovery = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(recovery);
    await recoverAndConfirm(afterwards);
  };
  await recoverOnNewDevice('install');
  await changeOwnerContact(recovery.device, { backupId, contact: '+41 66' });
  await recoverOnNewDevice('rotate');
  const { plan } = await readPolicy(recovery.device, backupId);
  expect(plan?.owner).toEqual({ contact: '+41 66', mail: 'first@example.org', language: 'en' });
});

it('warns both the old and the new address from a guardian that joined in a reshare', async () => {
  const { device } = recovery;
  await changeOwnerContact(device, { backupId, mail: 'second@example.org' });
  const { nodes, cards } = await startNewcomers(federation.world, ['Dora']);
  const reshareId = await agreeAll(federation.nodes, { reason: 'retirement', leaving: [3], joining: cards });
  await acceptAll(nodes, reshareId);
  const guardians = [federation.at(1), federation.at(2), ...nodes];
  await untilStage(guardians, reshareId, 'done');
  await federation.at(3).stop();
  await inbox.serve(nodes[0]!);
  expect((await checkUp(device)).backups[0]?.mail).toEqual({ senders: [4], nonSenders: [1, 2] });
  inbox.mails.length = 0;
  await approveOn([federation.at(1)], await claimAs(federation, identity), identity);
  await waitFor('both warnings', () => inbox.warned().length >= 2);
  expect(inbox.warned()).toEqual(['first@example.org', 'second@example.org']);
});

// @tier ci
/** Promise 11 on real processes: a year with the wizard's defaults, and then only the rescue sheets and the storage are left. */
import { describeWith } from '../../support/prerequisites.js';
import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import {
  claimStatus,
  changeOwnerContact,
  checkUp,
  commitRenewal,
  inviteVia,
  join,
  recover,
  veto,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { encodeRescueSheet, LIMITS, parseInvite } from '@wardkeep/protocol/internal';
import {
  approveOn,
  claimAs,
  enrolPerson,
  failureOf,
  type Person,
  SharedTime,
  type TestClaim,
  textOf,
  untilReleasable,
} from '../support/claims/index.js';
import { destroy, rebuild, reunite, statusOf } from '../support/fire.js';
import {
  acceptAll,
  agreeAll,
  type GuardianNode,
  RunningFederation,
  startNewcomers,
  untilStage,
  waitFor,
} from '../harness/index.js';
import { copiesOf, setUpCopies, startWebdav, type StorageServer } from '../harness/storage-servers.js';
import { guardiansIn, isFrom, MailInbox } from '../support/mail-inbox.js';
import { mustSucceed } from '../support/wardkeep.js';

jest.setTimeout(300_000);

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const mailOf = (at: number): string => `owner${String(at)}@example.org`;
const folderOf = ({ name }: GuardianNode): string => name.replace(' ', '-');

describeWith(['rclone'], 'when all nodes are destroyed after a year', () => {
  let storage: StorageServer;
  let inbox: MailInbox;
  let federation: RunningFederation;
  let time: SharedTime;
  let guardians: readonly GuardianNode[];
  /** The code on a kit from the first day. */
  let kit: string;
  /** Its wait was over, and its veto came after the last copies. */
  let impostor: TestClaim;
  const owners: Person[] = [];
  const claims: TestClaim[] = [];

  const sheetOf = (node: GuardianNode): string => federation.world.path(`${folderOf(node)}.sheet`);
  const newDevice = () => federation.device({ clock: time.clock });

  async function finishWizard(node: GuardianNode): Promise<void> {
    await inbox.serve(node);
    await writeFile(sheetOf(node), encodeRescueSheet(await setUpCopies(node, storage.form(folderOf(node)))));
  }

  async function pass(ms: number): Promise<void> {
    for (const node of guardians) node.shiftClock(time.shiftMs + ms);
    await time.pass(ms);
  }

  async function enrol(): Promise<void> {
    const device = newDevice();
    const { inviteId, code } = await federation.createInvite();
    for (const node of guardians)
      await waitFor('the invite', async () => JSON.stringify(await node.get('/admin/v1/invites')).includes(inviteId));
    await join(device, code);
    const owner = await enrolPerson(federation, { device });
    await changeOwnerContact(device, { backupId: owner.backupId, mail: mailOf(owners.length) });
    owners.push(owner);
  }

  async function renew(at: number): Promise<void> {
    const owner = { ...owners[at]!, seed: `${owners[at]!.seed} renewed` };
    const { device, backupId, identity, memorable } = owner;
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(owner.seed)) }];
    await commitRenewal(device, { backupId, identity, memorable, secrets });
    owners[at] = owner;
  }

  async function claim({ identity }: Person): Promise<TestClaim> {
    const device = newDevice();
    await join(device, inviteVia(kit, guardians[0]!.url));
    const opened = await claimAs(federation, identity, { device });
    await approveOn(guardians, opened, identity);
    return opened;
  }

  const refresh = async () => untilStage(guardians, await agreeAll(guardians, { reason: 'routine' }), 'done');
  const APPROVED = 'Your guardians have approved a recovery';
  const untilWarned = (at: number, subjects = ['Someone is trying to recover', APPROVED]) =>
    waitFor('the warnings', () =>
      guardians.every((node) =>
        subjects.flatMap((subject) => inbox.textsTo(mailOf(at), subject)).some((text) => isFrom(node, text)),
      ),
    );

  async function replaceFourth(): Promise<void> {
    const { nodes, cards } = await startNewcomers(federation.world, ['Guardian 5']);
    nodes[0]!.shiftClock(time.shiftMs);
    const reshareId = await agreeAll(guardians, { reason: 'retirement', leaving: [4], joining: cards });
    await acceptAll(nodes, reshareId);
    guardians = [...guardians.slice(0, 3), ...nodes];
    await untilStage(guardians, reshareId, 'done');
    await destroy([federation.at(4)]);
    await finishWizard(nodes[0]!);
  }

  beforeAll(async () => {
    [storage, inbox] = await Promise.all([startWebdav(), MailInbox.start()]);
    // The harness has other defaults than the wizard for these two.
    const policies = { recoveryDelaySeconds: LIMITS.recoveryDelaySeconds, openEnrolment: false };
    federation = await RunningFederation.found({ guardians: 4, policies });
    [time, guardians, kit] = [new SharedTime(federation), federation.nodes, federation.plainInvite()];
    await Promise.all(guardians.map(finishWizard));
    for (const step of [enrol, enrol, () => renew(0), refresh, enrol, () => renew(1), replaceFourth, enrol]) {
      await step();
      await pass(45 * DAY);
    }
    impostor = await claim(owners[1]!);
    await untilWarned(1);
    await pass(8 * DAY);
    await untilReleasable(impostor);
    await renew(0);
    await enrol();
  });
  afterAll(async () => {
    await federation?.close();
    await storage?.stop();
    await inbox?.close();
  });

  it('has sent copies of the last changes within a day, unasked', async () => {
    const changedAt = time.clock.now();
    await pass(DAY);
    // A shifted clock fires no timer, and a start does what is due.
    await Promise.all(guardians.map((node) => node.restart()));
    for (const node of guardians) {
      await node.untilReady();
      await waitFor('a newer copy', async () => ((await copiesOf(node)).copies[0]?.at ?? 0) > changedAt);
      expect((await copiesOf(node)).problem).toBeNull();
    }
  });

  it('runs again at new addresses, from the sheets and the storage alone', async () => {
    await veto(owners[1]!.device, { claimId: impostor.claimId, backupId: owners[1]!.backupId });
    await destroy(guardians);
    await pass(2 * DAY);
    for (const node of guardians) {
      const newest = (await storage.list(folderOf(node))).findLast((name) => name.endsWith('.wkshare'))!;
      const file = federation.world.path(newest);
      await writeFile(file, await storage.download(folderOf(node), newest));
      await rebuild(node, [file, '--sheet', sheetOf(node)]);
    }
    await reunite(guardians);
    for (const node of guardians) expect(await statusOf(node)).toMatchObject({ acting: true, config: { epoch: 3 } });
  });

  it('mails every owner the new addresses, which work with her old device and kit', async () => {
    for (const [at, { device }] of owners.entries()) {
      const findMail = () =>
        inbox
          .textsTo(mailOf(at), 'Your guardians have changed')
          .find((text) => guardians.every(({ url }) => parseInvite(guardiansIn(text)).guardianUrls.includes(url)));
      const [address] = /http:\/\/127\S+/.exec((await waitFor('the mail', findMail)).split('type this one')[1]!)!;
      await join(device, inviteVia(kit, address));
      // The second owner leaves her app closed, because its check-up would repeat her veto.
      if (at !== 1) expect((await checkUp(device)).backups).toMatchObject([{ healthy: 4 }]);
    }
  });

  it('gives nothing to the claim whose veto was forgotten, voids its approvals, and warns the owner of new ones', async () => {
    await join(impostor.device, inviteVia(kit, guardians[0]!.url));
    expect(await failureOf(recover(impostor.device, owners[1]!))).toBe('NotApprovedError NOT_APPROVED');
    for (const { folder } of guardians) await mustSucceed('guardian', 'restart-all-waits', '--dir', folder);
    expect(await failureOf(recover(impostor.device, owners[1]!))).toBe('NotApprovedError NOT_APPROVED');
    expect(await claimStatus(impostor.device)).toMatchObject({ status: 'open', approvals: [], voidedBy: 'restart' });
    await approveOn(guardians, impostor, owners[1]!.identity);
    await untilWarned(1, [APPROVED]);
  });

  it('ends the declarations with a reshare', async () => {
    await refresh();
    for (const node of guardians)
      expect(await statusOf(node)).toMatchObject({ acting: true, instances: [], config: { epoch: 4 } });
  });

  it('opens nothing for seven days', async () => {
    for (const owner of owners) claims.push(await claim(owner));
    for (const at of owners.keys()) await untilWarned(at);
    await pass(7 * DAY - HOUR);
    const outcomes = [await failureOf(recover(impostor.device, owners[1]!))];
    for (const [at, { device }] of claims.entries()) outcomes.push(await failureOf(recover(device, owners[at]!)));
    expect(new Set(outcomes)).toEqual(new Set(['NotApprovedError NOT_APPROVED']));
  });

  it('stops that claim again with her next check-up', async () => {
    expect((await checkUp(owners[1]!.device)).backups).toMatchObject([{ healthy: 4 }]);
    await pass(2 * HOUR);
    expect(await failureOf(recover(impostor.device, owners[1]!))).toBe('ClaimClosedError CLAIM_CLOSED');
  });

  it('then recovers the newest version of every backup', async () => {
    const seeds: string[] = [];
    for (const [at, each] of claims.entries()) {
      await untilReleasable(each);
      seeds.push(textOf((await recover(each.device, owners[at]!)).secrets));
    }
    expect(seeds).toEqual(owners.map(({ seed }) => seed));
  });
});

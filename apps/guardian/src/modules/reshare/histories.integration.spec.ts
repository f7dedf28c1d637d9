// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { BackupCopyService } from '../backups/enrolment/backup-copy.service.js';
import { FederationService } from '../membership/federation.service.js';
import { RecordReportService } from '../records/record-report.service.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { InvitationService } from './transition/invitation.service.js';
import { textOf } from '../../testing/claimants.fixture.js';
import { onceDealt } from './dealing-hook.fixture.js';
import { Lifetime } from './lifetime.fixture.js';
import { Owner, willFor } from './owners.fixture.js';

jest.setTimeout(300_000);

/** The same from all three guardians: the one that stayed, and the two that joined. */
const all = <T>(value: T): T[] => [value, value, value];

/** Makes a guardian page its histories as it does very long ones. */
function cutAfterTwoEntries(source: RecordReportService): void {
  const page = source.page.bind(source);
  source.page = async ({ subjects, skip }, recipient) => {
    const { reports } = await page({ subjects: subjects.slice(0, 1), skip }, recipient);
    return {
      reports: reports.map((report) => ({ ...report, entries: report.entries.slice(0, 2) })),
      isCut: reports.some(({ entries }) => entries.length > 2),
    };
  };
}

describe('when two of three guardians are replaced after owners renewed and deleted backups', () => {
  const life = new Lifetime();
  const will = new Owner(life, 'Ada');
  const recentWill = new Owner(life, 'Berta');
  const pendingWill = new Owner(life, 'Clara');
  const renewed = new Owner(life, 'Dora');
  const recentlyRenewed = new Owner(life, 'Erna');
  const deleted = new Owner(life, 'Frida');
  const deletedAgain = new Owner(life, 'Greta');
  const deletedWill = new Owner(life, 'Hanna');
  let inviteAgain: () => Promise<unknown>;
  beforeAll(async () => {
    await life.found();
    for (const owner of [will, recentWill, pendingWill, deletedWill]) await owner.enrol(willFor('removed', 30));
    for (const owner of [renewed, recentlyRenewed, deleted, deletedAgain]) await owner.enrol();
    await renewed.delete();
    await renewed.enrol();
    await life.pass(325);
    await recentWill.enrol(willFor('interim', 30));
    await recentWill.enrol(willFor('new', 180));
    await will.enrol(willFor('new', 180));
    await deletedWill.delete();
    await life.pass(40);
    await pendingWill.enrol(willFor('new', 30));
    for (const owner of [recentlyRenewed, deletedAgain]) await (await owner.delete()).enrol();
    for (const owner of [deleted, deletedAgain]) await owner.delete();
    await life.replace(undefined, {
      before([node]) {
        const invitations = node!.get(InvitationService);
        const receive = invitations.receive.bind(invitations);
        invitations.receive = (body) => {
          inviteAgain = () => receive(body);
          return receive(body);
        };
      },
    });
  });
  afterAll(() => life.stop());

  it('keeps a newcomer ready when its invitation is repeated after the move', async () => {
    expect(await inviteAgain()).toMatchObject({ isJoined: true });
    expect(life.newcomers[0]!.get(FederationService).lacksParts).toBe(false);
  });

  it('retains deleted backups, but releases them to no claim that opens after a week', async () => {
    await life.pass(7);
    const claims = [await deleted.claim(), await deletedAgain.claim()];
    await life.pass(1);
    for (const claim of claims) expect(await claim.release()).toEqual(all('BACKUP_SUPERSEDED'));
    for (const owner of [deleted, deletedAgain]) expect(await owner.statuses()).toEqual(all('committed'));
  });

  it('releases a renewed will to the new executor after 180 days, and never to a removed one', async () => {
    const removed = [await will.claim('removed'), await recentWill.claim('removed'), await recentWill.claim('interim')];
    const named = [await will.claim('new'), await recentWill.claim('new')];
    // The change of executor is eight days old, and takes 30.
    const early = await pendingWill.claim('new');
    const givenUp = await deletedWill.claim('removed');
    await life.pass(61);
    for (const claim of [...removed, early]) expect(await claim.release()).toEqual(all('EXECUTOR_NOT_NAMED'));
    expect(await givenUp.release()).toEqual(all('BACKUP_SUPERSEDED'));
    await life.pass(118.9);
    for (const claim of named) expect(await claim.release()).toEqual(all('DELAY_NOT_OVER'));
    await life.pass(0.2);
    for (const claim of named) expect(await claim.release()).toEqual(all('ok'));
    for (const claim of removed) expect(await claim.release()).not.toContain('ok');
  });

  it('releases the renewed backups a year later, and lets newcomers erase those whose deletions stand', async () => {
    for (const owner of [deleted, deletedAgain]) expect(await owner.statuses()).toEqual(all('committed'));
    await deleted.erase();
    await life.pass(180);
    const claims = [await renewed.claim(), await recentlyRenewed.claim()];
    await life.pass(1);
    for (const claim of claims) expect(await claim.release()).toEqual(all('ok'));
  });
});

describe('when two of three guardians are replaced after owners changed policies and owner keys', () => {
  const life = new Lifetime();
  const addedHeirs = new Owner(life, 'Ada');
  const oldChange = new Owner(life, 'Berta');
  const duringDealing = new Owner(life, 'Clara');
  const renewedDuringDealing = new Owner(life, 'Dora');
  const recovered = new Owner(life, 'Erna');
  const recoveredAndRenewed = new Owner(life, 'Frida');
  const recoveredAndDeleted = new Owner(life, 'Greta');
  const wills = [addedHeirs, oldChange, recovered, recoveredAndRenewed];
  beforeAll(async () => {
    await life.found();
    for (const owner of [addedHeirs, renewedDuringDealing, recoveredAndDeleted]) await owner.enrol();
    for (const owner of [oldChange, duringDealing, recovered, recoveredAndRenewed])
      await owner.enrol(willFor('removed', 30));
    await addedHeirs.enrol(willFor('new', 60));
    await oldChange.change(willFor('new', 60));
    for (const owner of [recovered, recoveredAndRenewed, recoveredAndDeleted]) {
      // A thief of the device deletes the backup, and its owner recovers it in time.
      await owner.delete();
      const claim = await owner.claim();
      await life.pass(1);
      await claim.release();
      await claim.takeOver();
    }
    await recovered.change(willFor('new', 60));
    await recoveredAndRenewed.enrol(willFor('new', 60));
    await life.pass(100);
    await recoveredAndDeleted.delete();
    for (const node of life.guardians) cutAfterTwoEntries(node.get(RecordReportService));
    await life.replace(undefined, {
      before(newcomers) {
        // Both have stored every backup by then, and the guardians have not frozen yet.
        onceDealt(life.first.get(PartsProgressService), async () => {
          for (const node of newcomers) expect(await duringDealing.rowOn(node)).not.toBeNull();
          await duringDealing.change(willFor('removed', 90));
          await (await renewedDuringDealing.delete()).enrol(willFor('new', 60));
          return false;
        });
      },
    });
  });
  afterAll(() => life.stop());

  async function expectCurrentPolicies(): Promise<void> {
    for (const owner of [...wills, duringDealing, renewedDuringDealing])
      expect(await owner.plans()).toEqual(all('plan 2'));
    const removed = [await oldChange.claim('removed'), await recovered.claim('removed')];
    const named = [];
    for (const owner of wills) named.push(await owner.claim('new'));
    const longer = await duringDealing.claim('removed');
    await life.pass(59.9);
    for (const claim of named) expect(await claim.release()).toEqual(all('DELAY_NOT_OVER'));
    await life.pass(0.2);
    for (const claim of named) expect(await claim.release()).toEqual(all('ok'));
    for (const claim of removed) expect(await claim.release()).toEqual(all('EXECUTOR_NOT_NAMED'));
    expect(await longer.release()).toEqual(all('DELAY_NOT_OVER'));
  }

  async function expectOwnerKeys(): Promise<void> {
    for (const owner of [recovered, recoveredAndRenewed])
      for (const node of life.guardians)
        expect(await owner.rowOn(node)).toMatchObject({ owner_key: textOf(owner.key), delete_at: null });
  }

  it('lets the newcomers join, and they enforce the current policies', expectCurrentPolicies);

  it('follows the deletions of the owner key in force only', async () => {
    await life.pass(60);
    await expectOwnerKeys();
    for (const node of life.guardians)
      expect(await recoveredAndDeleted.rowOn(node)).toMatchObject({ delete_at: expect.any(Number) });
    expect(await renewedDuringDealing.statuses()).toEqual(all('committed'));
  });

  it('passes all of it on in a second reshare, in which only those newcomers supply it', async () => {
    const founder = life.first;
    founder.get(BackupCopyService).copyOf = () => Promise.resolve(null);
    founder.get(RecordReportService).page = () => Promise.reject(new Error('disk failure'));
    await life.replace(life.guardians.slice(0, 2));
    await expectOwnerKeys();
    await expectCurrentPolicies();
  });
});

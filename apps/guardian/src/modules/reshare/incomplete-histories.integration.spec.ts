// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { buildPolicy, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { systemRng } from '@wardkeep/crypto/internal';
import { Database } from '../../platform/database/index.js';
import { problem } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { BackupCopyService } from '../backups/enrolment/backup-copy.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { RecordReportService } from '../records/record-report.service.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { keyOf } from '../../testing/claimants.fixture.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { parseParcels } from '../replication/shared-statement.service.js';
import { RecordTransferService } from '../records/record-transfer.service.js';
import { RecordWorker } from '../records/record.worker.js';
import { DAY, Lifetime } from './lifetime.fixture.js';
import { Owner, willFor } from './owners.fixture.js';
import { newestReshareOn } from './refresh.fixture.js';

jest.setTimeout(300_000);

const all = <T>(value: T): T[] => [value, value, value];
const logOf = (node: FederationNode): string => node.lines.join('');

/**
 * Makes a node send a backup's first policy with every copy, and refuse to report records.
 *
 * @returns A function that makes the node honest again.
 */
function withholdRecords(node: FederationNode): () => void {
  const [copies, reports, statements] = [
    node.get(BackupCopyService),
    node.get(RecordReportService),
    node.get(StatementRepository),
  ];
  const [copyOf, sign] = [copies.copyOf.bind(copies), reports.sign.bind(reports)];
  copies.copyOf = async (...args) => {
    const copy = (await copyOf(...args))!;
    const { backupId } = parseEnvelopeOf(copy.commit, 'commit').body;
    const [first] = await statements.listWhole(node.get(Database), { backup_id: backupId }, ['policy']);
    return { ...copy, policy: first!.text, policyParcels: parseParcels(first!.attachments) };
  };
  reports.sign = () => Promise.reject(problem('NOT_FOUND', 'no such route'));
  return () => {
    copies.copyOf = copyOf;
    reports.sign = sign;
  };
}

describe('when guardians have joined without the records of some backups', () => {
  const life = new Lifetime();
  const renewedWill = new Owner(life, 'Ada');
  const addedHeirs = new Owner(life, 'Berta');
  const oldChange = new Owner(life, 'Clara');
  const deletedWill = new Owner(life, 'Dora');
  const undeleted = new Owner(life, 'Erna');
  let relent: () => void;
  beforeAll(async () => {
    await life.found();
    for (const owner of [renewedWill, oldChange, deletedWill]) await owner.enrol(willFor('removed', 30));
    for (const owner of [addedHeirs, undeleted]) await owner.enrol();
    await (await undeleted.delete()).enrol();
    for (const owner of [renewedWill, addedHeirs]) await owner.enrol(willFor('new', 60));
    await oldChange.change(willFor('removed', 60));
    await life.pass(90);
    await deletedWill.delete();
    await life.pass(40);
    const [report] = life.guardians.map(withholdRecords);
    // A reshare waits for q reports, but stored databases can hold the result of one that did not.
    const skipped = jest.spyOn(RecordTransferService.prototype, 'catchUp').mockResolvedValue(true);
    relent = () => {
      skipped.mockRestore();
      report!();
    };
    await life.replace();
  });
  afterAll(() => life.stop());

  const catchUp = () => Promise.all(life.newcomers.map((node) => node.get(RecordWorker).catchUp()));

  it('tells the operators of the newcomers which backups are locked, and which guardian refuses', async () => {
    for (const node of life.newcomers) {
      const { transfer } = (await newestReshareOn(node))!;
      expect(transfer).toMatchObject({ missing: 0, locked: 3 });
      expect(transfer?.sources).toContainEqual({ index: 1, cause: 'refused', code: 'NOT_FOUND' });
      expect(logOf(node)).toContain(`"id":"${renewedWill.backupId}"},"msg":"record is incomplete and locked`);
    }
    expect((await newestReshareOn(life.first))?.transfer).toBeUndefined();
  });

  it('releases only backups whose policy arrived, and the others once one guardian reports', async () => {
    const [removed, named] = [await renewedWill.claim('removed'), await addedHeirs.claim('new')];
    const [changed, givenUp] = [await oldChange.claim('removed'), await deletedWill.claim('removed')];
    await life.pass(31);
    expect(await removed.release()).toEqual(['EXECUTOR_NOT_NAMED', 'NOT_ACTING', 'NOT_ACTING']);
    expect(await changed.release()).toEqual(all('DELAY_NOT_OVER'));
    expect(await givenUp.release()).toEqual(all('BACKUP_SUPERSEDED'));
    expect(await undeleted.statuses()).toEqual(all('committed'));
    relent();
    await catchUp();
    for (const node of life.newcomers) expect((await newestReshareOn(node))?.transfer).toBeUndefined();
    for (const owner of [renewedWill, addedHeirs, oldChange]) expect(await owner.plans()).toEqual(all('plan 2'));
    await life.pass(30);
    expect(await removed.release()).toEqual(all('EXECUTOR_NOT_NAMED'));
    for (const claim of [named, changed]) expect(await claim.release()).toEqual(all('ok'));
  });

  it('lists the copies of a guardian that joined without records when it starts, and reopens a version that it had marked as closed', async () => {
    const node = life.newcomers[0]!;
    const markClosed = () =>
      node.get(Database).write((tx) => {
        const due = { delete_at: life.clock.now() + DAY };
        return node.get(BackupRepository).setDerived(tx, undeleted.sealed.manifest.id, due);
      });
    await catchUp();
    expect(await node.get(PendingRecordService).page('backup', '', 1)).toEqual([]);
    await markClosed();
    await node.get(Database).write((tx) => node.get(SettingsRepository).remove(tx, 'earlier-copies-listed'));
    await node.stop();
    await node.start();
    await eventually(async () => (await undeleted.rowOn(node))?.delete_at === null);
    await eventually(async () => (await node.get(PendingRecordService).page('backup', '', 1)).length === 0);
  });
});

describe('when guardians supply wrong or incomplete data to newcomers', () => {
  const life = new Lifetime();
  const will = new Owner(life, 'Ada');
  const recovered = new Owner(life, 'Berta');
  beforeAll(async () => {
    await life.found();
    await will.enrol(willFor('first', 30));
    await recovered.enrol();
    const claim = await recovered.claim();
    await life.pass(1);
    await claim.release();
    await claim.takeOver();
    await recovered.change();
    await life.pass(40);
    await will.enrol(willFor('second', 30));
  });
  afterAll(() => life.stop());

  it('shows what the newcomers wait for, and lets no single guardian date a change back or revive a former owner key', async () => {
    const membership = await life.first.get(FederationService).current();
    const policy = { number: 9, paths: { recovery: { delaySeconds: 0 } } };
    const about = { membership, ownerKey: keyOf('Berta'), backupId: recovered.backupId, issuedAt: life.clock.now() };
    const forged = await buildPolicy({ ...about, policy }, systemRng);
    const reports = life.first.get(RecordReportService);
    const page = reports.page.bind(reports);
    reports.page = async (...args) => {
      const { reports: honest, isCut } = await page(...args);
      const added = { text: forged.policy.text, shared: true, receivedAt: 0, planKey: null };
      const lies = honest.map(({ entries, closedAt }) => ({
        ...(closedAt === undefined ? {} : { closedAt }),
        ownerKey: forged.policy.body.signer.key,
        entries: [...entries.map((entry) => ({ ...entry, receivedAt: 0 })), added],
      }));
      return { reports: lies, isCut };
    };
    let isDamaged = true;
    for (const copies of life.guardians.map((node) => node.get(BackupCopyService))) {
      const copyOf = copies.copyOf.bind(copies);
      copies.copyOf = async (id, key) => {
        const copy = (await copyOf(id, key))!;
        return isDamaged && id === will.sealed.manifest.id ? { ...copy, policy: forged.policy.text } : copy;
      };
    }
    await life.replace(undefined, {
      async during([node]) {
        await eventually(async () => (await newestReshareOn(node!))?.transfer !== undefined);
        const sources = [1, 2, 3].map((index) => ({ index, cause: 'invalid', code: 'WRONG_SIGNER' }));
        expect((await newestReshareOn(node!))?.transfer).toEqual({ missing: 1, locked: 0, sources });
        expect(logOf(node!)).toMatch(/"code":"WRONG_SIGNER".*guardian cannot supply a backup/);
        isDamaged = false;
      },
    });
    for (const node of life.newcomers) expect(await recovered.rowOn(node)).toMatchObject({ policy_number: 2 });
    const early = await will.claim('second');
    await life.pass(31);
    expect(await early.release()).toEqual(all('EXECUTOR_NOT_NAMED'));
  });

  it('waits for a missing policy when no guardian stays, because nobody could supply it afterwards', async () => {
    const relents = life.guardians.map(withholdRecords);
    await life.replace(life.guardians, {
      async during([node]) {
        await eventually(async () => (await newestReshareOn(node!))?.transfer?.missing === 1);
        expect((await newestReshareOn(node!))?.transfer?.sources.map(({ cause }) => cause)).toEqual(all('refused'));
        for (const relent of relents) relent();
      },
    });
    expect(await will.plans()).toEqual(all('plan 2'));
  });
});

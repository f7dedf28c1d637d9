// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { LIMITS, type SealedBackup } from '@wardkeep/protocol/internal';
import { signAsGuardian } from '@wardkeep/testing';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { insertRow, listRows } from '../../../testing/tables.js';
import { PeerRejectedError, PeerUnreachableError } from '../../peers/transport.js';
import { buildNode, type EnrolmentNode } from '../enrolment/enrolment-node.fixture.js';
import { backupIdOf, commitOf, EPOCHS, NOW, ownerStatement, sealFor, stageOf } from '../enrolment/enrolment.fixture.js';
import { HoldingsService } from './holdings.service.js';

const DAY = 86_400_000;
const backupId = backupIdOf('ada');

describeOnBothEngines('when a renewal is interrupted', (databases) => {
  let node: EnrolmentNode;
  let old: SealedBackup;
  let renewal: Awaited<ReturnType<typeof stage>>;
  beforeEach(async () => {
    node = await buildNode(await databases.open(), EPOCHS[1]![1]());
    const first = await stage(1);
    await node.commits.commit(first);
    [old, renewal] = [first.sealed, await stage(2)];
  });
  afterEach(() => node.stop());

  async function stage(backupVersion: number) {
    const sealed = await sealFor(node.federation, 'ada', { backupVersion });
    const own = await node.staging.stage(stageOf(sealed));
    return {
      sealed,
      commit: commitOf(node.federation, 'ada', sealed, { own, others: node.others }),
      absentParcels: [],
    };
  }

  type Peer = 'intact' | 'damaged' | 'lacking' | 'away' | 'garbled' | 'refusing';
  /** The renewal's status on the first peers. The others lack it. */
  function playPeers(...peers: readonly Peer[]): void {
    node.peers.answer = async (index) => {
      const peer = peers[node.others.indexOf(index)] ?? 'lacking';
      if (peer === 'away') throw new PeerUnreachableError('CONNECTION_FAILED', 'away');
      if (peer === 'refusing') throw new PeerRejectedError('NOT_FOUND', 404);
      if (peer === 'garbled') return { copies: [] };
      const ids = [renewal.sealed.manifest.id];
      return { committed: peer === 'lacking' ? [] : ids, intact: peer === 'intact' ? ids : [] };
    };
  }

  async function statusesOn(day: number) {
    node.clock.time = NOW + day * DAY;
    await node.retirement.sweep(node.clock.time);
    return [(await node.find(old))?.status, (await node.find(renewal.sealed))?.status];
  }

  it.each(['away', 'garbled', 'refusing', 'damaged'] as const)(
    'keeps the shares for a late commit while a peer is %s',
    async (peer) => {
      playPeers(peer);
      expect(await statusesOn(400)).toEqual(['committed', 'staged']);
      await node.statements.accept({ text: renewal.commit }, `peer/${node.others[0]!}`);
      const ids = [renewal.sealed.manifest.id];
      expect(await node.get(HoldingsService).listOwn(ids)).toEqual({ dropped: [], committed: ids, intact: ids });
    },
  );

  it('refunds the quota once no guardian has a commit', async () => {
    playPeers('lacking');
    expect(await statusesOn(30)).toEqual(['committed', 'superseded']);
    expect(await listRows(node.db, 'owners', {})).toMatchObject([{ used_bytes: (await node.find(old))!.stored_bytes }]);
  });

  it('frees the slots of abandoned renewals although a guardian is away', async () => {
    playPeers('away');
    for (let version = 3; version <= LIMITS.versionsPerBackup; version++) await stage(version);
    await expect(stage(20)).rejects.toMatchObject({ code: 'VERSIONS_TOO_MANY' });
    await statusesOn(30);
    expect(await node.find((await stage(20)).sealed)).toMatchObject({ status: 'staged' });
  });

  it('erases what is due behind more than a page of versions that it keeps', async () => {
    playPeers('away');
    const [row] = await listRows(node.db, 'backups', { status: 'staged' });
    await node.db.write(async (tx) => {
      for (let at = 1; at <= 60; at++) {
        const copy = { manifest_id: `copy ${at}`, backup_version: 2 + at, staged_at: NOW + at, stored_bytes: 0 };
        await insertRow(tx, 'backups', { ...row!, ...copy, receipt: at % 20 === 0 ? null : row!.receipt });
      }
    });
    expect(await node.retirement.sweep(NOW + 31 * DAY)).toBe(3);
  });

  it('refuses a client’s commit once other guardians may have dropped their shares', async () => {
    node.clock.time = NOW + 30 * DAY - 60_000;
    await expect(node.commits.commit(renewal)).rejects.toMatchObject({ code: 'BACKUP_SUPERSEDED' });
    node.clock.time = NOW + 29 * DAY;
    await node.commits.commit(renewal);
    expect(await statusesOn(29)).toEqual(['committed', 'committed']);
  });

  describe('and its commit has reached this node', () => {
    beforeEach(() => node.commits.commit(renewal));

    const deleteBackup = () => {
      const fields = { backupId, nonce: 'A'.repeat(43), issuedAt: node.clock.time };
      return node.statements.accept({ text: ownerStatement(node.federation, 'ada', 'deletion', fields) }, 'client');
    };
    const drop = (index: number, changes = {}, federation = node.federation) => {
      const fields = { issuedAt: NOW, backupId, manifestId: renewal.sealed.manifest.id, ...changes };
      return node.statements.accept(signAsGuardian(federation, index, 'version-dropped', fields), `peer/${index}`);
    };
    const quorum = () => node.others.slice(0, node.federation.config.size.approvalThreshold);

    it('disregards the commit once q distinct guardians have dropped the version, even if it is sent again', async () => {
      const [last, ...others] = quorum();
      for (const index of others) for (const issuedAt of [NOW, NOW + 1]) await drop(index, { issuedAt });
      expect(await statusesOn(0)).toEqual(['committed', 'committed']);
      await drop(last!);
      await expect(node.commits.commit(renewal)).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
      expect(await node.find(old)).toMatchObject({ delete_at: null });
      expect(await statusesOn(400)).toEqual(['committed', 'superseded']);
      expect(await node.count('statements', "type = 'commit' AND backup_id = ?", [backupId])).toBe(1);
    });

    it('keeps a deletion in force when the commit is disregarded', async () => {
      await deleteBackup();
      for (const index of quorum()) await drop(index);
      expect(await statusesOn(400)).toEqual(['committed', 'superseded']);
      expect(await node.find(old)).toMatchObject({ delete_at: NOW });
    });

    it('rejects version-dropped from an earlier epoch, or about an unknown backup', async () => {
      await expect(drop(2, {}, node.federation.former!)).rejects.toMatchObject({ code: 'EPOCH_OVER' });
      await expect(drop(node.others[0]!, { backupId: backupIdOf('bo') })).rejects.toMatchObject({
        code: 'BACKUP_NOT_FOUND',
      });
    });
  });
});

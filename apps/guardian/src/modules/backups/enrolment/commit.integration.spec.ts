// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { backupIdOf, commitOf, NOW, ownerStatement, sealFor, stageOf, EPOCHS, receiptOf } from './enrolment.fixture.js';
import { buildNode, type EnrolmentNode } from './enrolment-node.fixture.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';
import { AbsentParcelRepository } from '../storage/absent-parcel.repository.js';

const DAY = 86_400_000;
const NONCE = encodeBase64url(new Uint8Array(32));

describeOnBothEngines('when versions are committed', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: EnrolmentNode;
    beforeEach(async () => {
      node = await buildNode(await databases.open(), build());
    });
    afterEach(() => node.stop());

    const stageAndCommit = async (
      owner: string,
      backupVersion = 1,
    ): Promise<{ sealed: SealedBackup; commit: string }> => {
      const sealed = await sealFor(node.federation, owner, { backupVersion });
      const own = await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, owner, sealed, { own, others: node.others });
      await node.commits.commit({ commit, absentParcels: [] });
      return { sealed, commit };
    };
    const statusOf = async (sealed: SealedBackup) => (await node.find(sealed))?.status;
    const accept = (text: string) => node.statements.accept({ text }, 'client');

    it('commits once for concurrent and repeated requests', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const own = await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { own, others: node.others });
      await Promise.all(Array.from({ length: 20 }, () => node.commits.commit({ commit, absentParcels: [] })));
      node.clock.time += DAY;
      await node.commits.commit({ commit, absentParcels: [] });
      const row = await node.find(sealed);
      expect(row).toMatchObject({ status: 'committed', committed_at: NOW });
      expect(await node.count('statements', "type = 'commit' AND shared = 1")).toBe(1);
      expect(await node.staging.stage(stageOf(sealed))).toBe(own);
    });
    it('commits when the statement comes from a peer, and without this node’s receipt', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      expect((await node.statements.accept({ text: commit }, 'peer/2')).outcome).toBe('new');
      expect(await statusOf(sealed)).toBe('committed');
    });
    it('confirms no commit during a freeze, whether it is new, repeated or signed again', async () => {
      const { sealed, commit } = await stageAndCommit('ada');
      const staged = await sealFor(node.federation, 'bea');
      await node.staging.stage(stageOf(staged));
      await node.db.write((tx) => node.get(FreezeService).begin(tx, sealed.manifest.id));
      const others = { others: node.others };
      const commits = [
        commitOf(node.federation, 'bea', staged, others),
        commit,
        commitOf(node.federation, 'ada', sealed, others),
      ];
      for (const text of commits)
        await expect(node.commits.commit({ commit: text, absentParcels: [] })).rejects.toMatchObject({
          code: 'FEDERATION_FROZEN',
        });
      expect(await statusOf(staged)).toBe('staged');
    });
    it('accepts a commit that a device re-signs after a crash, and records no equivocation', async () => {
      const { sealed } = await stageAndCommit('ada');
      expect((await accept(commitOf(node.federation, 'ada', sealed, { others: node.others }))).outcome).toBe('new');
      expect(await node.count('equivocations')).toBe(0);
      expect(await statusOf(sealed)).toBe('committed');
    });
    it('throws BACKUP_NOT_FOUND for a version that was never staged here', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      await expect(node.commits.commit({ commit, absentParcels: [] })).rejects.toMatchObject({
        code: 'BACKUP_NOT_FOUND',
      });
      expect(await node.count('statements')).toBe(0);
    });
    it('throws WRONG_SIGNER for a commit signed by another key', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'thief', sealed, { others: node.others });
      await expect(node.commits.commit({ commit, absentParcels: [] })).rejects.toMatchObject({ code: 'WRONG_SIGNER' });
      expect(await statusOf(sealed)).toBe('staged');
    });

    describe('and only q guardians have given a receipt', () => {
      async function stageWithoutSpare() {
        const sealed = await sealFor(node.federation, 'ada');
        const own = await node.staging.stage(stageOf(sealed));
        const others = node.others.slice(0, node.federation.config.size.approvalThreshold - 1);
        const absentParcels = node.others
          .slice(others.length)
          .map((index) => ({ index, parcel: sealed.parcels.get(index)! }));
        return { sealed, absentParcels, commit: commitOf(node.federation, 'ada', sealed, { own, others }) };
      }

      it('throws GUARDIAN_OUTDATED to a client with fewer than q at the version floor, but accepts the commit from a peer', async () => {
        const { sealed, ...request } = await stageWithoutSpare();
        await reportVersion(node, node.others, BELOW_FLOOR);
        await expect(node.commits.commit(request)).rejects.toMatchObject({ code: 'GUARDIAN_OUTDATED' });
        await expect(accept(request.commit)).rejects.toMatchObject({ code: 'GUARDIAN_OUTDATED' });
        expect(await statusOf(sealed)).toBe('staged');
        await node.statements.accept({ text: request.commit }, 'peer/2');
        expect(await statusOf(sealed)).toBe('committed');
      });
      it('counts the version as without a spare until one more receipt or a reshare', async () => {
        const { sealed, ...request } = await stageWithoutSpare();
        const { config } = node.federation;
        const count = (epoch = config.epoch) =>
          node.get(AbsentParcelRepository).countWithoutSpare(node.db, { ...config, epoch });
        await node.commits.commit(request);
        expect([await statusOf(sealed), await count(), await count(config.epoch + 1)]).toEqual(['committed', 1, 0]);
        await node.statements.accept({ text: receiptOf(node.federation, sealed, node.others.at(-1)!) }, 'peer/2');
        expect(await count()).toBe(0);
      });
    });

    describe('and an older version exists', () => {
      it('closes the older version, and keeps it', async () => {
        const first = await stageAndCommit('ada');
        const second = await sealFor(node.federation, 'ada', { backupVersion: 2 });
        const own = await node.staging.stage(stageOf(second));
        expect([await statusOf(first.sealed), await statusOf(second)]).toEqual(['committed', 'staged']);
        await node.commits.commit({
          commit: commitOf(node.federation, 'ada', second, { own, others: node.others.slice(0, -1) }),
          absentParcels: [],
        });
        expect(await node.retirement.sweep(NOW + 3650 * DAY)).toBe(0);
        expect(await node.find(first.sealed)).toMatchObject({ status: 'committed', delete_at: NOW });
        expect(await node.find(second)).toMatchObject({ status: 'committed', delete_at: null });
        expect([await node.count('backup_parts'), await node.count('payloads')]).toEqual([2, 2]);
      });
      it('throws BACKUP_SUPERSEDED for a commit below the committed version', async () => {
        const first = await sealFor(node.federation, 'ada');
        const own = await node.staging.stage(stageOf(first));
        await stageAndCommit('ada', 2);
        expect(await statusOf(first)).toBe('superseded');
        const commit = commitOf(node.federation, 'ada', first, { own, others: node.others });
        await expect(node.commits.commit({ commit, absentParcels: [] })).rejects.toMatchObject({
          code: 'BACKUP_SUPERSEDED',
        });
      });
    });

    describe('and the owner signs statements about the backup', () => {
      const backupId = backupIdOf('ada');
      const submitAsOwner = (type: 'policy' | 'check-in' | 'deletion', fields: object, owner = 'ada') =>
        accept(ownerStatement(node.federation, owner, type, { backupId, ...fields }));
      const policy = (number: number, fields: object = {}, owner = 'ada') =>
        submitAsOwner(
          'policy',
          { number, paths: { recovery: { approvals: 4 } }, plan: null, parcelDigests: [], ...fields },
          owner,
        );

      it('accepts and shares a newer policy, and throws POLICY_STALE unless the number increases', async () => {
        const { sealed } = await stageAndCommit('ada');
        await policy(2);
        expect(await node.find(sealed)).toMatchObject({ policy_number: 2 });
        expect(await node.count('statements', "type = 'policy' AND shared = 1")).toBe(1);
        await expect(policy(2, { issuedAt: NOW + 1 })).rejects.toMatchObject({ code: 'POLICY_STALE' });
        await expect(policy(1, { issuedAt: NOW + 1 })).rejects.toMatchObject({ code: 'POLICY_STALE' });
      });
      it('throws POLICY_TOO_HIGH for a policy number that jumps too far, also from a peer', async () => {
        const { sealed } = await stageAndCommit('ada');
        await expect(policy(1002)).rejects.toMatchObject({ code: 'POLICY_TOO_HIGH', extras: { latestPolicy: 1 } });
        const fields = { backupId, number: 1_000_000, paths: { recovery: {} }, plan: null, parcelDigests: [] };
        const text = ownerStatement(node.federation, 'ada', 'policy', fields);
        await expect(node.statements.accept({ text }, 'peer/2')).rejects.toMatchObject({ code: 'POLICY_TOO_HIGH' });
        expect(await node.find(sealed)).toMatchObject({ policy_number: 1 });
        await policy(1001);
      });
      it('stores an older policy that a peer delivers late, and keeps the newer one in force', async () => {
        const { sealed } = await stageAndCommit('ada');
        await policy(3);
        const fields = { backupId, number: 2, paths: { recovery: {} }, plan: null, parcelDigests: [] };
        const late = ownerStatement(node.federation, 'ada', 'policy', fields);
        expect((await node.statements.accept({ text: late }, 'peer/2')).outcome).toBe('new');
        expect(await node.find(sealed)).toMatchObject({ policy_number: 3 });
      });
      it('rejects a wrong key, an unknown backup, changed paths and a future timestamp', async () => {
        await stageAndCommit('ada');
        await expect(policy(2, {}, 'thief')).rejects.toMatchObject({ code: 'OWNER_KEY_REPLACED' });
        await expect(policy(2, { backupId: backupIdOf('bo') })).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
        await expect(policy(2, { paths: { inheritance: DEFAULT_INHERITANCE } })).rejects.toMatchObject({
          code: 'POLICY_INVALID',
        });
        await expect(submitAsOwner('check-in', { nonce: NONCE, issuedAt: NOW + 61_000 })).rejects.toMatchObject({
          code: 'CLOCK_SKEW',
        });
        await expect(submitAsOwner('deletion', { nonce: NONCE, backupId: backupIdOf('bo') })).rejects.toMatchObject({
          code: 'BACKUP_NOT_FOUND',
        });
      });
      it('stores a repeated check-in once', async () => {
        await stageAndCommit('ada');
        expect((await submitAsOwner('check-in', { nonce: NONCE })).outcome).toBe('new');
        expect((await submitAsOwner('check-in', { nonce: NONCE })).outcome).toBe('known');
      });
      it('closes the backup on a deletion and keeps it, and leaves other owners’ backups open', async () => {
        const ada = await stageAndCommit('ada');
        const bo = await stageAndCommit('bo');
        await submitAsOwner('deletion', { nonce: NONCE });
        expect(await node.retirement.sweep(NOW + 3650 * DAY)).toBe(0);
        expect(await node.find(ada.sealed)).toMatchObject({ status: 'committed', delete_at: NOW });
        expect(await node.find(bo.sealed)).toMatchObject({ status: 'committed', delete_at: null });
      });
      it('ignores a deletion signed before the commit, and throws CLOCK_SKEW to a client', async () => {
        const ada = await stageAndCommit('ada');
        const text = ownerStatement(node.federation, 'ada', 'deletion', { backupId, nonce: NONCE, issuedAt: NOW - 1 });
        await expect(accept(text)).rejects.toMatchObject({ code: 'CLOCK_SKEW' });
        expect((await node.statements.accept({ text }, 'peer/2')).outcome).toBe('new');
        expect(await node.find(ada.sealed)).toMatchObject({ status: 'committed', delete_at: null });
      });
    });

    it('drops a staged version after 30 days, or after one day if it has no receipt', async () => {
      node.peers.answer = async () => ({ committed: [], intact: [] });
      const kept = await sealFor(node.federation, 'ada');
      const bare = await sealFor(node.federation, 'bo');
      await node.staging.stage(stageOf(kept));
      await node.staging.stage(stageOf(bare));
      await node.db.write((tx) =>
        tx.execute('UPDATE backups SET receipt = NULL WHERE manifest_id = ?', [bare.manifest.id]),
      );
      await node.retirement.sweep(NOW + DAY - 1);
      expect([await statusOf(kept), await statusOf(bare)]).toEqual(['staged', 'staged']);
      await node.retirement.sweep(NOW + DAY);
      expect([await statusOf(kept), await statusOf(bare)]).toEqual(['staged', 'superseded']);
      await node.retirement.sweep(NOW + 30 * DAY);
      expect(await statusOf(kept)).toBe('superseded');
      expect(await node.count('backup_parts')).toBe(0);
      expect(await node.count('owners', 'used_bytes = 0')).toBe(2);
    });
  });
});

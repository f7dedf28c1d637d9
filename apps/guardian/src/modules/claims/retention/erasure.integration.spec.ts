// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { leafHash, merkleRoot, utf8 } from '@wardkeep/crypto/internal';
import type { BuiltClaim, Memory } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { EPOCHS, OPERATOR } from '../../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { listRows } from '../../../testing/tables.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { MemoryRepository } from '../../membership/memory.repository.js';
import { PlanErasureService } from './plan-erasure.service.js';

describeOnBothEngines('when personal data is no longer needed', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
    });
    afterEach(() => node.stop());

    const later = async (ms: number) => {
      node.clock.time += ms;
      await node.sweeper.sweep();
      await node.get(PlanErasureService).sweep(node.clock.now());
    };
    const withdraw = (built: BuiltClaim) => {
      const text = node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id });
      return node.statements.accept({ text }, 'client');
    };
    const countWithParcels = (type: string) => node.count('statements', `type = '${type}' AND attachments IS NOT NULL`);
    /** Checks that the log's leaves still hash to the root of the latest checkpoint. */
    const verifyLog = async () => {
      const [last] = await listRows(node.db, 'checkpoints', {}, { orderBy: 'size desc', limit: 1 });
      const leaves = await node.statementRows.listLeavesBetween(node.db, 0, last!.size);
      expect(leaves.length).toBeGreaterThan(0);
      expect(merkleRoot(leaves.map(({ text }) => leafHash(utf8(text))))).toEqual(new Uint8Array(last!.root_hash));
    };

    it('erases names and parcels 90 days after a claim has ended, and the log still verifies', async () => {
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      await node.statements.accept(heirs.signJoin(built).carried, 'client');
      await withdraw(built);
      const storedCounts = async () => [
        await countWithParcels('claim'),
        await countWithParcels('join'),
        await node.count('claims', 'identity_sealed IS NOT NULL'),
        await node.count('claim_names'),
        // The admission and the end, for the owner and for the claimant.
        await node.count('notices'),
      ];
      await later(90 * DAY);
      expect(await storedCounts()).toEqual([1, 1, 1, 1, 4]);
      await later(1);
      expect(await storedCounts()).toEqual([0, 0, 0, 0, 0]);
      // A late vote triggers no new notification.
      await heirs.approveAs(node.others[0]!, built);
      expect(await node.count('notices')).toBe(0);
      const shown = await node.cases.get(built.claim.id);
      expect(shown).toMatchObject({ status: 'withdrawn', identity: null, erasedAt: node.clock.time });
      await verifyLog();
    });

    it('keeps a claim’s personal data for a year after a release, and until the claim expires', async () => {
      const built = await heirs.claim();
      const release = { status: 'released', approvedAt: 1, expiresAt: node.clock.time + 400 * DAY } as const;
      await node.db.write((tx) => node.claimRows.move(tx, built.claim.id, 'open', release, node.clock.time));
      await later(365 * DAY + 1);
      expect(await countWithParcels('claim')).toBe(1);
      await later(35 * DAY);
      expect(await countWithParcels('claim')).toBe(0);
    });

    it('keeps a claim’s identity while a claim that continues it is open', async () => {
      const first = await heirs.claim();
      const second = await heirs.claim(HEIR, { continues: first.claim.id });
      await heirs.admitAs(node.others[0]!, second);
      await withdraw(first);
      await later(100 * DAY);
      expect(await countWithParcels('claim')).toBe(2);
      await withdraw(second);
      await later(1);
      expect(await countWithParcels('claim')).toBe(1);
    });

    it('resumes an erasure that a crash interrupted', async () => {
      for (let opened = 0; opened < 60; opened += 1) await heirs.openAny();
      await later(14 * DAY + 1);
      const drop = node.statementRows.dropAttachments.bind(node.statementRows);
      let dropped = 0;
      const dying = jest.spyOn(node.statementRows, 'dropAttachments').mockImplementation((...about) => {
        dropped += 1;
        return dropped > 55 ? Promise.reject(new Error('killed')) : drop(...about);
      });
      await expect(later(90 * DAY + 1)).rejects.toThrow('killed');
      expect([await countWithParcels('claim'), await node.count('claims', 'erased_at IS NULL')]).toEqual([10, 10]);
      dying.mockRestore();
      await later(1);
      expect([await countWithParcels('claim'), await node.count('claims', 'erased_at IS NULL')]).toEqual([0, 0]);
    });

    it('erases a replaced plan after 120 days, unless a claim is live', async () => {
      const sealed = await node.enrol('ada', undefined, { heirs: { ...INHERITANCE_POLICY, executors: [] } });
      const { backupId } = sealed.manifest.body.header;
      const again = { backupId, number: 2, paths: sealed.policy.body.paths, plan: null, parcelDigests: [] };
      await node.sayAs('ada', 'policy', again);
      await later(110 * DAY);
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await later(10 * DAY);
      expect(await countWithParcels('policy')).toBe(1);
      await withdraw(built);
      await later(1);
      expect(await countWithParcels('policy')).toBe(0);
    });

    it('keeps the current plan, and erases it with the backup', async () => {
      const { manifest } = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      await later(400 * DAY);
      expect(await countWithParcels('policy')).toBe(1);
      const now = node.clock.time;
      await node.db.write((tx) => node.retirement.retire(tx, manifest.id, 'committed', 'deleted', now));
      expect(await countWithParcels('policy')).toBe(0);
    });

    it('erases no claim, case note or death notice while paused, or for a week after restarting all waits', async () => {
      const remember = async (memory: Memory) => {
        await node.db.write(async (tx) => {
          await node.get(MemoryRepository).save(tx, { standstills: [], ...memory, declarations: [], notice: null });
          await node.get(MembershipRepository).mark(tx, JSON.stringify(memory));
        });
        await node.get(FederationService).refreshIfChanged();
      };
      const storedCounts = () =>
        Promise.all([countWithParcels('claim'), node.count('case_notes'), node.count('death_notices')]);
      const built = await node.openClaim();
      await node.notes.add(built.claim.id, 'sounds unlike the owner', OPERATOR);
      for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
      await node.deaths.publish({ identity: HEIR, contact: '' }, OPERATOR);

      await remember({ knownUntil: node.clock.time, restarts: [] });
      await later(400 * DAY);
      expect(await storedCounts()).toEqual([1, 1, 1]);
      await remember({ knownUntil: null, restarts: [node.clock.time] });
      await later(7 * DAY - 1);
      expect(await storedCounts()).toEqual([1, 1, 1]);
      await later(1);
      expect(await storedCounts()).toEqual([0, 0, 0]);
    });

    it('erases a death notice after 90 days', async () => {
      await node.deaths.publish({ identity: HEIR, contact: '' }, OPERATOR);
      const storedCounts = async () => [
        await countWithParcels('death-notice'),
        await node.count('death_notices'),
        await node.count('notices'),
      ];
      await later(90 * DAY);
      expect(await storedCounts()).toEqual([1, 1, 1]);
      await later(1);
      expect(await storedCounts()).toEqual([0, 0, 0]);
    });
  });
});

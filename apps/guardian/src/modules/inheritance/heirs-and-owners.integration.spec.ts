// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { digestField, type BuiltClaim, type InheritancePolicy, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { EPOCHS, keyOf, textOf } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const NONCE = encodeBase64url(new Uint8Array(32));

describeOnBothEngines('when the owner key is used during an inheritance claim', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
    });
    afterEach(() => node.stop());

    const ticket = (number: number) => heirs.ticket(built, sealed, number);
    const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;
    const overrideAs = (index: number, since: number) => {
      const fields = { claimId: built.claim.id, backupId: idOf(sealed), ownerKey: textOf(keyOf('ada')), since };
      return node.takeAs(index, 'override', fields);
    };

    it('waits for the policy’s period of silence, and for a guardian’s hold', async () => {
      sealed = await node.enrol('ada', undefined, { heirs: { ...INHERITANCE_POLICY, silenceSeconds: 60 * 86_400 } });
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      node.clock.time += 28 * DAY;
      expect(await ticket(1)).toBe('OWNER_NOT_SILENT');
      node.clock.time += 32 * DAY;
      await node.takeAs(node.others[0]!, 'hold', { claimId: built.claim.id, reason: 'closed' });
      expect(await ticket(1)).toBe('HELD');
      node.clock.time += 14 * DAY;
      expect(await ticket(1)).toBe('ok');
    });

    it('throws JOINS_TOO_FEW for one executor when the policy requires two together', async () => {
      const other = digestField.parse(encodeBase64url(sha256(utf8('sister'))));
      const two: InheritancePolicy = {
        ...INHERITANCE_POLICY,
        executors: [...INHERITANCE_POLICY.executors, { digest: other }],
        together: 2,
      };
      sealed = await node.enrol('ada', undefined, { heirs: two });
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      node.clock.time += 28 * DAY;
      expect(await ticket(1)).toBe('JOINS_TOO_FEW');
    });

    it('gives heirs a deleted backup only after an override dated before the deletion', async () => {
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      const deletedAt = node.clock.now();
      await node.sayAs('ada', 'deletion', { backupId: idOf(sealed), nonce: NONCE });
      node.clock.time += 39 * DAY;
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      node.clock.time += 28 * DAY;
      expect(await ticket(1)).toBe('BACKUP_SUPERSEDED');
      // The deletion is not after the override's date, so it stands.
      for (const index of node.quorum) await overrideAs(index, deletedAt);
      node.clock.time += 90 * DAY;
      expect(await ticket(1)).toBe('BACKUP_SUPERSEDED');
      for (const index of node.quorum) await overrideAs(index, deletedAt - 1);
      expect(await ticket(1)).toBe('ok');
    });

    it('starts the waiting period when an override voids both a veto and a policy that excludes the executor', async () => {
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      const backupId = idOf(sealed);
      const since = node.clock.now();
      node.clock.time += DAY;
      const friend = digestField.parse(encodeBase64url(sha256(utf8('friend'))));
      const paths = { recovery: {}, inheritance: { ...INHERITANCE_POLICY, executors: [{ digest: friend }] } };
      await node.sayAs('ada', 'policy', { backupId, number: 2, paths, plan: null, parcelDigests: [] });
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId });
      for (const index of node.quorum) await overrideAs(index, since);
      const storedStatus = async () => (await node.standing.getClaim(built.claim.id)).status;
      node.clock.time += 90 * DAY - 1;
      await node.sweeper.sweep();
      expect(await storedStatus()).toBe('vetoed');
      node.clock.time += 1;
      await node.sweeper.sweep();
      node.clock.time += 28 * DAY - 1;
      expect(await ticket(1)).toBe('DELAY_NOT_OVER');
      node.clock.time += 1;
      expect(await ticket(1)).toBe('ok');
      expect(await storedStatus()).toBe('approved');
    });

    it('voids a thief’s changes since the override’s date, and keeps the owner’s earlier policy', async () => {
      const month = { ...INHERITANCE_POLICY, waitingSeconds: 30 * 86_400 };
      sealed = await node.enrol('ada', undefined, { heirs: month, unlock: 'quorum' });
      const policy = (number: number, days: number) => {
        const paths = { recovery: {}, inheritance: { ...month, waitingSeconds: days * 86_400 } };
        const fields = { backupId: idOf(sealed), number, paths, plan: null, parcelDigests: [] };
        return node.sayAs('ada', 'policy', fields);
      };
      await policy(2, 40);
      const since = node.clock.now();
      node.clock.time += DAY;
      await policy(3, 365);
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      const certifiedAt = node.clock.now();
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: idOf(sealed) });
      await node.enrol('ada', undefined, { heirs: month, unlock: 'quorum', backupVersion: 2, number: 4 });
      for (const index of node.fewer) await overrideAs(index, since);
      await overrideAs(node.quorum[0]!, Date.parse('2030-11-01'));
      expect(await node.count('owner_key_overrides')).toBe(0);
      await overrideAs(node.quorum[0]!, since);
      node.clock.time += 90 * DAY - 1;
      expect(await ticket(1)).toBe('BACKUP_SUPERSEDED');
      node.clock.time += 1;
      expect(await ticket(1)).toBe('ok');
      const { backups } = await node.standing.get(node.db, built.claim.id);
      expect(backups.filter(({ isClaimable }) => isClaimable).map(({ row }) => row.backup_version)).toEqual([1]);
      expect(backups[0]?.state.releasableAt).toBe(certifiedAt + 80 * DAY);
      await node.voteAs(node.quorum[0]!, built.claim.id, 'reject');
      expect(await node.count('owner_key_overrides')).toBe(0);
    });
  });
});

// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { digestField, type BuiltClaim, type InheritancePolicy, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { EPOCHS } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, heirsOn, NOTARY } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const FRIEND = digestField.parse(encodeBase64url(sha256(utf8('friend'))));
const APPOINTED = ['death', 'identity', 'appointment'].map((kind) => ({ kind, digest: null }));

describeOnBothEngines('when a node enforces the owner’s inheritance policy', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
    });
    afterEach(() => node.stop());

    const enrol = (owner: string, asks: Partial<InheritancePolicy> = {}) =>
      node.enrol(owner, undefined, { heirs: { ...INHERITANCE_POLICY, ...asks } });
    const ticketOn = (sealed: SealedBackup) => heirs.ticket(built, sealed);
    const personsAs = ({ manifest }: SealedBackup, executorDigest: string | null) => [
      { backupId: manifest.body.header.backupId, persons: [{ personId: built.claim.id, executorDigest }] },
    ];

    it('throws EXECUTOR_NOT_NAMED for an executor added just before the claim', async () => {
      const sealed = await enrol('ada');
      const { backupId } = sealed.manifest.body.header;
      const paths = { recovery: {}, inheritance: { ...INHERITANCE_POLICY, executors: [{ digest: FRIEND }] } };
      await node.sayAs('ada', 'policy', { backupId, number: 2, paths, plan: null, parcelDigests: [] });
      node.clock.time += DAY;
      built = await heirs.claim();
      await heirs.certify(built);
      const backups = personsAs(sealed, FRIEND);
      for (const index of node.quorum) await heirs.matchAs(index, built, [], { number: 2, backups });
      node.clock.time += 60 * DAY;
      expect(await ticketOn(sealed)).toBe('EXECUTOR_NOT_NAMED');
    });

    it('applies each backup’s own waiting period under one claim', async () => {
      const soon = await enrol('ada', { waitingSeconds: 30 * 86_400 });
      const late = await enrol('bo', { waitingSeconds: 90 * 86_400 });
      built = await heirs.claim();
      await heirs.certify(built, soon, late);
      node.clock.time += 60 * DAY;
      expect([await ticketOn(soon), await ticketOn(late)]).toEqual(['ok', 'DELAY_NOT_OVER']);
      node.clock.time += 120 * DAY;
      expect(await ticketOn(late)).toBe('ok');
    });

    it('doubles the waiting period for a stand-in, and rejects one if the policy forbids it', async () => {
      const [open, closed] = [await enrol('ada'), await enrol('bo', { standIn: false })];
      built = await heirs.claim();
      await heirs.certify(built);
      const backups = [open, closed].flatMap((sealed) => personsAs(sealed, null));
      for (const index of node.quorum) await heirs.matchAs(index, built, [], { number: 2, seen: APPOINTED, backups });
      const { backupId } = open.manifest.body.header;
      await node.db.write((tx) => node.ownerNotices.insert(tx, built.claim.id, backupId, node.clock.now()));
      node.clock.time += 14 * DAY;
      expect([await ticketOn(open), await ticketOn(closed)]).toEqual(['DELAY_NOT_OVER', 'EXECUTOR_NOT_NAMED']);
      node.clock.time += 14 * DAY;
      expect(await ticketOn(open)).toBe('ok');
    });

    it('does not count the vote of a guardian who is an executor', async () => {
      const [own, ...others] = node.quorum as [number, ...number[]];
      const sealed = await enrol('ada', { executors: [{ digest: NOTARY, guardianIndex: own }] });
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      expect(await ticketOn(sealed)).toBe('NOT_MATCHED');
      const another = node.others.find((index) => index !== own && !others.includes(index))!;
      await heirs.approveAs(another, built);
      await heirs.matchAs(another, built, [sealed]);
      expect(await ticketOn(sealed)).toBe('DELAY_NOT_OVER');
    });

    it('throws DEATH_UNCHECKED until one guardian has checked more than a copy', async () => {
      const sealed = await enrol('ada');
      built = await heirs.claim();
      for (const index of node.quorum) await heirs.approveAs(index, built, { check: 'copy' });
      await node.identityChecked(built.claim.id);
      for (const index of node.quorum) await heirs.matchAs(index, built, [sealed]);
      expect(await ticketOn(sealed)).toBe('DEATH_UNCHECKED');
      const another = node.others.find((index) => !node.quorum.includes(index))!;
      await heirs.approveAs(another, built, { check: 'original' });
      await heirs.matchAs(another, built, [sealed]);
      expect(await ticketOn(sealed)).toBe('DELAY_NOT_OVER');
    });
  });
});

// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, keyOf, textOf } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { insertRow } from '../../testing/tables.js';

const DAY = 86_400_000;
const NONCE = encodeBase64url(new Uint8Array(32));

describeOnBothEngines('when a thief holds the owner key', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
    });
    afterEach(() => node.stop());

    /** Submits a statement signed with the stolen owner key. */
    const submitAsThief = (type: 'veto' | 'policy' | 'check-in' | 'deletion', fields: object = {}) =>
      node.sayAs('ada', type, { backupId: sealed.manifest.body.header.backupId, ...fields });
    const veto = () => submitAsThief('veto', { claimId: built.claim.id });

    it('ignores overrides by fewer than q guardians, without querying other claims', async () => {
      const elsewhere = jest.spyOn(node.statementRows, 'listOverridden');
      const { backupId } = sealed.manifest.body.header;
      for (const index of node.fewer) {
        await node.voteAs(index, built.claim.id);
        const fields = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
        await node.takeAs(index, 'override', fields);
      }
      expect(await node.count('statements', "type = 'override'")).toBe(node.fewer.length);
      expect(await node.count('owner_key_overrides')).toBe(0);
      expect(elsewhere).not.toHaveBeenCalled();
    });

    it('restores the key’s rights once an overriding guardian rejects the claim', async () => {
      await veto();
      const { backupId } = sealed.manifest.body.header;
      const overrideAs = (index: number, claim: BuiltClaim) => {
        const fields = { claimId: claim.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
        return node.statements.accept({ text: node.signAs(index, 'override', fields).text }, `peer/${index}`);
      };
      for (const index of node.quorum) {
        await node.voteAs(index, built.claim.id);
        await overrideAs(index, built);
      }
      expect(await node.count('owner_key_overrides')).toBe(1);
      node.clock.time += 8 * DAY;
      expect((await node.standing.get(node.db, built.claim.id)).state.status).toBe('approved');
      await node.voteAs(node.quorum[0]!, built.claim.id, 'reject');
      expect(await node.count('owner_key_overrides')).toBe(0);
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('vetoed');
      const other = await node.openClaim();
      for (const index of node.quorum) {
        await node.voteAs(index, other.claim.id);
        await overrideAs(index, other);
      }
      await node.voteAs(node.quorum[1]!, built.claim.id, 'reject');
      expect(await node.count('owner_key_overrides')).toBe(1);
    });

    it('restores the key’s rights once the claim behind the override is withdrawn', async () => {
      await veto();
      const { backupId } = sealed.manifest.body.header;
      const fields = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
      for (const index of node.quorum) {
        await node.voteAs(index, built.claim.id);
        await node.takeAs(index, 'override', fields);
      }
      expect(await node.count('owner_key_overrides')).toBe(1);
      const text = node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id });
      await node.statements.accept({ text }, 'client');
      expect(await node.count('owner_key_overrides')).toBe(0);
      node.clock.time += 1;
      const other = await node.openClaim();
      await node.voteAs(node.quorum[0]!, other.claim.id);
      await node.takeAs(node.quorum[0]!, 'override', { ...fields, claimId: other.claim.id });
      expect(await node.count('owner_key_overrides')).toBe(0);
      for (const index of node.quorum.slice(1)) {
        await node.voteAs(index, other.claim.id);
        await node.takeAs(index, 'override', { ...fields, claimId: other.claim.id });
      }
      expect(await node.count('owner_key_overrides')).toBe(1);
      // Overrides under the withdrawn claim do not replace the one that is retracted here.
      await node.voteAs(node.quorum[0]!, other.claim.id, 'reject');
      expect(await node.count('owner_key_overrides')).toBe(0);
    });

    it('reverts to the enrolment’s policy on override, not to a later one with a lower number', async () => {
      sealed = await node.enrol('bo', { delaySeconds: 120 }, { number: 5 });
      const { backupId } = sealed.manifest.body.header;
      const statusOf = async () => {
        const { backups } = await node.standing.get(node.db, built.claim.id);
        return backups.find(({ row }) => row.backup_id === backupId)!.state;
      };
      const forged = {
        number: 1,
        paths: { recovery: { approvals: 5, delaySeconds: 300 * 86_400 } },
        plan: null,
        parcelDigests: [],
      };
      const text = node.signAsOwner('bo', 'policy', { backupId, ...forged });
      await node.statements.accept({ text }, 'peer/2');
      for (const index of node.quorum) await node.voteAs(index, built.claim.id);
      const approvedAt = node.clock.now();
      expect(await statusOf()).toMatchObject({ status: 'waiting', approvalsNeeded: 5 });
      const fields = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('bo')) };
      for (const index of node.quorum)
        await node.statements.accept({ text: node.signAs(index, 'override', fields).text }, `peer/${index}`);
      node.clock.time += 7 * DAY;
      expect(await statusOf()).toMatchObject({
        status: 'releasable',
        approvalsNeeded: node.quorum.length,
        releasableAt: approvedAt + 120_000,
      });
    });

    it('makes a version that the thief replaced claimable again only after an override', async () => {
      const thiefs = await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
      const { claim } = built;
      const listed = async () => {
        const query = node.signAsClaimant(built, 'claim-query', { claimId: claim.id, nonce: NONCE });
        return (await node.queries.query(query)).backups.map(({ manifest }) => manifest);
      };
      const ask = (of: SealedBackup, number: number) => {
        const fields = { configId: node.config.id, manifestId: of.manifest.id, path: 'recovery', attempt: number };
        const wanted = { ...fields, claimId: claim.id, alphaDigest: NONCE };
        return codeOf(() => node.tickets.issue(node.signAsClaimant(built, 'attempt-request', wanted)));
      };
      await node.approve(claim.id);
      expect(await listed()).toEqual([thiefs.manifest.text]);
      expect([await ask(sealed, 1), await ask(thiefs, 1)]).toEqual(['BACKUP_SUPERSEDED', 'ok']);
      const { backupId } = sealed.manifest.body.header;
      const fields = { claimId: claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
      for (const index of node.quorum) await node.takeAs(index, 'override', fields);
      node.clock.time += 7 * DAY - 1;
      expect(await ask(sealed, 2)).toBe('BACKUP_SUPERSEDED');
      node.clock.time += 1;
      expect(new Set(await listed())).toEqual(new Set([sealed.manifest.text, thiefs.manifest.text]));
      expect(await ask(sealed, 2)).toBe('ok');
    });

    it('does not restore a version that an earlier owner key replaced', async () => {
      const { origin } = sealed.manifest.body.header;
      await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
      await node.db.write((tx) => tx.execute('UPDATE backups SET owner_key = ?', [textOf(keyOf('bo'))]));
      await node.enrol('bo', undefined, { backupVersion: 3, number: 3, origin });
      const row = { backup_id: sealed.manifest.body.header.backupId, owner_key: textOf(keyOf('bo')) };
      await node.db.write((tx) => insertRow(tx, 'owner_key_overrides', { ...row, effective_at: node.clock.now() }));
      const { backups } = await node.standing.get(node.db, built.claim.id);
      const claimable = backups.filter(({ isClaimable }) => isClaimable).map((backup) => backup.row.backup_version);
      expect(claimable.sort()).toEqual([2, 3]);
    });
  });
});

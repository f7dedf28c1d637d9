// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { BackupId, BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { codeOf, EPOCHS, keyOf, textOf } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { findRow } from '../../testing/tables.js';
import { StatementBoundsService } from '../statements/statement-bounds.service.js';

const WEEK = 7 * 86_400_000;

describeOnBothEngines('when an owner floods a node with statements', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    let backupId: BackupId;
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
      ({ backupId } = sealed.manifest.body.header);
    });
    afterEach(() => node.stop());

    const policy = (number: number, delaySeconds = 60) =>
      codeOf(() =>
        node.sayAs('ada', 'policy', {
          backupId,
          number,
          paths: { recovery: { delaySeconds } },
          plan: null,
          parcelDigests: [],
        }),
      );

    it('limits changes of a policy to 16 in 7 days and 256 in a year, whatever came with versions', async () => {
      await node.fillUp(sealed.policy.text, 300);
      for (let number = 2; number <= 17; number++) expect(await policy(number)).toBe('ok');
      expect(await policy(18)).toBe('STATEMENTS_TOO_FAST');
      await node.db.write((tx) => tx.execute("UPDATE statements SET shared = 1 WHERE type = 'policy'"));
      node.clock.time += 52 * WEEK;
      expect(await policy(18)).toBe('STATEMENTS_TOO_FAST');
      node.clock.time += WEEK;
      expect(await policy(18)).toBe('ok');
    });

    it('parks a peer’s policy that exceeds the rate limit, and accepts it later', async () => {
      for (let number = 2; number <= 17; number++) expect(await policy(number)).toBe('ok');
      const fields = { backupId, number: 18, paths: { recovery: { delaySeconds: 99 } }, plan: null, parcelDigests: [] };
      const text = node.signAsOwner('ada', 'policy', fields);
      expect(await node.intake.take({ text }, node.others[0]!)).toMatchObject({ code: 'PARKED' });
      node.clock.time += WEEK + 1;
      await node.parked.retryFor({ backup_id: backupId });
      expect(await node.count('statements', "type = 'policy'")).toBe(18);
      expect(await node.count('parked_statements')).toBe(0);
    });

    it('parks a peer’s future-dated statement, and accepts it later', async () => {
      const sendFromPeer = (text: string) => node.intake.take({ text }, node.others[0]!);
      const early = { backupId, nonce: built.claim.id, issuedAt: node.clock.time + 120_000 };
      expect(await sendFromPeer(node.signAsOwner('ada', 'check-in', early))).toMatchObject({ code: 'PARKED' });
      node.clock.time += 60_000;
      await node.parked.retryFor({ backup_id: backupId });
      expect(await node.count('statements', "type = 'check-in'")).toBe(1);
    });

    it('charges policies to the owner’s quota, but accepts them when it is full', async () => {
      const used = async () => (await findRow(node.db, 'owners', { owner_key: textOf(keyOf('ada')) }))!.used_bytes;
      const before = await used();
      expect(await policy(2)).toBe('ok');
      expect(await used()).toBeGreaterThan(before);
      await node.db.write((tx) => tx.execute('UPDATE owners SET quota_bytes = used_bytes'));
      expect(await policy(3)).toBe('ok');
    });

    it('rejects a veto for a backup that the claim does not cover', async () => {
      const other = (await node.enrol('mallory', undefined, { lookup: 'somebody else' })).manifest.body.header;
      const veto = (claimId: string) => {
        node.clock.time += 1;
        return codeOf(() => node.sayAs('mallory', 'veto', { claimId, backupId: other.backupId }));
      };
      expect(await veto(built.claim.id)).toBe('BACKUP_NOT_CLAIMED');
      expect(await node.count('statements', "type = 'veto'")).toBe(0);
      // While the identity check is pending, the node cannot tell which backups the claim covers.
      await node.identityCheck.stop();
      const { claim, parcels } = await node.buildClaim();
      await node.claims.open({ claim: claim.text, parcels: [...parcels] });
      expect([await veto(claim.id), await veto(claim.id), await veto(claim.id)]).toEqual([
        'ok',
        'ok',
        'STATEMENTS_TOO_MANY',
      ]);
      expect(await codeOf(() => node.sayAs('ada', 'veto', { claimId: claim.id, backupId }))).toBe('ok');
    });

    it('limits an owner’s vetoes to 4 per backup and claim', async () => {
      const veto = (on: BackupId) => {
        node.clock.time += 1;
        return codeOf(() => node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: on }));
      };
      const onOne = [await veto(backupId), await veto(backupId), await veto(backupId), await veto(backupId)];
      expect(onOne).toEqual(['ok', 'ok', 'ok', 'ok']);
      expect(await veto(backupId)).toBe('STATEMENTS_TOO_MANY');
      const { manifest } = await node.enrol('ada', undefined, { origin: originOf(keyOf('ada'), 'second') });
      expect(await veto(manifest.body.header.backupId)).toBe('ok');
    });

    it('accepts a check-in whose copy arrives just before its bound is checked', async () => {
      const checkIn = () => codeOf(() => node.sayAs('ada', 'check-in', { backupId, nonce: built.claim.id }));
      const bounds = node.get(StatementBoundsService);
      const original = bounds.require.bind(bounds);
      bounds.require = async (...args) => {
        bounds.require = original;
        await checkIn();
        return original(...args);
      };
      expect(await checkIn()).toBe('ok');
      expect(await node.count('statements', "type = 'check-in'")).toBe(1);
    });

    it('limits check-ins to one a minute and 64 a month, and deletions to 16 a week', async () => {
      const submitAsOwner = (type: 'check-in' | 'deletion') =>
        codeOf(() => node.sayAs('ada', type, { backupId, nonce: built.claim.id }));
      for (let at = 0; at < 64; at++) {
        expect(await submitAsOwner('check-in')).toBe('ok');
        node.clock.time += 59_999;
        expect(await submitAsOwner('check-in')).toBe('STATEMENTS_TOO_FAST');
        node.clock.time += 2;
      }
      expect(await submitAsOwner('check-in')).toBe('STATEMENTS_TOO_FAST');
      node.clock.time += 30 * 86_400_000;
      expect(await submitAsOwner('check-in')).toBe('ok');
      const deletions: string[] = [];
      for (let at = 0; at < 17; at++) {
        node.clock.time += 1;
        deletions.push(await submitAsOwner('deletion'));
      }
      expect(deletions.slice(15)).toEqual(['ok', 'STATEMENTS_TOO_FAST']);
      node.clock.time += WEEK;
      expect(await submitAsOwner('deletion')).toBe('ok');
    });

    it('charges check-ins to the owner’s quota, but accepts them when it is full', async () => {
      await node.db.write((tx) => tx.execute('UPDATE owners SET quota_bytes = used_bytes'));
      const used = async () => (await findRow(node.db, 'owners', { owner_key: textOf(keyOf('ada')) }))!.used_bytes;
      const before = await used();
      expect(await codeOf(() => node.sayAs('ada', 'check-in', { backupId, nonce: built.claim.id }))).toBe('ok');
      expect(await used()).toBeGreaterThan(before);
    });

    it('applies an owner’s policy only to that owner’s backup', async () => {
      await node.enrol('mallory', { delaySeconds: 3600 * 86_400 });
      await node.approve(built.claim.id);
      const { backups } = await node.standing.get(node.db, built.claim.id);
      const ends = new Map(backups.map(({ row, state }) => [row.backup_id, state.releasableAt]));
      expect(ends.get(backupId)).toBe(node.clock.time);
      expect([...ends.values()].filter((at) => at! > node.clock.time)).toHaveLength(1);
    });
  });
});

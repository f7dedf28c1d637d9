// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { overrideRequest } from '@wardkeep/operator';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { codeOf, EPOCHS, IDENTITY, keyOf, OPERATOR, textOf } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { APPROVE, DAY, DEATH, HEIR, heirsOn, INHERITANCE_POLICY, NOTARY } from '../../../testing/heirs.fixture.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';
import { OverrideRecordService } from '../status/override-record.service.js';
import { OverrideRevocationService } from './override-revocation.service.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
const ownerKey = textOf(keyOf('ada'));

describeOnBothEngines('a dated override', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    let about: { claimId: BuiltClaim['claim']['id']; backupId: string };
    let since: number;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      since = node.clock.now() + DAY;
      node.clock.time += 2 * DAY;
      built = await node.openClaim();
      about = { claimId: built.claim.id, backupId: sealed.manifest.body.header.backupId };
      await node.votes.vote(about.claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
      for (const index of node.fewer) await node.voteAs(index, about.claimId);
      await node.sayAs('ada', 'veto', about);
    });
    afterEach(() => node.stop());

    const override = (more: object, claimId = about.claimId) =>
      codeOf(() =>
        node.overrides.override(
          claimId,
          overrideRequest.parse({ backupId: about.backupId, ...PAPERS, ...more }),
          OPERATOR,
        ),
      );
    const revoke = (request = {}) =>
      codeOf(() => node.get(OverrideRevocationService).revoke(about.claimId, request, OPERATOR));
    const othersRevoke = async (more = {}) => {
      for (const index of node.fewer)
        await node.takeAs(index, 'override-revocation', { claimId: about.claimId, ownerKey, ...more });
    };
    const complete = async () => {
      for (const index of node.fewer) await node.takeAs(index, 'dated-override', { ...about, ownerKey, since });
      expect(await override({ since })).toBe('ok');
    };
    const snapshot = (claimId = about.claimId) => node.standing.get(node.db, claimId);
    const progress = async () => (await node.get(OverrideRecordService).describe(node.db, await snapshot()))[0];
    const checkIn = () =>
      codeOf(() => node.sayAs('ada', 'check-in', { backupId: about.backupId, nonce: 'A'.repeat(43) }));
    const pass = async (days: number) => {
      node.clock.time += days * DAY;
      await node.sweeper.sweep();
    };

    it('can be signed before the thief has done anything, but not without a date', async () => {
      const { backupId } = (await node.enrol('laptop')).manifest.body.header;
      node.clock.time += DAY;
      expect(await override({ backupId })).toBe('SINCE_INVALID');
      expect(await override({ backupId, since: node.clock.now() })).toBe('ok');
    });

    it('keeps its claim alive, then lifts the veto and ends the key’s rights', async () => {
      await pass(26);
      await complete();
      await pass(6);
      expect([(await snapshot()).claim.status, await checkIn()]).toEqual(['vetoed', 'ok']);
      await pass(1);
      expect([(await snapshot()).backups[0]!.state.status, await checkIn()]).toEqual([
        'releasable',
        'OWNER_KEY_OVERRIDDEN',
      ]);
    });

    it('stands after rejections close the claim, which lets the key check in again', async () => {
      await complete();
      await pass(35);
      await node.voteAs(node.fewer[0]!, about.claimId, 'reject');
      expect([(await snapshot()).claim.status, await checkIn()]).toEqual(['open', 'OWNER_KEY_OVERRIDDEN']);
      expect((await node.standing.getForClaimant(about.claimId)).state.status).toBe('open');
      for (const index of node.quorum.filter((each) => each !== node.fewer[0]))
        await node.voteAs(index, about.claimId, 'reject');
      expect([(await progress())!.quorum?.since, await checkIn()]).toEqual([since, 'ok']);
      expect(await codeOf(() => node.sayAs('ada', 'deletion', { backupId: about.backupId, nonce: NOTARY }))).toBe(
        'OWNER_KEY_OVERRIDDEN',
      );
    });

    it('refuses the key’s changes under her name from the report on, until it is revoked', async () => {
      const changes = async () => [
        await codeOf(() => node.enrol('ada', undefined, { number: 2, backupVersion: 2 })),
        await codeOf(() => node.enrol('ada', undefined, { origin: originOf(keyOf('ada'), 'second') })),
        await codeOf(() => node.sayAs('ada', 'deletion', { backupId: about.backupId, nonce: NOTARY })),
      ];
      await complete();
      expect(await changes()).toEqual(Array(3).fill('OWNER_KEY_OVERRIDDEN'));
      expect(
        await codeOf(() =>
          node.enrol('ada', undefined, { origin: originOf(keyOf('ada'), 'third'), lookup: 'his name' }),
        ),
      ).toBe('ok');
      await othersRevoke();
      await revoke();
      expect(await changes()).toEqual(Array(3).fill('ok'));
    });

    it.each<[string, () => Promise<unknown>]>([
      [
        'been withdrawn',
        () =>
          node.statements.accept(
            { text: node.signAsClaimant(built, 'withdraw', { claimId: about.claimId }) },
            'client',
          ),
      ],
      ['expired', () => pass(400)],
      ['opened an item', () => node.markReleased(built, sealed)],
    ])('is revoked only by q guardians once its claim has %s', async (_, act) => {
      await complete();
      await pass(7);
      await act();
      await pass(1);
      await node.voteAs(node.fewer[0]!, about.claimId, 'reject');
      await othersRevoke();
      expect(await checkIn()).toBe('OWNER_KEY_OVERRIDDEN');
      expect([await revoke(), await revoke(), await checkIn()]).toEqual(['ok', 'ok', 'ok']);
      expect(await progress()).toMatchObject({
        quorum: null,
        isRevoked: true,
        revocations: { length: node.quorum.length },
      });
    });

    it('restores her veto once q guardians have moved the date past it', async () => {
      await complete();
      const vetoedAt = node.clock.now();
      await pass(7);
      expect([await override({ since }), await override({ since: vetoedAt })]).toEqual(['ok', 'ok']);
      expect((await snapshot()).claim.status).toBe('approved');
      await othersRevoke({ since: vetoedAt });
      expect((await snapshot()).claim.status).toBe('vetoed');
      expect(await node.count('statements', "type = 'dated-override'")).toBe(node.quorum.length);
      expect(await node.count('owner_key_overrides', `since = ${vetoedAt}`)).toBe(1);
    });

    it('can be adopted by heirs, also for a former key', async () => {
      await complete();
      await pass(10);
      await node.db.write((tx) => tx.execute('UPDATE backups SET owner_key = ?', [textOf(keyOf('bo'))]));
      const heirs = heirsOn(node);
      const theirs = await heirs.claim();
      const date = new Date(node.clock.now()).toISOString().slice(0, 10);
      await node.votes.vote(theirs.claim.id, { ...APPROVE, death: { ...DEATH, date } }, OPERATOR);
      for (const index of node.fewer) await heirs.approveAs(index, theirs, { date });
      await node.identityChecked(theirs.claim.id);
      const ask = (more: object) => override({ identity: HEIR, ...more }, theirs.claim.id);
      expect(await ask({ ownerKey, since: since - 1 })).toBe('SINCE_INVALID');
      expect(await ask({ adopts: about.claimId })).toBe('ok');
      expect((await snapshot(theirs.claim.id)).facts.overrides).toMatchObject([
        { statement: { body: { type: 'dated-override', ownerKey, since } } },
      ]);
    });

    it('can name the former key whose conditions still bind a backup', async () => {
      await node.db.write((tx) => tx.execute('UPDATE backups SET owner_key = ?', [textOf(keyOf('bo'))]));
      const { claim } = await node.openClaim();
      await node.votes.vote(claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
      expect(await override({ ownerKey, since }, claim.id)).toBe('ok');
    });

    it('refuses invalid requests, and all while fewer than q guardians are at the version floor', async () => {
      const future = { since: node.clock.now() + 1 };
      expect([
        await revoke(),
        await override(future),
        await override({ since, ownerKey: textOf(keyOf('bo')) }),
      ]).toEqual(['OVERRIDE_NOT_FOUND', 'SINCE_INVALID', 'NOTHING_TO_OVERRIDE']);
      await reportVersion(node, node.quorum, BELOW_FLOOR);
      expect([await override({ since }), await revoke()]).toEqual(Array(2).fill('GUARDIAN_OUTDATED'));
      expect((await snapshot()).facts.overrides).toEqual([]);
      await reportVersion(node, node.quorum);
      await complete();
      expect([await revoke({ since }), await revoke(future), await override({})]).toEqual(
        Array(3).fill('SINCE_INVALID'),
      );
    });

    it('is completed beside a half-signed undated override, with which it forms no quorum', async () => {
      for (const index of node.fewer) await node.takeAs(index, 'override', { ...about, ownerKey });
      expect(await override({ since })).toBe('ok');
      expect((await snapshot()).backups[0]!.overrides).toEqual([]);
      await complete();
      await pass(7);
      expect((await snapshot()).backups[0]).toMatchObject({ vetoedBy: [], overrides: [{ since }] });
    });

    it('is not what a recovery’s `override` with a date means, which q guardians can revoke too', async () => {
      for (const index of node.quorum) await node.voteAs(index, about.claimId);
      for (const index of node.quorum)
        await node.takeAs(index, 'override', { ...about, ownerKey, since: node.clock.now() });
      await pass(7);
      expect((await snapshot()).backups[0]).toMatchObject({ vetoedBy: [], overrides: [{ since: null }] });
      await node.markReleased(built, sealed);
      await othersRevoke();
      expect([await checkIn(), await revoke(), await checkIn()]).toEqual(['OWNER_KEY_OVERRIDDEN', 'ok', 'ok']);
    });
  });
});

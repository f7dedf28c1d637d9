// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { sealDeathNotice, sealedDigest } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY } from '../../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { listRows } from '../../../testing/tables.js';

const UNKNOWN = { surname: 'Nobody', givenNames: 'Nils', dateOfBirth: '1950-01-01' };

describeOnBothEngines('when a death notice is published', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let backupId: string;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      const { manifest } = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      backupId = manifest.body.header.backupId;
    });
    afterEach(() => node.stop());

    const publishNotice = (identity = IDENTITY) => node.deaths.publish({ identity, contact: '+41 44' }, OPERATOR);
    const questions = async () =>
      (await listRows(node.db, 'death_questions', {}, { orderBy: 'since' })).map((row) => row.status);
    const later = async (ms: number) => {
      node.clock.time += ms;
      await node.sweeper.sweep();
      return questions();
    };
    /** Delivers a death notice signed by another guardian. */
    const receiveNoticeFrom = async (guardian: number, identity = IDENTITY) => {
      const heard = { config: node.config, guardian, identity, contact: '', now: node.clock.now() };
      const { fields, parcels } = await sealDeathNotice(heard, systemRng);
      const { text } = node.signAs(guardian, 'death-notice', fields);
      return codeOf(() => node.statements.accept({ text, parcels: [...parcels] }, `peer/${guardian}`));
    };

    it('asks the owner, and marks the owner silent after two weeks without a check-in', async () => {
      await publishNotice();
      expect(await questions()).toEqual(['asked']);
      expect(await later(14 * DAY - 1)).toEqual(['asked']);
      expect(await later(1)).toEqual(['silent']);
      await node.sayAs('ada', 'check-in', { backupId, nonce: encodeBase64url(systemRng.bytes(32)) });
      expect(await later(1)).toEqual(['answered']);
    });

    it('counts a check-in on day 13 as an answer for that owner’s backup only', async () => {
      await node.enrol('mallory', undefined, { heirs: INHERITANCE_POLICY });
      await publishNotice();
      await later(13 * DAY);
      await node.sayAs('ada', 'check-in', { backupId, nonce: encodeBase64url(systemRng.bytes(32)) });
      expect((await later(DAY)).sort()).toEqual(['answered', 'silent']);
    });

    it('shows the notice and its answer in that owner’s check-up only', async () => {
      await node.enrol('cy', undefined, { lookup: 'somebody else' });
      await publishNotice();
      const shown = async (owner: string) => (await node.checkUpOf(owner)).deaths;
      const seen = { backupId, heardAt: node.clock.time, isAnswered: false };
      expect(await shown('ada')).toMatchObject([seen]);
      expect(await shown('cy')).toEqual([]);
      node.clock.time += 1;
      await node.sayAs('ada', 'check-in', { backupId, nonce: encodeBase64url(systemRng.bytes(32)) });
      expect(await shown('ada')).toMatchObject([{ ...seen, isAnswered: true }]);
    });

    it.each([
      ['does not ask after a late notice that she has answered', 2, 'answered'],
      ['asks after a notice that is dated before this node’s last sync', 0, 'asked'],
    ])('%s', async (_title, daysSinceSync, status) => {
      node.clock.time += DAY;
      const guardian = node.others[0]!;
      const heard = { config: node.config, guardian, identity: IDENTITY, contact: '', now: node.clock.now() };
      const { fields, parcels } = await sealDeathNotice(heard, systemRng);
      const { text } = node.signAs(guardian, 'death-notice', fields);
      node.clock.time += DAY;
      await node.sayAs('ada', 'check-in', { backupId, nonce: encodeBase64url(systemRng.bytes(32)) });
      node.clock.time += DAY;
      await node.statements.accept(
        { text, parcels: [...parcels] },
        `peer/${guardian}`,
        node.clock.time - daysSinceSync * DAY,
      );
      expect(await later(13 * DAY)).toEqual([status]);
    });

    it('responds the same for a person without a backup', async () => {
      const { noticeId } = await publishNotice(UNKNOWN);
      expect(noticeId).toHaveLength(43);
      expect(await questions()).toEqual([]);
      for (const identity of [UNKNOWN, IDENTITY]) {
        if (identity === IDENTITY) await publishNotice();
        expect(await codeOf(() => publishNotice(identity))).toBe('DEATH_KNOWN');
        expect(await receiveNoticeFrom(node.others[0]!, identity)).toBe('ok');
      }
      expect(await questions()).toHaveLength(1);
      expect(await node.count('audit_entries', "action = 'death-notice.tell'")).toBe(2);
    });

    it('asks the owner once in 30 days, however many peers send a notice', async () => {
      const [one, two] = node.others as [number, number];
      expect([await receiveNoticeFrom(one), await receiveNoticeFrom(two)]).toEqual(['ok', 'ok']);
      expect(await questions()).toEqual(['asked']);
      node.clock.time += 30 * DAY;
      expect(await receiveNoticeFrom(two)).toBe('ok');
      expect(await questions()).toHaveLength(2);
    });

    it('bounds one guardian’s repeated notices with STATEMENTS_TOO_FAST', async () => {
      const [one] = node.others as [number];
      const heard = { config: node.config, guardian: one, identity: IDENTITY, contact: '', now: node.clock.now() };
      const { fields, parcels } = await sealDeathNotice(heard, systemRng);
      const first = node.signAs(one, 'death-notice', fields).text;
      await publishNotice();
      expect(await codeOf(() => node.statements.accept({ text: first, parcels: [...parcels] }, `peer/${one}`))).toBe(
        'ok',
      );
      await node.fillUp(first, 64);
      expect(await receiveNoticeFrom(one)).toBe('STATEMENTS_TOO_FAST');
    });

    it('stores undecryptable notices up to the bound, and asks no owner', async () => {
      const [one] = node.others as [number];
      const parcels = node.config.guardians.map(({ index }) => ({ index, sealed: 'AAAA' }));
      const sendUnreadableNotice = () => {
        node.clock.time += 1;
        const identityDigest = encodeBase64url(systemRng.bytes(32));
        const parcelDigests = parcels.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) }));
        const { text } = node.signAs(one, 'death-notice', { configId: node.config.id, identityDigest, parcelDigests });
        return { text, code: codeOf(() => node.statements.accept({ text, parcels }, `peer/${one}`)) };
      };
      const first = sendUnreadableNotice();
      expect(await first.code).toBe('ok');
      await node.fillUp(first.text, 63);
      expect([await sendUnreadableNotice().code, await sendUnreadableNotice().code]).toEqual([
        'ok',
        'STATEMENTS_TOO_FAST',
      ]);
      expect(await questions()).toEqual([]);
    });
  });
});

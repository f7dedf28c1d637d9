// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { inviteKeyOf, parseEnvelopeOf, parseLookupId, verifyReceipt } from '@wardkeep/protocol/internal';
import { DiskCapacityService } from '../../../platform/health/disk-capacity.service.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { findRow, insertRow, listRows } from '../../../testing/tables.js';
import {
  backupIdOf,
  keyOf,
  NOW,
  originOf,
  receiptOf,
  sealFor,
  stageOf,
  textOf,
  versionOf,
  EPOCHS,
} from './enrolment.fixture.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { PayloadRepository } from '../storage/payload.repository.js';
import { buildNode, type EnrolmentNode } from './enrolment-node.fixture.js';

const TOKEN = new Uint8Array(16).fill(7);
const settledCodes = (results: readonly PromiseSettledResult<unknown>[]): string[] =>
  results.map((result) => (result.status === 'fulfilled' ? 'ok' : (result.reason as { code: string }).code));

describeOnBothEngines('when versions are staged', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: EnrolmentNode;
    beforeEach(async () => {
      node = await buildNode(await databases.open(), build());
    });
    afterEach(() => node.stop());

    /** Restarts the node with closed enrolment and one invite. */
    const inviteOnly = async (changes: object = {}) => {
      await node.stop();
      node = await buildNode(await databases.open(), build({ openEnrolment: false }));
      const tokenKey = encodeBase64url(inviteKeyOf(TOKEN).publicKey);
      const invite = { invite_id: 'invite', token_key: tokenKey, issuer_index: 1, uses: 1, quota_bytes: 10_000 };
      await node.db.write((tx) =>
        insertRow(tx, 'invites', { ...invite, created_at: NOW, expires_at: NOW + 1000, ...changes }),
      );
    };

    it('returns a receipt that verifies, and stores the whole version', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const receipt = await node.staging.stage(stageOf(sealed));
      const verified = verifyReceipt(receipt, node.federation.membership, versionOf(sealed), { index: 1 });
      expect(verified.body.policyId).toBe(sealed.policy.id);
      expect(await node.count('backups', "status = 'staged'")).toBe(1);
      expect(await node.count('backup_parts')).toBe(1);
      expect(Buffer.from((await node.get(PayloadRepository).find(node.db, sealed.manifest.id))!)).toEqual(
        Buffer.from(sealed.payload),
      );
      expect(await node.count('statements')).toBe(4);
      expect(await node.count('statements', 'shared = 1')).toBe(0);
      const [owner] = await listRows(node.db, 'owners', {}, { shape: { used_bytes: 'integer', invite_id: 'text?' } });
      expect(owner).toEqual({ used_bytes: sealed.payload.length + 209, invite_id: null });
    });
    it('does not store the lookup id in plaintext', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      await node.staging.stage(stageOf(sealed));
      const row = await findRow(node.db, 'backups', {});
      const part = await findRow(node.db, 'backup_parts', {});
      const lookup = Buffer.from(sha256(utf8('lookup ada')));
      expect(Buffer.from(row!.lookup_tag).equals(lookup)).toBe(false);
      for (const bytes of [row!.lookup_sealed, part!.sealed]) expect(Buffer.from(bytes).includes(lookup)).toBe(false);
    });
    it('returns the same receipt for 50 parallel stagings of one version and a later retry', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const receipts = await Promise.all(Array.from({ length: 50 }, () => node.staging.stage(stageOf(sealed))));
      expect(new Set(receipts).size).toBe(1);
      node.clock.time += 86_400_000;
      expect(await node.staging.stage(stageOf(sealed))).toBe(receipts[0]);
      expect(await node.count('statements', "type = 'receipt'")).toBe(1);
      expect(await node.count('equivocations')).toBe(0);
      const [owner] = await listRows(node.db, 'owners', {}, { shape: { used_bytes: 'integer' } });
      expect(owner!.used_bytes).toBe(sealed.payload.length + 209);
    });
    it('throws VERSION_TAKEN for different content under a used version number', async () => {
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada')));
      const other = await sealFor(node.federation, 'ada', { issuedAt: NOW + 1 });
      await expect(node.staging.stage(stageOf(other))).rejects.toMatchObject({
        code: 'VERSION_TAKEN',
        extras: { latestVersion: 1 },
      });
    });
    it('throws VERSION_TOO_HIGH and POLICY_TOO_HIGH for numbers more than 1000 above the newest', async () => {
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada')));
      const stage = async (backupVersion: number, number: number) =>
        node.staging.stage(
          stageOf(await sealFor(node.federation, 'ada', { backupVersion, policy: { number, paths: {} } })),
        );
      await expect(stage(1002, 2)).rejects.toMatchObject({ code: 'VERSION_TOO_HIGH', extras: { latestVersion: 1 } });
      await expect(stage(2, 1002)).rejects.toMatchObject({ code: 'POLICY_TOO_HIGH', extras: { latestPolicy: 1 } });
      await stage(1001, 1001);
    });
    it('throws VERSION_STALE for an older version, and POLICY_STALE for an old policy number', async () => {
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada', { backupVersion: 3 })));
      const lower = await sealFor(node.federation, 'ada', { backupVersion: 2 });
      await expect(node.staging.stage(stageOf(lower))).rejects.toMatchObject({
        code: 'VERSION_STALE',
        extras: { latestVersion: 3 },
      });
      for (const number of [2, 3]) {
        const stale = await sealFor(node.federation, 'ada', {
          backupVersion: 4,
          policy: { number, paths: { recovery: { approvals: 4 } } },
        });
        await expect(node.staging.stage(stageOf(stale))).rejects.toMatchObject({
          code: 'POLICY_STALE',
          extras: { latestPolicy: 3 },
        });
      }
    });
    it('throws OWNER_KEY_REPLACED when another key stages a version of a known backup', async () => {
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada')));
      const theirs = await sealFor(node.federation, 'thief', { origin: originOf('ada'), backupVersion: 2 });
      await expect(node.staging.stage(stageOf(theirs))).rejects.toMatchObject({ code: 'OWNER_KEY_REPLACED' });
    });
    it('throws OWNER_NOT_SHOWN for a later owner’s unknown backup without q receipts', async () => {
      const { federation, others } = node;
      const taken = await sealFor(federation, 'bo', { origin: originOf('ada'), backupVersion: 2 });
      const receipts = others.map((index) => receiptOf(federation, taken, index));
      const needed = federation.config.size.approvalThreshold;
      const repeated = [...receipts.slice(1, needed), ...receipts.slice(1, needed)];
      const staged = (shown: string[]) => node.staging.stage({ ...stageOf(taken), receipts: shown });
      for (const shown of [[], repeated]) {
        await expect(staged(shown)).rejects.toMatchObject({ code: 'OWNER_NOT_SHOWN' });
      }
      const other = await sealFor(federation, 'bo', { origin: originOf('ada'), backupVersion: 3 });
      const foreign = others.map((index) => receiptOf(federation, other, index));
      await expect(staged(foreign)).rejects.toMatchObject({ code: 'RECEIPT_INVALID' });
      expect(await node.count('backups')).toBe(0);
      await staged(receipts.slice(0, needed));
      expect(await node.find(taken)).toMatchObject({ status: 'staged' });
    });
    it('throws OWNER_KEY_OVERRIDDEN once an override takes effect', async () => {
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada')));
      const row = { backup_id: backupIdOf('ada'), owner_key: textOf(keyOf('ada')), effective_at: NOW + 10 };
      await node.db.write((tx) => insertRow(tx, 'owner_key_overrides', row));
      const next = await sealFor(node.federation, 'ada', { backupVersion: 2 });
      await node.staging.stage(stageOf(next));
      node.clock.time += 10;
      const third = await sealFor(node.federation, 'ada', { backupVersion: 3 });
      await expect(node.staging.stage(stageOf(third))).rejects.toMatchObject({ code: 'OWNER_KEY_OVERRIDDEN' });
    });
    it.each([0, 1, 40])(
      'throws BACKUPS_TOO_MANY above 32 backups per owner key and identity, beside %d of other owners',
      async (others) => {
        const lookupId = parseLookupId(sha256(utf8('victim')));
        const plant = (at: number) =>
          sealFor(node.federation, 'planter', { lookupId, origin: originOf('planter', String(at)) });
        for (let at = 0; at < others; at++)
          await node.staging.stage(stageOf(await sealFor(node.federation, `other ${String(at)}`, { lookupId })));
        for (let at = 0; at < 32; at++) await node.staging.stage(stageOf(await plant(at)));
        await expect(node.staging.stage(stageOf(await plant(32)))).rejects.toMatchObject({ code: 'BACKUPS_TOO_MANY' });
        const next = { lookupId, origin: originOf('planter', '0'), backupVersion: 2 };
        await node.staging.stage(stageOf(await sealFor(node.federation, 'planter', next)));
        // The limit also applies to a backup that was first enrolled under another identity.
        const elsewhere = { origin: originOf('planter', 'elsewhere') };
        await node.staging.stage(stageOf(await sealFor(node.federation, 'planter', elsewhere)));
        const moved = await sealFor(node.federation, 'planter', { ...elsewhere, lookupId, backupVersion: 2 });
        await expect(node.staging.stage(stageOf(moved))).rejects.toMatchObject({ code: 'BACKUPS_TOO_MANY' });
      },
    );
    it('throws VERSIONS_TOO_MANY above 8 live versions of one backup by one owner key', async () => {
      const version = (backupVersion: number) => sealFor(node.federation, 'ada', { backupVersion });
      for (let at = 1; at <= 8; at++) await node.staging.stage(stageOf(await version(at)));
      await expect(node.staging.stage(stageOf(await version(9)))).rejects.toMatchObject({ code: 'VERSIONS_TOO_MANY' });
      // A recovery installs another owner key, which has its own limit.
      await node.db.write((tx) => tx.execute('UPDATE backups SET owner_key = ?', [textOf(keyOf('bo'))]));
      const { origin } = (await version(8)).manifest.body.header;
      await node.staging.stage(stageOf(await sealFor(node.federation, 'bo', { origin, backupVersion: 9 })));
    });
    it('throws the code of the first check that fails, and stores nothing', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const wrong = { ...stageOf(sealed), parcel: sealed.parcels.get(2)! };
      await expect(node.staging.stage(wrong)).rejects.toMatchObject({
        name: 'ProblemError',
        code: 'PARCEL_UNREADABLE',
        status: 422,
      });
      expect(await node.count('statements')).toBe(0);
    });

    it('throws DISK_FULL for a new version, but not for a repeated one', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const receipt = await node.staging.stage(stageOf(sealed));
      node.disk.isFull = true;
      expect(await node.staging.stage(stageOf(sealed))).toBe(receipt);
      const next = await sealFor(node.federation, 'ada', { backupVersion: 2 });
      await expect(node.staging.stage(stageOf(next))).rejects.toMatchObject({ code: 'DISK_FULL', status: 507 });
      node.disk.isFull = false;
      await node.staging.stage(stageOf(next));
    });

    it('reserves disk space only after it has verified the request', async () => {
      const asked = jest.spyOn(node.get(DiskCapacityService), 'assertCapacity');
      const sealed = await sealFor(node.federation, 'ada');
      await expect(node.staging.stage({ ...stageOf(sealed), parcel: 'AAAA' })).rejects.toMatchObject({ status: 422 });
      expect(asked.mock.calls).toEqual([[]]);
      await node.staging.stage(stageOf(sealed));
      expect(asked.mock.lastCall![0]).toBeGreaterThan(sealed.payload.length);
    });

    it('throws INVITE_REQUIRED without a token, and INVITE_UNKNOWN for a wrong one', async () => {
      await inviteOnly();
      const sealed = await sealFor(node.federation, 'ada');
      await expect(node.staging.stage(stageOf(sealed))).rejects.toMatchObject({ code: 'INVITE_REQUIRED' });
      const other = new Uint8Array(16);
      await expect(node.staging.stage(stageOf(sealed, other))).rejects.toMatchObject({ code: 'INVITE_UNKNOWN' });
    });
    it.each([
      ['INVITE_REVOKED', { revoked_at: NOW }],
      ['INVITE_EXPIRED', { expires_at: NOW }],
      ['INVITE_USED_UP', { used: 1 }],
    ])('throws %s', async (code, changes) => {
      await inviteOnly(changes);
      await expect(node.staging.stage(stageOf(await sealFor(node.federation, 'ada'), TOKEN))).rejects.toMatchObject({
        code,
      });
      expect(await node.count('owners')).toBe(0);
    });
    it('throws SIGNATURE_INVALID for an invite proof replayed by another owner key', async () => {
      await inviteOnly();
      const { invite } = stageOf(await sealFor(node.federation, 'ada'), TOKEN);
      const thief = { ...stageOf(await sealFor(node.federation, 'thief')), invite: invite! };
      await expect(node.staging.stage(thief)).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
      const [row] = await listRows(node.db, 'invites', {}, { shape: { used: 'integer' } });
      expect(row).toEqual({ used: 0 });
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada'), TOKEN));
    });
    it('gives the last use of an invite to one of 50 concurrent owner keys', async () => {
      await inviteOnly();
      const sealed = await Promise.all(Array.from({ length: 50 }, (_, at) => sealFor(node.federation, `owner ${at}`)));
      const results = await Promise.allSettled(sealed.map((each) => node.staging.stage(stageOf(each, TOKEN))));
      const codes = settledCodes(results);
      expect(codes.filter((code) => code === 'ok')).toHaveLength(1);
      expect(codes.filter((code) => code === 'INVITE_HELD')).toHaveLength(49);
      const [invite] = await listRows(node.db, 'invites', {}, { shape: { used: 'integer' } });
      expect(invite).toEqual({ used: 1 });
      expect(await node.count('owners')).toBe(1);
    });
    it('lets an admitted owner key stage without a token, even after the invite has expired', async () => {
      await inviteOnly();
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada'), TOKEN));
      node.clock.time += 5000;
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada', { backupVersion: 2 })));
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada', { origin: originOf('ada', 'second') })));
      expect(await node.count('owners')).toBe(1);
    });
    it('accepts a version while the same owner’s other request takes the invite’s last use', async () => {
      await inviteOnly();
      const [one, other] = await Promise.all(
        ['one', 'other'].map((name) => sealFor(node.federation, 'ada', { origin: originOf('ada', name) })),
      );
      const owners = node.get(OwnerRepository);
      const find = owners.find.bind(owners);
      owners.find = async (...args) => {
        const found = await find(...args);
        owners.find = find;
        await node.staging.stage(stageOf(one!, TOKEN));
        return found;
      };
      await node.staging.stage(stageOf(other!, TOKEN));
      expect(await node.count('backups')).toBe(2);
    });
    it('throws QUOTA_EXCEEDED at the quota, also for concurrent requests', async () => {
      const one = await sealFor(node.federation, 'ada');
      const bytes = one.payload.length + 209;
      await inviteOnly({ quota_bytes: 3 * bytes });
      const versions = [1, 2, 3, 4, 5, 6];
      const sealed = await Promise.all(
        versions.map((at) => sealFor(node.federation, 'ada', { origin: originOf('ada', `ada ${at}`) })),
      );
      const results = await Promise.allSettled(sealed.map((each) => node.staging.stage(stageOf(each, TOKEN))));
      expect(settledCodes(results).sort()).toEqual([...Array(3).fill('QUOTA_EXCEEDED'), ...Array(3).fill('ok')]);
      const [owner] = await listRows(node.db, 'owners', {}, { shape: { used_bytes: 'integer' } });
      expect(owner).toEqual({ used_bytes: 3 * bytes });
    });
    it('signs a receipt whose id differs from that of another guardian’s receipt', async () => {
      const sealed = await sealFor(node.federation, 'ada');
      const receipt = await node.staging.stage(stageOf(sealed));
      expect(parseEnvelopeOf(receipt, 'receipt').id).not.toBe(
        parseEnvelopeOf(receiptOf(node.federation, sealed, node.others[0]!), 'receipt').id,
      );
    });
  });
});

// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { inviteKeyOf } from '@wardkeep/protocol/internal';
import { codeOf } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { findRow, insertRow, updateRows } from '../../../testing/tables.js';
import { buildNode, type EnrolmentNode } from '../enrolment/enrolment-node.fixture.js';
import { EPOCHS, NOW, sealFor, stageOf } from '../enrolment/enrolment.fixture.js';
import { QuotaService } from './quota.service.js';

describeOnBothEngines('when an owner’s quota is full', (databases) => {
  let node: EnrolmentNode;

  async function invite(number: number, quota: number, changes: object = {}): Promise<Uint8Array> {
    const token = new Uint8Array(16).fill(number);
    const ids = { invite_id: `invite ${number}`, token_key: encodeBase64url(inviteKeyOf(token).publicKey) };
    const row = { ...ids, issuer_index: 1, uses: 1, quota_bytes: quota, created_at: NOW, expires_at: NOW + 1000 };
    await node.db.write((tx) => insertRow(tx, 'invites', { ...row, ...changes }));
    return token;
  }
  const stage = (backupVersion: number, token: Uint8Array) =>
    codeOf(async () => node.staging.stage(stageOf(await sealFor(node.federation, 'ada', { backupVersion }), token)));
  const setUsed = (bytes: number) => node.db.write((tx) => updateRows(tx, 'owners', { used_bytes: bytes }, {}));
  const owner = async () => (await findRow(node.db, 'owners', {}))!;
  const uses = async () => (await findRow(node.db, 'invites', { invite_id: 'invite 2' }))!.used;

  beforeEach(async () => {
    node = await buildNode(await databases.open(), EPOCHS[0]![1]({ openEnrolment: false }));
    await stage(1, await invite(1, 10_000));
    await setUsed(10_000);
  });
  afterEach(() => node.stop());

  it('raises it with one use of a larger invite, and keeps the first invite', async () => {
    const token = await invite(2, 50_000, { uses: 5 });
    expect([await stage(2, token), await stage(3, token)]).toEqual(['ok', 'ok']);
    expect(await owner()).toMatchObject({ quota_bytes: 50_000, invite_id: 'invite 1' });
    expect(await uses()).toBe(1);
  });

  it.each([5000, 10_000, 10_001])('changes nothing for an invite of %d bytes, which is too small', async (quota) => {
    expect(await stage(2, await invite(2, quota))).toBe('QUOTA_EXCEEDED');
    expect([(await owner()).quota_bytes, await uses()]).toEqual([10_000, 0]);
  });

  it.each([
    ['INVITE_REVOKED', { revoked_at: NOW }],
    ['INVITE_EXPIRED', { expires_at: NOW }],
    ['INVITE_USED_UP', { used: 1 }],
  ])('throws %s for a larger invite only while the owner needs it', async (code, changes) => {
    const token = await invite(2, 50_000, changes);
    expect(await stage(2, token)).toBe(code);
    await setUsed(0);
    expect(await stage(2, token)).toBe('ok');
    expect((await owner()).quota_bytes).toBe(10_000);
  });

  it('takes the raised quota from a delivery, if this guardian was absent', async () => {
    const { policies } = node.federation.membership;
    const request = { ownerKey: (await owner()).owner_key, bytes: 100, tokenKey: undefined, policies, now: NOW };
    const delivered = { ...request, isKnownOwner: true, quotaElsewhere: 50_000 };
    await node.db.write((tx) => node.get(QuotaService).reserve(tx, delivered));
    expect(await owner()).toMatchObject({ quota_bytes: 50_000, used_bytes: 10_100 });
  });
});

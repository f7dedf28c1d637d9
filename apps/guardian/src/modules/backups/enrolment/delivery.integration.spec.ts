// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  deliveryHead,
  isHeld,
  parseEnvelopeOf,
  verifyEpochPart,
  verifyManifest,
  verifyReceipt,
  type DeliveryBody,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import type { Database } from '../../../platform/database/index.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { findRow, insertRow, listRows } from '../../../testing/tables.js';
import { eventually } from '../../../testing/test-federation.js';
import { PeerRejectedError } from '../../peers/transport.js';
import { BackupRepository } from '../storage/backup.repository.js';
import {
  commitOf,
  EPOCHS,
  keyOf,
  NOW,
  originOf,
  ownerStatement,
  receiptOf,
  sealFor,
  stageOf,
  textOf,
  versionOf,
} from './enrolment.fixture.js';
import { buildNode, type EnrolmentNode } from './enrolment-node.fixture.js';

describeOnBothEngines('when a guardian was absent', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let db: Database;
    let node: EnrolmentNode;
    let sealed: SealedBackup;
    beforeEach(async () => {
      db = await databases.open();
      node = await buildNode(db, build());
      sealed = await sealFor(node.federation, 'ada');
    });
    afterEach(() => node.stop());

    const absent = () => node.others.at(-1)!;
    const parcelsFor = (indexes: readonly number[]) =>
      indexes.map((index) => ({ index, parcel: sealed.parcels.get(index)! }));
    const commitWithoutLast = async () => {
      const own = await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { own, others: node.others.slice(0, -1) });
      await node.commits.commit({ commit, absentParcels: parcelsFor([absent()]) });
      return commit;
    };
    const deliveryOf = (commit: string, index = 1) => ({ ...stageOf(sealed, undefined, index), commit });
    /** The delivery as this node sends it to the absent guardian, with the owner's quota. */
    const expectedDeliveryOf = (commit: string) => ({ ...deliveryOf(commit, absent()), quotaBytes: 4 * 65_536 });

    it('stores an absent guardian’s parcel once', async () => {
      const commit = await commitWithoutLast();
      await node.commits.commit({ commit, absentParcels: parcelsFor([absent()]) });
      expect(
        await listRows(db, 'absent_parcels', {}, { shape: { guardian_index: 'integer', parcel: 'text' } }),
      ).toEqual([{ guardian_index: absent(), parcel: sealed.parcels.get(absent()) }]);
      expect(await node.count('outbox')).toBe(1);
    });
    it('throws WRONG_SUBJECT for parcels that the commit does not name', async () => {
      const own = await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { own, others: node.others.slice(0, -1) });
      for (const absentParcels of [
        [{ index: absent(), parcel: 'AAAA' }],
        parcelsFor([node.others[0]!]),
        parcelsFor([node.others[0]!, absent()]),
      ]) {
        await expect(node.commits.commit({ commit, absentParcels })).rejects.toMatchObject({ code: 'WRONG_SUBJECT' });
      }
      expect(await node.count('statements', "type = 'commit'")).toBe(0);
      await node.statements.accept({ text: commit }, 'peer/2');
      await node.commits.commit({ commit, absentParcels: parcelsFor([absent()]) });
      expect(await node.count('absent_parcels')).toBe(1);
    });
    it('delivers the parcel, verifies the receipt, and deletes the parcel', async () => {
      const commit = await commitWithoutLast();
      let seen: unknown;
      node.peers.answer = async (index, path, content) => {
        if (path === '/peer/v1/offer') return { wanted: [] };
        seen = { index, path, content };
        return { receipt: receiptOf(node.federation, sealed, absent()) };
      };
      await eventually(async () => (await node.count('outbox')) === 0);
      expect(seen).toMatchObject({ index: absent(), path: '/peer/v1/parcel' });
      const { payload, ...head } = (seen as { content: DeliveryBody }).content;
      const delivered = { ...deliveryHead.parse(head), payload: Uint8Array.from(payload) };
      expect(delivered).toEqual(expectedDeliveryOf(commit));
      expect(await node.count('absent_parcels')).toBe(0);
      expect(await node.count('statements', "type = 'receipt' AND signer_index = ? AND shared = 1", [absent()])).toBe(
        1,
      );
    });
    it('pushes newer statements first, then delivers with the enrolment’s policy', async () => {
      const commit = await commitWithoutLast();
      await eventually(async () => (await node.count('outbox', 'attempts = 1')) === 1);
      const { backupId } = sealed.manifest.body.header;
      const fields = { backupId, number: 2, paths: { recovery: { approvals: 4 } }, plan: null, parcelDigests: [] };
      const newer = ownerStatement(node.federation, 'ada', 'policy', fields);
      await node.statements.accept({ text: newer }, 'client');
      const seen = new Map<string, unknown>();
      node.peers.answer = async (_, path, content) => {
        seen.set(path, content);
        return path === '/peer/v1/parcel'
          ? { receipt: receiptOf(node.federation, sealed, absent()) }
          : { wanted: [], results: [] };
      };
      node.clock.time += 60_000;
      node.outbox.wake();
      await eventually(async () => (await node.count('outbox')) === 0);
      expect(seen.get('/peer/v1/parcel')).toEqual(expectedDeliveryOf(commit));
      expect(seen.get('/peer/v1/push')).toEqual({ statements: [{ text: newer }] });
      expect([...seen.keys()].slice(-2)).toEqual(['/peer/v1/push', '/peer/v1/parcel']);
    });
    it.each([
      ['VERSION_TAKEN', 409],
      ['PARCEL_UNREADABLE', 422],
    ])('retries a delivery after temporary failures, and gives up on %s', async (code, status) => {
      const refusals = [
        new Error('down'),
        new PeerRejectedError('BODY_TOO_SLOW', 408),
        new PeerRejectedError('QUOTA_EXCEEDED', 403),
        new PeerRejectedError('VERSIONS_TOO_MANY', 409),
        new PeerRejectedError('FEDERATION_MOVED', 409),
        new PeerRejectedError('RECEIPTS_TOO_FEW', 422),
        new PeerRejectedError('WRONG_EPOCH', 422),
      ];
      const passing = refusals.length;
      node.peers.answer = async (_, path) => {
        if (path === '/peer/v1/offer') return { wanted: [] };
        throw refusals.shift() ?? new PeerRejectedError(code, status);
      };
      await commitWithoutLast();
      for (let attempts = 1; attempts <= passing; attempts++) {
        await eventually(async () => (await node.count('outbox', 'attempts = ?', [attempts])) === 1);
        expect(await node.count('absent_parcels')).toBe(1);
        node.clock.time += 300_000;
        node.outbox.wake();
      }
      await eventually(async () => (await node.count('outbox')) === 0);
      expect(await node.count('absent_parcels')).toBe(0);
    });
    it('does not store its own parcel for delivery', async () => {
      await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      await node.commits.commit({ commit, absentParcels: [{ index: 1, parcel: sealed.parcels.get(1)! }] });
      expect(await node.count('absent_parcels')).toBe(0);
    });
    it('keeps the parcel when the receipt is signed by another guardian', async () => {
      await commitWithoutLast();
      node.peers.answer = async () => ({ receipt: receiptOf(node.federation, sealed, node.others[0]!) });
      await eventually(async () => (await node.count('outbox', 'attempts = 1')) === 1);
      expect(await node.count('absent_parcels')).toBe(1);
    });
    it('deletes a parcel that another guardian has delivered', async () => {
      await commitWithoutLast();
      await node.statements.accept({ text: receiptOf(node.federation, sealed, absent()) }, 'peer/2');
      expect(await node.count('absent_parcels')).toBe(0);
    });

    it('stages and commits a peer’s delivery in one step, without an invite token', async () => {
      await node.stop();
      db = await databases.open();
      node = await buildNode(db, build({ openEnrolment: false }));
      sealed = await sealFor(node.federation, 'ada');
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      const receipts = await Promise.all(
        node.others.slice(0, 3).map((from) => node.deliveries.take(deliveryOf(commit), from)),
      );
      expect(new Set(receipts).size).toBe(1);
      verifyReceipt(receipts[0]!, node.federation.membership, versionOf(sealed), { index: 1 });
      expect(await node.find(sealed)).toMatchObject({ status: 'committed' });
      expect(await node.count('statements', "type IN ('receipt', 'commit') AND shared = 1")).toBe(2);
      expect(await node.staging.stage(stageOf(sealed))).toBe(receipts[0]);
    });
    it.each([
      ['the quota that the peer reports', 1_000_000, 1_000_000],
      ['at least the default quota', 1024, 4 * 65_536],
    ])('sets the quota of a delivered backup’s owner to %s', async (_what, quotaBytes, quota) => {
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      await node.deliveries.take({ ...deliveryOf(commit), quotaBytes }, 2);
      expect(await findRow(node.db, 'owners', {})).toMatchObject({ quota_bytes: quota });
    });
    it('accepts a delivered version of a later owner key, which its commit proves', async () => {
      const taken = await sealFor(node.federation, 'bo', { origin: originOf('ada'), backupVersion: 2 });
      await expect(node.staging.stage(stageOf(taken))).rejects.toMatchObject({ code: 'OWNER_NOT_SHOWN' });
      const commit = commitOf(node.federation, 'bo', taken, { others: node.others });
      await node.deliveries.take({ ...stageOf(taken), commit }, 2);
      expect(await node.find(taken)).toMatchObject({ status: 'committed', owner_key: textOf(keyOf('bo')) });
    });
    it('commits a staged version when a peer delivers it', async () => {
      await node.staging.stage(stageOf(sealed));
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      await node.deliveries.take(deliveryOf(commit), 2);
      expect(await node.find(sealed)).toMatchObject({ status: 'committed' });
    });
    it('accepts a delivery with its enrolment’s policy, and keeps the newer policy in force', async () => {
      await commitWithoutLast();
      const { backupId } = sealed.manifest.body.header;
      const fields = { backupId, number: 5, paths: { recovery: { approvals: 4 } }, plan: null, parcelDigests: [] };
      await node.statements.accept({ text: ownerStatement(node.federation, 'ada', 'policy', fields) }, 'peer/2');
      const second = await sealFor(node.federation, 'ada', { backupVersion: 2 });
      const commit = commitOf(node.federation, 'ada', second, { others: node.others });
      await node.deliveries.take({ ...stageOf(second), commit }, 2);
      expect(await node.find(second)).toMatchObject({ status: 'committed', policy_number: 5 });
    });
    it('rejects a delivery with WRONG_SIGNER, DISK_FULL or VERSION_STALE, and stores nothing', async () => {
      const other = await sealFor(node.federation, 'bo');
      const foreign = commitOf(node.federation, 'bo', other, { others: node.others });
      await expect(node.deliveries.take(deliveryOf(foreign), 2)).rejects.toMatchObject({ code: 'WRONG_SIGNER' });
      node.disk.isFull = true;
      const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
      await expect(node.deliveries.take(deliveryOf(commit), 2)).rejects.toMatchObject({ code: 'DISK_FULL' });
      node.disk.isFull = false;
      await node.staging.stage(stageOf(await sealFor(node.federation, 'ada', { backupVersion: 2 })));
      await expect(node.deliveries.take(deliveryOf(commit), 2)).rejects.toMatchObject({ code: 'VERSION_STALE' });
      expect(await node.count('statements', "type = 'commit'")).toBe(0);
      expect(await node.count('backups')).toBe(1);
    });

    it('lists one version of each of an owner’s backups before any second version', async () => {
      const { backupId } = sealed.manifest.body.header;
      await node.deliveries.take(deliveryOf(commitOf(node.federation, 'ada', sealed, { others: node.others })), 2);
      const { manifest_id: _id, backup_id: _backup, ...like } = (await findRow(node.db, 'backups', {}))!;
      // 9 backups with 8 versions each: more than there is room for.
      await node.db.write(async (tx) => {
        for (let at = 0; at < 72; at++) {
          const ids = { manifest_id: `version ${String(at)}`, backup_id: `a backup ${String(at % 9)}` };
          const version = { backup_version: 2 + at, status: at < 9 ? 'committed' : 'staged' };
          await insertRow(tx, 'backups', { ...like, ...ids, ...version });
        }
      });
      const owned = await node.get(BackupRepository).listOwned(node.db, textOf(keyOf('ada')));
      expect(owned).toHaveLength(64);
      const first = owned.slice(0, 10);
      expect(new Set(first.map((row) => row.backup_id)).size).toBe(10);
      expect(first.map((row) => row.backup_id)).toContain(backupId);
      expect(first.filter((row) => row.status !== 'committed')).toEqual([]);
    });
    it('proves possession of its shares in a check-up, once per nonce', async () => {
      await commitWithoutLast();
      const nonce = encodeBase64url(new Uint8Array(32).fill(3));
      const request = ownerStatement(node.federation, 'ada', 'check-up-request', { guardianIndex: 1, nonce });
      const answer = await node.checkUps.respond(request);
      const { body } = parseEnvelopeOf(answer.health, 'health');
      expect(body).toMatchObject({ nonce, backups: [{ status: 'committed', held: true, backupVersion: 1 }] });
      const { federationId } = node.federation.config;
      const [manifestText, epochPartText, policyText] = answer.statements;
      expect(policyText).toBe(sealed.policy.text);
      const manifest = verifyManifest(manifestText!, { federationId });
      const epochPart = verifyEpochPart(epochPartText!, manifest, node.federation.membership);
      const context = { federationId, nonce, manifestId: manifest.id, path: 'recovery', index: 1 } as const;
      expect(isHeld(context, body.backups[0]!.paths[0]!, epochPart)).toBe(true);
      await expect(node.checkUps.respond(request)).rejects.toMatchObject({ code: 'NONCE_USED' });
    });
    it('reports nothing to a key without backups, and rejects stale or misaddressed check-ups', async () => {
      await commitWithoutLast();
      const nonce = encodeBase64url(new Uint8Array(32).fill(4));
      const ask = (owner: string, fields: object = {}) =>
        node.checkUps.respond(
          ownerStatement(node.federation, owner, 'check-up-request', { guardianIndex: 1, nonce, ...fields }),
        );
      const nothing = await ask('bo');
      expect(parseEnvelopeOf(nothing.health, 'health').body.backups).toEqual([]);
      expect([nothing.statements, nothing.claims]).toEqual([[], []]);
      await expect(ask('ada', { issuedAt: NOW - 400_000 })).rejects.toMatchObject({ code: 'CHECK_UP_EXPIRED' });
      await expect(ask('ada', { issuedAt: NOW + 61_000 })).rejects.toMatchObject({ code: 'CLOCK_SKEW' });
      await expect(ask('ada', { guardianIndex: 2 })).rejects.toMatchObject({ code: 'WRONG_SUBJECT' });
      expect(await node.count('nonces')).toBe(0);
      await expect(ask('ada', { federationId: nonce })).rejects.toMatchObject({ code: 'WRONG_FEDERATION' });
    });
  });
});

// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  isHeld,
  parseEnvelopeOf,
  verifyEpochPart,
  verifyManifest,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import {
  agreeConfig,
  moveOf,
  nextEpoch,
  openParcels,
  reshare,
  signAsGuardian,
  type Reshared,
  type TestFederation,
} from '@wardkeep/testing';
import type { Database } from '../../../platform/database/index.js';
import { BackupPartRepository } from '../storage/backup-part.repository.js';
import { CopyImportService } from '../storage/copy-import.service.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { decryptParts, encryptParts } from '../storage/parts-at-rest.js';
import { LogService } from '../../log/log.service.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { EpochTransitionService } from '../../membership/epoch-transition.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { insertRow, listRows } from '../../../testing/tables.js';
import { BackupCopyService } from './backup-copy.service.js';
import { buildNode, startEnrolmentNode, type EnrolmentNode } from './enrolment-node.fixture.js';
import { commitOf, EPOCHS, keyOf, NOW, ownerStatement, receiptOf, sealFor, stageOf } from './enrolment.fixture.js';

const DAY = 86_400_000;
const nonceOf = (text: string): string => encodeBase64url(sha256(utf8(text)));

describeOnBothEngines('when a node moves to the next epoch', (databases) => {
  const [, foundingEpoch] = EPOCHS[0]!;
  let db: Database;
  let node: EnrolmentNode;
  let sealed: SealedBackup;
  let commit: string;
  let next: Reshared;
  beforeEach(async () => {
    db = await databases.open();
    node = await buildNode(db, foundingEpoch());
    sealed = await sealFor(node.federation, 'ada');
    const own = await node.staging.stage(stageOf(sealed));
    commit = commitOf(node.federation, 'ada', sealed, { own, others: node.others.slice(0, -1) });
    const choices = { ...moveOf(node.federation), now: NOW };
    next = await reshare(node.federation, [await openParcels(node.federation, sealed)], choices);
  });
  afterEach(() => node.stop());

  const commitBackup = () => node.commits.commit({ commit, absentParcels: [] });
  /** Stores the keys and shares that a reshare prepares before its commit. */
  const prepare = async (): Promise<void> => {
    await node.keepKeys(next.federation);
    const { membership, config } = next.federation;
    await db.write(async (tx) => {
      for (const { manifest, epochPart, parcels } of next.backups) {
        await node.get(EpochPartRepository).insert(tx, manifest.id, verifyEpochPart(epochPart, manifest, membership));
        for (const [path, held] of parcels.get(OWN_INDEX)!.paths) {
          const part = encryptParts(node.keystore, config.epoch, manifest.id, path, held);
          await node.get(BackupPartRepository).insert(tx, manifest.id, { path, epoch: config.epoch, sealed: part });
        }
      }
    });
  };
  const move = async (): Promise<void> => {
    await prepare();
    await node.get(EpochTransitionService).enter(next.federation.membership);
  };
  const restart = async (federation: TestFederation = next.federation): Promise<void> => {
    await node.stop();
    node = await startEnrolmentNode(db, federation);
  };
  /** The epoch whose shares the node proves in a check-up, or null if it proves none. */
  const provenEpoch = async (owner = 'ada'): Promise<number | null> => {
    const nonce = nonceOf(String(Math.random()));
    const request = ownerStatement(next.federation.former!, owner, 'check-up-request', {
      guardianIndex: OWN_INDEX,
      nonce,
    });
    const { health, statements } = await node.checkUps.respond(request);
    const [backup] = parseEnvelopeOf(health, 'health').body.backups;
    if (backup?.held !== true) return null;
    const { membership } = next.federation;
    const { federationId } = membership;
    const manifest = verifyManifest(statements[0]!, { federationId });
    const epochPart = verifyEpochPart(statements[1]!, manifest, membership);
    const context = { federationId, nonce, manifestId: manifest.id, path: 'recovery', index: OWN_INDEX } as const;
    return isHeld(context, backup.paths[0]!, epochPart) ? epochPart.epoch : null;
  };

  it('proves the old shares in check-ups until the move, and the new ones afterwards', async () => {
    await commitBackup();
    expect(await provenEpoch()).toBe(1);
    await prepare();
    expect(await provenEpoch()).toBe(1);
    const kept = await listRows(db, 'epoch_parts', { manifest_id: sealed.manifest.id }, { orderBy: 'epoch' });
    expect(kept.map(({ epoch }) => epoch)).toEqual([1, 2]);
    await node.get(EpochTransitionService).enter(next.federation.membership);
    expect(await provenEpoch()).toBe(2);
    await restart();
    expect(await provenEpoch()).toBe(2);
  });
  it('serves copies that guardians of the previous epoch can verify, before and after the move', async () => {
    await commitBackup();
    const { membership, config } = node.federation;
    const copies = node.get(BackupCopyService);
    const exchange = async () => {
      const copy = await copies.copyOf(sealed.manifest.id, config.guardians[1]!.sealingKey);
      return {
        given: copy!.epochParts.length,
        taken: node.get(CopyImportService).verify(copy!, membership)?.copy.epochParts,
      };
    };
    await prepare();
    expect(await exchange()).toEqual({ given: 1, taken: [sealed.epochPart.text] });
    await node.get(EpochTransitionService).enter(next.federation.membership);
    expect(await exchange()).toEqual({ given: 2, taken: [sealed.epochPart.text] });
  });
  it('proves no possession of a version without new shares', async () => {
    await commitBackup();
    await node.keepKeys(next.federation);
    await node.get(EpochTransitionService).enter(next.federation.membership);
    expect(await provenEpoch()).toBeNull();
  });
  it('keeps working after the old epoch’s keys are erased, and cannot decrypt its shares', async () => {
    await commitBackup();
    const parts = node.get(BackupPartRepository);
    const old = (await parts.find(db, sealed.manifest.id, 'recovery', 1))!;
    await move();
    await node.get(EpochTransitionService).eraseEpoch(1);
    expect(node.keystore.epochs).toEqual([2]);
    expect(await parts.list(db, sealed.manifest.id, 1)).toEqual([]);
    const open = () => decryptParts(node.keystore, 1, sealed.manifest.id, 'recovery', old.sealed);
    expect(open).toThrow('node has no storage key of epoch 1');
    for (const again of [async () => undefined, () => restart()]) {
      await again();
      expect(await provenEpoch()).toBe(2);
    }
    const bo = await sealFor(next.federation, 'bo');
    const own = await node.staging.stage(stageOf(bo));
    const others = node.others.slice(0, -1);
    await node.commits.commit({ commit: commitOf(next.federation, 'bo', bo, { own, others }), absentParcels: [] });
    expect(await node.find(bo)).toMatchObject({ status: 'committed' });
    expect(await provenEpoch('bo')).toBe(2);
  });
  it('refuses to erase the current epoch', async () => {
    await move();
    await expect(node.get(EpochTransitionService).eraseEpoch(2)).rejects.toThrow('epoch 2 is not over');
    expect(node.keystore.epochs).toEqual([1, 2]);
  });
  it('makes a config current only once', async () => {
    await move();
    await expect(node.get(EpochTransitionService).enter(next.federation.membership)).rejects.toThrow(
      'config is already current',
    );
    expect((await node.get(FederationService).current()).current.epoch).toBe(2);
  });
  it('skips the epoch of an agreed config that was aborted', async () => {
    const service = () => node.get(FederationService).current();
    const aborted = agreeConfig(node.federation, { now: NOW, seed: 'aborted' }).config;
    await db.write((tx) => node.get(ConfigRepository).insertAgreed(tx, aborted, NOW));
    expect((await node.get(FederationService).refresh())?.agreed?.id).toBe(aborted.id);
    const later = nextEpoch(node.federation, { epoch: 3, now: NOW });
    await node.keepKeys(later);
    await node.get(EpochTransitionService).enter(later.membership);
    expect(await service()).toMatchObject({ current: { epoch: 3 }, agreed: null });
    await restart(later);
    expect(await service()).toMatchObject({ current: { epoch: 3 }, agreed: null });
  });
  it('re-encrypts lookup ids before it erases their key', async () => {
    for (const owner of ['bo', 'cy']) await node.staging.stage(stageOf(await sealFor(node.federation, owner)));
    await move();
    expect(await node.count('backups', 'lookup_epoch = 1')).toBe(3);
    await node.get(EpochTransitionService).eraseEpoch(1);
    expect(await node.count('backups', 'lookup_epoch = 2')).toBe(3);
  });
  it('signs checkpoints with the current key, not with a prepared one', async () => {
    const signerOf = async (owner: string) => {
      await node.staging.stage(stageOf(await sealFor(node.federation, owner)));
      await node.get(LogService).integrate();
      const [last] = await listRows(db, 'checkpoints', {}, { orderBy: 'size desc', limit: 1 });
      return node.keystore.epochs.find((epoch) =>
        last!.note.includes(encodeBase64url(node.keystore.signingKey(epoch).publicKey)),
      );
    };
    await prepare();
    expect(await signerOf('bo')).toBe(1);
    await restart(next.federation.former!);
    expect(await signerOf('cy')).toBe(1);
    await node.get(EpochTransitionService).enter(next.federation.membership);
    await restart();
    expect(await signerOf('di')).toBe(2);
  });

  describe('and statements of the old epoch arrive afterwards', () => {
    it('accepts a commit and receipts, each under the config of its own epoch', async () => {
      await move();
      await commitBackup();
      expect(await node.find(sealed)).toMatchObject({ status: 'committed' });
      const { former } = next.federation;
      const receipt = receiptOf(former!, sealed, 2);
      expect((await node.statements.accept({ text: receipt }, 'peer/3')).outcome).toBe('new');
      expect(await node.count('statements', 'signer_index = 2 AND config_id = ?', [former!.config.id])).toBe(1);
    });
    it('throws BACKUP_NOT_FOUND for a receipt of an epoch for which it has no epoch part', async () => {
      await node.keepKeys(next.federation);
      await node.get(EpochTransitionService).enter(next.federation.membership);
      const text = receiptOf(next.federation, sealed, 3);
      await expect(node.statements.accept({ text }, 'peer/3')).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
    });
    it('accepts owner statements of either epoch', async () => {
      await commitBackup();
      await move();
      const { backupId } = sealed.manifest.body.header;
      for (const federation of [next.federation.former!, next.federation]) {
        const { epoch } = federation.config;
        const policy = { number: 1 + epoch, paths: { recovery: {} }, plan: null, parcelDigests: [] };
        const says = [
          ownerStatement(federation, 'ada', 'policy', { backupId, ...policy }),
          ownerStatement(federation, 'ada', 'check-in', { backupId, nonce: nonceOf(`check-in ${epoch}`) }),
          ownerStatement(federation, 'ada', 'deletion', { backupId, nonce: nonceOf(`deletion ${epoch}`) }),
        ];
        for (const text of says) expect((await node.statements.accept({ text }, 'client')).outcome).toBe('new');
        node.clock.time += 60_000;
      }
      expect(await node.find(sealed)).toMatchObject({ policy_number: 3 });
    });
    it('throws EPOCH_OVER for an invite or a revocation signed with an old epoch’s key', async () => {
      const { former } = next.federation;
      const inviteOf = (name: string) => ({
        inviteId: encodeBase64url(sha256(utf8(name)).subarray(0, 16)),
        tokenKey: encodeBase64url(keyOf(name).publicKey),
        uses: 1,
        expiresAt: NOW + DAY,
        quotaBytes: 1_000_000,
      });
      const take = async (federation: TestFederation, type: 'invite' | 'invite-revocation', fields: object) => {
        const { text } = signAsGuardian(federation, 3, type, fields as never);
        return (await node.statements.accept({ text }, 'peer/3')).outcome;
      };
      const { inviteId } = inviteOf('early');
      expect(await take(former!, 'invite', inviteOf('early'))).toBe('new');
      await move();
      const over = { code: 'EPOCH_OVER' };
      await expect(take(former!, 'invite', inviteOf('late'))).rejects.toMatchObject(over);
      await expect(take(former!, 'invite-revocation', { inviteId })).rejects.toMatchObject(over);
      expect(await node.count('invites', 'revoked_at IS NULL')).toBe(1);
      expect(await take(next.federation, 'invite-revocation', { inviteId })).toBe('new');
      expect(await node.count('invites', 'revoked_at IS NULL')).toBe(0);
    });
    it('throws WRONG_EPOCH for a version that is sealed for the former epoch', async () => {
      await move();
      const late = await sealFor(next.federation.former!, 'bo');
      await expect(node.staging.stage(stageOf(late))).rejects.toMatchObject({ code: 'WRONG_EPOCH' });
    });
    it('throws WRONG_EPOCH for an owner statement of a future epoch', async () => {
      await commitBackup();
      const { backupId } = sealed.manifest.body.header;
      const text = ownerStatement(next.federation, 'ada', 'check-in', { backupId, nonce: nonceOf('a') });
      await expect(node.statements.accept({ text }, 'client')).rejects.toMatchObject({ code: 'WRONG_EPOCH' });
    });
  });

  it('deletes the shares of all epochs together with a version', async () => {
    await commitBackup();
    await move();
    expect(await node.count('backup_parts')).toBe(2);
    await node.db.write((tx) => node.retirement.retire(tx, sealed.manifest.id, 'committed', 'deleted', NOW));
    for (const table of ['backup_parts', 'epoch_parts', 'payloads']) expect(await node.count(table)).toBe(0);
  });
  it('throws FEDERATION_MOVED once it has left the federation', async () => {
    await commitBackup();
    const without = nextEpoch(node.federation, { leaving: [OWN_INDEX], joining: 1, now: NOW });
    await node.get(EpochTransitionService).enter(without.membership);
    await expect(provenEpoch()).rejects.toMatchObject({ code: 'FEDERATION_MOVED' });
    const late = stageOf(await sealFor(without, 'bo'), undefined, 2);
    await expect(node.staging.stage(late)).rejects.toMatchObject({ code: 'FEDERATION_MOVED' });
  });
  it('erases its backups and all keys but its signing key after it has left', async () => {
    await commitBackup();
    const without = nextEpoch(node.federation, { leaving: [OWN_INDEX], joining: 1, now: NOW });
    await node.get(EpochTransitionService).enter(without.membership);
    const held = () => Promise.all(['backup_parts', 'payloads', 'backups'].map((table) => node.count(table)));
    await restart(without);
    expect(await held()).toEqual([1, 1, 1]);
    await node.get(EpochTransitionService).eraseEpoch(1);
    expect(await held()).toEqual([0, 0, 0]);
    // As an earlier release left it.
    await db.write((tx) => insertRow(tx, 'payloads', { manifest_id: 'kept', content: new Uint8Array(1) }));
    await restart(without);
    expect(await held()).toEqual([0, 0, 0]);
    expect((await listRows(db, 'node_keys', {})).map(({ kind }) => kind)).toEqual(['signing']);
    for (const again of [async () => undefined, () => restart(without)]) {
      await again();
      const service = node.get(FederationService);
      expect(service.ownPosition(await service.current())).toMatchObject({ index: OWN_INDEX, epoch: 1 });
      await expect(provenEpoch()).rejects.toMatchObject({ code: 'FEDERATION_MOVED' });
    }
  });
});

import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow, updateRows } from '../../testing/tables.js';
import { DamageMarkService } from '../backups/storage/damage-mark.service.js';
import { buildNode, type EnrolmentNode } from '../backups/enrolment/enrolment-node.fixture.js';
import { commitOf, EPOCHS, sealFor, stageOf } from '../backups/enrolment/enrolment.fixture.js';
import { PayloadRepository } from '../backups/storage/payload.repository.js';
import { PolicyIntegrityService } from '../backups/policies/policy-integrity.service.js';
import { StoredVersionRepository } from '../backups/storage/stored-version.repository.js';
import { VersionIntegrityService } from '../backups/storage/version-integrity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { InventoryService } from './inventory.service.js';
import { SharedIdRepository } from './shared-id.repository.js';

const ranges = Array.from({ length: 256 }, (_, range) => range);

describeOnBothEngines('the queries of scrub and anti-entropy', (databases) => {
  let node: EnrolmentNode;
  beforeEach(async () => {
    node = await buildNode(await databases.open(), EPOCHS[0]![1]());
  });
  afterEach(() => node.stop());

  it('verify a version, and list it as intact until it is marked', async () => {
    const sealed = await sealFor(node.federation, 'ada');
    const { id } = sealed.manifest;
    const own = await node.staging.stage(stageOf(sealed));
    await node.commits.commit({
      commit: commitOf(node.federation, 'ada', sealed, { own, others: node.others }),
      absentParcels: [],
    });
    const [federation, marks] = [node.get(FederationService), node.get(DamageMarkService)];
    const inventory = new InventoryService(
      node.db,
      federation,
      node.get(StoredVersionRepository),
      new SharedIdRepository(),
    );
    const damage = async () =>
      (await node.get(VersionIntegrityService).check(id, await federation.current(), 1))?.damage;
    const intact = async () => (await inventory.listVersions({ ranges, after: '' })).intact;
    expect([await damage(), await intact()]).toEqual([[], [id]]);
    expect((await inventory.digestStatements()).count).toBe(await node.count('statements', 'shared = 1'));
    const before = Number.MAX_SAFE_INTEGER;
    expect((await inventory.listStatements({ ranges, from: 0, before })).next).toBe(before);

    await node.db.write((tx) => node.get(PayloadRepository).replace(tx, id, new Uint8Array(3)));
    expect(await damage()).toEqual(['payload']);
    await node.db.write((tx) => updateRows(tx, 'backups', { policy: '' }, { manifest_id: id }));
    expect(await node.get(PolicyIntegrityService).check(id)).toEqual(['policy']);
    await node.get(PolicyIntegrityService).restore(id, [], 1);
    expect(await node.get(PolicyIntegrityService).check(id)).toEqual([]);
    await marks.mark('version', id, ['earlier-part', 'plan-key']);
    expect(await intact()).toEqual([id]);
    await marks.mark('version', id, ['payload']);
    expect([await intact(), await marks.page('version', '', 10)]).toEqual([[], [id]]);
  });

  it('find the first commit after a time, and a renewal without its predecessor', async () => {
    const versions = node.get(StoredVersionRepository);
    const sealed = await sealFor(node.federation, 'ada');
    const own = await node.staging.stage(stageOf(sealed));
    expect(await versions.findFirstCommit(node.db, null)).toBeNull();
    const commit = commitOf(node.federation, 'ada', sealed, { own, others: node.others });
    await node.commits.commit({ commit, absentParcels: [] });
    const at = await versions.findFirstCommit(node.db, null);
    expect(at).toBeGreaterThan(0);
    expect([await versions.findFirstCommit(node.db, at), await versions.findLastGap(node.db, 1)]).toEqual([null, null]);
    await node.db.write((tx) => updateRows(tx, 'backups', { backup_version: 2 }, { manifest_id: sealed.manifest.id }));
    expect(await versions.findLastGap(node.db, 1)).toBe(at);
  });

  it('page through stored evidence, and never replace a file that was erased', async () => {
    const evidence = new EvidenceRepository();
    const files = [
      ['a', 'x', Uint8Array.of(1)],
      ['a', 'y', null],
      ['b', 'x', Uint8Array.of(1)],
    ] as const;
    await node.db.write(async (tx) => {
      for (const [claim_id, digest, content] of files)
        await insertRow(tx, 'evidence', { claim_id, digest, content, media_type: 'image/png', size: 1 });
      await evidence.replace(tx, 'a', 'y', Uint8Array.of(2));
    });
    expect(await evidence.countStored(node.db)).toBe(2);
    expect(await evidence.pageStored(node.db, ['a', 'x'], 10)).toEqual([{ claim_id: 'b', digest: 'x' }]);
  });
});

// @tier ci
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { signStatement } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { heldPayload } from '../../testing/held-payload.js';
import { BackupCopyService } from '../backups/enrolment/backup-copy.service.js';
import { CommitService } from '../backups/enrolment/commit.service.js';
import { StagingService } from '../backups/enrolment/staging.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { CopyImportService } from '../backups/storage/copy-import.service.js';
import { EpochPartRepository } from '../backups/storage/epoch-part.repository.js';
import { VersionIntegrityService } from '../backups/storage/version-integrity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { RecordWorker } from '../records/record.worker.js';
import { type Enrolled, enrolOn } from './enrolled.fixture.js';
import { newestReshareOn, refresh } from './refresh.fixture.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

jest.setTimeout(300_000);

describe('when an owner stages other epoch parts on two of five guardians than she commits', () => {
  let federation: NodeFederation;
  let cases: { readonly node: FederationNode; readonly version: Enrolled }[];
  const rowOn = (node: FederationNode, { manifest }: Enrolled) =>
    node.get(BackupRepository).find(node.get(Database), manifest.id);

  /** Enrols with the other four. The part for guardian `odd` has wrong digests of their shards. */
  async function enrolAround(odd: number) {
    const node = federation.nodes[odd - 1]!;
    const others = federation.nodes.filter((each) => each !== node);
    const version = await enrolOn(others, { isCommitted: false });
    const { body } = version.epochPart;
    const recovery = body.paths.recovery!;
    const own = recovery.shardDigests[odd - 1]!.digest;
    const shardDigests = recovery.shardDigests.map(({ index }) => ({ index, digest: own }));
    const head = {
      manifest: version.manifest.text,
      epochPart: signStatement<'epoch-part'>(
        { ...body, paths: { recovery: { ...recovery, shardDigests } } },
        version.ownerKey,
      ).text,
      policy: version.policy.text,
      policyParcels: [],
      parcel: version.parcels.get(odd)!,
    };
    await node.get(StagingService).stage(head, heldPayload(version.payload));
    for (const each of others) await version.commitOn(each);
    return { node, version };
  }

  beforeAll(async () => {
    federation = await startTestFederation(5, undefined, { openEnrolment: true });
    cases = [await enrolAround(4), await enrolAround(5)];
  });
  afterAll(() => federation?.stop());

  it('commits no such version by record transfer', async () => {
    for (const { node, version } of cases) {
      await eventually(() => node.get(RecordWorker).catchUp());
      expect((await rowOn(node, version))?.status).toBe('staged');
    }
  });

  it('throws VERSION_TAKEN when a peer delivers the committed one', async () => {
    const [first, { node, version }] = [federation.nodes[0]!, cases[0]!];
    const delivery = await first
      .get(BackupCopyService)
      .deliveryOf((await rowOn(first, version))!, version.parcels.get(4)!);
    await expect(node.get(CommitService).takeDelivery(delivery!.content, version.payload, 1)).rejects.toMatchObject({
      code: 'VERSION_TAKEN',
    });
    expect((await rowOn(node, version))?.status).toBe('staged');
  });

  it('reshares without complaints and repairs both, also where an earlier release committed one', async () => {
    const earlier = cases[1]!;
    await earlier.node
      .get(Database)
      .write((tx) =>
        earlier.node
          .get(BackupRepository)
          .transition(tx, earlier.version.manifest.id, 'staged', 'committed', Date.now()),
      );
    const reshareId = await refresh(federation.nodes);
    for (const { node, version } of cases) {
      await eventually(async () => (await newestReshareOn(node))?.erased.length === 5);
      const { batches } = await node.get(ReshareRecordService).get(reshareId);
      expect([...batches.values()].flatMap(({ complaints }) => [...complaints.values()])).toEqual([]);
      const { id } = version.manifest;
      const membership = await node.get(FederationService).current();
      const checked = await node.get(VersionIntegrityService).check(id, membership, federation.nodes.indexOf(node) + 1);
      expect(checked).toMatchObject({ status: 'committed', damage: [] });
      expect(await node.get(EpochPartRepository).find(node.get(Database), id, 1)).toMatchObject({
        epoch_part_id: version.epochPart.id,
        text: version.epochPart.text,
      });
    }
  });

  it("throws WRONG_SUBJECT for a copy in which the owner has signed a later epoch's part", async () => {
    const { node, version } = cases[0]!;
    const membership = await node.get(FederationService).current();
    const { id: configId, epoch, guardians } = membership.current;
    const copy = (await node.get(BackupCopyService).copyOf(version.manifest.id, guardians[0]!.sealingKey))!;
    const later = signStatement<'epoch-part'>({ ...version.epochPart.body, epoch, configId }, version.ownerKey);
    const verify = (epochParts: string[]) => node.get(CopyImportService).verify({ ...copy, epochParts }, membership);
    expect(verify(copy.epochParts)?.parts).toHaveLength(2);
    expect(() => verify([version.epochPart.text, later.text])).toThrow(
      expect.objectContaining({ code: 'WRONG_SUBJECT' }),
    );
  });
});

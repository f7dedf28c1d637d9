import { Injectable } from '@nestjs/common';
import { encodeBase64url, leafHash, MerkleTree } from '@wardkeep/crypto/internal';
import {
  certifyPartText,
  epochPartBytes,
  partTextOf,
  type ReshareRecord,
  type SealedConfig,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { CourseService } from './course.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { RecordHandoverService } from '../dealing/record-handover.service.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';

/** Epoch parts per read and per transaction. */
const PAGE = 500;
const HASH_BYTES = 32;

interface PartText {
  readonly id: string;
  readonly text: string;
}

/** A new guardian's last step before the decision: it attests to every backup of the course with one Merkle root. */
@Injectable()
export class PrepareService {
  constructor(
    private readonly db: Database,
    private readonly epochParts: EpochPartRepository,
    private readonly batches: ReshareBatchRepository,
    private readonly courses: CourseService,
    private readonly handover: RecordHandoverService,
    private readonly signer: ReshareSignerService,
    private readonly memberships: MembershipRepository,
    private readonly federation: FederationService,
  ) {}

  /**
   * Once this guardian has its shares of all batches, adds an inclusion proof to every new epoch part and signs the
   * root. It signs at most one root: if another is decided, it computes those shares without signing again.
   */
  async prepare(record: ReshareRecord, agreed: SealedConfig): Promise<void> {
    const { course } = record;
    if (course === null) return;
    const made = await this.batches.list(this.db, record.id);
    if (!course.batches.every(({ selected }) => made.has(selected.id))) return;
    const included = await this.courses.verify(record, course);
    if (included === null) return;
    if (!(await this.handover.fetchFinal(record))) return;
    const quarantined = new Set(course.batches.flatMap(({ selected }) => made.get(selected.id) ?? []));
    const intact = included.filter((id) => !quarantined.has(id));
    const leaves = new Uint8Array(intact.length * HASH_BYTES);
    let found = 0;
    for (const parts of this.#pages(intact, agreed.epoch))
      for (const { text } of await parts) leaves.set(leafHash(epochPartBytes(text)), HASH_BYTES * found++);
    if (found !== intact.length) throw new Error('epoch parts of a prepared batch are missing');
    const tree = new MerkleTree(leaves);
    let leaf = 0;
    for (const parts of this.#pages(intact, agreed.epoch)) {
      const certified = (await parts).map(({ id, text }) => {
        const way = tree.proofOf(leaf).map((hash) => encodeBase64url(hash));
        return { id, text: certifyPartText(text, { leaf: leaf++, leaves: intact.length, way }) };
      });
      await this.db.write(async (tx) => {
        for (const { id, text } of certified) await this.epochParts.setText(tx, id, agreed.epoch, text);
      });
    }
    const fields = { reshareId: record.id, courseId: course.id, root: encodeBase64url(tree.root) };
    await this.signer.sign('reshare-prepared', fields, agreed, (tx) =>
      this.memberships.markParts(tx, record.id, false),
    );
    await this.federation.refresh();
  }

  /** Yields the parts' canonical texts in manifest order, without any proof left from an interrupted run. */
  *#pages(manifestIds: readonly StatementId[], epoch: number): Generator<Promise<readonly PartText[]>> {
    for (let start = 0; start < manifestIds.length; start += PAGE) {
      const ids = manifestIds.slice(start, start + PAGE);
      yield this.epochParts.list(this.db, ids, epoch).then((rows) => {
        const byId = new Map(rows.map((row) => [row.manifest_id, { id: row.manifest_id, text: partTextOf(row.text) }]));
        return ids.flatMap((id) => byId.get(id) ?? []);
      });
    }
  }
}

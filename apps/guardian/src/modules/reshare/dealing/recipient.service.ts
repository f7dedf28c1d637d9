import { Injectable } from '@nestjs/common';
import { decodeBase64url, lruCache } from '@wardkeep/crypto/internal';
import {
  type Batch,
  type BatchRecord,
  type DealingRecord,
  type GuardianIndex,
  isDealing,
  isProtocolError,
  openDealing,
  type ReshareRecord,
  type SealedConfig,
  sealedDigest,
  type SelectedDealing,
  type SelectionRecord,
  type StatementId,
  verifyDealing,
  parseGuardianIndex,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';
import { ReshareContentService } from '../state/reshare-content.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { BackupFetchService } from './backup-fetch.service.js';
import { BatchReaderService } from './batch-reader.service.js';
import { dealingsToCheck } from './check-order.js';
import { ComplaintService } from './complaint.service.js';
import { NewShareService } from './new-share.service.js';

/** Batches whose checked dealings stay in memory until the selection; those of others are opened again. */
const MAX_OPEN_BATCHES = 4;

/** The recipient role of a new guardian: verifies dealings, and combines the selected ones into its new shares. */
@Injectable()
export class RecipientService {
  /** By batch, then by id of the dealing. */
  readonly #open = lruCache<string, Map<StatementId, SelectedDealing>>(MAX_OPEN_BATCHES);

  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly batches: ReshareBatchRepository,
    private readonly backups: BatchReaderService,
    private readonly fetcher: BackupFetchService,
    private readonly complaints: ComplaintService,
    private readonly contents: ReshareContentService,
    private readonly signer: ReshareSignerService,
    private readonly shares: NewShareService,
  ) {}

  /** Verifies new dealings and computes shares of selected batches for `index`. The next run retries missing data. */
  async work(record: ReshareRecord, agreed: SealedConfig, index: number): Promise<void> {
    const ready = await this.batches.list(this.db, record.id);
    // A Byzantine coordinator can sign two selections, so the one named by the course takes precedence.
    const named = record.course?.batches ?? [];
    for (const batch of record.batches.values()) {
      // The reshare may have been aborted during this loop.
      if (record.certificate?.decision === 'abort') return;
      const wanted = named.find((each) => each.id === batch.id)?.selected ?? batch.selected;
      const selected = wanted === null || ready.has(wanted.id) ? null : wanted;
      const [unchecked] = dealingsToCheck(record, batch, parseGuardianIndex(index));
      if (unchecked === undefined && selected === null) continue;
      const known = await this.#batch(record, agreed, batch);
      if (known === null) continue;
      await this.#checkBatch(record, batch, known, parseGuardianIndex(index));
      if (selected === null || !(await this.#prepare(record, known, selected, index))) continue;
      this.#open.delete(keyOf(known));
      this.backups.release(batch.manifestIds);
    }
  }

  async #batch(record: ReshareRecord, agreed: SealedConfig, batch: BatchRecord): Promise<Batch | null> {
    const own = await this.backups.find(record, batch.manifestIds);
    const missing = batch.manifestIds.filter((id) => !own.has(id));
    const others = missing.length === 0 ? own : await this.fetcher.fetchCopies(record, missing);
    return this.backups.batchOf(record, batch, agreed, new Map([...others, ...own]));
  }

  /** Gives way to other batches at the t-th check, which usually brings the selection. That check starts another run. */
  async #checkBatch(record: ReshareRecord, batch: BatchRecord, known: Batch, index: GuardianIndex): Promise<void> {
    let count = [...batch.checked.values()].filter((by) => by.has(index)).length;
    let hasFailure = false;
    for (const dealing of dealingsToCheck(record, batch, index)) {
      if (!(await this.#check(record, known, dealing, index))) hasFailure = true;
      if (++count === record.membership.size.recoverThreshold && !hasFailure && batch.selected === null) return;
    }
  }

  /** @returns Whether the dealing was accepted. */
  async #check(record: ReshareRecord, batch: Batch, dealing: DealingRecord, index: number): Promise<boolean> {
    const opened = await this.#openOne(record, batch, dealing, index);
    if (opened === null) return false;
    const bad = opened === 'wrong' ? batch.backups.map(({ manifest }) => manifest.id) : opened.opened.bad;
    if (opened !== 'wrong' && bad.length === 0) this.#cache(batch, dealing.id, opened);
    await this.signer.sign(
      'reshare-check',
      { reshareId: record.id, dealingId: dealing.id, bad: [...bad] },
      batch.successor,
    );
    return bad.length === 0;
  }

  /** @returns `wrong` if the dealing is invalid for every recipient; null while part of it is unavailable. */
  async #openOne(
    { id: reshareId, membership }: ReshareRecord,
    batch: Batch,
    { dealer, root }: DealingRecord,
    index: number,
  ): Promise<SelectedDealing | 'wrong' | null> {
    const others = membership.current.guardians.map((guardian) => guardian.index).filter((each) => each !== index);
    const from = [dealer, ...others.filter((each) => each !== dealer)].filter((each) => each !== index);
    const bytes = decodeBase64url(root);
    const content = await this.contents.obtain(reshareId, root, from, (text) => isDealing(text, bytes));
    if (content === null) return null;
    await batch.pause();
    try {
      const dealing = await verifyDealing(batch, dealer, bytes, JSON.parse(content));
      const digest = dealing.parcels.get(index) ?? '';
      const sealed = await this.contents.obtain(reshareId, digest, from, (text) => isNamed(text, digest));
      if (sealed === null) return null;
      const { epoch } = batch.successor;
      return {
        dealing,
        opened: await openDealing(batch, dealing, index, this.keystore.openingKeys(epoch, 'reshare'), sealed),
      };
    } catch (error) {
      if (isProtocolError(error, 'DEALING_INVALID')) return 'wrong';
      throw error;
    }
  }

  /** @returns Whether the new parts are stored. */
  async #prepare(record: ReshareRecord, batch: Batch, selected: SelectionRecord, index: number): Promise<boolean> {
    const dealings: SelectedDealing[] = [];
    for (const dealing of selected.dealings) {
      const opened =
        this.#open.get(keyOf(batch))?.get(dealing.id) ?? (await this.#openOne(record, batch, dealing, index));
      const whole =
        opened === null || opened === 'wrong' ? null : await this.#completed(record, batch, dealing, opened, index);
      if (whole === null) return false;
      dealings.push(whole);
    }
    const [first] = dealings;
    // The selected dealers first. Their payloads may be damaged although their shares are not.
    const others = record.membership.current.guardians
      .map((guardian) => guardian.index)
      .filter((each) => each !== index);
    const dealers = [...new Set([...dealings.map(({ dealing }) => dealing.dealer), ...others])];
    const lookups = batch.backups.flatMap(({ manifest: { id } }) => {
      const lookup = first?.opened.parts.get(id);
      return lookup === undefined ? [] : [[id, lookup] as const];
    });
    const isStored = await this.fetcher.storeMissing(record, batch.backups, new Map(lookups), dealers);
    if (!isStored || lookups.length < batch.backups.length || first === undefined) return false;
    await this.shares.repairRows(batch, record.membership.current.epoch, first.opened.parts);
    await this.shares.combine(batch, selected.id, dealings, index);
    return true;
  }

  /** Replaces invalid shares with those revealed after the complaint; null until the dealer has revealed them all. */
  async #completed(
    record: ReshareRecord,
    batch: Batch,
    { id }: DealingRecord,
    { dealing, opened }: SelectedDealing,
    index: number,
  ): Promise<SelectedDealing | null> {
    if (opened.bad.length === 0) return { dealing, opened };
    const revealed = await this.complaints.revealedTo(record, batch, id, index);
    if (revealed === null || !opened.bad.every((manifestId) => revealed.has(manifestId))) return null;
    return { dealing, opened: { parts: new Map([...opened.parts, ...revealed]), bad: [] } };
  }

  #cache(batch: Batch, id: StatementId, opened: SelectedDealing): void {
    const key = keyOf(batch);
    this.#open.set(key, (this.#open.get(key) ?? new Map<StatementId, SelectedDealing>()).set(id, opened));
  }
}

const keyOf = ({ reshareId, number }: Batch): string => `${reshareId}/${String(number)}`;

function isNamed(sealed: string, digest: string): boolean {
  try {
    return sealedDigest(sealed) === digest;
  } catch {
    return false;
  }
}

import { Injectable } from '@nestjs/common';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  answerComplaint,
  type Batch,
  type BatchRecord,
  type ComplaintRecord,
  isDealing,
  isProtocolError,
  type Parcel,
  readAnswer,
  type ReshareRecord,
  type SealedConfig,
  type VerifiedDealing,
  type StatementId,
  verifyDealing,
} from '@wardkeep/protocol/internal';
import { DisputeService } from '../state/dispute.service.js';
import { nameOf, ReshareContentService } from '../state/reshare-content.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { BatchReaderService } from './batch-reader.service.js';

/** Resolves a complaint about a dealing: the dealer reveals the disputed shares, and every guardian verifies them. */
@Injectable()
export class ComplaintService {
  constructor(
    private readonly backups: BatchReaderService,
    private readonly contents: ReshareContentService,
    private readonly signer: ReshareSignerService,
    private readonly disputes: DisputeService,
  ) {}

  /** Responds to the open complaints about this guardian's dealings. */
  async answer(record: ReshareRecord, agreed: SealedConfig, index: number): Promise<void> {
    for (const batch of record.batches.values())
      for (const complaint of batch.complaints.values())
        if (complaint.dealer === index && complaint.answer === null)
          await this.#answerOne(record, agreed, batch, complaint);
  }

  /** Verifies other dealers' responses, so that a false complaint cannot exclude a valid dealing. */
  async judge(record: ReshareRecord, agreed: SealedConfig): Promise<void> {
    for (const batch of record.batches.values())
      for (const complaint of batch.answered) {
        const known = await this.backups.batchOf(
          record,
          batch,
          agreed,
          await this.backups.find(record, batch.manifestIds),
        );
        const revealed = known === null ? undefined : await this.#revealed(record, known, batch, complaint);
        if (revealed === undefined) continue;
        batch.judge(complaint, revealed !== null);
        if (revealed === null && complaint.answer !== null)
          await this.disputes.recordInvalidAnswer(record, complaint.dealer, complaint.dealingId, complaint.answer.id);
      }
  }

  /** The shares revealed for the complaint of this guardian, `index`. Null if missing or invalid. */
  async revealedTo(
    record: ReshareRecord,
    known: Batch,
    dealingId: StatementId,
    index: number,
  ): Promise<ReadonlyMap<StatementId, Parcel> | null> {
    const batch = [...record.batches.values()].find(({ dealings }) => dealings.has(dealingId));
    const own = [...(batch?.complaints.values() ?? [])].find(
      (each) => each.dealingId === dealingId && each.recipient === index,
    );
    // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
    if (batch === undefined || own === undefined || own.answer === null) return null;
    return (await this.#revealed(record, known, batch, own)) ?? null;
  }

  async #answerOne(
    record: ReshareRecord,
    agreed: SealedConfig,
    batch: BatchRecord,
    { id: checkId, bad, recipient, dealer }: ComplaintRecord,
  ): Promise<void> {
    const known = await this.backups.batchOf(record, batch, agreed, await this.backups.find(record, batch.manifestIds));
    if (known === null) return;
    const text = await this.backups.asDealer(record, known.backups, dealer, (secrets) =>
      Promise.resolve(
        // A share that was damaged after dealing cannot be revealed. Other complaints are still handled.
        known.backups.every(({ manifest: { id } }) => secrets.held.has(id) || !bad.includes(id))
          ? answerComplaint(known, secrets, recipient, bad)
          : null,
      ),
    );
    if (text === null) return;
    const digest = nameOf(text);
    await this.signer.sign('reshare-answer', { reshareId: record.id, checkId, digest }, undefined, (tx) =>
      this.contents.saveAnswer(tx, record, text),
    );
  }

  /** @returns The revealed shares; null if they do not match the commitments; undefined while they are unavailable. */
  async #revealed(
    record: ReshareRecord,
    known: Batch,
    batch: BatchRecord,
    { dealingId, dealer, recipient, bad, answer }: ComplaintRecord,
  ): Promise<ReadonlyMap<StatementId, Parcel> | null | undefined> {
    if (answer === null) return undefined;
    const from = [dealer, ...record.membership.current.guardians.map(({ index }) => index)];
    const text = await this.contents.obtainAnswer(record, answer.digest, from);
    const dealing = await this.#dealing(record, known, batch, dealingId, from);
    if (text === null || dealing === undefined) return undefined;
    return dealing === null ? null : readAnswer(known, dealing, recipient, bad, text);
  }

  async #dealing(
    { id }: ReshareRecord,
    known: Batch,
    batch: BatchRecord,
    dealingId: StatementId,
    from: readonly number[],
  ): Promise<VerifiedDealing | null | undefined> {
    const dealt = batch.dealings.get(dealingId);
    if (dealt === undefined) return undefined;
    const root = decodeBase64url(dealt.root);
    const content = await this.contents.obtain(id, dealt.root, from, (text) => isDealing(text, root));
    if (content === null) return undefined;
    try {
      return await verifyDealing(known, dealt.dealer, root, JSON.parse(content));
    } catch (error) {
      if (isProtocolError(error, 'DEALING_INVALID')) return null;
      throw error;
    }
  }
}

import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng, utf8, verifyEd25519 } from '@wardkeep/crypto/internal';
import {
  getGuardian,
  type HistoryReport,
  parseGuardianIndex,
  ProtocolError,
  type RecordChanges,
  recordChanges,
  type RecordEntry,
  type RecordReport,
  recordReports,
  type RecordSubject,
  reportSigningText,
  type SealedConfig,
  signedReport,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { RNG } from '../../platform/clock/rng.js';
import { FederationService } from '../membership/federation.service.js';
import { SourceClient } from './source.client.js';

/** Records that are requested, and held in memory, together. */
export const RECORDS_AT_ONCE = 32;
/** Responses beyond one for each record. The longest history that the statement bounds allow one owner key takes six. */
const MAX_EXTRA_PAGES = 32;

/** The guardians whose reports count in a transfer. */
export interface Witnesses {
  /** Only this config's guardians are asked, and its thresholds apply. */
  readonly config: SealedConfig;
  readonly signal?: AbortSignal | undefined;
}

/** Requests signed reports from other guardians and verifies the signatures. */
@Injectable()
export class ReportClient {
  constructor(
    private readonly federation: FederationService,
    private readonly sources: SourceClient,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /** @returns One page of a guardian's log; null after a failure. */
  changes(index: number, after: number, witnesses: Witnesses): Promise<RecordChanges | null> {
    return this.#ask(index, 'records/changes', { after }, recordChanges, witnesses);
  }

  /** Asks guardians for at most {@link RECORDS_AT_ONCE} records. Returns the complete reports, by subject id. */
  async reports(
    indexes: readonly number[],
    subjects: readonly RecordSubject[],
    witnesses: Witnesses,
  ): Promise<ReadonlyMap<string, readonly HistoryReport[]>> {
    const distinct = [...new Map(subjects.map((subject) => [subject.id, subject])).values()];
    const reports = new Map<string, HistoryReport[]>(distinct.map(({ id }) => [id, []]));
    await Promise.all(
      indexes.map(async (index) => {
        for await (const [{ id }, report] of this.#reportsOf(index, [...distinct], witnesses))
          reports.get(id)?.push({ ...report, index: parseGuardianIndex(index), isWitness: true });
      }),
    );
    return reports;
  }

  async *#reportsOf(
    index: number,
    subjects: RecordSubject[],
    witnesses: Witnesses,
  ): AsyncGenerator<[RecordSubject, RecordReport]> {
    let entries: RecordEntry[] = [];
    for (let pages = subjects.length + MAX_EXTRA_PAGES; subjects.length > 0; pages--) {
      if (pages === 0) {
        this.sources.fail(index, 'records/reports', 'invalid', 'ANSWER_TOO_LARGE');
        return;
      }
      const request = { subjects: [...subjects], skip: entries.length };
      const page = await this.#ask(index, 'records/reports', request, recordReports, witnesses);
      if (page === null) return;
      for (const [at, report] of page.reports.entries()) {
        entries = entries.concat(report.entries);
        const subject = page.isCut && at === page.reports.length - 1 ? undefined : subjects.shift();
        if (subject === undefined) break;
        yield [subject, { ...report, entries }];
        entries = [];
      }
    }
  }

  async #ask<T>(
    index: number,
    route: 'records/changes' | 'records/reports',
    fields: object,
    schema: z.ZodType<T>,
    { config, signal }: Witnesses,
  ): Promise<T | null> {
    const request = { ...fields, nonce: encodeBase64url(this.rng.bytes(32)) };
    const signed = await this.sources.post(index, route, request, signedReport, signal);
    if (signed === null) return null;
    // The guardian has not entered that epoch yet. Its earlier key may have been stolen.
    if (signed.epoch < config.epoch) {
      this.sources.fail(index, route, 'refused', 'EPOCH_OVER');
      return null;
    }
    try {
      await this.#verify(index, request, signed);
    } catch (error) {
      this.sources.reject(index, route, error);
      return null;
    }
    const content = schema.safeParse(signed.content);
    if (content.success) this.sources.succeed(index, route);
    else this.sources.fail(index, route, 'invalid', 'ANSWER_INVALID', { issue: content.error.issues[0] });
    return content.data ?? null;
  }

  async #verify(
    index: number,
    request: { readonly nonce: string },
    { content, epoch, signature }: z.infer<typeof signedReport>,
  ): Promise<void> {
    const membership = await this.federation.current();
    const config = membership.agreed?.epoch === epoch ? membership.agreed : membership.findEpoch(epoch);
    if (config === null) throw new ProtocolError('WRONG_EPOCH', 'report is signed in an unknown epoch');
    const guardian = getGuardian(config, index);
    const key = decodeBase64url(membership.findKey(config, guardian) ?? guardian.signingKey);
    if (!verifyEd25519(key, utf8(reportSigningText(request, content)), decodeBase64url(signature)))
      throw new ProtocolError('SIGNATURE_INVALID', 'report is not signed by the guardian that was asked');
  }
}

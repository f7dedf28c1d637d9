import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng, utf8, verifyEd25519 } from '@wardkeep/crypto/internal';
import {
  getGuardian,
  type HistoryReport,
  parseGuardianIndex,
  PEER_API,
  type PeerBody,
  ProtocolError,
  type RecordChanges,
  type RecordEntry,
  type RecordReport,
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
/** How long a guardian may keep this node waiting after a quorum, in each period. It is not per request, because a guardian can invent records. */
const GRACE_MS = 10_000;
const GRACE_PERIOD_MS = 60_000;

interface Grace {
  readonly since: number;
  leftMs: number;
}

/** The guardians whose reports count in a transfer. */
export interface Witnesses {
  /** Only this config's guardians are asked, and its thresholds apply. */
  readonly config: SealedConfig;
  readonly signal?: AbortSignal | undefined;
}

/** Requests signed reports from other guardians and verifies the signatures. */
@Injectable()
export class ReportClient {
  readonly #graces = new Map<number, Grace>();

  constructor(
    private readonly federation: FederationService,
    private readonly sources: SourceClient,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /** @returns One page of a guardian's log; null after a failure. */
  changes(index: number, after: number, witnesses: Witnesses): Promise<RecordChanges | null> {
    return this.#ask(index, 'recordChanges', { after }, PEER_API.recordChanges.signedContent, witnesses);
  }

  /** @returns The other items of some backups' owners; null after a failure. */
  async related(index: number, backupIds: readonly string[], { signal }: Witnesses): Promise<readonly string[] | null> {
    const response = await this.sources.post(index, 'relatedItems', { backupIds }, signal);
    if (response === null) return null;
    this.sources.succeed(index, 'relatedItems');
    return response.backupIds;
  }

  /**
   * Asks guardians for at most {@link RECORDS_AT_ONCE} records. Once q have reported them all, each other guardian gets
   * as long again plus its remaining grace, and is then recorded as a problem.
   *
   * @param counted - Witnesses that count towards q without a report; by default this node, if it is one.
   * @returns The complete reports, by subject id.
   */
  async reports(
    indexes: readonly number[],
    subjects: readonly RecordSubject[],
    { config, signal }: Witnesses,
    counted: readonly number[] = [this.federation.findSelf(config)?.index ?? []].flat(),
  ): Promise<ReadonlyMap<string, readonly HistoryReport[]>> {
    const distinct = [...new Map(subjects.map((subject) => [subject.id, subject])).values()];
    const reports = new Map<string, HistoryReport[]>(distinct.map(({ id }) => [id, []]));
    const done = new Set(counted.map(parseGuardianIndex));
    const running = new Map(indexes.map((index) => [index, new AbortController()]));
    const timers: NodeJS.Timeout[] = [];
    const started = performance.now();
    let dueAt = Infinity;
    const limitOthers = (): void => {
      if (dueAt !== Infinity || !config.size.hasApprovalQuorum(done)) return;
      const tookMs = performance.now() - started;
      dueAt = started + 2 * tookMs;
      for (const [index, late] of running)
        timers.push(setTimeout(() => late.abort(), tookMs + this.#graceOf(index).leftMs));
    };
    const fetch = async ([index, late]: [number, AbortController]): Promise<void> => {
      const left = [...distinct];
      try {
        for await (const [{ id }, report] of this.#reportsOf(index, left, { config, signal: late.signal }))
          reports.get(id)?.push({ ...report, index: parseGuardianIndex(index), isWitness: true });
      } catch (error) {
        signal?.throwIfAborted();
        if (error !== late.signal.reason) throw error;
        this.sources.fail(index, 'recordReports', 'unreachable', 'PEER_TIMEOUT');
      }
      running.delete(index);
      const grace = this.#graceOf(index);
      grace.leftMs = Math.max(0, grace.leftMs - Math.max(0, performance.now() - dueAt));
      if (left.length === 0) done.add(parseGuardianIndex(index));
      limitOthers();
    };
    const stop = (): void => {
      for (const late of running.values()) late.abort();
    };
    signal?.throwIfAborted();
    signal?.addEventListener('abort', stop);
    try {
      limitOthers();
      await Promise.all([...running].map(fetch));
    } finally {
      signal?.removeEventListener('abort', stop);
      for (const timer of timers) clearTimeout(timer);
    }
    return reports;
  }

  /** Whether the last request for a guardian's reports failed only for lack of time. */
  isSlow(index: number): boolean {
    return this.sources.findProblem(index, 'recordReports')?.code === 'PEER_TIMEOUT';
  }

  #graceOf(index: number): Grace {
    const [known, now] = [this.#graces.get(index), performance.now()];
    const grace = known !== undefined && now - known.since < GRACE_PERIOD_MS ? known : { since: now, leftMs: GRACE_MS };
    this.#graces.set(index, grace);
    return grace;
  }

  /** Removes each subject from `subjects` when its report is complete. */
  async *#reportsOf(
    index: number,
    subjects: RecordSubject[],
    witnesses: Witnesses,
  ): AsyncGenerator<[RecordSubject, RecordReport]> {
    let entries: RecordEntry[] = [];
    for (let pages = subjects.length + MAX_EXTRA_PAGES; subjects.length > 0; pages--) {
      if (pages === 0) {
        this.sources.fail(index, 'recordReports', 'invalid', 'ANSWER_TOO_LARGE');
        return;
      }
      const request = { subjects: [...subjects], skip: entries.length };
      const page = await this.#ask(index, 'recordReports', request, PEER_API.recordReports.signedContent, witnesses);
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
    route: 'recordChanges' | 'recordReports',
    fields: Pick<PeerBody<'recordChanges'>, 'after'> | Pick<PeerBody<'recordReports'>, 'subjects' | 'skip'>,
    schema: z.ZodType<T>,
    { config, signal }: Witnesses,
  ): Promise<T | null> {
    const request = { ...fields, nonce: encodeBase64url(this.rng.bytes(32)) };
    const signed = await this.sources.post(index, route, request, signal);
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

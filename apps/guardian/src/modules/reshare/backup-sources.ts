// Requests for backups to other guardians, and why they fail.
import { Inject, Injectable } from '@nestjs/common';
import { concatBytes, CryptoError, decodeBase64url } from '@wardkeep/crypto';
import {
  type BackupId,
  historiesAnswer,
  type HistoryEntry,
  type HistoryReport,
  isProtocolError,
  type Membership,
  parseGuardianIndex,
  payloadPieceAnswer,
  requirePayload,
  type SoundManifest,
  type SourceProblem,
} from '@wardkeep/protocol';
import type { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { PAYLOAD_PIECE } from '../enrolment/backup-copies.js';
import { FederationService } from '../federation-core/federation.service.js';
import { PeerClient } from '../peers/peer-client.js';
import { isPeerFailure, PeerRefusedError } from '../peers/transport.js';

type Route = 'backups' | 'histories' | 'payload' | 'people';

const TIMEOUT_MS = 60_000;
/** Backups whose histories are asked for, and held in memory, together. */
export const HISTORIES_AT_ONCE = 32;
/** Responses beyond one for each backup. The longest history that the statement bounds allow one owner key takes six. */
const MAX_EXTRA_PAGES = 32;

/** Asks other guardians. A failure is logged with its cause and kept for the operator, and the caller tries the next guardian. */
@Injectable()
export class BackupSources {
  readonly #silentUntil = new Map<number, number>();
  /** By guardian index and route. */
  readonly #problems = new Map<string, SourceProblem>();

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** The current problems, one for each guardian. */
  problems(): SourceProblem[] {
    const byIndex = new Map([...this.#problems.values()].map((problem) => [problem.index, problem]));
    return [...byIndex.values()].sort((a, b) => a.index - b.index);
  }

  /** Records a problem. It is logged when it is new, because requests are repeated every few seconds. */
  fail(index: number, route: Route, cause: SourceProblem['cause'], code: string, details: object = {}): void {
    const key = `${String(index)}/${route}`;
    if (this.#problems.get(key)?.code !== code)
      this.log.warn({ peer: index, route, cause, code, ...details }, 'guardian cannot supply a backup');
    this.#problems.set(key, { index: parseGuardianIndex(index), cause, code });
  }

  /** Forgets the problem with a route, once the caller has checked a response. */
  succeed(index: number, route: Route): void {
    this.#problems.delete(`${String(index)}/${route}`);
  }

  /** @returns The response; null after a failure. A guardian that kept this node waiting is left alone for as long. */
  async post<T>(
    index: number,
    route: Route,
    body: object,
    schema: z.ZodType<T>,
    signal?: AbortSignal,
  ): Promise<T | null> {
    const asked = this.clock.now();
    if (asked < (this.#silentUntil.get(index) ?? 0)) return null;
    try {
      const options = { timeoutMs: TIMEOUT_MS, signal };
      const parsed = schema.safeParse(await this.peers.post(index, `/peer/v1/reshare/${route}`, body, options));
      if (parsed.success) return parsed.data;
      this.fail(index, route, 'invalid', 'ANSWER_INVALID', { issue: parsed.error.issues[0] });
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      signal?.throwIfAborted();
      const isRefused = error instanceof PeerRefusedError;
      // A format 1 node has no route for histories.
      const isOutdated = isRefused && error.code === 'NOT_FOUND';
      this.fail(index, route, isOutdated ? 'outdated' : isRefused ? 'refused' : 'unreachable', error.code, {
        err: error,
      });
      const now = this.clock.now();
      if (!isOutdated) this.#silentUntil.set(index, now + Math.min(now - asked, TIMEOUT_MS));
    }
    return null;
  }

  /** @returns C from the first guardian that sends the bytes which the owner signed. */
  async payload(
    from: readonly number[],
    manifest: SoundManifest,
  ): Promise<{ index: number; payload: Uint8Array } | null> {
    for (const index of from) {
      try {
        const payload = await this.#pieces(index, manifest);
        if (payload === null) continue;
        requirePayload(payload, manifest.body.payload);
        this.succeed(index, 'payload');
        return { index, payload };
      } catch (error) {
        this.reject(index, 'payload', error);
      }
    }
    return null;
  }

  /** Stops after a piece of the wrong length; the digest then does not match. */
  async #pieces(index: number, { id: manifestId, body }: SoundManifest): Promise<Uint8Array | null> {
    const pieces: Uint8Array[] = [];
    for (let from = 0; from < body.payload.length; from += PAYLOAD_PIECE) {
      const answer = await this.post(index, 'payload', { manifestId, from }, payloadPieceAnswer);
      if (answer === null) return null;
      const piece = decodeBase64url(answer.bytes);
      pieces.push(piece);
      if (piece.length !== PAYLOAD_PIECE) break;
    }
    return concatBytes(...pieces);
  }

  /** Records data that failed verification. Any other error is this node's own, and is thrown. */
  reject(index: number, route: 'backups' | 'payload', error: unknown): void {
    if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
    this.fail(index, route, 'invalid', error.code, { err: error });
  }

  /** Guardians that can be asked for histories: those of the config in force, and those who left with the last reshare. */
  async list(membership: Membership): Promise<number[]> {
    const now = await this.federation.current();
    const own = this.federation.seat(now).index;
    const configs = membership.chain.slice(-2).map(({ config }) => config);
    return now.members
      .map(({ guardian }) => guardian.index)
      .filter(
        (index) => index !== own && configs.some(({ guardians }) => guardians.some((each) => each.index === index)),
      );
  }

  /** @returns The indexes of the guardians that currently respond to history requests. */
  async probe(indexes: readonly number[], signal?: AbortSignal): Promise<number[]> {
    const body = { backupIds: [], skip: 0 };
    const answers = await Promise.all(
      indexes.map((index) => this.post(index, 'histories', body, historiesAnswer, signal)),
    );
    const responding = indexes.filter((_, at) => answers[at] !== null);
    for (const index of responding) this.succeed(index, 'histories');
    return responding;
  }

  /**
   * Asks guardians for the histories of at most {@link HISTORIES_AT_ONCE} backups.
   *
   * @param membership - Guardians of its config in force are witnesses.
   * @returns The complete reports, by backup.
   */
  async histories(
    { current }: Membership,
    indexes: readonly number[],
    backupIds: readonly BackupId[],
    signal?: AbortSignal,
  ): Promise<ReadonlyMap<BackupId, readonly HistoryReport[]>> {
    const reports = new Map(backupIds.map((id) => [id, [] as HistoryReport[]]));
    await Promise.all(
      indexes.map(async (index) => {
        const by = {
          index: parseGuardianIndex(index),
          isWitness: current.guardians.some((each) => each.index === index),
        };
        for await (const [backupId, history] of this.#historiesOf(index, [...reports.keys()], signal))
          reports.get(backupId)?.push({ ...by, ...history });
      }),
    );
    return reports;
  }

  async *#historiesOf(
    index: number,
    backupIds: BackupId[],
    signal?: AbortSignal,
  ): AsyncGenerator<[BackupId, Pick<HistoryReport, 'ownerKey' | 'entries'>]> {
    let entries: HistoryEntry[] = [];
    for (let pages = backupIds.length + MAX_EXTRA_PAGES; backupIds.length > 0; pages--) {
      if (pages === 0) {
        this.fail(index, 'histories', 'invalid', 'ANSWER_TOO_LARGE');
        return;
      }
      const answer = await this.post(index, 'histories', { backupIds, skip: entries.length }, historiesAnswer, signal);
      if (answer === null) return;
      for (const [at, { ownerKey, entries: more }] of answer.histories.entries()) {
        entries = entries.concat(more);
        const backupId = answer.isCut && at === answer.histories.length - 1 ? undefined : backupIds.shift();
        if (backupId === undefined) break;
        yield [backupId, { ownerKey, entries }];
        entries = [];
      }
    }
    this.succeed(index, 'histories');
  }
}

import { Inject, Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto/internal';
import type { SourceProblem } from '@wardkeep/operator';
import {
  isProtocolError,
  parseGuardianIndex,
  type PeerBody,
  type PeerResult,
  type PeerRoute,
} from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { DOWNLOAD } from '../peers/node.client.js';
import { PeerClient } from '../peers/peer.client.js';
import { isPeerFailure, PeerRejectedError } from '../peers/transport.js';

/** A response time that is not held against a guardian, and the sum of delays beyond it that moves one back. */
const PROMPT_MS = 500;
const DELAY_STEP_MS = 10_000;

/** Requests data from other guardians. A failure is logged with its cause and kept for the operator, and the caller tries another. */
@Injectable()
export class SourceClient {
  /** On the monotonic clock. */
  readonly #silentUntil = new Map<number, number>();
  /** The latest failure for each guardian and route. */
  readonly #problems = new Map<string, SourceProblem>();
  /** The sum of delays for each guardian and route, in milliseconds. */
  readonly #delays = new Map<string, number>();

  constructor(
    private readonly peers: PeerClient,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** The current problems, one for each guardian. */
  problems(): SourceProblem[] {
    const byIndex = new Map([...this.#problems.values()].map((problem) => [problem.index, problem]));
    return [...byIndex.values()].sort((a, b) => a.index - b.index);
  }

  /** Returns the failure of the last request to a guardian on a route, or null if it succeeded. */
  findProblem(index: number, route: PeerRoute): SourceProblem | null {
    return this.#problems.get(keyOf(index, route)) ?? null;
  }

  /** Orders the guardians to try, so that one that responds just in time cannot set the pace of a whole transfer. */
  slowestLast(indexes: Iterable<number>, route: PeerRoute): number[] {
    const stepsOf = (index: number): number => Math.floor((this.#delays.get(keyOf(index, route)) ?? 0) / DELAY_STEP_MS);
    return [...indexes].sort((a, b) => stepsOf(a) - stepsOf(b));
  }

  /** Records a problem. It is logged when it is new, because requests are repeated every few seconds. */
  fail(index: number, route: PeerRoute, cause: SourceProblem['cause'], code: string, details: object = {}): void {
    // Changes are polled all the time, and a peer that is down is reported elsewhere.
    const level = ['recordChanges', 'relatedItems'].includes(route) && cause !== 'invalid' ? 'info' : 'warn';
    if (this.#problems.get(keyOf(index, route))?.code !== code)
      this.log[level]({ peer: index, route, cause, code, ...details }, 'guardian cannot supply a backup or record');
    this.#problems.set(keyOf(index, route), { index: parseGuardianIndex(index), cause, code });
  }

  /** Records data that failed verification. Any other error is this node's own, and is thrown. */
  reject(index: number, route: PeerRoute, error: unknown): void {
    if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
    this.fail(index, route, 'invalid', error.code, { err: error });
  }

  /** Forgets the problem with a route, once the caller has checked a response. */
  succeed(index: number, route: PeerRoute): void {
    this.#problems.delete(keyOf(index, route));
  }

  /** Returns null after a failure. After a slow failure, the guardian is skipped for as long as that took. */
  async post<Name extends PeerRoute>(
    index: number,
    route: Name,
    body: PeerBody<Name>,
    signal?: AbortSignal,
  ): Promise<PeerResult<Name> | null> {
    const asked = performance.now();
    if (asked < (this.#silentUntil.get(index) ?? 0)) return null;
    try {
      const options = { ...DOWNLOAD, signal };
      const parsed = await this.peers.safeCall(index, route, body, options);
      if (parsed.success) return parsed.data;
      this.fail(index, route, 'invalid', 'ANSWER_INVALID', { issue: parsed.error.issues[0] });
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      signal?.throwIfAborted();
      const cause = error instanceof PeerRejectedError ? 'refused' : 'unreachable';
      this.fail(index, route, cause, error.code, { err: error });
      const waited = performance.now() - asked;
      if (waited > DOWNLOAD.timeoutMs / 10)
        this.#silentUntil.set(index, performance.now() + Math.min(waited, DOWNLOAD.timeoutMs));
    } finally {
      const key = keyOf(index, route);
      this.#delays.set(key, (this.#delays.get(key) ?? 0) + Math.max(0, performance.now() - asked - PROMPT_MS));
    }
    return null;
  }
}

const keyOf = (index: number, route: PeerRoute): string => `${index}/${route}`;

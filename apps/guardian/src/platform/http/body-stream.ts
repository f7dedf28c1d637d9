import { performance } from 'node:perf_hooks';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { problem } from '../problem/index.js';
import type { Charge } from './body-budget.service.js';
import { GrowingBuffer } from './growing-buffer.js';

/** Time before the minimum transfer rate applies. */
const GRACE_MS = 10_000;
/** Each byte postpones the deadline by its time at this rate. */
const MIN_BYTES_PER_SECOND = 16 * 1024;
/** The time that bytes take at the minimum rate, in milliseconds. Seven transfers at that rate fit on a 1 Mbit/s line. */
export const transferMs = (bytes: number): number => (1000 * bytes) / MIN_BYTES_PER_SECOND;
/** The deadline is never further away than this, so a fast start does not excuse a later stall. */
const STALL_MS = 30_000;
/** The largest payload at the minimum rate, and a minute for the JSON before it. */
export const MAX_BODY_MS = 60_000 + (1000 * LIMITS.payloadBytes) / MIN_BYTES_PER_SECOND;
const CHECK_EVERY_MS = 500;

/** Reads one request body, enforcing a maximum size and a minimum rate. */
export class BodyStream {
  #received = 0;

  /** @throws ProblemError `BODY_TOO_LARGE` if `Content-Length` exceeds `limit`, the maximum bytes of the whole body. */
  constructor(
    private readonly request: Request,
    private readonly limit: number,
    private readonly charge: Charge,
  ) {
    if (Number(request.headers['content-length'] ?? 0) > limit) throw this.#tooLarge();
  }

  /** @throws ProblemError `BODY_TOO_LARGE`, `BODY_TOO_SLOW`, `OVERLOADED`, `REQUEST_INVALID`. */
  rest(maxBytes = this.limit): Promise<Buffer> {
    return this.#receive(maxBytes, null);
  }

  /** Like {@link rest}, but stops at the first occurrence of a byte, if any, and skips that byte. */
  until(byte: number, maxBytes: number): Promise<Buffer> {
    return this.#receive(maxBytes, byte);
  }

  #receive(maxBytes: number, stopAt: number | null): Promise<Buffer> {
    const { request } = this;
    const gathered = new GrowingBuffer(Math.min(maxBytes, this.limit));
    let size = 0;
    let deadline = performance.now() + GRACE_MS;
    return new Promise((resolve, reject) => {
      const finish = (outcome: () => void): void => {
        clearInterval(watch);
        // The rest of a rejected body is drained by `respondAndLinger`.
        request.off('data', take).off('end', end).off('close', cut).off('error', cut).pause();
        outcome();
      };
      const fail = (error: Error): void => finish(() => reject(error));
      const take = (chunk: Buffer): void => {
        const cutAt = stopAt === null ? -1 : chunk.indexOf(stopAt);
        const wanted = cutAt < 0 ? chunk : chunk.subarray(0, cutAt);
        size += wanted.length;
        this.#received += wanted.length;
        deadline = Math.min(deadline + transferMs(wanted.length), performance.now() + STALL_MS);
        if (size > maxBytes || this.#received > this.limit) {
          fail(this.#tooLarge(Math.min(maxBytes, this.limit)));
          return;
        }
        try {
          this.charge(wanted.length);
        } catch (error) {
          fail(error as Error);
          return;
        }
        gathered.add(wanted);
        if (cutAt < 0) return;
        finish(() => {
          if (cutAt + 1 < chunk.length) request.unshift(chunk.subarray(cutAt + 1));
          resolve(gathered.bytes);
        });
      };
      const end = (): void => finish(() => resolve(gathered.bytes));
      const cut = (): void => fail(problem('REQUEST_INVALID', 'request ended before its body was complete'));
      const watch = setInterval(() => {
        if (performance.now() > deadline) fail(problem('BODY_TOO_SLOW', 'body is arriving too slowly'));
      }, CHECK_EVERY_MS);
      if (request.readableEnded) {
        end();
        return;
      }
      if (request.destroyed) {
        cut();
        return;
      }
      request.on('data', take).once('end', end).once('close', cut).once('error', cut);
      request.resume();
    });
  }

  #tooLarge(maxBytes = this.limit): Error {
    return problem('BODY_TOO_LARGE', `body must be at most ${maxBytes} bytes`);
  }
}

import { CryptoError, lruCache } from '@wardkeep/crypto/internal';
import { isProtocolError } from '@wardkeep/protocol/internal';
import { ProblemError } from '../../platform/problem/index.js';

/** @returns The code of a statement's rejection, or `INTERNAL` for a failure of this node. */
export function rejectionCode(error: unknown): string {
  if (error instanceof ProblemError || isProtocolError(error) || error instanceof CryptoError) return error.code;
  return 'INTERNAL';
}

/**
 * Temporary conditions of the whole node, retried indefinitely. A statement of a future epoch waits until the node
 * enters that epoch; a peer that invents one blocks only its own stream.
 */
const ALWAYS_RETRIED = new Set([
  'DISK_FULL',
  'NOT_SEALED',
  'OVERLOADED',
  'RATE_LIMITED',
  'REQUEST_TIMEOUT',
  'WRONG_EPOCH',
]);

/**
 * Failures that may be temporary or specific to one statement, retried a few times and then skipped. A new generation
 * or guardian becomes known shortly after the statements that introduce it.
 */
const BRIEFLY_RETRIED = new Set(['GENERATION_UNKNOWN', 'INTERNAL', 'NOT_A_GUARDIAN']);
const MAX_ATTEMPTS = 6;
const MAX_COUNTED = 1000;

/**
 * Decides whether a rejected statement blocks those after it. The recipient parks statements that wait for capacity or
 * a reference. Any other rejection is final, and must not stall replication.
 */
export class RejectionPolicy {
  readonly #attempts = lruCache<string, number>(MAX_COUNTED);

  /** Whether to stop at this statement and retry later. */
  mustRetry(id: string, code: string): boolean {
    if (ALWAYS_RETRIED.has(code)) return true;
    if (!BRIEFLY_RETRIED.has(code)) return false;
    const attempts = (this.#attempts.get(id) ?? 0) + 1;
    // The count stays: a pull repeats its whole page, and would otherwise start over on this statement for each retry of a later one.
    if (attempts >= MAX_ATTEMPTS) return false;
    this.#attempts.set(id, attempts);
    return true;
  }
}

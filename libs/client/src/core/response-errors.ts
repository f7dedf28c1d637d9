/** Turns error responses, and responses without a valid signature, into the errors of one guardian. */
import { problemResponse, type ResponseCheck } from '@wardkeep/protocol/internal';
import { InvalidAnswerError, MovedError, RefusedError, UnreachableError } from './guardian-errors.js';
import type { TransportResponse } from './transport.js';

const RETRYABLE_STATUSES = new Set([408, 429, 500, 502, 503, 504]);

/** Anyone on the way may have written such a response, so it is neither the guardian's rejection nor its fault. */
export function unverifiedError(index: number, response: TransportResponse, check: ResponseCheck): Error {
  if (check === 'other-key') return new MovedError(index, 'WRONG_SIGNER');
  if (check === 'unsigned' && response.status >= 400) {
    return busyError(index, response, problemResponse.safeParse(response.body).data?.code);
  }
  return new UnreachableError(index, 'GUARDIAN_UNREACHABLE', { cause: new Error('response has no valid signature') });
}

/** A guardian's proxy limits requests with a page of its own. That guardian is not down either. */
function busyError(index: number, { status, retryAfterMs }: TransportResponse, code: string | undefined): Error {
  const problemCode = code ?? (status === 429 ? 'RATE_LIMITED' : undefined);
  return new UnreachableError(index, 'GUARDIAN_BUSY', { retryAfterMs, problemCode });
}

export function problemOf(index: number, response: TransportResponse): Error {
  const parsed = problemResponse.safeParse(response.body);
  const problem = parsed.success ? parsed.data : undefined;
  // A claim's quota of attempts has status 429, but is never renewed.
  if (RETRYABLE_STATUSES.has(response.status) && problem?.code !== 'ATTEMPTS_TOO_MANY') {
    return busyError(index, response, problem?.code);
  }
  if (problem === undefined) {
    return new InvalidAnswerError(
      index,
      'ANSWER_MALFORMED',
      `status ${String(response.status)} without problem details`,
    );
  }
  const { type: _type, title, status: _status, code, detail, requestId: _requestId, ...extras } = problem;
  return new RefusedError(index, code, response.status, detail ?? title, extras);
}

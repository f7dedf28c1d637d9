// Decides what the response of a push service or a webhook endpoint means for a message.

/** Longest wait that an endpoint can ask for. It is well below the delay of a recovery. */
export const MAX_RETRY_AFTER_MS = 6 * 3_600_000;
/** The pause after an overload status without a usable `Retry-After`. */
const THROTTLE_MS = 60_000;

const OVERLOADED = [429, 502, 504];
/** Client errors that a later attempt can avoid (RFC 9110 §15.5, RFC 8470 §5.2, RFC 6585 §4). */
const TEMPORARY_CLIENT_ERRORS = [408, 409, 421, 425, 429];
const PERMANENT_REDIRECTS = [301, 308];

/** The three forms of an HTTP date (RFC 9110 §5.6.7). `Date.parse` alone would also accept text such as `1.5`. */
const HTTP_DATE = /^[a-z]{3,9},? (?:\d\d[ -][a-z]{3}[ -]\d{2,4} [\d:]{8} GMT|[a-z]{3} [ \d]\d [\d:]{8} \d{4})$/i;

export interface EndpointResponse {
  readonly status: number;
  readonly retryAfter?: string | undefined;
}

export const isAccepted = ({ status }: EndpointResponse): boolean => status >= 200 && status <= 299;

/** Whether the same request would fail again. Redirects are never followed. */
export function isPermanentFailure({ status }: EndpointResponse): boolean {
  const isClientError = status >= 400 && status <= 499 && !TEMPORARY_CLIENT_ERRORS.includes(status);
  return isClientError || PERMANENT_REDIRECTS.includes(status);
}

/** @returns The time before which the endpoint should get no request, in Unix milliseconds; null if there is none. */
export function findPauseEnd({ status, retryAfter = '' }: EndpointResponse, now: number): number | null {
  const asked = parseRetryAfter(retryAfter.trim(), now);
  if (asked > now) return Math.min(asked, now + MAX_RETRY_AFTER_MS);
  return Number.isNaN(asked) && OVERLOADED.includes(status) ? now + THROTTLE_MS : null;
}

/** @returns NaN unless the value is a number of seconds or a date (RFC 9110 §10.2.3). */
function parseRetryAfter(value: string, now: number): number {
  if (/^\d+$/.test(value)) return now + Number(value) * 1000;
  if (!HTTP_DATE.test(value)) return NaN;
  // The asctime form names no zone, and would be read as local time.
  return Date.parse(value.endsWith('GMT') ? value : `${value} GMT`);
}

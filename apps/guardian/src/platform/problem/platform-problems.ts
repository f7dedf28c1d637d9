import { defineProblems } from './problem-error.js';

const PLATFORM_STATUSES = Object.freeze({
  /** The body differs from the one whose digest was signed. */
  BODY_DIGEST_MISMATCH: 401,
  /** The body does not match the route's schema. */
  BODY_INVALID: 400,
  /** The body exceeds the route's size limit. */
  BODY_TOO_LARGE: 413,
  /** The body is arriving too slowly. */
  BODY_TOO_SLOW: 408,
  /** The content type or encoding is not supported. */
  CONTENT_TYPE_UNSUPPORTED: 415,
  /** The request is cross-origin or lacks the CSRF header. */
  CSRF_REFUSED: 403,
  /** The node detected that its database was rolled back. */
  DATABASE_PUT_BACK: 503,
  /** The database does not accept writes. */
  DATABASE_READ_ONLY: 503,
  /** The database cannot be reached or did not confirm a write. The request may have taken effect. */
  DATABASE_UNAVAILABLE: 503,
  /** The node has too little free disk space for new work. */
  DISK_FULL: 507,
  /** The operator's role is insufficient, or the action requires the console. */
  FORBIDDEN: 403,
  /** The `Host` header is not a name of the admin listener; see `adminUrl`. */
  HOST_REFUSED: 421,
  /** An internal error occurred. The details are in the node's log. */
  INTERNAL: 500,
  /** The body is not valid UTF-8 JSON. */
  JSON_MALFORMED: 400,
  /** The JSON is nested too deeply or has too many values. */
  JSON_TOO_COMPLEX: 400,
  /** No such route or page. */
  NOT_FOUND: 404,
  /** Too many expensive requests are in progress. */
  OVERLOADED: 503,
  /** A path or query parameter is invalid. */
  PARAMETER_INVALID: 400,
  /** The internet listener needs a passkey. It accepts no passwords and no bearer logins. */
  PASSKEY_REQUIRED: 403,
  /** The caller has exceeded a rate limit. */
  RATE_LIMITED: 429,
  /** The HTTP request is malformed or incomplete. */
  REQUEST_INVALID: 400,
  /** The request took too long to process. */
  REQUEST_TIMEOUT: 503,
  /** The node is sealed: its operators must unseal it. */
  SEALED: 503,
  /** The operator must re-authenticate with a password or passkey. */
  STEP_UP_REQUIRED: 403,
  UNAUTHENTICATED: 401,
});

export type PlatformCode = keyof typeof PLATFORM_STATUSES;

export const problem = defineProblems<PlatformCode>(PLATFORM_STATUSES);

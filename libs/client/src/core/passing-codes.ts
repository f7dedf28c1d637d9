/** The codes with which a guardian asks to try again later. */

/** The guardian works, but limits requests or is catching up. */
const BUSY_CODES: ReadonlySet<string> = new Set([
  'BODY_TOO_SLOW',
  'CLAIMS_FULL',
  'EVIDENCE_FULL',
  'FEDERATION_FROZEN',
  'NOT_ACTING',
  'OVERLOADED',
  'PEERS_NOT_ASKED',
  'RATE_LIMITED',
  'REQUEST_TIMEOUT',
  'STATEMENTS_TOO_FAST',
]);

/** The guardian responds, but is out of service until its operator acts. */
const OUT_OF_SERVICE_CODES: ReadonlySet<string> = new Set([
  'DATABASE_PUT_BACK',
  'DATABASE_READ_ONLY',
  'DATABASE_UNAVAILABLE',
  'INTERNAL',
  'KEM_KEYS_MISSING',
  'NOT_SEALED',
  'RESTORE_RUNNING',
  'SEALED',
]);

/**
 * The codes with which a guardian says "not now". The list is closed, because a node sends some of them unsigned: anyone on the
 * way could otherwise name a final reason, such as a veto.
 */
export const PASSING_CODES: ReadonlySet<string> = new Set([...BUSY_CODES, ...OUT_OF_SERVICE_CODES]);

/** Whether a guardian that gave this code is healthy, and must not be shown as offline. */
export const isBusyCode = (code: string | undefined): boolean => BUSY_CODES.has(code ?? '');

/** Whether a guardian that gave this code has too many requests just now, so that a device waits for its turn. */
export const isCrowdedCode = (code: string | undefined): boolean => code === 'RATE_LIMITED' || code === 'OVERLOADED';

/** Whether the same request can succeed later. It may also have taken effect on some guardians. */
export const isPassingCode = (code: string | null | undefined): boolean =>
  code === 'TOO_FEW_GUARDIANS' || PASSING_CODES.has(code ?? '');

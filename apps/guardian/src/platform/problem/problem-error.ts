import type { Verdict } from '@wardkeep/protocol/internal';

/** Extension members of an RFC 9457 problem document, such as `guessesLeft`. */
type ProblemExtras = Readonly<Record<string, unknown>>;

/**
 * An error that the client sees, as an RFC 9457 problem document with this code. For a bad database row or peer
 * response, throw an ordinary `Error` instead, which is logged and reported without detail.
 */
export class ProblemError extends Error {
  override readonly name = 'ProblemError';

  /** `code` is from a closed union. `detail` is lower case, has no full stop or secret, and names field and limit. */
  constructor(
    readonly code: string,
    readonly status: number,
    readonly detail?: string,
    readonly extras: ProblemExtras = {},
  ) {
    super(detail ?? code);
  }
}

/** Defines a module's error codes with their HTTP statuses, and returns a factory for their errors. */
export const defineProblems =
  <Code extends string>(statuses: Readonly<Record<Code, number>>) =>
  (code: Code, detail?: string, extras?: ProblemExtras): ProblemError =>
    new ProblemError(code, statuses[code], detail, extras);

/**
 * Returns an allowing verdict of a protocol rule, with its evidence.
 *
 * @throws ProblemError from `reject`, with the verdict's code, message and details.
 */
export function requireAllowed<C extends string, A extends object>(
  verdict: Verdict<C, A>,
  reject: (code: C, detail: string, extras: Readonly<Record<string, unknown>>) => ProblemError,
): A & { readonly allowed: true } {
  if (verdict.allowed) return verdict;
  throw reject(verdict.code, verdict.message, verdict.details);
}

const DOMAIN_CODE = /^[A-Z][A-Z0-9]*(_[A-Z0-9]+)*$/;
const DOMAIN_NAMES = new Set(['ProtocolError', 'CryptoError']);

/**
 * Runs a check of the caller's input, and turns a ProtocolError or CryptoError into an error response with its code and
 * message. Never wrap checks of database rows or peer responses: their errors belong only in the log.
 *
 * @throws ProblemError with the original error's code.
 */
export async function fromInput<T>(check: () => T | Promise<T>, status = 422): Promise<T> {
  try {
    return await check();
  } catch (error) {
    if (error instanceof Error && DOMAIN_NAMES.has(error.name) && 'code' in error) {
      const { code } = error;
      if (typeof code === 'string' && DOMAIN_CODE.test(code)) throw new ProblemError(code, status, error.message);
    }
    throw error;
  }
}

/** The base error class, and the errors that a single guardian causes. */
/** Base class of the errors that this package throws deliberately. */
export abstract class ClientError<Code extends string = string> extends Error {
  /**
   * Set if the call has sent a signed act that may still take effect. Never say then that nothing has changed. `pendingActsOf`
   * lists the act, unless it is an enrolment or a take-over, which the next call finishes.
   */
  declare readonly isPending?: true;

  /** @param message - lower case, without a full stop and without secrets */
  constructor(
    readonly code: Code,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** A guardian rejected the request. Retrying will not help: a rate limit or a full queue is never reported this way. */
export class RefusedError extends ClientError {
  /**
   * @param index - guardian index; negative for a node of an invite, whose index is not yet known
   * @param code - the `code` member of the guardian's RFC 9457 problem details
   * @param extras - extension members of the problem details, such as `ticket` or `releasableAt`
   */
  constructor(
    readonly index: number,
    code: string,
    readonly status: number,
    detail: string,
    readonly extras: Readonly<Record<string, unknown>> = {},
  ) {
    super(code, `${nameOf(index)} rejected the request: ${detail}`);
  }
}

/** A guardian is unavailable. Retry later or ask other guardians. */
export class UnreachableError extends ClientError<'GUARDIAN_UNREACHABLE' | 'GUARDIAN_TIMEOUT' | 'GUARDIAN_BUSY'> {
  /** The guardian's `Retry-After`, in milliseconds. */
  readonly retryAfterMs: number | undefined;
  /** The guardian's error code, if it responded. */
  readonly problemCode: string | undefined;

  /** @param index - guardian index; negative for a node of an invite, whose index is not yet known */
  constructor(
    readonly index: number,
    code: UnreachableError['code'],
    options: ErrorOptions & {
      readonly retryAfterMs?: number | undefined;
      readonly problemCode?: string | undefined;
    } = {},
  ) {
    // Users see the code, so it must not carry a proxy's prose.
    const problemCode = options.problemCode?.match(/^[A-Z\d_]{1,48}$/)?.[0];
    const reason = problemCode === undefined ? '' : ` (${problemCode})`;
    super(code, `${nameOf(index)} ${UNREACHABLE_MESSAGES[code]}${reason}`, options);
    this.retryAfterMs = options.retryAfterMs;
    this.problemCode = problemCode;
  }
}

const UNREACHABLE_MESSAGES = {
  GUARDIAN_UNREACHABLE: 'cannot be reached',
  GUARDIAN_TIMEOUT: 'did not respond in time',
  GUARDIAN_BUSY: 'cannot serve the request now',
} as const;

/** A guardian's response is malformed or fails verification. Other guardians may still respond correctly. */
export class InvalidAnswerError extends ClientError<'ANSWER_INVALID'> {
  /**
   * @param index - guardian index; negative for a node of an invite, whose index is not yet known
   * @param reason - the failed check, such as the code of a ProtocolError
   * @param message - lower case, without secrets
   */
  constructor(
    readonly index: number,
    readonly reason: string,
    message: string,
    options?: ErrorOptions,
  ) {
    super('ANSWER_INVALID', `invalid response from ${nameOf(index)}: ${message}`, options);
  }
}

/**
 * A guardian's epoch or generation differs from the one that this device knows. This is not misbehaviour: refresh the
 * federation and ask the current guardians.
 */
export class MovedError extends ClientError<'FEDERATION_MOVED'> {
  /** @param reason - the guardian's error code, or the code of the failed check */
  constructor(
    readonly index: number,
    readonly reason: string,
    options?: ErrorOptions,
  ) {
    super('FEDERATION_MOVED', `${nameOf(index)} is in a different epoch from this device`, options);
  }
}

export function nameOf(index: number): string {
  return index > 0 ? `guardian ${String(index)}` : `node ${String(-index)} of the invite`;
}

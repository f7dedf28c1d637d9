export interface PeerRequest {
  readonly method: 'GET' | 'POST';
  /** Absolute URL. */
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: { readonly type: string; readonly bytes: Uint8Array };
  /** Applies to the whole exchange, on top of the time that the request's body takes at the minimum rate. */
  readonly timeoutMs: number;
  /** Lets the response take longer, while it keeps to the minimum rate and never pauses for `timeoutMs`. */
  readonly isDownload?: boolean | undefined;
  readonly maxResponseBytes: number;
  readonly signal?: AbortSignal | undefined;
}

/** An untrusted response with any status. */
export interface PeerResponse {
  readonly status: number;
  /** Parsed JSON; undefined if the response is not JSON. */
  readonly body: unknown;
  readonly bytes?: Uint8Array;
  /** The `Retry-After` header, unparsed. */
  readonly retryAfter?: string | undefined;
  readonly elapsedMs: number;
}

export type UnreachableCode =
  /** The peer's host resolves to an address that the node may not contact; see `guardianNetworks`. */
  | 'ADDRESS_REFUSED'
  /** The connection failed, or the response did not come from a node. */
  | 'CONNECTION_FAILED'
  /** The peer did not respond in time. */
  | 'PEER_TIMEOUT'
  /** The peer's response exceeds the size limit. */
  | 'ANSWER_TOO_LARGE'
  /** The response lacks the peer's signature: an early rejection, another epoch's key, or a proxy that alters it. */
  | 'ANSWER_UNVERIFIED'
  /** The peer has not announced a URL. */
  | 'NO_URL';

/** The peer sent no usable response. */
export class PeerUnreachableError extends Error {
  override readonly name = 'PeerUnreachableError';

  /** @param message - Lower case; names the host, never a secret. */
  constructor(
    readonly code: UnreachableCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** A response that the peer has not signed. Anyone on the way may have written it, so it counts as no response. */
export class PeerUnverifiedError extends PeerUnreachableError {
  /** Private, so that it is never logged. */
  readonly #body: unknown;

  /** @param advice - The code of its problem document, if it is one. */
  constructor(
    body: unknown,
    readonly advice: string | undefined,
  ) {
    super('ANSWER_UNVERIFIED', 'response is not signed with the expected key');
    this.#body = body;
  }

  get body(): unknown {
    return this.#body;
  }
}

/** The code of a rejection, signed or not. It may choose a retry or a message, and must decide nothing else. */
export function findAdvice(error: unknown): string | undefined {
  if (error instanceof PeerUnverifiedError) return error.advice;
  return error instanceof PeerRejectedError ? error.code : undefined;
}

/** The peer responded with a problem document. */
export class PeerRejectedError extends Error {
  override readonly name = 'PeerRejectedError';

  /** @param extras - Members of the problem document. */
  constructor(
    readonly code: string,
    readonly status: number,
    readonly extras: Readonly<Record<string, unknown>> = {},
  ) {
    super(`peer rejected the request with ${code} (${status})`);
  }
}

/** Sends requests between nodes. Injected, so that tests can drop, delay and alter them. */
export abstract class PeerTransport {
  /**
   * @returns The response, whatever its status.
   * @throws PeerUnreachableError if there is none.
   */
  abstract send(request: PeerRequest): Promise<PeerResponse>;
}

/** Whether an error was caused by the peer or the network, not by this node. */
export const isPeerFailure = (error: unknown): error is PeerUnreachableError | PeerRejectedError =>
  error instanceof PeerUnreachableError || error instanceof PeerRejectedError;

/** Limits and decoding of HTTP responses, for every transport. */
import { decodeFrame, FRAME_TYPE, JSON_TYPE, LIMITS } from '@wardkeep/protocol/internal';

/** A payload plus its metadata. Bounds the memory that a Byzantine node can consume. */
export const MAX_RESPONSE_BYTES = LIMITS.payloadBytes + 8 * 1024 * 1024;

export const ACCEPTED = `${JSON_TYPE}, ${FRAME_TYPE}`;

/** @param header - finds a header by its name in lower case */
export function decodeResponse(status: number, header: (name: string) => string | null | undefined, bytes: Uint8Array) {
  const seconds = Number(header('retry-after') ?? 'none');
  return {
    status,
    body: header('content-type') === FRAME_TYPE ? decodeFrame(bytes) : parseJson(bytes),
    retryAfterMs: Number.isFinite(seconds) && seconds >= 0 ? seconds * 1000 : undefined,
  };
}

function parseJson(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
}

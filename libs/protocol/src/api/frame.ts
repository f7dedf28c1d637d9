/** Framing for HTTP bodies with binary data: one line of JSON, a line feed, then the raw bytes. */
import { concatBytes, utf8, type Bytes } from '@wardkeep/crypto/internal';

/** Media type of a framed body. */
export const FRAME_TYPE = 'application/octet-stream';
/** Media type of every other body. */
export const JSON_TYPE = 'application/json';
/** Replaces either type in a browser's request to a client route, which then needs no CORS preflight (docs/adr/web-app.md). */
export const SAFELISTED_TYPE = 'text/plain';
const LINE_FEED = 0x0a;

export interface WireBody {
  readonly type: typeof FRAME_TYPE | typeof JSON_TYPE;
  /** Chunks to send in order. */
  readonly parts: readonly Uint8Array[];
}

/** Encodes a request or response body: as a frame if its `payload` member is bytes, and as JSON otherwise. */
export function encodeBody(value: unknown): WireBody {
  if (!hasPayload(value)) return { type: JSON_TYPE, parts: [utf8(JSON.stringify(value))] };
  const { payload, ...head } = value;
  return { type: FRAME_TYPE, parts: [utf8(`${JSON.stringify(head)}\n`), payload] };
}

/** Like {@link encodeBody}, but returns a single buffer. */
export function encodeBodyWhole(value: unknown): { readonly type: WireBody['type']; readonly bytes: Bytes } {
  const { type, parts } = encodeBody(value);
  return { type, bytes: concatBytes(...parts) };
}

/** Decodes an untrusted frame to its unvalidated JSON, with the raw bytes as `payload`; undefined if malformed. */
export function decodeFrame(bytes: Uint8Array): unknown {
  const at = bytes.indexOf(LINE_FEED);
  if (at < 0) return undefined;
  try {
    const head: unknown = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes.subarray(0, at)));
    return typeof head === 'object' && head !== null ? { ...head, payload: bytes.subarray(at + 1) } : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a body is sent as a frame. */
export function hasPayload(value: unknown): value is { readonly payload: Uint8Array } {
  return typeof value === 'object' && value !== null && 'payload' in value && value.payload instanceof Uint8Array;
}

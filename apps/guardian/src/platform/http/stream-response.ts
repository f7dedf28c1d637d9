import type { Response } from 'express';
import { Readable } from 'node:stream';
import { StreamableFile } from '@nestjs/common';
import { encodeBody, hasPayload } from '@wardkeep/protocol/internal';

/** Long, because a slow connection can take minutes to drain the kernel's buffer, and shows no progress until then. */
const IDLE_TIMEOUT_MS = 5 * 60_000;

/**
 * Streams a response of any length, with backpressure. The caller ends the response.
 *
 * @returns Whether the client is still connected. A client that stalls for too long is disconnected.
 */
export async function streamResponse(
  response: Response,
  pieces: AsyncIterable<Uint8Array | string>,
  idleTimeoutMs = IDLE_TIMEOUT_MS,
): Promise<boolean> {
  response.setTimeout(idleTimeoutMs, () => response.destroy());
  for await (const piece of pieces) {
    if (response.destroyed) return false;
    if (!response.write(piece)) await drainedOrClosed(response);
  }
  return !response.destroyed;
}

function drainedOrClosed(response: Response): Promise<void> {
  return new Promise((resolve) => {
    const go = (): void => {
      response.off('drain', go).off('close', go);
      resolve();
    };
    response.on('drain', go).on('close', go);
  });
}

/** Prepares a handler's result for Nest. A `payload` member of bytes is streamed raw after the JSON. */
export function framedResponse<T extends object>(value: T): T | StreamableFile {
  if (!hasPayload(value)) return value;
  const { type, parts } = encodeBody(value);
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  // Nest would pipe a stream of objects through a second stream.
  return new StreamableFile(Readable.from(parts, { objectMode: false }), { type, length });
}

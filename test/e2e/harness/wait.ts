import { setTimeout as sleep } from 'node:timers/promises';

/** Looks get rarer while a wait lasts, because each takes processor time from the nodes that are waited for. */
const POLL_MS = { first: 20, longest: 250, growth: 1.25 };

/** The peer closed a connection during a request. */
export const CONNECTION_LOST = ['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'] as const;
/** Nothing listens on the port or socket, or its process died during the request. */
export const NODE_DOWN = ['ENOENT', 'ECONNREFUSED', ...CONNECTION_LOST] as const;

/**
 * Polls until a condition holds.
 *
 * @param what - for the message
 * @param look - undefined, null or false while the condition does not hold. It must have no effects. An error ends the wait,
 *   so name the expected ones with {@link ignoreCodes}.
 * @param timeoutMs - how long at most
 * @returns what `look` gave
 */
export async function waitFor<T>(
  what: string,
  look: () => Promise<T | undefined | null | false> | T | undefined | null | false,
  timeoutMs = 60_000,
): Promise<T> {
  const end = performance.now() + timeoutMs;
  for (let pause = POLL_MS.first; ; pause = Math.min(pause * POLL_MS.growth, POLL_MS.longest)) {
    const found = await look();
    if (found !== undefined && found !== null && found !== false) return found;
    if (performance.now() > end) throw new Error(`waited ${String(timeoutMs)} ms for ${what}`);
    await sleep(pause);
  }
}

/** A handler for `.catch()` that gives undefined for an error with one of these codes, and rethrows any other. */
export function ignoreCodes(...codes: readonly string[]): (error: unknown) => undefined {
  return (error) => {
    // `fetch` puts the system's code into the cause.
    const { code, cause } = error as { code?: string; cause?: { code?: string } };
    if (codes.includes(code ?? cause?.code ?? '')) return undefined;
    throw error;
  };
}

/** Hands statements to nodes whose responses this device would not believe. */
import { parseEnvelopeOf, PUBLIC_API, type FederationId } from '@wardkeep/protocol/internal';
import type { ClientContext } from './context.js';
import { getFederationState } from './federation.js';
import { readState } from './state/store.js';
import { joinUrl } from './transport.js';

/** The caller waits for this, and has already waited for the same nodes. */
const TIMEOUT_MS = 5000;

/**
 * Sends statements to every stored address of a federation, those of former guardians included: a restore from old files brings
 * them back. It reads no response and no failure, because neither would prove anything.
 */
export async function sendUnconfirmed(
  context: ClientContext,
  federationId: FederationId,
  statements: readonly string[],
): Promise<void> {
  const { announcements } = getFederationState(await readState(context), federationId);
  const bases = new Set(announcements.flatMap((text) => parseEnvelopeOf(text, 'url-announcement').body.urls));
  const { method, path } = PUBLIC_API.carry;
  const timeoutMs = Math.min(TIMEOUT_MS, context.patience.timeoutMs);
  const over = new AbortController();
  const signal = context.signal === undefined ? over.signal : AbortSignal.any([over.signal, context.signal]);
  const requests = [...bases].flatMap((base) =>
    statements.map(async (text) =>
      context.transport.send({
        url: joinUrl(base, path),
        method,
        path,
        body: { statements: [text] },
        signal,
        timeoutMs,
      }),
    ),
  );
  // A transport that ignores its timeout must not block the caller.
  await Promise.race([Promise.allSettled(requests), context.clock.sleep(timeoutMs, signal)]);
  over.abort();
}

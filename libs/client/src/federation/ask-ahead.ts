/** Spares a slow line the second download of each membership, which joining would ask for beside the freshness proof. */
import { FEDERATION_PATH, parseInvite } from '@wardkeep/protocol/internal';
import type { ClientContext } from '../core/context.js';
import { type GuardianTransport, joinUrl, type TransportResponse } from '../core/transport.js';

/** Number of an invite's nodes to ask at first. Others are added when one is slow or fails. */
export const FIRST_WAVE = 3;
const TIMEOUT_MS = 15_000;

/**
 * Asks the invite's first nodes for their membership at once. The returned context repeats their responses, so it serves one
 * check only, which fails if the epoch ends between a response and the proofs. A failed request is made again.
 *
 * @throws ProtocolError INVITE_…
 */
export function askingAhead<C extends Pick<ClientContext, 'transport'>>(context: C, inviteText: string): C {
  const { transport } = context;
  const asked = new Map<string, Promise<TransportResponse>>();
  for (const base of parseInvite(inviteText).guardianUrls.slice(0, FIRST_WAVE)) {
    const url = joinUrl(base, FEDERATION_PATH);
    const response = transport.send({ url, method: 'GET', path: FEDERATION_PATH, timeoutMs: TIMEOUT_MS });
    asked.set(url, response);
    const forget = (): void => void asked.delete(url);
    void response.then(({ status }) => {
      if (status !== 200) forget();
    }, forget);
  }
  const repeating: GuardianTransport = { send: (request) => asked.get(request.url) ?? transport.send(request) };
  return { ...context, transport: repeating };
}

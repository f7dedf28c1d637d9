import type { ClientContext, TransportRequest } from '@wardkeep/client/internal';

/**
 * The same device, but it judges the responses of some guardians before it receives those of the others. A client stops at a quorum
 * of good responses, so without this order it may never see a bad one.
 *
 * @param first - URLs of these guardians, by index
 */
export function withResponsesFirstFrom(device: ClientContext, first: ReadonlyMap<number, string>): ClientContext {
  const unjudged = new Map<number, { readonly judged: Promise<void>; readonly resolve: () => void }>();
  const expectOutcome = (index: number): void => {
    if (unjudged.has(index)) return;
    let resolve = (): void => undefined;
    const judged = new Promise<void>((done) => (resolve = done));
    unjudged.set(index, { judged, resolve });
  };
  const send = async (request: TransportRequest) => {
    // GETs look up addresses, which the client does before it gives up on a guardian.
    if (request.method === 'GET') return device.transport.send(request);
    const [index] = [...first].find(([, url]) => request.url.startsWith(`${url}/`)) ?? [];
    if (index !== undefined) expectOutcome(index);
    const answer = await device.transport.send(request);
    if (index === undefined) await Promise.all([...unjudged.values()].map(({ judged }) => judged));
    return answer;
  };
  const begunAt = device.clock.now();
  return {
    ...device,
    // On a busy machine, one of them could otherwise seem slow in one round, and be left out of the next.
    clock: { now: () => begunAt, sleep: (ms, signal) => device.clock.sleep(ms, signal) },
    transport: { send },
    onProgress(event) {
      if (event.state !== 'answered') return;
      unjudged.get(event.index)?.resolve();
      unjudged.delete(event.index);
    },
  };
}

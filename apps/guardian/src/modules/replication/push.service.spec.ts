import { expect, it } from '@jest/globals';
import { PeerHoldingsService } from './peer-holdings.service.js';
import { PushService } from './push.service.js';
import type { SharedEntry } from './shared-statement.service.js';

const PEER = 2;

const own = (id: string, bytes = 800) => ({ id, bytes, isOwn: true });
const foreign = (id: string, bytes = 800) => ({ id, bytes, isOwn: false });

/** Pushes a log to a peer that wants everything. @returns Its requests, each as the route and the ids. */
async function requestsFor(log: readonly Omit<SharedEntry, 'logIndex'>[], holdings = new PeerHoldingsService()) {
  const requests: string[] = [];
  let pushed = 0;
  const call = async (_: number, route: string, body: { ids?: string[]; statements?: { text: string }[] }) => {
    const ids = body.ids ?? body.statements?.map(({ text }) => text) ?? [];
    requests.push([route, ...ids].join(' '));
    return { wanted: ids, results: ids.map((id) => ({ id, accepted: true })) };
  };
  const shared = {
    listEntries: async () => log.map((entry, logIndex) => ({ ...entry, logIndex })),
    load: async (entries: SharedEntry[]) => entries.map(({ id, logIndex }) => ({ logIndex, wire: { text: id } })),
  };
  const cursors = {
    cursors: async () => ({ pushed }),
    moveCursor: async (_peer: number, _name: string, _from: number, to: number) => (pushed = to),
  };
  const service = new PushService(
    { size: async () => log.length } as never,
    shared as never,
    cursors as never,
    { call } as never,
    { isUnreachable: () => false } as never,
    holdings,
    {} as never,
  );
  await service.push(PEER, new AbortController().signal);
  expect(pushed).toBe(log.length);
  return requests;
}

it('pushes a short run with a statement of its own in one request, in log order', async () => {
  expect(await requestsFor([foreign('request'), own('release')])).toEqual(['push request release']);
  expect(await requestsFor([own('dealing', 60_000)])).toEqual(['push dealing']);
});

it('offers first what the peer may well have, or what is large or long', async () => {
  expect(await requestsFor([foreign('commit')])).toEqual(['offer commit', 'push commit']);
  expect(await requestsFor([foreign('claim', 9000), own('vote')])).toEqual(['offer claim vote', 'push claim vote']);
  const many = Array.from({ length: 13 }, (_, at) => own(String(at)));
  expect((await requestsFor(many))[0]).toMatch(/^offer /);
});

it('leaves out what that peer has said that it holds', async () => {
  const holdings = new PeerHoldingsService();
  holdings.note(PEER, ['commit']);
  expect(await requestsFor([foreign('commit')], holdings)).toEqual([]);
  expect(await requestsFor([foreign('commit'), foreign('veto')], holdings)).toEqual(['offer veto', 'push veto']);
});

it('lets no other peer withhold a statement from it', async () => {
  const holdings = new PeerHoldingsService();
  holdings.note(PEER + 1, ['veto']);
  expect(await requestsFor([foreign('veto')], holdings)).toEqual(['offer veto', 'push veto']);
});

it('remembers only the newest of a flood of ids', () => {
  const holdings = new PeerHoldingsService();
  const ids = Array.from({ length: 1000 }, (_, at) => String(at));
  for (const id of ids) holdings.note(PEER, [id]);
  expect(ids.filter((id) => holdings.holds(PEER, id))).toEqual(ids.slice(-128));
});

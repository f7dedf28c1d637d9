import { describe, expect, it } from '@jest/globals';
import { encodeInvite, parseInvite } from '@wardkeep/protocol/internal';
import {
  buildFederation,
  type Fault,
  honestNodes,
  nextEpoch,
  scriptedTransport,
  type TestFederation,
} from '@wardkeep/testing';
import { saveMove } from '../check-up/unseen-move.js';
import { memoryStore, readState } from '../core/index.js';
import { inviteVia } from './invite-via.js';
import { findLinkedFederation } from './find-federation.js';
import { join, joinVia, reconnect } from './join.js';
import { deviceOf, inviteTo } from './epoch-transition.fixture.js';
import { refreshFederation } from '../core/refresh-federation.js';

const founding = buildFederation({ guardians: 3 });
const second = nextEpoch(founding, { leaving: [1, 2], joining: 2 });
const current = nextEpoch(second, { leaving: [3], joining: 1 });
const printedInvite = inviteTo(founding);
const ADDRESS = 'Guardian-6.example/';

/** Reaches only the current guardians of a federation. */
function deviceAt(federation: TestFederation, store = memoryStore()) {
  return deviceOf(store, scriptedTransport(honestNodes({ ...federation, former: null })));
}

describe('when every address in a printed invite is unreachable', () => {
  it('joins through a current address', async () => {
    const device = deviceAt(current);
    await expect(join(device, printedInvite)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    const { config, urls } = await join(device, inviteVia(printedInvite, ADDRESS));
    expect([config.id, [...urls.keys()]]).toEqual([current.config.id, [4, 5, 6]]);
  });

  it('reconnects a device that knows only those addresses', async () => {
    const store = memoryStore();
    await join(deviceAt(founding, store), printedInvite);
    const device = deviceAt(current, store);
    await expect(refreshFederation(device)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    await join(device, inviteVia(printedInvite, ADDRESS));
    expect((await refreshFederation(device)).config.id).toBe(current.config.id);
  });

  it('joins by the addresses that the device has learned since', async () => {
    const device = deviceAt(current);
    await join(device, inviteVia(printedInvite, ADDRESS));
    expect((await join(device, printedInvite)).config.id).toBe(current.config.id);
  });

  it('changes nothing in the invite but its addresses', () => {
    const guardianUrls = ['https://guardian-6.example'];
    expect(parseInvite(inviteVia(printedInvite, ADDRESS))).toEqual({ ...parseInvite(printedInvite), guardianUrls });
  });

  it.each([
    ['another federation', 'WRONG_FEDERATION', buildFederation({ guardians: 3, seed: 'another' })],
    ['a chain without the invite’s config', 'WRONG_CONFIG', nextEpoch(founding, { seed: 'fork' })],
    ['a chain that ends before the invite’s config', 'EPOCH_STALE', founding],
  ])('rejects an address that shows %s with %s, and stores nothing', async (_name, code, shown) => {
    const device = deviceAt(shown);
    await expect(join(device, inviteVia(inviteTo(second), 'guardian-1.example'))).rejects.toThrowCode(code);
    expect((await readState(device)).federations).toEqual([]);
  });

  it.each([
    ['the third guardian', 'ADDRESS_INVALID'],
    ['http://guardian-6.example', 'ADDRESS_INSECURE'],
  ])('rejects the address %s with %s', (address, code) => {
    expect(() => inviteVia(printedInvite, address)).toThrow(expect.objectContaining({ code }));
  });
});

describe('with a further address that the invite does not name', () => {
  const LINKED = 'https://guardian-6.example';
  const other = buildFederation({ guardians: 3, seed: 'another' });

  /** That address shows `shown`, and only the guardians of `live` respond at their own addresses. */
  function deviceWithLink(shown: TestFederation, live?: TestFederation) {
    const transport = scriptedTransport(live === undefined ? new Map() : honestNodes(live));
    transport.nodes.set(LINKED, scriptedTransport(honestNodes(shown)).nodes.get(shown.guardians[0]!.url)!);
    return deviceOf(memoryStore(), transport);
  }

  it('joins through a newcomer, without waiting for the printed addresses that hang', async () => {
    const hang: Fault = (request, next) =>
      founding.guardians.some(({ url }) => request.url.startsWith(url)) ? new Promise(() => undefined) : next(request);
    const device = deviceOf(memoryStore(), scriptedTransport(honestNodes({ ...current, former: null })), hang);
    const patience = { ...device.patience, timeoutMs: 3_600_000, hedgeAfterMs: 3_600_000 };
    expect((await joinVia({ ...device, patience }, printedInvite, [LINKED])).config.id).toBe(current.config.id);
  });

  it('ignores a guardian of another federation, and uses the printed addresses', async () => {
    const { config } = await joinVia(deviceWithLink(other, founding), printedInvite, [LINKED]);
    expect(config.id).toBe(founding.config.id);
  });

  it.each([
    ['another federation', 'TOO_FEW_GUARDIANS', other],
    ['a chain without the invite’s config', 'WRONG_CONFIG', nextEpoch(founding, { seed: 'fork' })],
    ['a chain that ends before the invite’s config', 'EPOCH_STALE', founding],
  ])('fails if it shows %s with %s, and stores nothing', async (_name, code, shown) => {
    const device = deviceWithLink(shown);
    await expect(joinVia(device, inviteTo(second), [LINKED])).rejects.toThrowCode(code);
    expect((await readState(device)).federations).toEqual([]);
  });
});

const withToken = (code: string, byte: number): string =>
  encodeInvite({ ...parseInvite(code), enrolmentToken: new Uint8Array(16).fill(byte) });

describe('when a device that knows only the founders is given an address', () => {
  const { federationId } = founding.config;

  async function joinedStore() {
    const store = memoryStore();
    await join(deviceAt(founding, store), withToken(printedInvite, 1));
    return store;
  }

  it('learns the chain and the signed addresses, and keeps its token and its notices', async () => {
    const device = deviceAt(current, await joinedStore());
    await saveMove(device, federationId, { from: 1, to: 2, left: [1], joined: [4] });
    await reconnect(device, federationId, ['https://nobody.example', ADDRESS]);
    const { config, urls } = await refreshFederation(device);
    expect([config.id, ...[...urls.values()].flat()]).toEqual([
      current.config.id,
      ...current.guardians.map(({ url }) => url),
    ]);
    const [stored] = (await readState(device)).federations;
    expect([stored?.token?.reveal()[0], stored?.moved?.to]).toEqual([1, 2]);
  });

  it('stores nothing if the address is of another federation', async () => {
    const store = await joinedStore();
    const before = await store.load();
    const device = deviceAt(buildFederation({ guardians: 3, seed: 'another' }), store);
    await expect(reconnect(device, federationId, ['guardian-1.example'])).rejects.toThrowCode('WRONG_FEDERATION');
    expect(await store.load()).toBe(before);
  });

  it('stores nothing while fewer than q guardians confirm the new chain', async () => {
    const store = await joinedStore();
    const before = await store.load();
    const transport = scriptedTransport(honestNodes({ ...current, former: null }));
    for (const { url } of current.guardians.slice(0, -1)) transport.nodes.delete(url);
    await expect(reconnect(deviceOf(store, transport), federationId, [ADDRESS])).rejects.toThrowCode(
      'TOO_FEW_GUARDIANS',
    );
    expect(await store.load()).toBe(before);
  });
});

describe('when a link names a federation that the device has not joined', () => {
  it('cannot reconnect to it', async () => {
    await expect(reconnect(deviceAt(current), current.config.federationId, [ADDRESS])).rejects.toThrowCode(
      'NOT_JOINED',
    );
  });

  it('shows it without joining, and passes on no token', async () => {
    const device = deviceAt(current);
    const found = await findLinkedFederation(device, withToken(inviteTo(current), 2));
    expect(found.membership.current.id).toBe(current.config.id);
    expect(parseInvite(found.invite).enrolmentToken).toBeUndefined();
    expect((await readState(device)).federations).toEqual([]);
  });
});

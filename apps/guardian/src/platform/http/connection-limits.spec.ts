import { EventEmitter } from 'node:events';
import { describe, expect, it } from '@jest/globals';
import { ConnectionLimits } from './connection-limits.js';

class FakeSocket extends EventEmitter {
  isRefused = false;

  constructor(readonly remoteAddress: string) {
    super();
  }

  destroy(): void {
    this.isRefused = true;
  }
}

const setUp = (behindProxy = false) => {
  const limits = new ConnectionLimits({ file: { behindProxy } } as never);
  const server = new EventEmitter();
  limits.guard(server as never);
  const connect = (address: string): FakeSocket => {
    const socket = new FakeSocket(address);
    server.emit('connection', socket);
    return socket;
  };
  const refused = (address: string, times: number): number =>
    Array.from({ length: times }, () => connect(address)).filter(({ isRefused }) => isRefused).length;
  /** Starts a request, and returns a function that finishes its response. */
  const request = (socket: FakeSocket, forwarded?: string): (() => void) => {
    const response = new EventEmitter();
    server.emit('request', { socket, headers: { 'x-forwarded-for': forwarded } }, response);
    return () => void response.emit('finish');
  };
  return { limits, connect, refused, request };
};

describe('when there are too many connections', () => {
  it('gives a meeting of 300 phones at one address three connections each', () => {
    const { connect } = setUp();
    expect(Array.from({ length: 900 }, () => connect('192.0.2.1')).filter(({ isRefused }) => isRefused)).toEqual([]);
  });

  it('takes back all but its share from an IPv6 /64 that fills the listener, oldest first', () => {
    const { connect, refused } = setUp();
    const held = Array.from({ length: 1000 }, (_, at) => connect(`2001:db8::${at.toString(16)}`));
    for (let at = 0; at < 9; at++) expect(refused(`192.0.2.${String(at)}`, 100)).toBe(0);
    expect(held.map(({ isRefused }) => isRefused)).toEqual(held.map((_, at) => at < 900));
    expect(refused('192.0.2.200', 1)).toBe(1);
  });

  it('lets an owner connect while a stranger at her own address holds every connection', () => {
    const { connect, request } = setUp();
    const held = Array.from({ length: 1000 }, () => connect('192.0.2.1'));
    for (const socket of held) request(socket);
    expect([connect('192.0.2.1').isRefused, held.filter(({ isRefused }) => isRefused).length]).toEqual([false, 1]);
  });

  it("closes the longest-idle connection for a new one, but never a busy one or a peer's", () => {
    const { limits, connect, refused, request } = setUp();
    limits.rememberPeer('198.51.100.1');
    const [peer, busy, gone, older, newer] = [1, 2, 3, 4, 5].map((at) => connect(`198.51.100.${String(at)}`));
    for (const socket of [peer, busy, gone, older, newer]) request(socket!)();
    request(busy!);
    gone!.emit('close');
    for (let at = 0; at < 12; at++) expect(refused(`192.0.2.${String(at)}`, 83)).toBe(0);
    expect(refused('192.0.2.200', 1)).toBe(0);
    expect([older!.isRefused, newer!.isRefused]).toEqual([true, false]);
    expect(refused('192.0.2.200', 2)).toBe(1);
    expect([peer, busy, gone, newer].map((socket) => socket!.isRefused)).toEqual([false, false, false, true]);
  });

  it('reserves connections for addresses of authenticated peers', () => {
    const { limits, refused } = setUp();
    limits.rememberPeer('198.51.100.1');
    for (let at = 0; at < 20; at++) refused(`192.0.2.${String(at)}`, 60);
    expect(refused('192.0.2.200', 1)).toBe(1);
    expect(refused('198.51.100.1', 100)).toBe(0);
  });

  it('accepts new connections when accepted ones close', () => {
    const { connect } = setUp();
    const open = Array.from({ length: 1000 }, (_, at) => connect(`192.0.2.${String(at % 20)}`));
    const late = connect('192.0.2.1');
    expect(late.isRefused).toBe(true);
    // Closing a refused connection frees no slot.
    late.emit('close');
    expect(connect('192.0.2.1').isRefused).toBe(true);
    open[0]?.emit('close');
    expect(connect('192.0.2.1').isRefused).toBe(false);
    expect(connect('192.0.2.1').isRefused).toBe(true);
  });

  it.each([
    ['the oldest request of the client who is furthest over his share', 4, 0],
    ['no request while each client keeps to his share', 10, 1000],
  ])('behind a proxy, closes %s', (_, clients, closed) => {
    const { connect, request } = setUp(true);
    const open = Array.from({ length: 1000 }, () => connect('10.0.0.1'));
    for (const [at, socket] of open.entries())
      request(socket, `10.9.9.${String(at % 250)}, 192.0.2.${String(at % clients)}`);
    open.push(connect('10.0.0.1'));
    expect(open.flatMap(({ isRefused }, at) => (isRefused ? at : []))).toEqual([closed]);
  });
});

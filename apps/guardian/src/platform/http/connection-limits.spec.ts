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
  const limits = new ConnectionLimits({ file: { behindProxy, loopbackRateFactor: 100 } } as never);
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
  const request = (socket: FakeSocket): (() => void) => {
    const response = new EventEmitter();
    server.emit('request', { socket }, response);
    return () => void response.emit('finish');
  };
  return { limits, connect, refused, request };
};

describe('when there are too many connections', () => {
  it('limits each IPv4 address or IPv6 /64 separately', () => {
    const { refused } = setUp();
    expect(refused('2001:db8::1', 60)).toBe(0);
    expect(refused('2001:db8::2', 60)).toBe(20);
    expect(refused('::ffff:192.0.2.1', 100) + refused('::ffff:192.0.2.2', 100)).toBe(0);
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
    const open = Array.from({ length: 100 }, () => connect('192.0.2.1'));
    const late = connect('192.0.2.1');
    expect(late.isRefused).toBe(true);
    // Closing a refused connection frees no slot.
    late.emit('close');
    expect(connect('192.0.2.1').isRefused).toBe(true);
    open[0]?.emit('close');
    expect(connect('192.0.2.1').isRefused).toBe(false);
    expect(connect('192.0.2.1').isRefused).toBe(true);
  });

  it('applies only the total limit behind a proxy', () => {
    expect(setUp(true).refused('10.0.0.1', 1100)).toBe(100);
    expect(setUp(true).refused('192.0.2.1', 1100)).toBe(1000);
  });
});

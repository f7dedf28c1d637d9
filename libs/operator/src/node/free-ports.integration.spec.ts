import { describe, expect, it, jest } from '@jest/globals';
import { createServer, type Server } from 'node:net';
import type * as FreePorts from './free-ports.js';

/** Each load gets a fresh module instance, like a separate process. */
let instances = 0;
const load = (): Promise<typeof FreePorts> => import(`./free-ports.js?instance=${++instances}`);
const listen = (port: number): Promise<Server> =>
  new Promise((resolve, reject) => {
    const server = createServer().once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });

describe('when several callers look for free ports at once', () => {
  it('never returns a port twice, even if two instances start at the same block', async () => {
    jest.spyOn(Math, 'random').mockReturnValue(0.5);
    const [one, other] = [await load(), await load()];
    expect(one).not.toBe(other);
    const ports: number[] = [];
    for (let count = 0; count < 150; count++) ports.push(await one.findFreePort(), await other.findFreePort());
    expect(new Set(ports).size).toBe(300);
    const servers = await Promise.all(ports.map(listen));
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  });

  it('reserves a single block for concurrent first calls', async () => {
    const { findFreePort } = await load();
    const ports = await Promise.all(Array.from({ length: 20 }, findFreePort));
    expect(new Set(ports).size).toBe(20);
    expect(new Set(ports.map((port) => Math.floor(port / 100))).size).toBe(1);
  });

  it('skips a port that is in use', async () => {
    const { findFreePort } = await load();
    const taken = await listen((await findFreePort()) + 1);
    const { port } = taken.address() as { port: number };
    expect(await findFreePort()).toBe(port + 1);
    await new Promise((resolve) => taken.close(resolve));
  });
});

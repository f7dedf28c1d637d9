// @tier ci
import { expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { startMailServer } from './mail-server.js';

async function beginMail(port: number): Promise<{ socket: Socket; reply: string }> {
  const socket = connect(port, '127.0.0.1');
  let [reply] = await once(socket, 'data');
  for (const line of ['HELO node.example.org', 'MAIL FROM:<guardian@example.org>']) {
    socket.write(`${line}\r\n`);
    [reply] = await once(socket, 'data');
  }
  return { socket, reply: String(reply) };
}

it('goes on after a node has died in the middle of a mail', async () => {
  const port = await findFreePort();
  const server = await startMailServer(port, 'unused');
  (await beginMail(port)).socket.resetAndDestroy();
  const next = await beginMail(port);
  next.socket.end();
  await server.stop();
  expect(next.reply).toMatch(/^250 /);
});

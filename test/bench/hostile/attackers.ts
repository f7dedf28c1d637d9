import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { constants, setPriority } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { cryptoReady, decodeBase64url, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { CORRUPT } from '../../e2e/hostile/federation-under-attack.js';
import { holdOpen, Outsider } from '../../e2e/hostile/outsider.js';
import { sendRaw } from '../../e2e/support/enrolling/index.js';
import { signPeerRequest } from '../../faults/peer-request.js';
import type { AttackPlan, Flood } from './attack-load.js';

/*
 * Attacks a federation from a process of its own: `{isOver: false}` begins and `{isOver: true}` ends it. `node attackers.js PLAN`
 */

const HELD_CONNECTIONS = 40;
/** What one address may ask, milliseconds from one request to the next. */
const PACE_MS = 500;
const ADDRESSES = 6;

// On the internet they have processors of their own.
setPriority(constants.priority.PRIORITY_LOW);
await cryptoReady();
const { nodes, floods, votes, seed } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')) as AttackPlan;
const key = signingKeyPairFromSeed(decodeBase64url(seed));

let isOver = true;
let sockets: Socket[] = [];
let striking: Promise<unknown> = Promise.resolve();

process.on('message', (task: { readonly isOver: boolean }) => {
  isOver = task.isOver;
  void (isOver ? retreat() : strike()).then(() => process.send?.({ isOver }));
});
// Whoever asked is gone, however that came about.
process.on('disconnect', () => process.exit());
process.send?.({ ready: true });

async function strike(): Promise<void> {
  await striking;
  sockets = nodes.flatMap(({ url }) => Array.from({ length: HELD_CONNECTIONS }, () => holdOpen(url)));
  striking = Promise.all([...floods.map((flood) => repeat((turn) => send(flood, turn))), repeat(push)]);
}

async function retreat(): Promise<void> {
  for (const socket of sockets.splice(0)) socket.destroy();
  await striking;
}

async function repeat(attack: (turn: number) => Promise<unknown>): Promise<void> {
  for (let turn = 0; !isOver; turn += 1) {
    // That an attacker is cut off is what should happen.
    await attack(turn).catch(() => undefined);
    await sleep(PACE_MS);
  }
}

function send({ firstAddress, path, contents }: Flood, turn: number): Promise<unknown> {
  const stranger = new Outsider(`198.51.100.${String(firstAddress + (turn % ADDRESSES))}`);
  const { url } = nodes[turn % nodes.length]!;
  return stranger.send(new URL(path, url).href, { content: contents[turn % contents.length]! });
}

async function push(turn: number): Promise<void> {
  const honest = nodes.filter(({ index }) => index !== CORRUPT);
  const { url, signingKey } = honest[turn % honest.length]!;
  const path = '/peer/v1/push';
  const content = { statements: votes };
  const { body, headers } = signPeerRequest({ index: CORRUPT, key, recipientKey: signingKey, path, content });
  await sendRaw(new URL(path, url).href, { content: body, contentType: null, headers });
}

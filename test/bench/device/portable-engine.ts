import { gzipSync } from 'node:zlib';
import { memoryStore } from '@wardkeep/client/internal';
import { argon2id, fromUtf8, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { findProgram, useInstalledPrerequisites } from '#scripts/test/prerequisites.mjs';
import { EmbeddedClient } from '../../portable/embedded-client.js';
import { clientProgram, type EngineName, ENGINES } from '../../portable/programs.js';
import { median } from '../frame/median.js';
import { rowOf } from '../frame/row.js';
import type { DelayedLink } from './delayed-link.js';
import type { Engine } from './engine.js';

/** The portable build behind the example bridge. This process is its host, with native Argon2id. */
export async function openPortable(name: EngineName, link: DelayedLink): Promise<Engine> {
  useInstalledPrerequisites(process.env);
  const [command] = ENGINES[name];
  if (findProgram(command) === null) throw new Error(`${command} is not on the PATH: run bash .ci/prerequisites`);
  const program = await clientProgram(name);
  const loadsMs: number[] = [];
  const blocksMs: number[] = [];

  async function time(state: string | null, operation: string, ...args: unknown[]) {
    const client = await EmbeddedClient.start(program, memoryStore(state));
    try {
      const { http } = client.needs;
      client.needs.http = (request, signal) => http({ ...request, url: link.route(request.url) }, signal);
      const start = performance.now();
      const result = await client.call(operation, ...args);
      const ms = performance.now() - start;
      loadsMs.push(client.loadMs);
      blocksMs.push(await client.longestTurnMs());
      return { ms, result };
    } finally {
      client.close();
    }
  }

  const figure = (title: string, value: number, unit: string) => ({ name: `${name}, ${title}`, value, unit });
  return {
    name,
    goal: null,
    async enrol(state, { identity, memorable, secret, invite }) {
      const seed = { label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(secret)) };
      if (invite !== undefined) return (await time(state, 'joinAndEnrol', invite, seed, identity, memorable)).ms;
      return (await time(state, 'enrol', { identity, memorable, secrets: [seed] })).ms;
    },
    async recover(state, memorable) {
      const { ms, result } = await time(state, 'recover', { memorable, afterwards: 'nothing' });
      return { ms, secret: fromUtf8(result.secrets[0].bytes.reveal()) };
    },
    async argon2id(calls) {
      const start = performance.now();
      await Promise.all(calls.map((params) => argon2id(utf8('password'), new Uint8Array(16), params)));
      return performance.now() - start;
    },
    rows: () => [
      rowOf(figure('longest block of all operations', Math.max(...blocksMs), 'ms'), null, { atMost: 300 }),
      rowOf(figure('longest block of the median operation', median(blocksMs), 'ms')),
      rowOf(figure('loading', median(loadsMs), 'ms'), null, { atMost: 100 }),
      rowOf(figure('size', program.code.length / 1000, 'kB')),
      rowOf(figure('size with gzip', gzipSync(program.code).length / 1000, 'kB')),
    ],
    close: () => Promise.resolve(),
  };
}

// Counts the work of devices and of nodes, which share this process.
import { AsyncLocalStorage } from 'node:async_hooks';
import { createRequire } from 'node:module';
import { settle } from '../interruptions/owner.js';
import { Guardian } from '../simulation/world/guardian.js';
import { SqliteConnection } from '../simulation/world/product.js';
import type { Line } from './line.js';

const noWork = () => ({ deviceSignatures: 0, nodeSignatures: 0, queries: 0 });
export type Work = ReturnType<typeof noWork> & Pick<Line, 'requests' | 'bytes'>;

/** Empty in the nodes' periodic jobs, which belong to no operation. */
const sides = new AsyncLocalStorage<'device' | 'node'>();
let work = noWork();

type Method = (...args: unknown[]) => unknown;

function wrap(object: object, name: string, around: (run: () => unknown) => unknown): void {
  const methods = object as Record<string, Method>;
  const method = methods[name]!;
  methods[name] = function (this: unknown, ...args) {
    return around(() => method.apply(this, args));
  };
}

export function installMeter(): void {
  wrap(Guardian.prototype, 'serve', (run) => (sides.getStore() === undefined ? run() : sides.run('node', run)));
  wrap(createRequire(import.meta.url)('sodium-native'), 'crypto_sign_verify_detached', (run) => {
    const side = sides.getStore();
    if (side !== undefined) work[`${side}Signatures`] += 1;
    return run();
  });
  for (const name of ['query', 'execute'])
    wrap(SqliteConnection.prototype, name, (run) => {
      if (sides.getStore() !== undefined) work.queries += 1;
      return run();
    });
}

/** Includes what nodes go on doing for a request after their response. */
export async function measure(line: Line, operation: () => Promise<unknown>): Promise<Work> {
  [work, line.requests, line.bytes] = [noWork(), 0, 0];
  await sides.run('device', operation);
  await settle();
  return { requests: line.requests, bytes: line.bytes, ...work };
}

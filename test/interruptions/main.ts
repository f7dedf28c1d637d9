// `npm run test:interruptions`: see docs/development/interruptions.md.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import { parseArgs } from 'node:util';
import { installCaches } from '../simulation/world/caches.js';
import { installSynchronousCrypto, seedRandomness } from '../simulation/world/randomness.js';
import { installVirtualTime, resetTime } from '../simulation/world/virtual-time.js';

const list = { type: 'string', multiple: true } as const;
const { values: given } = parseArgs({
  options: { operation: list, circumstance: list, only: { type: 'string' }, logs: { type: 'boolean' } },
});

// Before the product is loaded, which keeps references to some of what these replace.
installVirtualTime();
installSynchronousCrypto();
await import('../support/cheaper-runtime.mjs');
installCaches();
const { Federation } = await import('../simulation/world/federation.js');
const { Network } = await import('../simulation/world/network.js');
const { migrate } = await import('../simulation/world/product.js');
const { CIRCUMSTANCES } = await import('./circumstances.js');
const { OPERATIONS } = await import('./operations.js');
const { Sweep } = await import('./sweep.js');

function select<T>(all: Readonly<Record<string, T>>, names = Object.keys(all)): [string, T][] {
  const unknown = names.find((name) => !Object.hasOwn(all, name));
  if (unknown === undefined) return names.map((name) => [name, all[name]!]);
  console.error(`there is no "${unknown}", only ${Object.keys(all).join(', ')}`);
  return process.exit(2);
}

// In memory where possible, so that no commit waits for a disk.
const root = mkdtempSync(join(scratchParent(), 'wardkeep-cuts-'));
process.on('exit', () => rmSync(root, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const template = join(root, 'template.db');
await migrate({ provider: 'sqlite', path: template });

let [total, failed] = [0, 0];
for (const [where, circumstance] of select(CIRCUMSTANCES, given.circumstance))
  for (const [what, operation] of select(OPERATIONS, given.operation)) {
    resetTime();
    seedRandomness(1);
    const cpu = process.cpuUsage();
    const folder = mkdtempSync(join(root, 'federation-'));
    const log = given.logs === true ? console.log : null;
    const federation = new Federation(circumstance.size, { folder, template, network: new Network(), log });
    await federation.found();
    const { cases, failures } = await new Sweep(federation, operation).run(circumstance, new RegExp(given.only ?? ''));
    await federation.stop();
    rmSync(folder, { recursive: true });
    const { user, system } = process.cpuUsage(cpu);
    console.log(
      `--operation ${what} --circumstance ${where}: ${cases} cases, ${((user + system) / 1e6).toFixed(0)} s of CPU`,
    );
    for (const failure of failures) console.log(`  FAILED ${failure}`);
    total += cases;
    failed += failures.length;
  }

console.log(`${total - failed} of ${total} cases passed`);
process.exitCode = failed === 0 && total > 0 ? 0 : 1;
process.removeAllListeners('beforeExit');

// Founds a federation of in-process nodes in virtual time, as the lifetime simulation does.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import { clearMemoized, installCaches } from '../../simulation/world/caches.js';
import { installSynchronousCrypto, seedRandomness } from '../../simulation/world/randomness.js';
import { installVirtualTime, resetTime } from '../../simulation/world/virtual-time.js';
import type { InWorld } from '../search.js';

// Before the product is loaded, which keeps references to some of what these replace.
installVirtualTime();
installSynchronousCrypto();
await import('../../support/cheaper-runtime.mjs');
installCaches();
const { Federation } = await import('../../simulation/world/federation.js');
const { Network } = await import('../../simulation/world/network.js');
const { migrate } = await import('../../simulation/world/product.js');
const { NodeWorld } = await import('./node-world.js');

// In memory where possible, so that no commit waits for a disk.
const root = mkdtempSync(join(scratchParent(), 'wardkeep-thefts-'));
process.on('exit', () => rmSync(root, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const template = join(root, 'template.db');
await migrate({ provider: 'sqlite', path: template });

export const inWorld: InWorld = async (run) => {
  resetTime();
  clearMemoized();
  seedRandomness(1);
  const folder = mkdtempSync(join(root, 'federation-'));
  const log = process.argv.includes('--logs') ? console.log : null;
  const federation = new Federation('2-of-3', { folder, template, network: new Network(), log });
  // No rule on theft depends on the suite, and the first is the faster.
  federation.isUpgraded = false;
  try {
    await federation.found();
    return await run(new NodeWorld(federation));
  } finally {
    await federation.stop();
    rmSync(folder, { recursive: true });
  }
};

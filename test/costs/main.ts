// `node main.js SCENE [FILTER]`: plays one scene with real nodes in virtual time, and prints what it has measured as JSON.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import { installCaches } from '../simulation/world/caches.js';
import { installSynchronousCrypto, seedRandomness } from '../simulation/world/randomness.js';
import { installVirtualTime } from '../simulation/world/virtual-time.js';
import type { Scene } from './scenes.js';

// Before the product is loaded, which keeps references to some of what these replace.
installVirtualTime();
installSynchronousCrypto();
await import('../support/cheaper-runtime.mjs');
installCaches();
const { Federation } = await import('../simulation/world/federation.js');
const { Network } = await import('../simulation/world/network.js');
const { migrate } = await import('../simulation/world/product.js');
const { SCENES } = await import('./scenes.js');

const scene: Scene = SCENES[process.argv[2] as keyof typeof SCENES];
const folder = mkdtempSync(join(scratchParent(), 'wardkeep-costs-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
const template = join(folder, 'template.db');
await migrate({ provider: 'sqlite', path: template });
seedRandomness(1);
const federation = new Federation(scene.size, { folder, template, network: new Network(), log: null });
await federation.found();
const measured = await scene.play(federation, new RegExp(process.argv[3] ?? ''));
await federation.stop();
console.log(JSON.stringify(measured));
process.removeAllListeners('beforeExit');

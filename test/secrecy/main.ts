// `node test/dist/secrecy/main.js [LIFE…]` prints one JSON line per life with what the adversary learns: see docs/development/secrecy-test.md.
import { mkdtempSync, rmSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { join } from 'node:path';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import type { Life } from '../simulation/life.js';
import { installCaches } from '../simulation/world/caches.js';
import { installSynchronousCrypto } from '../simulation/world/randomness.js';
import { installVirtualTime } from '../simulation/world/virtual-time.js';
import { Adversary } from './adversary.js';
import { active } from './defects.js';
import { load } from './hook.js';
import type { RecordedLife } from './lives.js';
import { beginTrace } from './recorders.js';

/** The simulated people's secrets, identities and evidence, and the addresses in their plans and claims. */
const CONFIDENTIAL =
  /the secret of \w+'s item \d version \d|Keller|KELLER|1980-02-29|%PDF-1.7 death|(claimant\.ada\.\d|ada\.\d\.\d)@example\.org/g;

installVirtualTime();
installSynchronousCrypto();
await import('../support/cheaper-runtime.mjs');
installCaches();
registerHooks({ load });
const { Coverage } = await import('../simulation/coverage.js');
const { LIVES } = await import('./lives.js');
const { runLife } = await import('../simulation/run-life.js');
const { migrate } = await import('../simulation/world/product.js');

const folder = mkdtempSync(join(scratchParent(), 'wardkeep-secrecy-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
await migrate({ provider: 'sqlite', path: join(folder, 'template.db') });

async function examine({ script, corrupt, defect }: RecordedLife) {
  const trace = beginTrace();
  active.clear();
  if (defect !== undefined) active.add(defect);
  let suite2Since = Infinity;
  const play = async (life: Life): Promise<void> => {
    await script.play(life);
    suite2Since = life.federation.suite2Since;
  };
  const options = { folder, coverage: new Coverage([]), ignored: [], verbose: false, logs: false };
  const { story, failure } = await runLife({ ...script, play }, 1, options);

  const adversary = new Adversary(trace, CONFIDENTIAL);
  const rootKeys = [...trace.rootKeys];
  const allGuardians = adversary.run({ rootKeys });
  // The client's local record of a recovered plan key is built like a policy, whose parcels it discards.
  const seals = trace.seals.filter(({ at, ciphertext }) => at >= suite2Since && allGuardians.has(ciphertext));
  const types = [...new Set(seals.map(({ type }) => type))];
  const readWithout = (label: string) => Object.keys(adversary.run({ unprotected: new RegExp(`/${label}$`) }).read);
  return {
    story,
    failure,
    outsider: adversary.run(),
    insider: adversary.run({ rootKeys: corrupt.map((number) => rootKeys[number - 1]!) }),
    allGuardians,
    x25519InSuite2: seals.filter(({ isXWing }) => !isXWing).map(({ type }) => type),
    /** The data that the outsider reads if one kind of ciphertext is unprotected. */
    without: Object.fromEntries([...types, 'reshare_contents/text'].map((label) => [label, readWithout(label)])),
  };
}

export type Report = { name: string } & Awaited<ReturnType<typeof examine>>;

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(LIVES)) {
  if (!Object.hasOwn(LIVES, name)) throw new Error(`there is no life "${name}", only ${Object.keys(LIVES).join(', ')}`);
  console.log(JSON.stringify({ name, ...(await examine(LIVES[name]!)) }));
}
process.removeAllListeners('beforeExit');

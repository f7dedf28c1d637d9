/** Loads the library, runs one step and exits, as an app that has just been opened. */
import { json } from 'node:stream/consumers';
import { clientContext } from '@wardkeep/client';
import { fileStore } from '@wardkeep/client/node';
import { ownCpuTime } from '../frame/cpu-time.js';
import { peakMemoryOf } from '../frame/peak-memory.js';
import type { FeatureName } from './features.js';
import { type Job, need } from './job.js';
import { LIBRARY_STEPS } from './library-steps.js';

const { folder, feature, job } = (await json(process.stdin)) as { folder: string; feature: FeatureName; job: Job };
const store = await fileStore(folder);
const [begun, cpuBefore] = feature === 'start' ? [0, 0] : [performance.now(), ownCpuTime()];
await need(LIBRARY_STEPS[feature])(clientContext({ store }), job);
const sample = { ms: performance.now() - begun, cpuMs: ownCpuTime() - cpuBefore, peakMib: peakMemoryOf() };
await store.release();
process.stdout.write(JSON.stringify(sample), () => process.exit());

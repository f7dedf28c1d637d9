import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import type { HistoryPlan } from './measure-history.js';
import type { LoadPlan } from './measure-load.js';
import type { MaintenancePlan } from './measure-maintenance.js';

/*
 * Runs one measurement in a process of its own. Thousands of identities must be hashed to prepare the claims, so this
 * process and its nodes use Argon2id at its lowest cost. No measured request calls Argon2id.
 */
const LIGHT_ARGON2 = pathToFileURL(join(ROOT, 'test/support/argon2-light.mjs')).href;
await import(LIGHT_ARGON2);
process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=${LIGHT_ARGON2}`;
process.env.WARDKEEP_POSTGRES_DURABLE = '1';

const { cryptoReady } = await import('@wardkeep/crypto/internal');
const { measureHistory } = await import('./measure-history.js');
const { measureLoad } = await import('./measure-load.js');
const { measureMaintenance } = await import('./measure-maintenance.js');
await cryptoReady();

process.on('message', (plan: LoadPlan | HistoryPlan | MaintenancePlan) => {
  const measuring =
    'workloads' in plan ? measureLoad(plan) : 'backups' in plan ? measureMaintenance(plan) : measureHistory(plan);
  void measuring.then((result) => process.send?.(result));
});
process.on('disconnect', () => process.exit());
process.send?.({ ready: true });

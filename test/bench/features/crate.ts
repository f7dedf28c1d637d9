import { existsSync } from 'node:fs';
import { exportPlainState, memoryStore } from '@wardkeep/client/internal';
import { findProgram, useInstalledPrerequisites } from '#scripts/test/prerequisites.mjs';
import { buildOneCall } from '../../rust/cargo.js';
import type { FeatureName, Interface } from './features.js';
import { APP, type Job, MEMORABLE as memorable, need, newWallet, requireCount } from './job.js';

/** The name of a call, and its arguments. */
const STEPS: Partial<Record<FeatureName, (job: Job) => readonly [string, ...unknown[]]>> = {
  start: () => ['joinedGuardians'],
  'check-wallets': ({ wallets }) => ['checkWallets', wallets],
  'protect-wallet': (job) => [
    'protectWallet',
    { wallet: newWallet(job), invite: job.invite, identity: job.identity, memorable },
  ],
  claim: ({ invite, identity }) => ['restoreWallet', { app: APP, invite, identity }],
  status: () => ['restoreWallet', { app: APP }],
  veto: ({ backupId, claimId }) => ['veto', { backupId, claimId }],
  'restore-wallet': () => ['restoreWallet', { app: APP, memorable }],
};

/** Each sample is a new process. Only “Start” counts the time to load. A quick run uses a debug build, which tests have made. */
export const crate: Interface = {
  steps: STEPS,
  async open({ federation }, { quick }) {
    useInstalledPrerequisites(process.env);
    if (findProgram('cargo') === null) throw new Error('cargo is not on the PATH: run bash .ci/prerequisites');
    const call = await buildOneCall(quick ? 'debug' : 'release');
    return {
      async ready(feature, job) {
        const { state } = job.device;
        const folder = federation.world.path(job.device.name);
        if (state !== null && !existsSync(folder))
          await call({ folder, name: 'importState', args: [await exportPlainState({ store: memoryStore(state) })] });
        const [name, ...args] = need(STEPS[feature])(job);
        return async () => {
          const begun = performance.now();
          const { result, loadMs, status } = await call({ folder, name, args });
          const ms = performance.now() - begun - (feature === 'start' ? 0 : loadMs);
          if (feature === 'restore-wallet')
            requireCount('restored wallets', result.wallets?.length ?? 0, job.wallets.length);
          return { ms, peakMib: Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) / 1024 };
        };
      },
    };
  },
};

import type { T } from '@start9labs/start-sdk';
import { type Addresses, addressesFile } from './addresses';
import { IMAGE, MOUNTS, PUBLIC_PORT, SHARE_FILES } from './container';
import { i18n } from './i18n';
import { sdk } from './sdk';

/** StartOS creates volumes for root. */
const CHOWN: [string, ...string[]] = ['chown', '-R', 'node:node', '/data', SHARE_FILES];

async function presetsOf(effects: T.Effects, addresses: Addresses | null): Promise<Record<string, string>> {
  if (addresses === null) throw new Error(i18n('Enter the addresses that you gave the two interfaces.'));
  return {
    WARDKEEP_INSTALLATION: 'startos',
    WARDKEEP_BIND: '0.0.0.0',
    WARDKEEP_PUBLIC_URL: addresses.publicUrl,
    WARDKEEP_INTERNET_ADMIN_URL: addresses.adminUrl,
    // Only the proxy of StartOS, not the other services on its network.
    WARDKEEP_TRUSTED_PROXIES: await sdk.getOsIp(effects),
    WARDKEEP_SHARE_FILES_DIR: SHARE_FILES,
  };
}

export const main = sdk.setupMain(async ({ effects }) => {
  const env = await presetsOf(effects, await addressesFile.read().const(effects));
  const subcontainer = sdk.SubContainer.of(effects, IMAGE, MOUNTS, 'guardian');
  return sdk.Daemons.of(effects)
    .addOneshot('chown', { subcontainer, exec: { command: CHOWN, user: 'root' }, requires: [] })
    .addDaemon('guardian', {
      subcontainer,
      exec: { command: ['wardkeep-guardian', 'start'], env, sigtermTimeout: 30_000 },
      ready: {
        display: i18n('Public node'),
        gracePeriod: 60_000,
        fn: () =>
          sdk.healthCheck.checkWebUrl(effects, `http://127.0.0.1:${PUBLIC_PORT}/health/live`, {
            timeout: 5000,
            successMessage: i18n('The node is running'),
            errorMessage: i18n('The node does not respond'),
          }),
      },
      requires: ['chown'],
    });
});

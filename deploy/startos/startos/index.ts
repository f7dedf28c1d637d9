// The exports that StartOS calls.
import { buildManifest, IMPOSSIBLE, VersionGraph, VersionInfo } from '@start9labs/start-sdk';
import { version } from '../../../package.json';
import { actions, setAddresses } from './actions';
import { addressesFile } from './addresses';
import { setInterfaces } from './interfaces';
import { manifest as declared } from './manifest';
import { sdk } from './sdk';

const versions = VersionGraph.of({
  current: VersionInfo.of({
    // The SDK's type accepts only literals. It parses the value again when the package is loaded.
    version: `${version}:0` as '0.0.0:0',
    releaseNotes: `Wardkeep ${version}`,
    // The node migrates its own database, and only forwards.
    migrations: { down: IMPOSSIBLE },
  }),
  other: [],
});

// Never the node's volume: restoring it would be a rollback that the node cannot detect.
const backups = sdk.setupBackups(['share-files']);

const requireAddresses = sdk.setupOnInit(async (effects) => {
  if ((await addressesFile.read().once()) === null) await sdk.action.createOwnTask(effects, setAddresses, 'critical');
});

export { actions };
export { main } from './main';
export const manifest = buildManifest(versions, declared);
export const { createBackup } = backups;
export const init = sdk.setupInit(backups.restoreInit, versions, setInterfaces, actions, requireAddresses);
export const uninit = sdk.setupUninit(versions);

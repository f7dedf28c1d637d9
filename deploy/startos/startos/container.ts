// How the node's program runs, both as the daemon and in actions.
import { sdk } from './sdk';

export const PUBLIC_PORT = 8420;
export const ADMIN_PORT = 8422;
export const SHARE_FILES = '/share-files';
export const IMAGE = { imageId: 'guardian' } as const;

export const MOUNTS = sdk.Mounts.of()
  .mountVolume({ volumeId: 'node', subpath: null, mountpoint: '/data', readonly: false })
  .mountVolume({ volumeId: 'share-files', subpath: null, mountpoint: SHARE_FILES, readonly: false });

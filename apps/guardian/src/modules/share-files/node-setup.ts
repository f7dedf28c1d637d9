// Describes a node's configuration, so that a replacement machine can be set up the same way.
import { isDeepStrictEqual } from 'node:util';
import type { NodeSetup } from '@wardkeep/operator';
import { defaultAdminPort, defaultPublicPort } from '../../platform/config/default-ports.js';
import { CONTAINER_FOLDER } from '../../platform/config/installation.js';
import { type NodeConfig, NodeFile } from '../../platform/config/node-config.js';
import { quoted } from '../../platform/files/shell-word.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';

const HOST = '127.0.0.1';

/** Settings in `node.json` that have no command-line option. */
const WRITTEN = [
  'adminUrl',
  'internetAdmin',
  'trustedProxies',
  'metrics',
  'guardianNetworks',
  'rateLimits',
  'loopbackRateFactor',
  'freeBytesFloor',
  'evidenceBytes',
  'alertsWhileSealed',
  'copies',
] as const;

/** @returns The options and settings that reproduce this node's configuration in a restore. */
export function describeSetup(config: Pick<NodeConfig, 'file' | 'folder' | 'resolve'>): NodeSetup {
  const { file, folder } = config;
  const { publicUrl, behindProxy, tls } = file;
  const isUsual = {
    public: file.public.port === defaultPublicPort(publicUrl, behindProxy),
    admin: file.admin.port === defaultAdminPort(publicUrl),
  };
  const listener = (name: 'public' | 'admin'): string[] => [
    ...(file[name].host === HOST ? [] : [`--${name}-host`, file[name].host]),
    ...(isUsual[name] ? [] : [`--${name}-port`, String(file[name].port)]),
  ];
  const options = [
    ...['--url', publicUrl],
    ...(behindProxy ? ['--behind-proxy'] : []),
    ...listener('public'),
    ...listener('admin'),
    ...(tls === undefined
      ? []
      : ['--tls-cert', config.resolve(tls.certFile), '--tls-key', config.resolve(tls.keyFile)]),
  ];
  return {
    software: SOFTWARE_VERSION,
    isContainer: folder === CONTAINER_FOLDER,
    publicUrl,
    port: file.public.port,
    tls: behindProxy ? 'proxy' : tls === undefined ? 'none' : 'node',
    options: options.map(quoted).join(' '),
    members: writtenMembers(file),
  };
}

function writtenMembers(file: NodeFile): Record<string, unknown> {
  const { name, publicUrl, public: open, admin } = file;
  const plain = NodeFile.parse({ name, publicUrl, public: open, admin });
  return Object.fromEntries(
    WRITTEN.filter((member) => !isDeepStrictEqual(file[member], plain[member])).map((member) => [member, file[member]]),
  );
}

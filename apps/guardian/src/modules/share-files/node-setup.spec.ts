import { describe, expect, it } from '@jest/globals';
import { NodeConfig, NodeFile } from '../../platform/config/node-config.js';
import { describeSetup } from './node-setup.js';

const setupOf = (file: object, folder = '/var/lib/wardkeep') => {
  const listeners = { public: { host: '127.0.0.1', port: 8420 }, admin: { host: '127.0.0.1', port: 8421 } };
  const whole = NodeFile.parse({ name: 'Ada', publicUrl: 'https://guardian.example', ...listeners, ...file });
  return describeSetup(new NodeConfig(whole, { folder }));
};

describe('when a node describes its setup for a restore', () => {
  it('includes --behind-proxy, which affects the port', () => {
    expect(setupOf({ behindProxy: true })).toMatchObject({
      options: '--url https://guardian.example --behind-proxy',
      tls: 'proxy',
      isContainer: false,
      members: {},
    });
  });

  it('includes the hosts that a container listens on', () => {
    const [open, admin] = [8420, 8421].map((port) => ({ host: '0.0.0.0', port }));
    expect(setupOf({ behindProxy: true, public: open, admin }, '/data')).toMatchObject({
      options: '--url https://guardian.example --behind-proxy --public-host 0.0.0.0 --admin-host 0.0.0.0',
      isContainer: true,
    });
  });

  it('includes its certificate and non-default ports, shell-quoted', () => {
    const tls = { certFile: "Ada's chain.pem", keyFile: '/etc/key.pem' };
    expect(setupOf({ tls, admin: { host: '127.0.0.1', port: 9000 } })).toMatchObject({
      options: String.raw`--url https://guardian.example --public-port 8420 --admin-port 9000 --tls-cert '/var/lib/wardkeep/Ada'\''s chain.pem' --tls-key /etc/key.pem`,
      tls: 'node',
    });
  });

  it('lists settings that only node.json can hold, and omits the others', () => {
    const members = { adminUrl: 'https://admin.example', guardianNetworks: ['10.0.0.0/8'] };
    expect(setupOf({ ...members, behindProxy: true, keyFile: '/etc/root.key' }).members).toEqual(members);
  });
});

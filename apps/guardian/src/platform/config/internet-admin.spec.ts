import { describe, expect, it } from '@jest/globals';
import { NodeConfig, NodeFile } from './node-config.js';

const local = { host: '127.0.0.1', port: 0 };
const fileWith = (url: string, host = local.host) => ({
  name: 'Ada',
  publicUrl: 'https://guardian.example',
  public: local,
  admin: local,
  internetAdmin: { host, port: 0, url },
});
const configWith = (url: string, host?: string) =>
  new NodeConfig(NodeFile.parse(fileWith(url, host)), { folder: '/node' });

describe('internetAdmin in node.json', () => {
  it.each([
    'https://admin.guardian.example',
    'https://Admin.Example:8443/',
    'http://localhost:8422',
    'http://a.localhost',
  ])('accepts %s', (url) => {
    expect(configWith(url).file.internetAdmin?.url).toBe(url);
  });

  it.each([
    'admin.example',
    'http://admin.example',
    'https://192.0.2.1',
    'https://[::1]',
    'https://a.example/admin',
    'https://me@a.example',
  ])('rejects %s', (url) => {
    expect(NodeFile.safeParse(fileWith(url)).error?.issues).toMatchObject([{ path: ['internetAdmin', 'url'] }]);
  });

  it('rejects the host name of the portal, even with another port', () => {
    expect(() => configWith('https://GUARDIAN.example:8443')).toThrow('other than that of publicUrl');
  });

  it('needs TLS or a proxy outside loopback', () => {
    expect(() => configWith('https://admin.example', '0.0.0.0')).toThrow('internetAdmin listener on a non-loopback');
  });
});

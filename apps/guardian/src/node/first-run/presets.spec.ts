import { describe, expect, it } from '@jest/globals';
import { AllowedAddresses } from '../../modules/peers/allowed-addresses.js';
import { applyPresets, newNodeFile, type Presets } from './presets.js';
import { findAdminUrl } from './request-setup-code.js';

const fileOf = (presets: Presets) => newNodeFile(presets, { folder: '/data' });

describe('presets', () => {
  it.each(['ada.example', 'Ada.Example', 'https://ada.example/'])(
    'derive both addresses from the domain %s',
    (domain) => {
      expect(fileOf({ domain, bind: '0.0.0.0', trustedProxies: '10.0.0.0/8, ::1,' })).toMatchObject({
        publicUrl: 'https://ada.example',
        public: { host: '0.0.0.0', port: 8420 },
        admin: { host: '0.0.0.0', port: 8421 },
        internetAdmin: { host: '0.0.0.0', port: 8422, url: 'https://admin.ada.example' },
        behindProxy: true,
        trustedProxies: ['10.0.0.0/8', '::1'],
      });
    },
  );

  it.each([
    ['WARDKEEP_DOMAIN', { domain: '192.0.2.1' }],
    ['WARDKEEP_DOMAIN', { domain: 'ada.example/wardkeep' }],
    ['WARDKEEP_PUBLIC_URL', { publicUrl: 'http://ada.example' }],
    ['WARDKEEP_INTERNET_ADMIN_URL', { internetAdminUrl: 'https://user:word@ada.example' }],
    ['WARDKEEP_TRUSTED_PROXIES', { trustedProxies: 'caddy' }],
  ])('name %s when they reject %j', (variable, presets) => {
    expect(() => fileOf(presets)).toThrow(variable);
  });

  it('override an address that the operator entered only when its own preset changes', () => {
    const former = { domain: 'ada.example' };
    const entered = { ...fileOf(former), publicUrl: 'https://www.ada.example' };
    expect(applyPresets(entered, { ...former, bind: '::' }, former).publicUrl).toBe(entered.publicUrl);
    expect(applyPresets(entered, {}, former)).toEqual(entered);
    expect(applyPresets(entered, { domain: 'eda.example' }, former)).toEqual(fileOf({ domain: 'eda.example' }));
  });

  it('lead to the internet listener, or else to localhost', () => {
    expect(findAdminUrl(fileOf({ domain: 'ada.example' }))).toBe('https://admin.ada.example');
    expect(findAdminUrl(fileOf({ bind: '0.0.0.0' }))).toBe('http://localhost:8421');
  });

  it('do not let a node without an address contact its own machine', () => {
    expect(() => new AllowedAddresses(fileOf({})).requireLiteral('127.0.0.1')).toThrow('not a public address');
  });
});

import { expect, it } from '@jest/globals';
import { adminLink } from './admin-link.js';

const on = (host: string) => ({ admin: { host, port: 8421 } });
const tls = { certFile: 'c', keyFile: 'k' };
const adminUrl = 'https://proxy.example/g1/';

it.each([
  ['https://admin.g.example/', { adminUrl, internetAdmin: { host: '::1', port: 1, url: 'https://admin.g.example' } }],
  [adminUrl, { adminUrl }],
  ['http://localhost:8421/', { tls }],
  ['http://localhost:8421/', on('0.0.0.0')],
  ['http://[fd00::1]:8421/', on('fd00::1')],
  ['https://g.example:8421/', { ...on('0.0.0.0'), tls }],
])('links to %s with %j', (base, changes) => {
  expect(adminLink({ publicUrl: 'https://g.example', ...on('127.0.0.1'), ...changes }, '/log')).toBe(`${base}#/log`);
});

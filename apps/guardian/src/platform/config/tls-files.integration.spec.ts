import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { NodeConfig, NodeFile } from './node-config.js';
import { loadCertificate } from './tls-files.js';

const loopback = { host: '127.0.0.1', port: 0 };
const tls = { certFile: 'cert.pem', keyFile: 'key.pem' };

describe('when a node terminates TLS itself', () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-tls-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  const load = () => {
    const file = { name: 'a', publicUrl: 'https://guardian.example', public: loopback, admin: loopback, tls };
    return loadCertificate(new NodeConfig(NodeFile.parse(file), { folder }));
  };

  it('throws PATH_INVALID and names the missing file', () => {
    const message = expect.stringContaining(join(folder, 'cert.pem'));
    expect(load).toThrow(expect.objectContaining({ code: 'PATH_INVALID', message }));
  });

  it('throws TLS_INVALID for a malformed certificate and key', async () => {
    for (const name of ['cert.pem', 'key.pem']) await writeFile(join(folder, name), 'half a certifica');
    expect(load).toThrow(expect.objectContaining({ code: 'TLS_INVALID' }));
  });
});

// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { makeCertificate, type CertificateFiles } from '../../faults/self-signed.js';
import { waitFor } from '../harness/index.js';
import { kill, startGuardian, type Started } from '../support/interrupted/guardian-command.js';
import { makeNodeFolder } from '../support/interrupted/node-folder.js';

let folder: string;
let node: Started;
let before: CertificateFiles;
let after: CertificateFiles;
const file = (name: string): string => join(folder, name);

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-reload-'));
  before = await makeCertificate(file('before'));
  after = await makeCertificate(file('after'));
  await put(before);
  const tls = { certFile: file('cert'), keyFile: file('key') };
  await makeNodeFolder(file('node'), { publicUrl: 'https://127.0.0.1:1', tls });
  node = await startGuardian(file('node'));
});
afterEach(async () => {
  await kill(node.child);
  await rm(folder, { recursive: true });
});

async function put({ cert, key }: CertificateFiles): Promise<void> {
  await copyFile(cert, file('cert'));
  await copyFile(key, file('key'));
}

/** The certificate that a new connection is shown. */
const shown = (): Promise<string> =>
  new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port: node.ports.public, rejectUnauthorized: false }, () => {
      resolve(socket.getPeerX509Certificate()?.toString() ?? '');
      socket.destroy();
    });
    socket.on('error', reject);
  });
const fromFile = async ({ cert }: CertificateFiles): Promise<string> => readFile(cert, 'utf8');
const logged = (msg: string) => waitFor(msg, () => node.log().find((line) => line.msg === msg));

describe('when a node reloads on SIGHUP', () => {
  it('serves the renewed certificate without exiting', async () => {
    expect((await shown()).trim()).toBe((await fromFile(before)).trim());
    await put(after);
    node.child.kill('SIGHUP');
    await logged('reloaded');
    expect((await shown()).trim()).toBe((await fromFile(after)).trim());
    expect(node.child.exitCode).toBeNull();
  });

  it('keeps the old certificate and logs TLS_INVALID for bad files, then loads valid ones', async () => {
    await writeFile(file('cert'), 'half a certifica');
    node.child.kill('SIGHUP');
    expect(await logged('reload failed')).toMatchObject({ err: { code: 'TLS_INVALID' } });
    expect((await shown()).trim()).toBe((await fromFile(before)).trim());
    await put(after);
    node.child.kill('SIGHUP');
    await logged('reloaded');
    expect((await shown()).trim()).toBe((await fromFile(after)).trim());
  });

  it('applies reloadable settings of node.json, and logs those that need a restart', async () => {
    const config = JSON.parse(await readFile(file('node/node.json'), 'utf8')) as Record<string, unknown>;
    const rateLimits = { lookup: { perMinute: 1, burst: 1 } };
    const next = { ...config, rateLimits, loopbackRateFactor: 1, contact: 'elsewhere' };
    await writeFile(file('node/node.json'), JSON.stringify(next));
    node.child.kill('SIGHUP');
    expect(await logged('reloaded')).toMatchObject({ needsStart: ['contact'] });
    const statuses = [];
    for (let asked = 0; asked < 3; asked++) {
      statuses.push((await fetch(`http://127.0.0.1:${String(node.ports.admin)}/health/live`)).status);
    }
    expect(statuses).toContain(429);
  });

  it('keeps running and logs CONFIG_INVALID when node.json is malformed', async () => {
    await writeFile(file('node/node.json'), '{');
    node.child.kill('SIGHUP');
    expect(await logged('reload failed')).toMatchObject({ err: { code: 'CONFIG_INVALID' } });
    expect((await fetch(`http://127.0.0.1:${String(node.ports.admin)}/health/live`)).status).toBe(200);
  });
});

// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { RESTORE_PIECE_BYTES } from '@wardkeep/operator';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { type CertificateFiles, makeCertificate } from '../../faults/self-signed.js';
import { describeWith } from '../../support/prerequisites.js';
import { CONNECTION_LOST, GuardianNode, holdCeremony, ignoreCodes, waitFor, World } from '../harness/index.js';
import { ShippedProxy } from '../harness/shipped-proxies.js';
import { type Json, wardkeep, WARDKEEP } from '../support/wardkeep.js';

describeWith(['nginx', 'caddy'], 'when guardians run behind the nginx and Caddy of deploy/', () => {
  let world: World;
  let tls: CertificateFiles;
  const proxies: ShippedProxy[] = [];

  beforeAll(async () => {
    world = new World();
    tls = await makeCertificate(world.path('tls'));
  });
  afterAll(async () => {
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    await world.close();
  });

  async function prepareProxy(port: number, files = tls): Promise<ShippedProxy> {
    proxies.push(await ShippedProxy.prepare(world.path(`proxy${proxies.length}`), files, port));
    return proxies.at(-1)!;
  }

  /** Fails unless the proxy presents the certificate that is in `cert` now. */
  async function send(url: string, { method = 'GET', token = '', body = undefined as unknown, cert = tls.cert } = {}) {
    const wire = body === undefined ? undefined : encodeBodyWhole(body);
    const headers = { authorization: `Bearer ${token}`, ...(wire && { 'content-type': wire.type }) };
    const sent = request(url, { method, headers, ca: await readFile(cert), agent: false }).end(wire?.bytes);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return JSON.parse(await text(response)) as Json;
  }

  async function guardianBehind(program: 'nginx' | 'caddy' | null): Promise<GuardianNode> {
    const [publicPort, adminPort] = [await findFreePort(), await findFreePort()];
    const proxy = program && (await prepareProxy(publicPort));
    if (program !== null) await proxy?.[program]();
    const name = program ?? 'direct';
    const node = new GuardianNode({
      name,
      folder: world.path(name),
      logFile: join(world.logs, `${name}.log`),
      url: proxy?.url ?? `http://127.0.0.1:${publicPort}`,
      publicPort,
      adminPort,
      behindProxy: proxy !== null,
      environment: { NODE_EXTRA_CA_CERTS: tls.cert },
    });
    world.nodes.push(node);
    await node.init();
    await node.start();
    return node;
  }

  it('enrols and recovers a backup of the largest size', async () => {
    const nodes = [await guardianBehind('nginx'), await guardianBehind('caddy'), await guardianBehind(null)];
    await holdCeremony(nodes, { policies: { openEnrolment: true }, home: await world.serveApp() });
    // Encoding and padding make this a payload of 16 MiB.
    const secret = randomBytes(12_300_000);
    await writeFile(world.path('secret'), secret);
    await writeFile(world.path('passport'), '{"surname":"Proxy","givenNames":"Eva","dateOfBirth":"1990-01-31"}');
    await writeFile(world.path('memorable'), 'the boat we called Margit');
    const [identity, memorable] = [
      ['--identity-file', world.path('passport')],
      ['--memorable-file', 'memorable'],
    ];
    // Node.js reads extra certificates only at its start, so each command needs a process.
    const options = { cwd: world.folder, env: { ...process.env, NODE_EXTRA_CA_CERTS: tls.cert } };
    const on = async (state: string, ...args: readonly string[]) =>
      (await promisify(execFile)(process.execPath, [WARDKEEP, ...args, '--state', state], options)).stdout.trim();

    const { code } = await nodes[0]!.post('/admin/v1/invites', { uses: 2, expiresInSeconds: 3600 });
    await on('phone', 'join', code);
    await on('phone', 'enrol', '--secret-file', 'secret', ...identity, ...memorable);
    // Two of three are needed, so every later step depends on both proxies.
    await nodes[2]!.stop();
    await on('laptop', 'claim', 'open', code, ...identity);
    const words = await on('laptop', 'claim', 'status', '--words');
    for (const { folder } of nodes.slice(0, 2)) {
      const check = [...identity, '--method', 'in-person', '--document', 'passport'];
      expect((await wardkeep(['case', 'approve', words, '--dir', folder, ...check])).json).toMatchObject({ ok: true });
    }
    await on('laptop', 'claim', 'status', '--wait');
    await on('laptop', 'claim', 'recover', ...memorable, '--out', 'recovered');
    expect((await readFile(world.path('recovered'))).equals(secret)).toBe(true);

    const backUp = ['backup', '--dir', nodes[2]!.folder, '--out', world.path('share'), '--unencrypted'];
    expect((await wardkeep(['guardian', ...backUp])).json).toMatchObject({ ok: true });
    await Promise.all(nodes.map((node) => node.stop()));
  }, 300_000);

  it.each(['nginx', 'caddy'] as const)('restores a share file above the body limit through %s', async (program) => {
    const node = await world.makeNode({ inProcess: true, behindProxy: true });
    const proxy = await prepareProxy(node.plan.adminPort);
    await proxy[program]();
    const settings = join(node.folder, 'node.json');
    // nginx forwards the host without its port, which is 443 in real use.
    const adminUrl = program === 'nginx' ? 'https://127.0.0.1' : proxy.url;
    await writeFile(settings, JSON.stringify({ ...JSON.parse(await readFile(settings, 'utf8')), adminUrl }));
    await node.start();
    const file = await readFile(world.path('share'));
    expect(file.length).toBeGreaterThan(17 * 1024 * 1024);
    const url = `${proxy.url}/admin/v1/setup/restore`;
    const { code } = await node.post('/admin/v1/setup/code');
    const { token } = await send(url, { method: 'POST', token: code, body: { size: file.length, passphrase: null } });
    for (let offset = 0; offset < file.length; offset += RESTORE_PIECE_BYTES) {
      const body = { offset, payload: file.subarray(offset, offset + RESTORE_PIECE_BYTES) };
      expect(await send(url, { method: 'PUT', token, body })).toHaveProperty('result');
    }
    const result = await waitFor('the restore', async () => (await send(url, { token })).result);
    expect(result).toMatchObject({ header: { guardian: 'direct' }, versions: 1, damaged: 0 });
    await node.stop();
  });

  it('starts nginx before the first certificate, and serves each new one after a reload', async () => {
    const node = await world.makeNode({ inProcess: true, behindProxy: true });
    await node.start();
    const [cert, key] = [world.path('fullchain'), world.path('privkey')];
    const proxy = await prepareProxy(node.plan.publicPort, { cert, key });
    await mkdir(join(proxy.folder, '.well-known/acme-challenge'), { recursive: true });
    await writeFile(join(proxy.folder, '.well-known/acme-challenge/token'), 'proof');
    await proxy.nginx('nginx-first-certificate.conf');
    for (const occasion of ['first', 'renewed']) {
      expect(await (await fetch(`${proxy.httpUrl}/.well-known/acme-challenge/token`)).text()).toBe('proof');
      // New files, as certbot writes them: nginx keeps a certificate whose inode and time in seconds are unchanged.
      const made = await makeCertificate(world.path(occasion));
      await Promise.all([rename(made.cert, cert), rename(made.key, key)]);
      await proxy.nginx();
      // Until they exit, the old workers present the old certificate, or close a connection that they have just accepted.
      const ofOldWorker = ignoreCodes('DEPTH_ZERO_SELF_SIGNED_CERT', ...CONNECTION_LOST);
      const live = await waitFor(`the ${occasion} certificate`, () =>
        send(`${proxy.url}/health/live`, { cert }).catch(ofOldWorker),
      );
      expect(live).toEqual({ status: 'live' });
    }
  });
});

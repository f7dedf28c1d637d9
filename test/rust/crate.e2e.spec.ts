// @tier ci
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { protectWallet, restoreWallet } from '@wardkeep/client/internal';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { approveOn, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { makeCertificate } from '../faults/self-signed.js';
import type { Json } from '../portable/embedded-client.js';
import { describeWith } from '../support/prerequisites.js';
import { BUILD_MS, cargoWithClippy, outputOf } from './cargo.js';

jest.setTimeout(BUILD_MS);
useRealArgon2();

describeWith(['cargo', 'clippy-driver', 'rustfmt'], 'the Rust crate', () => {
  let federation: RunningFederation;
  let folder: string;
  const servers: Server[] = [];

  async function listen(server: Server): Promise<string> {
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  /** The Rust tests request these with `ask`. */
  const actions: Record<string, (input: Json) => Promise<unknown>> = {
    introduce: async (request) => {
      const { code } = await federation.createInvite({ uses: 10 });
      return { ...request, invite: code, identity: newIdentity(), mail: 'ada@example.org' };
    },
    approve: (claim) => approveOn(federation.nodes, claim, claim.identity),
    protect: (request) => protectWallet(federation.device(), request),
    async restore({ wallet: { app }, invite, identity, memorable }) {
      const device = federation.device();
      await approveOn(federation.nodes, await restoreWallet(device, { app, invite, identity }), identity);
      await waitFor('the restore', async () => (await restoreWallet(device, { app })).status === 'ready');
      return restoreWallet(device, { app, memorable });
    },
    async selfSignedUrl() {
      const { cert, key } = await makeCertificate(join(folder, 'server'));
      return `https://${await listen(createTlsServer({ cert: await readFile(cert), key: await readFile(key) }))}`;
    },
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-crate-'));
  });
  afterAll(async () => {
    for (const server of servers) server.close();
    await Promise.all([federation?.close(), rm(folder, { recursive: true })]);
  });

  it('passes rustfmt', async () => {
    expect(await outputOf('cargo', ['fmt', '--check'])).toBe('');
  });

  it('compiles with its tests, without a warning from clippy', async () => {
    expect(await cargoWithClippy(['test', '--no-run'])).toBe('');
  });

  it('passes its tests, against real nodes', async () => {
    federation = await RunningFederation.found({ guardians: 3, policies: { recoveryDelaySeconds: 0 } });
    const control = createServer((request, response) => {
      json(request)
        .then((input) => actions[request.url!.slice(1)]!(input))
        .then(
          (output) => response.end(JSON.stringify(output ?? null)),
          (error: unknown) => response.writeHead(500).end(String(error)),
        );
    });
    const env = { WARDKEEP_TEST_CONTROL: `http://${await listen(control)}` };
    expect(await cargoWithClippy(['test', '--', '--include-ignored'], env)).toMatch(/^test wallet::\w+ \.\.\. ok$/m);
  });
});

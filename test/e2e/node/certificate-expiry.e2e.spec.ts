// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { CertificateCheckWorker } from '@wardkeep/guardian/dist/modules/monitoring/conditions/certificate-check.worker.js';
import { ConditionsService } from '@wardkeep/guardian/dist/modules/monitoring/conditions/conditions.service.js';
import { initNode } from '@wardkeep/guardian/dist/node/init-node.js';
import { type RunningNode, startNode } from '@wardkeep/guardian/dist/node/start-node.js';
import { loadConfig } from '@wardkeep/guardian/dist/platform/config/node-config.js';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { type CertificateFiles, makeCertificate } from '../../faults/self-signed.js';

const [HOST, HOUR] = ['127.0.0.1', 3_600_000];

describe('when a TLS certificate nears its expiry', () => {
  let folder: string;
  let files: CertificateFiles;
  let node: RunningNode;
  let shift: number;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-expiry-'));
    files = await makeCertificate(join(folder, 'tls'));
    shift = 0;
  });
  afterEach(async () => {
    await node.stop();
    await rm(folder, { recursive: true });
  });

  async function start(publicPort: number, settings: object): Promise<void> {
    const listeners = { public: { host: HOST, port: await findFreePort() }, admin: { host: HOST, port: 0 } };
    const file = {
      name: 'Ada',
      publicUrl: `https://${HOST}:${publicPort}`,
      logLevel: 'silent',
      ...listeners,
      ...settings,
    };
    await initNode({ folder: join(folder, 'node'), file });
    node = await startNode(await loadConfig({ folder: join(folder, 'node') }), {
      clock: { now: () => Date.now() + shift },
    });
  }

  /** @returns What is raised some hours from now. */
  async function raisedAt(hours: number): Promise<string[]> {
    const conditions = node.app.get(ConditionsService, { strict: false });
    for (shift of [(hours - 0.5) * HOUR, hours * HOUR]) {
      await node.app.get(CertificateCheckWorker, { strict: false }).refresh();
      await conditions.update();
    }
    return (await conditions.show()).raised.map(({ detail }) => detail);
  }

  it("raises an alert for a proxy's certificate, and keeps it while the proxy is down", async () => {
    const port = await findFreePort();
    const proxy = createServer({ cert: await readFile(files.cert), key: await readFile(files.key) }, (socket) => {
      socket.on('error', () => socket.destroy()).end();
    });
    await once(proxy.listen(port, HOST), 'listening');
    try {
      await start(port, { behindProxy: true });
      expect(await raisedAt(15)).toEqual([]);
      expect(await raisedAt(17)).toEqual([expect.stringContaining('at the public URL expires at')]);
    } finally {
      await once(proxy.close(), 'close');
    }
    expect(await raisedAt(25)).toEqual([expect.stringContaining('at the public URL expired at')]);
    expect(await raisedAt(100)).toHaveLength(1);
  });

  it("raises an alert for the node's own certificate, even if its public URL is unreachable", async () => {
    await start(await findFreePort(), { tls: { certFile: files.cert, keyFile: files.key } });
    expect(await raisedAt(15)).toEqual([]);
    expect(await raisedAt(17)).toEqual([expect.stringContaining("of this node's listener expires at")]);
  });
});

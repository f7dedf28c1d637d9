// @tier ci
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { getGuardian } from '@wardkeep/protocol/internal';
import { startTestFederation, type NodeFederation } from '../../../testing/test-federation.js';
import { FederationService } from '../../membership/federation.service.js';
import { PortalMonitorWorker } from './portal-monitor.worker.js';

const PAGE = '<!doctype html><meta name="csp-nonce" content="__NONCE__"><link rel="icon" href="./icon.png">';

describe('peers’ portals', () => {
  let folder: string;
  let federation: NodeFederation;
  const portalOf = (at: number): string => join(folder, String(at));
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-portals-'));
    for (const at of [0, 1, 2]) {
      await mkdir(join(portalOf(at), 'assets'), { recursive: true });
      await writeFile(join(portalOf(at), 'index.html'), PAGE);
      await writeFile(join(portalOf(at), 'icon.png'), Buffer.from([0x89, 0x50, 0xff, 0x00, 0xfe]));
      await writeFile(join(portalOf(at), 'assets/main-AbCdEf12.js'), 'export {};');
    }
    federation = await startTestFederation(3, (at) => ({ portalApp: portalOf(at) }));
  });
  afterAll(async () => {
    await federation.stop();
    await rm(folder, { recursive: true });
  });

  const checkPortal = async (index: number, round?: number) => {
    const [node] = federation.nodes;
    const { current } = await node!.get(FederationService).current();
    await node!.get(PortalMonitorWorker).check(getGuardian(current, index), undefined, round);
    const { peers, node: own } = await node!.admin('GET', '/federation');
    const { portal } = peers.find((peer: { index: number }) => peer.index === index);
    const alarms = node!.lines.filter((line) => line.includes('serves a different portal'));
    return { matches: portal.matches, isOwn: portal.digest === own.portal.digest, alarms: alarms.length };
  };

  it('match when they are identical except for nonces', async () => {
    expect(await checkPortal(2)).toEqual({ matches: true, isOwn: true, alarms: 0 });
  });

  it('raise an alarm when one has different files', async () => {
    await writeFile(join(portalOf(1), 'index.html'), `${PAGE}<script src="https://evil.example/x.js"></script>`);
    expect(await checkPortal(2)).toEqual({ matches: false, isOwn: false, alarms: 1 });
  });

  it('raise an alarm when one serves bytes that differ from its file list', async () => {
    // The peer caches its file list from here on, as long as its page is unchanged.
    expect((await checkPortal(3)).matches).toBe(true);
    await writeFile(join(portalOf(2), 'assets/main-AbCdEf12.js'), 'steal();');
    expect(await checkPortal(3)).toEqual({ matches: false, isOwn: false, alarms: 2 });
  });

  it('raise no alarm for a node that serves no portal', async () => {
    await rm(portalOf(2), { recursive: true });
    expect(await checkPortal(3)).toEqual({ matches: null, isOwn: false, alarms: 2 });
  });

  it('show a changed asset within twelve partial checks, and keep showing it', async () => {
    await writeFile(join(portalOf(1), 'index.html'), PAGE);
    expect((await checkPortal(2, 2)).matches).toBe(true);
    await writeFile(join(portalOf(1), 'assets/main-AbCdEf12.js'), 'steal();');
    const matches: boolean[] = [];
    for (let round = 3; round < 16; round++) matches.push((await checkPortal(2, round)).matches);
    expect([matches[0], ...matches.slice(-2)]).toEqual([true, false, false]);
  });
});

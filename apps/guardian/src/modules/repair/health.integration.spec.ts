// @tier ci
import { mkdir, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { evidenceDigest, parseEnvelope, ProtocolError } from '@wardkeep/protocol/internal';
import { backUpNode } from '../../node/back-up-node.js';
import { restoreNode } from '../../node/restore-node.js';
import { loadConfig } from '../../platform/config/node-config.js';
import { Database } from '../../platform/database/index.js';
import { countWhere, findRow, insertRow } from '../../testing/tables.js';
import { eventually, FederationNode, isActing } from '../../testing/test-federation.js';
import { FederationService } from '../membership/federation.service.js';
import { LogService } from '../log/log.service.js';
import { OperatorMailService } from '../notifications/mail/operator-mail.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { PeerRepository } from '../peers/peer.repository.js';
import { HeldPartsService } from '../release/held-parts.service.js';
import { indexOf, Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';
import { newestReshareOn } from '../reshare/refresh.fixture.js';
import { StatementService } from '../statements/statement.service.js';
import { DamageCheckService } from './damage-check.service.js';
import { checkUp, compareAfter, flipBit, healthOf, intercepting, signedBy, scrub } from './health.fixture.js';
import { RepairWorker } from './repair.worker.js';
import { ScrubWorker } from './scrub.worker.js';

const life = new Lifetime({ hasHome: true });
let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
let [ada, ben] = [] as unknown as [Owner, Owner];
let paths = 0;
const newPath = (): string => join(dirname(second.folder), `path-${String(paths++)}`);
const backUp = async (node: FederationNode): Promise<string> =>
  (await backUpNode(await loadConfig(node.place), newPath(), null)).file;
const allHold = (backups: number) => ({ byHolders: [{ holders: 3, backups }], underReplicated: 0, unknown: [] });
const checkUps = (owner: Owner) => Promise.all(life.guardians.map((node) => checkUp(life, owner, node)));

async function restore(file: string, isCheck: boolean) {
  const [folder, host] = [newPath(), '127.0.0.1'];
  const node = {
    publicUrl: `http://${host}:${String(third.port)}`,
    public: { host, port: third.port },
    admin: { host, port: 0 },
  };
  const report = await restoreNode({ options: { folder }, file, passphrase: null, node, replace: null, isCheck });
  return { folder, report };
}

async function awaitEpoch(epoch: number): Promise<void> {
  for (const node of life.guardians)
    await eventually(async () => {
      const shown = await newestReshareOn(node);
      return shown?.successor.epoch === epoch && shown.erased.length === 3;
    });
}

beforeAll(async () => {
  await life.found();
  [first, second, third] = life.guardians as [FederationNode, FederationNode, FederationNode];
  ada = await new Owner(life, 'Ada').enrol();
  ben = await new Owner(life, 'Ben').enrol();
});
afterAll(async () => {
  await third?.stop();
  await life.stop();
});

describe('scrub', () => {
  it('finds nothing on a healthy node, and offers no repair', async () => {
    expect(await scrub(first)).toMatchObject({
      scrub: { checked: 2, total: 2, found: 0 },
      damaged: { backups: 0, evidence: 0 },
      incompleteRecords: 0,
      replication: allHold(2),
      repair: { stage: 'none' },
    });
    const refused = await first.call('console', 'POST', '/admin/v1/backup-health/repair');
    expect([refused.status, refused.body.code]).toEqual([409, 'NOTHING_TO_REPAIR']);
  });

  it('corrects a wrong index column', async () => {
    const right = await ada.rowOn(first);
    await first.get(Database).write((tx) => tx.execute('UPDATE backups SET policy_number = 77'));
    await scrub(first);
    expect(await ada.rowOn(first)).toEqual(right);
  });

  it('reports a payload that is corrupt on every node in check-up, restore and holders', async () => {
    for (const node of life.guardians) await flipBit(node, ada, 'payload');
    expect(await checkUps(ada)).toEqual(['damaged', 'damaged', 'damaged']);
    expect(await checkUps(ben)).toEqual(['proven', 'proven', 'proven']);
    expect((await restore(await backUp(third), true)).report).toMatchObject({ versions: 2, damaged: 1 });
    expect(await scrub(first)).toMatchObject({
      damaged: { backups: 1 },
      replication: {
        byHolders: [
          { holders: 3, backups: 1 },
          { holders: 0, backups: 1 },
        ],
        repairable: 0,
        unrepairable: 1,
      },
      repair: { stage: 'none' },
    });
  });

  it('restores the payload from the one peer that has it intact', async () => {
    await flipBit(third, ada, 'payload');
    expect(await scrub(third, first, second)).toMatchObject({ damaged: { backups: 0 }, replication: allHold(2) });
    expect(await checkUps(ada)).toEqual(['proven', 'proven', 'proven']);
  });

  it('restores a manifest and an epoch part, and answers check-ups meanwhile', async () => {
    for (const piece of ['manifest', 'epoch-part', 'payload'] as const) await flipBit(first, ada, piece);
    await flipBit(first, ben, 'epoch-part');
    expect(await checkUp(life, ada, first)).toBe('missing');
    expect(await scrub(first)).toMatchObject({ damaged: { backups: 0 }, replication: allHold(2) });
    expect([await checkUp(life, ada, first), await checkUp(life, ben, first)]).toEqual(['proven', 'proven']);
  });

  it('restores a policy, its copy in the version, and its sealed plan keys', async () => {
    const stored = async () => [
      await findRow(first.get(Database), 'statements', { id: ada.sealed.policy.id }),
      await ada.rowOn(first),
    ];
    const before = await stored();
    for (const piece of ['policy', 'policy-copy', 'policy-parcels'] as const) {
      await flipBit(first, ada, piece);
      expect(await stored()).not.toEqual(before);
      expect(await scrub(first)).toMatchObject({ scrub: { found: 1 }, damaged: { backups: 0 } });
      expect(await stored()).toEqual(before);
    }
  });

  it('restores a plan key that was kept from an earlier epoch', async () => {
    const row = { policy_id: ada.sealed.policy.id, epoch: 1, sealed: new Uint8Array(72) };
    await first.get(Database).write((tx) => insertRow(tx, 'plan_keys', row));
    expect(await ada.plans()).toEqual([undefined, 'plan 1', 'plan 1']);
    expect(await scrub(first)).toMatchObject({ scrub: { found: 1 }, damaged: { backups: 0 } });
    expect(await ada.plans()).toEqual(['plan 1', 'plan 1', 'plan 1']);
  });

  it('restores evidence from a peer whose copy matches the digest, and leaves erased evidence erased', async () => {
    const [good, bad] = [Buffer.from('a death certificate'), Buffer.from('a death certificatf')];
    const row = {
      claim_id: ada.sealed.manifest.id,
      digest: evidenceDigest(good),
      media_type: 'image/png',
      size: good.length,
    };
    const erased = { ...row, claim_id: ben.sealed.manifest.id };
    for (const node of life.guardians)
      await node.get(Database).write(async (tx) => {
        await insertRow(tx, 'evidence', { ...row, content: node === third ? good : bad });
        await insertRow(tx, 'evidence', { ...erased, content: node === first ? null : good });
      });
    expect(await scrub(first)).toMatchObject({ scrub: { checked: 3, found: 1 }, damaged: { evidence: 0 } });
    const stored = async ({ claim_id }: typeof row) =>
      (await findRow(first.get(Database), 'evidence', { claim_id }))?.content;
    expect([await stored(row), await stored(erased)]).toEqual([good, null]);
    for (const node of life.guardians) await node.get(Database).write((tx) => tx.execute('DELETE FROM evidence'));
  });

  it('starts by itself after a month, and resumes after a restart', async () => {
    expect(await first.get(ScrubWorker).step()).toBeNull();
    life.clock.shift += 31 * 86_400_000;
    const { startedAt } = (await healthOf(first)).scrub!;
    // The first step begins the run, and the second verifies both backups.
    for (let step = 0; step < 2; step++) await first.get(ScrubWorker).step();
    expect((await healthOf(first)).scrub?.startedAt).toBeGreaterThan(startedAt);
    await first.stop();
    await first.start();
    const check = jest.spyOn(first.get(DamageCheckService), 'check');
    while ((await first.get(ScrubWorker).step()) !== null);
    expect(check).not.toHaveBeenCalled();
    expect((await healthOf(first)).scrub).toMatchObject({ checked: 2, finishedAt: expect.any(Number) });
    check.mockRestore();
    await eventually(() => isActing(first));
  });
});

describe('anti-entropy', () => {
  /** Waits until the first guardian has pulled the whole logs of the others. */
  async function catchUp(): Promise<void> {
    for (const peer of [second, third]) {
      await peer.get(LogService).integrate();
      const [index, size] = [await indexOf(peer), await peer.get(LogService).size()];
      await eventually(async () => {
        first.get(ReadinessGuardService).requestPull(index);
        return (await first.get(PeerRepository).cursors(index)).pulled >= size;
      });
    }
  }
  const invitesOn = (node: FederationNode): Promise<number> =>
    countWhere(node.get(Database), 'statements', { type: 'invite' });

  it('counts a peer that refuses to compare as unknown, not as lacking', async () => {
    const shown = await intercepting(
      first,
      async (request, send) =>
        request.url.includes(`:${String(third.port)}/peer/v1/health/`)
          ? signedBy(third, request, {
              status: 404,
              body: { type: 'about:blank', title: 'Not Found', status: 404, code: 'NOT_FOUND' },
              elapsedMs: 0,
            })
          : send(),
      () => scrub(first),
    );
    expect(shown.replication).toMatchObject({
      unknown: [{ index: 3, cause: 'refused' }],
      byHolders: [{ holders: 2, backups: 2 }],
      underReplicated: 0,
    });
  });

  it('counts a peer as unreachable after an unsigned rejection', async () => {
    const body = { type: 'about:blank', title: 'Not Found', status: 404, code: 'NOT_FOUND' };
    const shown = await intercepting(
      first,
      async ({ url }, send) =>
        url.includes(`:${String(third.port)}/peer/v1/health/`) ? { status: 404, body, elapsedMs: 0 } : send(),
      () => scrub(first),
    );
    expect(shown.replication).toMatchObject({ unknown: [{ index: 3, cause: 'unreachable' }] });
  });

  it('gives up on a peer whose listing has no end', async () => {
    const ranges = Array.from({ length: 256 }, () => ({ count: 1, digest: 'A'.repeat(22) }));
    const shown = await intercepting(
      first,
      async (request, send) => {
        const { url } = request;
        if (!url.includes(`:${String(third.port)}/`)) return send();
        if (url.endsWith('/versions'))
          return signedBy(third, request, { status: 200, body: { intact: [], retired: [], next: 'x' }, elapsedMs: 0 });
        const answer = await send();
        return url.endsWith('/summary')
          ? signedBy(third, request, { ...answer, body: { ...(answer.body as object), versions: ranges } })
          : answer;
      },
      () => scrub(first),
    );
    expect(shown.replication).toMatchObject({ unknown: [{ index: 3, cause: 'invalid' }], underReplicated: 0 });
  });

  it('fetches a rejected statement once, not daily, and again after a requested scrub', async () => {
    const statements = first.get(StatementService);
    const accept = statements.accept.bind(statements);
    const rejecting = jest.spyOn(statements, 'accept').mockImplementation(async (carried, origin) => {
      if (parseEnvelope(carried.text).body.type === 'invite')
        throw new ProtocolError('WRONG_SIGNER', 'rejected by the test');
      return accept(carried, origin);
    });
    await second.admin('POST', '/invites', {});
    await eventually(async () => (await invitesOn(third)) === 1);
    await catchUp();
    const fetchesInADay = async (): Promise<number> => {
      let fetches = 0;
      const count = ({ url, body }: { url: string; body?: { bytes: Uint8Array } }): number =>
        url.endsWith('/pull') && JSON.parse(Buffer.from(body!.bytes).toString()).limit === 1 ? fetches++ : 0;
      await intercepting(
        first,
        (request, send) => (count(request), send()),
        () => compareAfter(life, 24),
      );
      return fetches;
    };
    expect([await fetchesInADay(), await fetchesInADay()]).toEqual([2, 0]);
    rejecting.mockRestore();
    await scrub(first);
    expect(await invitesOn(first)).toBe(1);
  });

  it('fetches a statement again that the database has lost', async () => {
    await catchUp();
    await compareAfter(life, 24);
    await first.get(Database).write(async (tx) => {
      await tx.execute("UPDATE statements SET id = 'lost', type = 'lost', shared = 0 WHERE type = 'invite'");
      await tx.execute('DELETE FROM invites');
    });
    await compareAfter(life, 24);
    expect(await invitesOn(first)).toBe(1);
  });
});

describe('the proposed refresh', () => {
  it('repairs flipped bits in the shares of different backups on different nodes, after one action of each operator', async () => {
    const folder = newPath();
    await mkdir(folder);
    const schedule = { folder, everyHours: 24, keep: 5, passphrase: 'correct horse battery staple' };
    await second.admin('PUT', '/share-file/schedule', { schedule });
    // File names have a resolution of one second.
    life.clock.shift += 1000;
    await flipBit(first, ada, 'shares');
    await flipBit(second, ben, 'shares');
    const reading = first.get(HeldPartsService).get(ada.sealed.manifest.id, 'recovery', 1);
    await expect(reading).rejects.toMatchObject({ code: 'PARTS_NOT_HELD' });
    expect(await checkUps(ada)).toEqual(['missing', 'proven', 'proven']);
    const lacking = [1, 2].map((index) => ({ index, backups: 1 }));
    expect(await scrub(second, first, third)).toMatchObject({
      replication: { byHolders: [{ holders: 2, backups: 2 }], repairable: 2, lacking },
      repair: { stage: 'proposed' },
    });

    await Promise.all([first, second].map((node) => node.admin('POST', '/backup-health/repair')));
    await eventually(async () => (await healthOf(first)).repair.waitingFor.length === 1);
    expect((await healthOf(first)).repair).toMatchObject({ stage: 'agreed', waitingFor: [3] });
    expect(await newestReshareOn(first)).toBeUndefined();
    await third.admin('POST', '/backup-health/repair');
    await awaitEpoch(2);

    // One proposal, by the guardian that lacks nothing.
    expect((await first.admin('GET', '/reshares')).reshares).toMatchObject([{ proposedBy: 3, question: null }]);
    expect(await scrub(first, second)).toMatchObject({
      damaged: { backups: 0 },
      replication: allHold(2),
      repair: { stage: 'none' },
    });
    expect([...(await checkUps(ada)), ...(await checkUps(ben))]).toEqual(Array(6).fill('proven'));
    await eventually(async () => (await readdir(folder)).filter((name) => name.endsWith('.wkshare')).length === 2);
    await second.admin('PUT', '/share-file/schedule', { schedule: null });
  });

  it('restores backups enrolled after a share file, automatically and after a day of notice', async () => {
    await compareAfter(life, 7 * 24);
    const file = await backUp(third);
    const cy = await new Owner(life, 'Cy').enrol();
    await ben.enrol();
    await third.stop();
    third = new FederationNode((await restore(file, false)).folder, third.port, { clock: life.clock });
    life.guardians = [first, second, third];
    await third.start();
    await eventually(() => isActing(third));
    for (const node of [first, second])
      await eventually(async () => (await node.get(FederationService).current()).generationOf(2, 3) === 2);
    for (const node of life.guardians) await node.admin('POST', '/backup-health/automatic', { isAutomatic: true });
    const tell = jest.spyOn(first.get(OperatorMailService), 'notify');

    await compareAfter(life, 24);
    // The version of Ben's that the others know as replaced is not counted.
    const byHolders = [
      { holders: 3, backups: 1 },
      { holders: 2, backups: 2 },
    ];
    for (const node of life.guardians)
      expect((await healthOf(node)).replication).toMatchObject({ byHolders, lacking: [{ index: 3, backups: 2 }] });
    await compareAfter(life, 1);
    await compareAfter(life, 23);
    for (const node of life.guardians) await node.get(RepairWorker).step();
    expect(tell.mock.calls.map(([, reason]) => reason)).toEqual(['repair']);
    expect((await healthOf(first)).repair).toMatchObject({ stage: 'proposed', automaticAt: expect.any(Number) });

    life.clock.shift += 3_600_000;
    for (const node of life.guardians) await node.get(RepairWorker).step();
    await awaitEpoch(3);
    expect(await scrub(third)).toMatchObject({ replication: allHold(3), repair: { stage: 'none' } });
    expect(await checkUps(cy)).toEqual(['proven', 'proven', 'proven']);
  });
});

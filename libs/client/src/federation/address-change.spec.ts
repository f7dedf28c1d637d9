import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { digestOfFederation } from '@wardkeep/protocol/internal';
import {
  addressesOf,
  lie,
  announceUrls,
  drop,
  EPOCHS,
  guardianAt,
  inMemoryNodes,
  type Fault,
  type InMemoryNodes,
  type TestFederation,
} from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { memoryStore, openFederation, type ClientContext, type DeviceStore } from '../core/index.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { deviceOf, changeAddress, withAnnouncement } from './epoch-transition.fixture.js';
import { veto } from '../owner/veto.js';

const CLAIM = 'A'.repeat(43);
const newUrl = (index: number): string => `https://new-${String(index)}.example`;

describe.each(EPOCHS)('when guardians changed their URLs while a device was offline in %s', (_name, build) => {
  let federation: TestFederation;
  let nodes: InMemoryNodes;
  let enrolled: string;
  let store: DeviceStore;
  let backupId: string;
  let staying: number;
  let gone: readonly number[];
  beforeAll(async () => {
    await cryptoReady();
    federation = build({ guardians: 3 });
    nodes = inMemoryNodes(federation);
    ({ enrolled, backupId } = await enrolledOwner(federation, nodes));
    [staying, ...gone] = federation.guardians.map(({ index }) => index) as [number, ...number[]];
  });
  beforeEach(() => {
    // Restore the original URLs, but keep the nodes' data.
    for (const index of gone) {
      const { url } = guardianAt(federation, index);
      const script = nodes.transport.nodes.get(newUrl(index));
      nodes.transport.nodes.delete(newUrl(index));
      if (script !== undefined) nodes.transport.nodes.set(url, script);
    }
    store = memoryStore(enrolled);
  });
  const device = (...faults: readonly Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
  const knownUrls = async (): Promise<readonly (readonly string[])[]> => {
    const { urls } = await openFederation(device());
    return gone.map((index) => urls.get(index) ?? []);
  };
  const asked = (path: string): number => nodes.transport.requests.filter((request) => request.path === path).length;

  it('learns the new URLs from the unchanged guardian, completes the check-up, and stores them', async () => {
    for (const index of gone) changeAddress(nodes, index, newUrl(index));
    const { backups } = await checkUp(device());
    expect(backups).toMatchObject([{ healthy: 3, isRecoverable: true }]);
    expect(await knownUrls()).toEqual(gone.map((index) => [newUrl(index)]));
    const before = asked('/v1/federation');
    const addresses = addressesOf(federation).map((each) =>
      gone.includes(each.index) ? { ...each, urls: [newUrl(each.index)] } : each,
    );
    const federationDigest = digestOfFederation(federation.membership, addresses, []);
    const knowingThem = lie('/v1/owner/check-up', (body: object) => ({ ...body, federationDigest }));
    const { outcomes } = await checkUp(device(knowingThem));
    expect([outcomes.every(({ outcome }) => outcome === 'ok'), asked('/v1/federation')]).toEqual([true, before]);
  });

  it('reaches q guardians with a veto', async () => {
    for (const index of gone) changeAddress(nodes, index, newUrl(index));
    const outcomes = await veto(device(), { claimId: CLAIM, backupId });
    expect(outcomes.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(2);
    expect(await knownUrls()).toEqual(gone.map((index) => [newUrl(index)]));
  });

  it('finds a guardian whose old URL now serves an unrelated site', async () => {
    const [first] = gone as [number];
    const { url } = guardianAt(federation, first);
    changeAddress(nodes, first, newUrl(first));
    nodes.transport.nodes.set(url, { checkUp: () => 'It works!', federation: () => 'It works!' });
    const { backups } = await checkUp(device());
    expect(backups).toMatchObject([{ healthy: 3 }]);
    nodes.transport.nodes.delete(url);
  });

  it('ignores forged, outdated and malformed URL announcements', async () => {
    const [first] = gone as [number];
    const { announcement, signing } = guardianAt(federation, first);
    const { url } = guardianAt(federation, staying);
    const { epoch } = federation.config;
    const forged = announceUrls(guardianAt(federation, staying).signing, ['https://evil.example'], Date.now(), epoch);
    const older = announceUrls(signing, ['https://older.example'], announcement.body.issuedAt - 1000, epoch);
    const withSwappedSigner = forged.text.replace(forged.body.signer.key, announcement.body.signer.key);
    const honest = nodes.transport.nodes.get(url)!;
    nodes.transport.nodes.set(url, [withSwappedSigner, older.text, 'nonsense'].reduce(withAnnouncement, honest));
    const isDown = drop(({ url: asked }) => asked.startsWith(guardianAt(federation, first).url));
    const { backups } = await checkUp(device(isDown));
    expect(backups).toMatchObject([{ healthy: 2 }]);
    expect(nodes.transport.requests.some((request) => /evil|older/.test(request.url))).toBe(false);
    nodes.transport.nodes.set(url, honest);
  });

  it('asks a reachable guardian for announcements once, however many are unreachable', async () => {
    const down = drop(({ url }) => gone.some((index) => url.startsWith(guardianAt(federation, index).url)));
    const { url } = guardianAt(federation, staying);
    const times = (): number =>
      nodes.transport.requests.filter((request) => request.url === `${url}/v1/federation`).length;
    const before = times();
    await expect(checkUp(device(down))).resolves.toMatchObject({ backups: [{ healthy: 1, isRecoverable: false }] });
    expect(times() - before).toBe(1);
  });
});

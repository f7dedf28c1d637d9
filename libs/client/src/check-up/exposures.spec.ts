import { beforeAll, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildFederation, sampleStatements } from '@wardkeep/testing';
import { dropClaim } from '../claimant/drop-claim.js';
import { changeState, memoryStore, readState, type DeviceState } from '../core/index.js';
import { findNewExposures, hasUnconfirmedRelease, type Releases } from './exposures.js';

beforeAll(() => cryptoReady());

it.each(['recovery', null] as const)(
  "raises no warning for this device's own recovery (%s), even once it is dropped",
  async (kind) => {
    const { claim, manifest } = sampleStatements(buildFederation({ guardians: 3 }));
    const { federationId } = claim.body;
    const release = { claimId: claim.id, backupId: manifest.body.header.backupId };
    const reports = new Map([1, 2].map((index) => [index, { status: 'released' }]));
    const found = {
      ...{ federationId, size: { recoverThreshold: 2 } },
      ...(kind === null ? { claims: [], others: [release] } : { claims: [{ ...release, kind, reports }], others: [] }),
    } as unknown as Releases;
    const device = { store: memoryStore() };
    const count = async () => findNewExposures(await readState(device), found, 1).length;
    expect(await count()).toBe(1);
    const own: DeviceState['claims'][number] = {
      ...{ federationId, claimId: claim.id, claim: claim.text, keys: null, openedAt: 1 },
      ...{ parcels: [], attempts: [], takeOvers: [], documents: [], evidenceLists: [] },
    };
    await changeState(device, (state) => ({ ...state, claims: [own] }));
    expect(await count()).toBe(0);
    await dropClaim(device, claim.id);
    expect(await count()).toBe(0);
  },
);

it.each([
  [2, 2, true],
  [2, 1, true],
  [1, 1, false],
  [2, 0, false],
  [3, 1, false],
  [0, 3, false],
])('with %d of 3 reports of a release and %d silent guardians, calls it unconfirmed: %s', async (count, silent, is) => {
  const { claim, manifest } = sampleStatements(buildFederation({ guardians: 3 }));
  const reports = new Map([1, 2, 3].slice(0, count).map((index) => [index, { status: 'released' }]));
  const claims = [{ claimId: claim.id, backupId: manifest.body.header.backupId, kind: 'inheritance', reports }];
  const found = { federationId: claim.body.federationId, size: { recoverThreshold: 3 }, claims, others: [] };
  expect(hasUnconfirmedRelease(await readState({ store: memoryStore() }), found as never, silent)).toBe(is);
});

it('takes the release of a will to a recovery for a take-over, which opens nothing', () => {
  const { claim, manifest } = sampleStatements(buildFederation({ guardians: 3 }));
  const { backupId, paths } = manifest.body.header;
  const will = manifest.text.replace(/"paths":\{.*?"recovery":\{/, '"paths":{"inheritance":{');
  const reports = new Map([1, 2].map((index) => [index, { status: 'released' }]));
  const kindsFor = (text: string) =>
    findNewExposures(
      { claims: [], backups: [{ backupId, manifest: text }] } as unknown as DeviceState,
      {
        ...{ federationId: claim.body.federationId, size: { recoverThreshold: 2 }, others: [] },
        claims: ['recovery', 'inheritance'].map((kind) => ({ claimId: claim.id, backupId, kind, reports })),
      } as unknown as Releases,
      1,
    ).map(({ kind }) => kind);
  expect(paths.recovery).toBeDefined();
  expect([kindsFor(manifest.text), kindsFor(will)]).toEqual([['recovery', 'inheritance'], ['inheritance']]);
});

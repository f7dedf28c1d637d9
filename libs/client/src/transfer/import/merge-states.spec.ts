// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { encodeDeviceState, type DeviceState } from '../../core/index.js';
import { EMPTY_STATE } from '../../core/state/device-state.js';
import { policyNumberOf } from '../../owner/enrolment/staged-policies.js';
import { findOwnerKey } from '../../owner/owner-key.js';
import { after, federationId, JOINED, statement, STEPS, type Step } from './histories.fixture.js';
import { mergeStates } from './merge-states.js';

const steps = fc.array(fc.tuple(fc.constantFrom(...STEPS), fc.nat(3)), { maxLength: 16, size: 'max' });
const ENROLLED: readonly Step[] = [
  ['enrol', 0],
  ['commit', 0],
];

/** Checks a property for a key file, and for two devices that have each gone on from it. */
const forHistories = (check: (file: DeviceState, one: DeviceState, other: DeviceState) => Promise<void> | void) =>
  fc.assert(
    fc.asyncProperty(steps, steps, steps, async (first, left, right) => {
      const file = await after(JOINED, [...ENROLLED, ...first], 1000);
      await check(file, await after(file, left, 2000), await after(file, right, 3000));
    }),
    { seed: 20_270_108, numRuns: 40 },
  );

/** The stored form. A list that is missing equals an empty one. */
const plain = (state: DeviceState): unknown =>
  JSON.parse(encodeDeviceState(state), (_, value) => (Array.isArray(value) && value.length === 0 ? undefined : value));
const sorted = (list: readonly unknown[] = []): string[] => list.map((each) => JSON.stringify(each)).sort();

beforeAll(() => cryptoReady());

describe('when states with any history are merged', () => {
  it('gives an empty device the imported state, and changes nothing for its own state or an empty one', () =>
    forHistories((_, one) => {
      for (const merged of [mergeStates(EMPTY_STATE, one), mergeStates(one, one), mergeStates(one, EMPTY_STATE)])
        expect(plain(merged)).toEqual(plain(one));
    }));

  it('changes nothing the second time', () =>
    forHistories((_, one, other) => {
      const merged = mergeStates(one, other);
      expect(plain(mergeStates(merged, other))).toEqual(plain(merged));
    }));

  it('takes nothing back for an old file, and revives nothing that was erased, dropped, deleted or done', () =>
    forHistories((file, one) => {
      expect(plain(mergeStates(one, file))).toEqual(plain(one));
    }));

  it('keeps the later version and policy of every item, and every veto, in either direction', () =>
    forHistories((_, one, other) => {
      for (const merged of [mergeStates(one, other), mergeStates(other, one)]) {
        for (const side of [one, other]) {
          for (const item of side.backups) {
            const kept = merged.backups.find(({ backupId }) => backupId === item.backupId)!;
            expect(kept.backupVersion).toBeGreaterThanOrEqual(item.backupVersion);
            expect(policyNumberOf(kept)).toBeGreaterThanOrEqual(policyNumberOf(item));
          }
          expect(vetoesIn(merged)).toEqual(expect.arrayContaining(vetoesIn(side)));
        }
      }
    }));

  it('loses nothing of two devices with unrelated keys, and keeps the key of new backups', () =>
    fc.assert(
      fc.asyncProperty(steps, steps, async (left, right) => {
        const own = await after(JOINED, [...ENROLLED, ...left], 1000);
        const imported = await after(JOINED, [...ENROLLED, ...right], 2000);
        const merged = mergeStates(own, imported);
        const lists = [
          'owners',
          'backups',
          'enrolments',
          'claims',
          'joins',
          'mails',
          'pendingActs',
          'exposures',
        ] as const;
        const [all, ...sides] = [merged, own, imported].map((state) => JSON.parse(encodeDeviceState(state)));
        for (const list of lists) expect(sorted(all[list])).toEqual(sorted(sides.flatMap((side) => side[list] ?? [])));
        expect(findOwnerKey(merged, federationId)?.stored).toEqual(own.owners[0]);
        expect(plain(mergeStates(merged, imported))).toEqual(plain(merged));
      }),
      { seed: 20_270_108, numRuns: 40 },
    ));
});

const vetoesIn = ({ backups, pendingActs = [] }: DeviceState): string[] =>
  [...backups.flatMap((each) => each.recentStatements ?? []), ...pendingActs.map((act) => act.statement)].filter(
    (text) => text.includes('"type":"veto"'),
  );

describe("when a stranger's file speaks of this device's items", () => {
  let own: DeviceState;
  let stranger: DeviceState;
  beforeAll(async () => {
    own = await after(JOINED, [...ENROLLED, ['expose', 0], ['claim', 0]], 1000);
    stranger = await after(JOINED, ENROLLED, 2000);
  });

  it('takes no later version under another key', () => {
    const backups = own.backups.map((each) => ({ ...each, backupVersion: 9, ownerKey: stranger.owners[0]!.key }));
    expect(mergeStates(own, { ...stranger, backups }).backups).toEqual(own.backups);
  });

  it('takes no pending policy, whether he or she has signed it', () => {
    const pendingActs = [own, stranger].map(({ owners }) => {
      const signer = { role: 'owner', key: owners[0]!.key };
      return { statement: statement('policy', { backupId: own.backups[0]!.backupId, number: 7, signer }) };
    });
    expect(mergeStates(own, { ...stranger, pendingActs }).pendingActs).toEqual(own.pendingActs);
  });

  it('answers no alarm, and calls no recovery hers', () => {
    const exposures = own.exposures!.map((each) => ({ ...each, isAnswered: true as const }));
    const merged = mergeStates(own, { ...stranger, exposures, ownClaims: [exposures[0]!.claimId!] });
    expect([merged.exposures, merged.ownClaims]).toEqual([own.exposures, undefined]);
  });

  it("neither finishes nor drops the device's claim", () => {
    const claims = own.claims.map((each) => ({ ...each, keys: null }));
    const merged = mergeStates(own, { ...stranger, claims, dropped: [claims[0]!.claimId] });
    expect([merged.claims, merged.dropped]).toEqual([own.claims, undefined]);
  });

  it('sets aside the key that his claim would install later', async () => {
    const [{ seed, key }] = stranger.owners as [DeviceState['owners'][number]];
    const { claims } = await after(JOINED, [['claim', 0]], 3000);
    const planted = { ...JOINED, claims: claims.map((each) => ({ ...each, wills: { seed, stored: [] } })) };
    expect(mergeStates(own, planted).sideKeys).toEqual([key]);
  });
});

it("uses the imported key for new backups if the device's own holds nothing", async () => {
  const imported = await after(JOINED, ENROLLED, 1000);
  const own = await after(
    JOINED,
    [
      ['enrol', 0],
      ['dropEnrolment', 0],
    ],
    2000,
  );
  expect(findOwnerKey(mergeStates(own, imported), federationId)?.stored).toEqual(imported.owners[0]);
});

import { describe, expect, it } from '@jest/globals';
import { toMembershipRecord } from '@wardkeep/protocol/internal';
import {
  announceUrls,
  buildFederation,
  guardianAt,
  nextEpoch,
  signAsGuardian,
  type TestFederation,
} from '@wardkeep/testing';
import { encodeDeviceState, memoryStore, type FederationState } from '../../core/index.js';
import { EMPTY_STATE } from '../../core/state/device-state.js';
import { mergeFederations } from './merge-federations.js';
import { storeImported } from './store-imported.js';

const founding = buildFederation({ guardians: 3 });
const strangers = buildFederation({ guardians: 3, seed: 'strangers' });

const entryOf = ({ config, membership, guardians }: TestFederation): FederationState => ({
  federationId: config.federationId,
  membership: toMembershipRecord(membership),
  announcements: guardians.map(({ announcement }) => announcement.text),
  ...{ highestEpoch: config.epoch, joinedAt: 1, checkedAt: 2, token: null },
});
const votes = (by: TestFederation, indexes: number[], number: number, url: string) =>
  indexes.map(
    (index) => signAsGuardian(by, index, 'app-home', { configId: by.config.id, number, url, holder: 'Ida' }).text,
  );

const own = { ...entryOf(founding), home: votes(founding, [1, 2], 2, 'https://app.example') };
const merged = (changes: Partial<FederationState>, into: FederationState = own) =>
  mergeFederations([into], [{ ...entryOf(founding), ...changes }])[0];

describe('when an import has a federation that the device knows', () => {
  const later = guardianAt(founding, 1).announcement.body.issuedAt + 1;

  it.each<[string, Partial<FederationState>]>([
    ["one guardian's home", { home: votes(founding, [3], 3, 'https://false.example') }],
    ["other guardians' home", { home: votes(strangers, [1, 2], 3, 'https://false.example') }],
    ['former homes', { formerHomes: ['https://false.example'] }],
    ['an epoch and a time that nobody has signed', { highestEpoch: 9, checkedAt: 9e12 }],
    [
      "an address that is not its guardian's",
      { announcements: [announceUrls(guardianAt(strangers, 1).signing, ['https://false.example'], later).text] },
    ],
  ])('ignores %s', (_, changes) => {
    expect(merged(changes)).toEqual(own);
  });

  it('takes an earlier home for a former one', () => {
    const home = votes(founding, [1, 2], 1, 'https://old.example');
    expect(merged({ home })).toEqual({ ...own, formerHomes: ['https://old.example'] });
  });

  it('learns a signed home and a signed address', () => {
    const home = votes(founding, [2, 3], 3, 'https://new.example');
    const { text } = announceUrls(guardianAt(founding, 1).signing, ['https://one.example'], later);
    const entry = merged({ home, announcements: [text] });
    expect({ ...entry, home: entry?.home?.toSorted() }).toEqual({
      ...{ ...own, home: home.toSorted(), formerHomes: ['https://app.example'] },
      announcements: [text, ...own.announcements.slice(1)],
    });
  });

  const [one, other] = ['one', 'other'].map((seed) => entryOf(nextEpoch(founding, { seed }))) as [
    FederationState,
    FederationState,
  ];

  it('keeps the longer chain, whichever side has it', () => {
    for (const entry of [merged(one), merged(own, one)])
      expect(entry).toMatchObject({ membership: one.membership, highestEpoch: 2 });
  });

  it("keeps its own home through a reshare, but takes none from former guardians' votes in a file", () => {
    expect([merged(one)?.home, merged(own, one)?.home]).toEqual([own.home, undefined]);
  });

  it('records a fork, keeps a recorded one, and takes no other record for one', () => {
    const split = { membership: one.membership, split: other.membership };
    for (const entry of [merged(other, one), merged(split), merged({}, { ...one, ...split })])
      expect(entry).toMatchObject(split);
    expect(merged({ split: own.membership })).toEqual(own);
  });

  it('does not let the split of unknown guardians block a device that has others', async () => {
    const before = encodeDeviceState({ ...EMPTY_STATE, federations: [entryOf(strangers)] });
    const [store, federations] = [memoryStore(before), [{ ...one, split: other.membership }]];
    await expect(storeImported({ store }, { ...EMPTY_STATE, federations }, {})).rejects.toThrowCode('FEDERATION_SPLIT');
    expect(await store.load()).toBe(before);
  });
});

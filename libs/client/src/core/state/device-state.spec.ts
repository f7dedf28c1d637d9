import { describe, expect, it } from '@jest/globals';
import {
  argon2id,
  encodeBase64url,
  padPadme,
  sealAead,
  SecretBytes,
  signingKeyPairFromSeed,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import { KDF_FLOOR, publicKeyText, toMembershipRecord } from '@wardkeep/protocol/internal';
import { buildFederation, sampleStatements, seededRng } from '@wardkeep/testing';
import { EMPTY_STATE, encodeDeviceState, parseDeviceState, type DeviceState } from './device-state.js';
import { exportPlainState, exportState, importState } from '../../transfer/export-state.js';
import { changeState, memoryStore, readState, withEntry } from './store.js';

const federation = buildFederation({ guardians: 3 });
const samples = sampleStatements(federation);
const { federationId } = federation.config;
const secret = SecretBytes.random(seededRng('state'), 32);
const secretText = encodeBase64url(secret.reveal());

const full: DeviceState = {
  ...EMPTY_STATE,
  federations: [
    {
      federationId,
      membership: toMembershipRecord(federation.membership),
      announcements: federation.guardians.map(({ announcement }) => announcement.text),
      highestEpoch: 1,
      joinedAt: 1,
      checkedAt: 2,
      token: SecretBytes.random(seededRng('token'), 16),
    },
  ],
  owners: [{ federationId, key: publicKeyText(signingKeyPairFromSeed(secret.reveal())), seed: secret, createdAt: 3 }],
};
const full2 = { ...full, federations: full.federations.map((entry) => ({ ...entry, highestEpoch: 2 })) };

describe('when a device state is stored', () => {
  it('round-trips through encoding and parsing', async () => {
    const text = encodeDeviceState(full);
    expect(encodeDeviceState(await parseDeviceState(text))).toBe(text);
    expect((await parseDeviceState(text)).owners[0]?.seed.equals(secret)).toBe(true);
  });

  it.each([
    {},
    { contents: { identity: 'AAAAAAAAAAA' } },
    { bundlePlanKey: secret, stagedPolicies: [{ number: 2, issuedAt: 5 }] },
  ])(
    'writes version 8 for a backup with %j, reads it back, and keeps a release to heirs of version 3',
    async (members) => {
      const { ownerKey } = samples.manifest.body.header;
      const texts = { manifest: samples.manifest.text, epochPart: samples.manifest.text, policy: samples.policy.text };
      const backup = {
        federationId,
        backupId: samples.policy.body.backupId,
        backupVersion: 1,
        ownerKey,
        label: '',
        ...texts,
        receipts: [],
        committedAt: 4,
        ...members,
      };
      const text = encodeDeviceState({ ...full, backups: [backup] });
      expect(JSON.parse(text).version).toBe(8);
      expect((await parseDeviceState(text)).backups).toEqual([backup]);

      const stored = JSON.parse(text);
      const third = { ...stored, version: 3, backups: [{ ...stored.backups[0], heirsSince: 9 }] };
      expect(await parseDeviceState(JSON.stringify(third))).toMatchObject({
        backups: [backup],
        exposures: [{ federationId, backupId: backup.backupId, claimId: null, kind: 'inheritance', learnedAt: 9 }],
      });
    },
  );

  it('turns the unconfirmed vetoes and withdrawals of version 4 into pending acts', async () => {
    const [done, pending, withdrawal] = [samples.commit.text, samples.veto.text, samples.withdraw.text];
    const { backupId } = samples.policy.body;
    const texts = { manifest: samples.manifest.text, epochPart: samples.manifest.text, policy: samples.policy.text };
    const { ownerKey } = samples.manifest.body.header;
    const backup = {
      federationId,
      backupId,
      backupVersion: 1,
      ownerKey,
      label: '',
      ...texts,
      receipts: [],
      committedAt: 4,
    };
    const lists = { parcels: [], attempts: [], takeOvers: [], documents: [], evidenceLists: [] };
    const claim = {
      federationId,
      claimId: samples.claim.id,
      claim: samples.claim.text,
      keys: null,
      openedAt: 5,
      ...lists,
    };
    const fourth = {
      ...EMPTY_STATE,
      version: 4,
      backups: [{ ...backup, recentStatements: [done, pending] }],
      claims: [{ ...claim, withdrawal }],
      pendingVetoes: [pending],
    };
    expect(await parseDeviceState(JSON.stringify(fourth))).toEqual({
      ...EMPTY_STATE,
      backups: [{ ...backup, recentStatements: [done] }],
      claims: [claim],
      pendingActs: [{ statement: pending }, { statement: withdrawal }],
    });
  });

  it('hides secrets from JSON.stringify, but includes them in the encoded state', () => {
    expect(JSON.stringify(full)).not.toContain(secretText);
    expect(encodeDeviceState(full)).toContain(secretText);
  });

  it.each([
    ['no json', '{"version":1', 'STATE_MALFORMED'],
    ['a missing list', JSON.stringify({ ...EMPTY_STATE, version: 3, claims: undefined }), 'STATE_MALFORMED'],
    [
      'a missing list in version 2',
      JSON.stringify({ ...EMPTY_STATE, version: 2, claims: undefined }),
      'STATE_MALFORMED',
    ],
    ['no version', JSON.stringify(EMPTY_STATE), 'STATE_MALFORMED'],
    ['version 0', JSON.stringify({ ...EMPTY_STATE, version: 0 }), 'STATE_MALFORMED'],
    ['an unknown member', JSON.stringify({ ...EMPTY_STATE, version: 3, more: 1 }), 'STATE_MALFORMED'],
    ['an unknown member in version 2', JSON.stringify({ ...EMPTY_STATE, version: 2, more: 1 }), 'STATE_MALFORMED'],
    ['a later version', JSON.stringify({ version: 9 }), 'STATE_UNSUPPORTED'],
  ])('throws for %s', async (_name, text, code) => {
    await expect(parseDeviceState(text)).rejects.toThrowCode(code, 'InputError');
  });

  it('reports the path of a malformed key', async () => {
    const text = encodeDeviceState(full).replace(secretText, `${secretText.slice(0, -2)}!!`);
    await expect(parseDeviceState(text)).rejects.toThrow('device state is malformed at "owners.0.seed"');
  });
});

describe('when a state is changed', () => {
  it('serialises concurrent changes, so that none is lost', async () => {
    const store = memoryStore();
    const entry = (createdAt: number) => ({ ...full.owners[0], createdAt }) as DeviceState['owners'][number];
    await Promise.all(
      [1, 2, 3].map((at) => changeState({ store }, (state) => ({ ...state, owners: [...state.owners, entry(at)] }))),
    );
    expect((await readState({ store })).owners.map(({ createdAt }) => createdAt)).toEqual([1, 2, 3]);
  });

  it('applies the next change after one that threw', async () => {
    const store = memoryStore();
    const failing = changeState({ store }, () => {
      throw new Error('no');
    });
    const next = changeState({ store }, () => full);
    await expect(failing).rejects.toThrow('no');
    expect(await next).toBe(full);
  });

  it('leaves a state of a later version as it is, even for an import that replaces', async () => {
    const later = JSON.stringify({ version: 9 });
    const store = memoryStore(later);
    const exported = await exportPlainState({ store: memoryStore(encodeDeviceState(full)) });
    await expect(importState({ store }, exported, { replace: true })).rejects.toThrowCode('STATE_UNSUPPORTED');
    expect(await store.load()).toBe(later);
  });

  it('replaces a matching entry in place, and otherwise adds it', () => {
    const list = [{ id: 1 }, { id: 2, old: true }, { id: 3 }];
    expect(withEntry(list, { id: 2 }, ({ id }) => id === 2)).toEqual([{ id: 1 }, { id: 2 }, { id: 3 }]);
    expect(withEntry(list, { id: 4 }, ({ id }) => id === 4)).toHaveLength(4);
  });
});

describe('when a state is exported', () => {
  const context = { store: memoryStore(encodeDeviceState(full)), rng: systemRng };
  const passphrase = 'a rather long passphrase';

  it('is imported on another device with the passphrase', async () => {
    const text = await exportState(context, passphrase);
    expect(text).toMatch(/^wardkeep-state:1:[\w-]{22}:[\w-]+$/);
    const store = memoryStore();
    await importState({ store }, `\n${text} `, { passphrase });
    expect(await store.load()).toBe(encodeDeviceState(full));
    await expect(importState({ store: memoryStore() }, text, { passphrase: 'another one' })).rejects.toThrowCode(
      'PASSPHRASE_WRONG',
    );
    await expect(importState({ store: memoryStore() }, text)).rejects.toThrowCode('PASSPHRASE_MISSING');
    const altered = `${text.slice(0, -4)}AAAA`;
    await expect(importState({ store: memoryStore() }, altered, { passphrase })).rejects.toThrowCode(
      'PASSPHRASE_WRONG',
    );
  });

  const wrap = (text: string, width: number, between: string): string =>
    text.match(new RegExp(`.{1,${String(width)}}`, 'g'))!.join(between);

  it.each<[string, (text: string) => string]>([
    ['wrapped', (text) => wrap(text, 72, '\r\n')],
    ['encoded as quoted-printable', (text) => wrap(text, 75, '=\r\n')],
    ['broken by a chat program', (text) => wrap(text, 9, '\u200b \n\n')],
    ['quoted in a reply', (text) => `On Monday, Anna wrote:\n> Keys: ${wrap(text, 70, '\n> ')}\n> Anna\n-- \nTel: 1`],
  ])('is imported from a message in which it is %s', async (_, mailed) => {
    const store = memoryStore();
    await importState({ store }, mailed(await exportState(context, passphrase)), { passphrase });
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('does not blame the passphrase if the end is missing', async () => {
    const cut = (await exportState(context, passphrase)).slice(0, -8);
    await expect(importState({ store: memoryStore() }, cut, { passphrase })).rejects.toThrowCode('STATE_MALFORMED');
  });

  it('opens as typed if its passphrase was pasted with invisible characters', async () => {
    const store = memoryStore();
    await importState({ store }, await exportState(context, `\u200b${passphrase} `), { passphrase });
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('opens an export whose key covers those characters', async () => {
    const [pasted, salt] = [`\u200b${passphrase} `, systemRng.bytes(16)];
    const key = await argon2id(utf8(pasted), salt, { ...KDF_FLOOR, outputBytes: 32 });
    const sealed = sealAead(key, padPadme(utf8(encodeDeviceState(full))), utf8('wardkeep/1/device-state'), systemRng);
    const store = memoryStore();
    const text = `wardkeep-state:1:${encodeBase64url(salt)}:${encodeBase64url(sealed)}`;
    await importState({ store }, text, { passphrase: pasted });
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('is imported without a passphrase if it was exported as plain text', async () => {
    const store = memoryStore();
    await importState({ store }, await exportPlainState(context));
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('throws PASSPHRASE_MISSING for a short passphrase', async () => {
    await expect(exportState(context, 'seven77')).rejects.toThrowCode('PASSPHRASE_MISSING', 'InputError');
  });

  it.each(['wardkeep-state:1:AAAA', 'wardkeep-state-plain:1:A', 'wardkeep-state:1:AA:AA:AA', 'hello', ''])(
    'throws STATE_MALFORMED for "%s"',
    async (text) => {
      await expect(importState({ store: memoryStore() }, text, { passphrase })).rejects.toThrowCode('STATE_MALFORMED');
    },
  );

  it('gives the keys to a device that has only joined, which keeps its invite and its later epoch', async () => {
    const federations = full2.federations.map((entry) => ({ ...entry, token: SecretBytes.random(systemRng, 16) }));
    const store = memoryStore(encodeDeviceState({ ...EMPTY_STATE, federations }));
    await importState({ store }, await exportPlainState(context));
    expect(await store.load()).toBe(encodeDeviceState({ ...full, federations }));
  });

  it("takes the export's invite if the device has none, but no epoch that guardians have not signed", async () => {
    const federations = full.federations.map((entry) => ({ ...entry, token: null }));
    const store = memoryStore(encodeDeviceState({ ...EMPTY_STATE, federations }));
    await importState({ store }, await exportPlainState({ store: memoryStore(encodeDeviceState(full2)) }));
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it.each([
    'Legal Winner Thank Year Wave Sausage ',
    '1. legal 2. winner 3. thank 4. year 5. wave 6. sausage',
    '1 LEGAL\n2 WINNER\n3 THANK\n4 YEAR\n5 WAVE\n6 SAUSAGE',
    'legal-winner-thank-year-wave-sausage',
    'legal, winner,  thank, year, wave, sausage.',
    'lega winn than year wave saus',
  ])('opens with generated words that are typed as %j', async (typed) => {
    const store = memoryStore();
    const text = await exportState(context, 'legal winner thank year wave sausage');
    await importState({ store }, text, { passphrase: typed });
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('opens with a chosen passphrase that only looks like such words', async () => {
    const [store, chosen] = [memoryStore(), 'Legal Winner, Thank Year Wave Sausage!'];
    await importState({ store }, await exportState(context, chosen), { passphrase: chosen });
    expect(await store.load()).toBe(encodeDeviceState(full));
  });

  it('never forgets the highest epoch, even if it is asked to replace the state', async () => {
    const store = memoryStore(encodeDeviceState(full2));
    const text = await exportPlainState(context);
    const { federations } = await importState({ store }, text, { replace: true });
    expect(federations.map(({ highestEpoch }) => highestEpoch)).toEqual([2]);
  });
});

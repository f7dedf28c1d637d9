import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto';
import { buildFederation, holdingNodes } from '@wardkeep/testing';
import { zipSync } from 'fflate';
import { changeState, memoryStore, readState, type DeviceStore } from '../internal/index.js';
import { enrol, type EnrolRequest } from './enrol.js';
import { join } from '../join.js';
import { deviceOf, inviteTo } from '../epoch-transition.fixture.js';
import { rotate } from './rotate.js';
import { base64, lockedShare, messageOf, shareOf } from './vault-share/vault-share.fixture.js';
import { inspectVaultShares, nameVaultShares, type SecretToEnrol } from './inspect-vault-shares.js';

const federation = buildFederation({ guardians: 3 });
const { transport } = holdingNodes(federation);
let joined: string;
let store: DeviceStore;
const device = () => deviceOf(store, transport);
const keep = (secret: SecretToEnrol, more: Partial<EnrolRequest> = {}) =>
  enrol(device(), {
    identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
    memorable: 'third oven',
    secrets: [secret],
    ...more,
  });
const look = async (...secrets: readonly SecretToEnrol[]) => inspectVaultShares(device(), { secrets });
const named = (label: string, text: string): SecretToEnrol => {
  return { label, kind: 'file', bytes: SecretBytes.from(utf8(text)) };
};
const zipOf = (...shares: readonly SecretToEnrol[]): SecretToEnrol => {
  const zip = zipSync(Object.fromEntries(shares.map(({ bytes }, at) => [`${String(at)}.vult`, bytes.reveal()])));
  return { label: 'shares', kind: 'file', fileName: 'export.zip', bytes: SecretBytes.from(zip) };
};

beforeAll(async () => {
  store = memoryStore();
  await join(device(), inviteTo(federation));
  await keep(shareOf());
  joined = (await store.load())!;
}, 60_000);
beforeEach(() => {
  store = memoryStore(joined);
});

describe('when a vault share was enrolled', () => {
  it('is remembered under the name that Vultisig gives it, and called what its owner calls it', async () => {
    const [backup] = (await readState({ store })).backups;
    expect(backup).toMatchObject({ label: 'backup.vult' });
    expect(backup?.vaultShares).toMatchObject([{ device: 'Phone-1A2', fileName: 'Savings-7669-part1of2.vult' }]);
  });

  it.each([
    ['the same share', shareOf(), { doubt: null, isOtherRound: false }],
    ['a share of another vault', shareOf({ vault: 'Holidays' }), { doubt: null, isOtherRound: false }],
    ['that device after a reshare', shareOf({ round: 2 }), { doubt: null, isOtherRound: true }],
    [
      'another device',
      shareOf({ device: 'Laptop-3B4' }),
      { doubt: 'VAULT_SHARES_TOGETHER', otherDevice: 'Phone-1A2', isOtherRound: false },
    ],
    [
      'a file of that vault whose password hides the device',
      lockedShare('Savings-7669-part1of2 (1).vult', 'b'),
      { doubt: 'VAULT_SHARES_TOGETHER', vault: null },
    ],
    ['a file of another vault with a password', lockedShare('Holidays-1234-part1of2.vult', 'b'), { doubt: null }],
  ])('says of %s whether it may go there too', async (_, secret, expected) => {
    expect(await look(secret)).toMatchObject([expected]);
  });

  it('throws VAULT_SHARES_TOGETHER for another device, before anybody is asked, unless the owner insists', async () => {
    const other = shareOf({ device: 'Laptop-3B4' });
    const before = transport.requests.length;
    await expect(keep(other)).rejects.toThrowCode('VAULT_SHARES_TOGETHER', 'InputError');
    expect(transport.requests).toHaveLength(before);
    await keep(other, { despite: ['VAULT_SHARES_TOGETHER'] });
    expect((await readState({ store })).backups).toHaveLength(2);
  });

  it('throws it for two devices in one backup as well', async () => {
    const secrets = [shareOf({ vault: 'Holidays' }), shareOf({ vault: 'Holidays', device: 'Laptop-3B4' })];
    await expect(keep(shareOf(), { secrets })).rejects.toThrowCode('VAULT_SHARES_TOGETHER', 'InputError');
  });

  it.each([
    ['the apps', 'Rainy-abab-part1of2.vult', 'Rainy-abab-part2of2.vult'],
    ['the SDK', 'Rainy-sdk-1355-share1of2.vult', 'Rainy-Server-48213-share2of2.vult'],
    ['their owner', 'phone.vult', 'laptop.vult'],
  ])('throws it for labelled, encrypted shares that were named by %s', async (_, first, second) => {
    const phone = { ...lockedShare('phone', 'a'), fileName: first };
    const laptop = { ...lockedShare('laptop', 'b'), fileName: second };
    await expect(keep(phone, { secrets: [phone, laptop] })).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
    await keep(phone, { despite: ['VAULT_SHARES_TOGETHER'] });
    const { backups } = await readState({ store });
    await changeState({ store }, (state) => ({ ...state, backups: backups.filter(({ label }) => label === 'phone') }));
    expect(await look(phone)).toMatchObject([{ doubt: null, fileName: first }]);
    await expect(keep(laptop)).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
  });

  it('throws it for shares in a zip, within it and across backups', async () => {
    const [phone, laptop] = [shareOf({ vault: 'Holidays' }), shareOf({ vault: 'Holidays', device: 'Laptop-3B4' })];
    await expect(keep(zipOf(phone, laptop))).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
    await keep(zipOf(phone));
    await expect(keep(laptop)).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
  });

  it('stores files and archives unchanged, under their label', async () => {
    const secrets = [{ ...named('My passwords', 'x'), fileName: 'passwords.kdbx' }, zipOf(shareOf())];
    const { federationId } = (await readState({ store })).backups[0]!;
    expect((await nameVaultShares(device(), secrets, { federationId, backupId: null })).secrets).toEqual([
      { label: 'My passwords', kind: 'file', bytes: secrets[0]?.bytes },
      { label: 'shares', kind: 'file', bytes: secrets[1]?.bytes },
    ]);
  });

  it('keeps the share of a later round beside it', async () => {
    await keep(shareOf({ round: 2 }));
    const { backups } = await readState({ store });
    expect(new Set(backups.map(({ vaultShares }) => vaultShares?.[0]?.round)).size).toBe(2);
  });

  it('throws VAULT_SHARE_REPLACED when a later round would take its place, unless the owner says so', async () => {
    const [{ backupId } = { backupId: undefined! }] = (await readState({ store })).backups;
    const next = (...despite: readonly 'VAULT_SHARE_REPLACED'[]) =>
      rotate(device(), {
        backupId,
        identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
        memorable: 'third oven',
        secrets: [shareOf({ round: 2 })],
        despite,
      });
    await expect(next()).rejects.toThrowCode('VAULT_SHARE_REPLACED', 'InputError');
    expect(await next('VAULT_SHARE_REPLACED')).toMatchObject({ backupVersion: 2 });
  });
});

describe('when a file is no whole vault share', () => {
  const vault = base64(messageOf([1, 'Savings'], [2, 'no key']));
  it.each([
    ['called so and something else', 'Savings.vult', 'hello'],
    ['a container without a vault', 'backup', base64(messageOf([1, 1], [2, 'not base64!']))],
    ['a vault without a device', 'backup', base64(messageOf([1, 1], [2, vault]))],
    ['a vault that is no message', 'backup', base64(messageOf([1, 1], [2, 'AAAA']))],
  ])('throws VAULT_SHARE_DAMAGED for %s', async (_, label, text) => {
    await expect(look(named(label, text))).rejects.toThrowCode('VAULT_SHARE_DAMAGED', 'InputError');
  });

  it('leaves all other secrets as they are', async () => {
    expect(await look(named('seed', 'legal winner'), named('letter', 'CAESClnothing'))).toEqual([]);
  });
});

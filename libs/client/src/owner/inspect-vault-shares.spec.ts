// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { zipSync } from 'fflate';
import { changeState, memoryStore, readState, type DeviceStore } from '../core/index.js';
import { enrol, type EnrolRequest } from './enrol.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { commitRenewal } from './changes/commit-renewal.js';
import { base64, lockedShare, messageOf, shareOf } from './vault-share/vault-share.fixture.js';
import { inspectVaultShares, nameVaultShares, type SecretToEnrol } from './inspect-vault-shares.js';

const federation = buildFederation({ guardians: 3 });
const { transport } = inMemoryNodes(federation);
let joined: string;
let store: DeviceStore;
const device = () => deviceOf(store, transport);
const enrolSecret = (secret: SecretToEnrol, more: Partial<EnrolRequest> = {}) =>
  enrol(device(), {
    identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
    memorable: 'third oven',
    secrets: [secret],
    ...more,
  });
const inspect = async (...secrets: readonly SecretToEnrol[]) => inspectVaultShares(device(), { secrets });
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
  await enrolSecret(shareOf());
  joined = (await store.load())!;
}, 60_000);
beforeEach(() => {
  store = memoryStore(joined);
});

describe('when a vault share was enrolled', () => {
  it("is stored with Vultisig's file name and the owner's label", async () => {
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
  ])('checks whether %s can be enrolled alongside it', async (_, secret, expected) => {
    expect(await inspect(secret)).toMatchObject([expected]);
  });

  it('throws VAULT_SHARES_TOGETHER for another device before any request, unless overridden', async () => {
    const other = shareOf({ device: 'Laptop-3B4' });
    const before = transport.requests.length;
    await expect(enrolSecret(other)).rejects.toThrowCode('VAULT_SHARES_TOGETHER', 'InputError');
    expect(transport.requests).toHaveLength(before);
    await enrolSecret(other, { despite: ['VAULT_SHARES_TOGETHER'] });
    expect((await readState({ store })).backups).toHaveLength(2);
  });

  it('throws VAULT_SHARES_TOGETHER for two devices in one backup', async () => {
    const secrets = [shareOf({ vault: 'Holidays' }), shareOf({ vault: 'Holidays', device: 'Laptop-3B4' })];
    await expect(enrolSecret(shareOf(), { secrets })).rejects.toThrowCode('VAULT_SHARES_TOGETHER', 'InputError');
  });

  it.each([
    ['the apps', 'Rainy-abab-part1of2.vult', 'Rainy-abab-part2of2.vult'],
    ['the SDK', 'Rainy-sdk-1355-share1of2.vult', 'Rainy-Server-48213-share2of2.vult'],
    ['their owner', 'phone.vult', 'laptop.vult'],
  ])('throws VAULT_SHARES_TOGETHER for labelled, encrypted shares named by %s', async (_, first, second) => {
    const phone = { ...lockedShare('phone', 'a'), fileName: first };
    const laptop = { ...lockedShare('laptop', 'b'), fileName: second };
    await expect(enrolSecret(phone, { secrets: [phone, laptop] })).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
    await enrolSecret(phone, { despite: ['VAULT_SHARES_TOGETHER'] });
    const { backups } = await readState({ store });
    await changeState({ store }, (state) => ({ ...state, backups: backups.filter(({ label }) => label === 'phone') }));
    expect(await inspect(phone)).toMatchObject([{ doubt: null, fileName: first }]);
    await expect(enrolSecret(laptop)).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
  });

  it('throws VAULT_SHARES_TOGETHER for shares in a zip, within it and across backups', async () => {
    const [phone, laptop] = [shareOf({ vault: 'Holidays' }), shareOf({ vault: 'Holidays', device: 'Laptop-3B4' })];
    await expect(enrolSecret(zipOf(phone, laptop))).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
    await enrolSecret(zipOf(phone));
    await expect(enrolSecret(laptop)).rejects.toThrowCode('VAULT_SHARES_TOGETHER');
  });

  it('stores files and archives unchanged, under their label', async () => {
    const secrets = [{ ...named('My passwords', 'x'), fileName: 'passwords.kdbx' }, zipOf(shareOf())];
    const { federationId } = (await readState({ store })).backups[0]!;
    expect((await nameVaultShares(device(), secrets, { federationId, backupId: null })).secrets).toEqual([
      { label: 'My passwords', kind: 'file', bytes: secrets[0]?.bytes },
      { label: 'shares', kind: 'file', bytes: secrets[1]?.bytes },
    ]);
  });

  it('enrols the share of a later round as a second backup', async () => {
    await enrolSecret(shareOf({ round: 2 }));
    const { backups } = await readState({ store });
    expect(new Set(backups.map(({ vaultShares }) => vaultShares?.[0]?.round)).size).toBe(2);
  });

  it('throws VAULT_SHARE_REPLACED if a later round would replace it, unless overridden', async () => {
    const [{ backupId } = { backupId: undefined! }] = (await readState({ store })).backups;
    const next = (...despite: readonly 'VAULT_SHARE_REPLACED'[]) =>
      commitRenewal(device(), {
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

describe('when a file is not a valid vault share', () => {
  const vault = base64(messageOf([1, 'Savings'], [2, 'no key']));
  it.each([
    ['a .vult file with other content', 'Savings.vult', 'hello'],
    ['a container without a vault', 'backup', base64(messageOf([1, 1], [2, 'not base64!']))],
    ['a vault without a device', 'backup', base64(messageOf([1, 1], [2, vault]))],
    ['a vault that is not valid protobuf', 'backup', base64(messageOf([1, 1], [2, 'AAAA']))],
  ])('throws VAULT_SHARE_DAMAGED for %s', async (_, label, text) => {
    await expect(inspect(named(label, text))).rejects.toThrowCode('VAULT_SHARE_DAMAGED', 'InputError');
  });

  it('ignores secrets that are not vault shares', async () => {
    expect(await inspect(named('seed', 'legal winner'), named('letter', 'CAESClnothing'))).toEqual([]);
  });
});

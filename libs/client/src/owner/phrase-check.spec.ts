// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import {
  cryptoReady,
  decodeBase64url,
  encodeBase64url,
  generateSigningKeyPair,
  SecretBytes,
  systemRng,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import {
  backupIdOf,
  lookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  planKeyOf,
  sealBackup,
  type BackupId,
  type SigningKeyText,
} from '@wardkeep/protocol/internal';
import { buildFederation, EPOCHS, inMemoryNodes, type InMemoryNodes } from '@wardkeep/testing';
import { openedClaim } from '../claimant/opened-claim.fixture.js';
import { recover } from '../claimant/recover.js';
import { IDENTITY, MEMORABLE } from '../claimant/recovery/releasing-nodes.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { memoryStore, type ClientContext } from '../core/index.js';
import { join } from '../federation/join.js';
import { enrol } from './enrol.js';
import { buildCheckedSalt } from './phrase-check.js';
import { testSecretPhrase } from './test-secret-phrase.js';
import { commitRenewal } from './changes/commit-renewal.js';

const PHRASE = 'under the old oak';
const will = (phrase: string) => ({
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: null,
  secrets: [{ label: 'will', kind: 'will', bytes: SecretBytes.from(utf8('all to my sister')) }],
  inheritance: { phrase },
});

describe('when an owner tests a secret phrase', () => {
  let nodes: InMemoryNodes;
  let enrolled: string;
  let backupId: BackupId;
  const copyOfDevice = (): ClientContext => deviceOf(memoryStore(enrolled), nodes.transport);

  beforeAll(async () => {
    await cryptoReady();
    const federation = buildFederation({ guardians: 3 });
    nodes = inMemoryNodes(federation);
    const store = memoryStore();
    await join(deviceOf(store, nodes.transport), inviteTo(federation));
    ({ backupId } = await enrol(deviceOf(store, nodes.transport), will(PHRASE)));
    enrolled = (await store.load())!;
  });

  it('matches the frozen vector', async () => {
    const rng: Rng = { bytes: (length) => new Uint8Array(length).fill(1) };
    const salt = await buildCheckedSalt(SecretBytes.from(new Uint8Array(32).fill(2)), normalizeMemorable(PHRASE), rng);
    expect(encodeBase64url(salt)).toBe('AQEBAQEBAQHmuViBhhMewA');
  });

  it('accepts the phrase however it is typed, on any device with the owner key', async () => {
    expect(await testSecretPhrase(copyOfDevice(), { backupId, phrase: ' Under the  old oak.' })).toBe('match');
    expect(enrolled).not.toContain(PHRASE);
  });

  it('enrols a numbered phrase as its bare words, and accepts both forms', async () => {
    const device = copyOfDevice();
    const bare = 'acquire edit melt solve basket first option tragic';
    const numbered = bare
      .split(' ')
      .map((word, at) => `${at + 1}. ${word}\n`)
      .join('');
    const added = await enrol(device, will(numbered));
    for (const phrase of [bare, numbered])
      expect(await testSecretPhrase(device, { backupId: added.backupId, phrase })).toBe('match');
  });

  it('accepts a phrase without its Amharic full stop', async () => {
    const device = copyOfDevice();
    const added = await enrol(device, will('ሰማዩ ሰፊ ነው።'));
    expect(await testSecretPhrase(device, { backupId: added.backupId, phrase: 'ሰማዩ ሰፊ ነው' })).toBe('match');
  });

  it('follows a renewal with a new phrase', async () => {
    const device = copyOfDevice();
    await commitRenewal(device, { ...will('under the old elm'), backupId });
    expect(await testSecretPhrase(device, { backupId, phrase: PHRASE })).toBe('mismatch');
    expect(await testSecretPhrase(device, { backupId, phrase: 'under the old elm' })).toBe('match');
  });
});

describe('when a backup has been recovered after a reshare, but not renewed', () => {
  it.each([
    ['tests the phrase with the plan key of the bundle', true, 'match'],
    ['cannot test the phrase of an earlier release', false, 'unknown'],
  ])('%s', async (_, hasCheck, expected) => {
    await cryptoReady();
    const federation = EPOCHS.at(-1)![1]({ guardians: 5 });
    const { membership, now } = federation;
    const ownerKey = generateSigningKeyPair(systemRng);
    const origin = newOrigin(encodeBase64url(ownerKey.publicKey) as SigningKeyText, systemRng);
    const backupId = backupIdOf(origin);
    const memorable = normalizeMemorable(PHRASE);
    const salt = hasCheck
      ? await buildCheckedSalt(planKeyOf(ownerKey, backupId, 'wardkeep-2'), memorable, systemRng)
      : systemRng.bytes(16);
    const backup = await sealBackup(
      {
        ...{ membership, ownerKey, origin, backupVersion: 1, secrets: will(PHRASE).secrets, issuedAt: now },
        lookupId: lookupId(normalizeIdentity(IDENTITY, now).canonical, decodeBase64url(membership.federationId)),
        paths: {
          recovery: { unlock: 'memorable', memorable: normalizeMemorable(MEMORABLE) },
          inheritance: { unlock: 'phrase', memorable, salt },
        },
        policy: { number: 1, paths: {} },
      },
      systemRng,
    );
    const { nodes, store } = await openedClaim({ federation, backup });
    const device = deviceOf(store, nodes.transport);
    await recover(device, { memorable: MEMORABLE, afterwards: 'install' });
    expect(await testSecretPhrase(device, { backupId, phrase: PHRASE })).toBe(expected);
  });
});

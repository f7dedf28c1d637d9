import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, encodeBase64url, SecretBytes, utf8, type Rng } from '@wardkeep/crypto';
import { normalizeMemorable, type BackupId } from '@wardkeep/protocol';
import { buildFederation, holdingNodes, type HoldingNodes } from '@wardkeep/testing';
import { deviceOf, inviteTo } from '../epoch-transition.fixture.js';
import { memoryStore, type ClientContext } from '../internal/index.js';
import { join } from '../join.js';
import { enrol } from './enrol.js';
import { buildCheckedSalt, testSecretPhrase } from './phrase-check.js';
import { rotate } from './rotate.js';

const PHRASE = 'under the old oak';
const will = (phrase: string) => ({
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: null,
  secrets: [{ label: 'will', kind: 'will', bytes: SecretBytes.from(utf8('all to my sister')) }],
  inheritance: { phrase },
});

describe('when an owner tests a secret phrase', () => {
  let nodes: HoldingNodes;
  let enrolled: string;
  let backupId: BackupId;
  const copyOfDevice = (): ClientContext => deviceOf(memoryStore(enrolled), nodes.transport);

  beforeAll(async () => {
    await cryptoReady();
    const federation = buildFederation({ guardians: 3 });
    nodes = holdingNodes(federation);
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

  it('follows a renewal with a new phrase', async () => {
    const device = copyOfDevice();
    await rotate(device, { ...will('under the old elm'), backupId });
    expect(await testSecretPhrase(device, { backupId, phrase: PHRASE })).toBe('mismatch');
    expect(await testSecretPhrase(device, { backupId, phrase: 'under the old elm' })).toBe('match');
  });
});

import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  parseEnvelopeOf,
  type BackupId,
  type Plan,
} from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes, type InMemoryNodes, type TestFederation } from '@wardkeep/testing';
import { memoryStore, readState, type ClientContext, type DeviceStore, type StoredBackup } from '../core/index.js';
import { enrol } from './enrol.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { nameExecutors } from './name-executors.js';
import { changePolicy } from './change-policy.js';
import { readPolicy } from './read-policy.js';
import { commitRenewal } from './changes/commit-renewal.js';

const IDENTITY = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
const NOTARY = { surname: 'Zbinden', givenNames: 'Urs', dateOfBirth: '1970-01-02' };
const SISTER = { surname: 'Müller', givenNames: 'Eva', dateOfBirth: '1982-06-07' };
const secrets = () => [{ label: 'will', kind: 'will', bytes: SecretBytes.from(utf8('all to my sister')) }];

describe('when an owner sets an inheritance policy', () => {
  let federation: TestFederation;
  let nodes: InMemoryNodes;
  let enrolled: string;
  let store: DeviceStore;
  let backupId: BackupId;
  let plan: Plan;
  const device = (): ClientContext => deviceOf(store, nodes.transport);

  beforeAll(async () => {
    await cryptoReady();
    federation = buildFederation({ guardians: 5 });
    nodes = inMemoryNodes(federation);
    store = memoryStore();
    await join(device(), inviteTo(federation));
    const { named, told } = await nameExecutors(device(), [{ identity: NOTARY, contact: '+41 44' }]);
    plan = { ...EMPTY_PLAN, executors: told, facts: 'born in Uster' };
    const inheritance = { phrase: 'under the old oak', policy: { ...DEFAULT_INHERITANCE, executors: named } };
    const will = { identity: IDENTITY, memorable: null, secrets: secrets(), inheritance, plan };
    ({ backupId } = await enrol(device(), will));
    enrolled = (await store.load())!;
  });
  beforeEach(() => {
    store = memoryStore(enrolled);
  });

  it('is read back on the device, in full', async () => {
    const { paths, plan: read, number } = await readPolicy(device(), backupId);
    expect(read).toEqual(plan);
    expect(paths).toEqual({
      inheritance: { ...DEFAULT_INHERITANCE, executors: [{ digest: plan.executors[0]!.digest }] },
    });
    expect(number).toBe(1);
  });

  it('is signed with the next policy number, and a retained executor keeps the same digest', async () => {
    const { named, told } = await nameExecutors(device(), [{ identity: SISTER }, { identity: NOTARY }], {
      before: plan,
    });
    expect(named[1]!.digest).toBe(plan.executors[0]!.digest);
    expect(named[0]!.digest).not.toBe(named[1]!.digest);
    const paths = { inheritance: { ...DEFAULT_INHERITANCE, executors: named, together: 2 } };
    const outcomes = await changePolicy(device(), { backupId, paths, plan: { ...plan, executors: told } });
    expect(outcomes.map(({ outcome }) => outcome)).toEqual([...nodes.guardians.keys()].map(() => 'ok'));
    const changed = await readPolicy(device(), backupId);
    expect(changed).toMatchObject({ number: 2, paths, plan: { executors: told, facts: 'born in Uster' } });
  });

  it('is sealed to the current guardians after a reshare', async () => {
    await nodes.move();
    const { paths } = await readPolicy(device(), backupId);
    await changePolicy(device(), { backupId, paths, plan: { ...plan, facts: 'born in Wil' } });
    const [{ policy }] = (await readState({ store })).backups as [StoredBackup];
    const { epoch, parcelDigests } = parseEnvelopeOf(policy, 'policy').body;
    expect([epoch, parcelDigests.map(({ index }) => index)]).toEqual([2, [...nodes.guardians.keys()]]);
    expect([...nodes.guardians.values()].every(({ carried }) => carried.includes(policy))).toBe(true);
  });

  it('requires the secret phrase for a renewal, unless the inheritance path is removed', async () => {
    const request = { backupId, identity: IDENTITY, memorable: 'third oven', secrets: secrets() };
    await expect(commitRenewal(device(), request)).rejects.toThrowCode('INPUT_INVALID', 'InputError');
    await commitRenewal(device(), { ...request, inheritance: null });
    const [backup] = (await readState({ store })).backups;
    const { paths } = parseEnvelopeOf(backup!.manifest, 'manifest').body.header;
    expect(Object.keys(paths)).toEqual(['recovery']);
    // The plan is kept.
    expect((await readPolicy(device(), backupId)).plan?.facts).toBe('born in Uster');
  });
});

// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { generateSigningKeyPair, SecretBytes, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { buildPolicy, DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, type Fault } from '@wardkeep/testing';
import { changeOwnerContact } from './change-owner-contact.js';
import { changeState, memoryStore, type ClientContext } from '../core/index.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { fetchPolicy } from './fetch-policy.js';
import { readPolicy } from './read-policy.js';
import { commitRenewal, type NewVersionRequest } from './changes/commit-renewal.js';

describe('when an owner changes a backup from one of several devices', () => {
  const federation = buildFederation({ guardians: 3 });
  const mail = 'anna@example.org';
  let backupId: BackupId;
  let newDevice: (...faults: Fault[]) => ClientContext;
  beforeEach(async () => {
    const nodes = inMemoryNodes(federation);
    const owner = await enrolledOwner(federation, nodes);
    ({ backupId } = owner);
    newDevice = (...faults) => deviceOf(memoryStore(owner.enrolled), nodes.transport, ...faults);
  });
  const changes = { policy: { delaySeconds: 900_000 }, plan: { ...EMPTY_PLAN, facts: 'born in Uster' } };
  const renewOn = (device: ClientContext, settings: Partial<NewVersionRequest> = changes) =>
    commitRenewal(device, {
      backupId,
      identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
      memorable: 'third oven',
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }],
      ...settings,
    });

  it('fetches the newest policy, and keeps its conditions, plan and heirs in a renewal', async () => {
    const inheritance = { phrase: 'under the old oak', policy: { ...DEFAULT_INHERITANCE, waitingSeconds: 9_000_000 } };
    await renewOn(newDevice(), { ...changes, inheritance });
    const stale = newDevice();
    const newest = { paths: { recovery: changes.policy, inheritance: inheritance.policy }, plan: changes.plan };
    expect(await fetchPolicy(stale, backupId)).toMatchObject(newest);
    // This device's version has no phrase for heirs, but the newest one has.
    await expect(renewOn(stale, {})).rejects.toThrowCode('INPUT_INVALID', 'InputError');
    await renewOn(stale, { inheritance });
    expect(await readPolicy(stale, backupId)).toMatchObject(newest);
  });

  it('falls back to the stored policy when no guardian responds', async () => {
    await renewOn(newDevice());
    const offline = newDevice(drop('/v1/owner/check-up'));
    expect(await fetchPolicy(offline, backupId)).toMatchObject(await readPolicy(offline, backupId));
  });

  it('keeps the conditions and the plan that another device has set since', async () => {
    await renewOn(newDevice());
    const stale = newDevice();
    await changeOwnerContact(stale, { backupId, mail });
    expect(await readPolicy(stale, backupId)).toMatchObject({
      paths: { recovery: { delaySeconds: 900_000 } },
      plan: { facts: 'born in Uster', owner: { mail } },
    });
  });

  it('ignores the policy of a renewal that was never committed', async () => {
    await expect(renewOn(newDevice(drop('/v1/enrolments/commit')))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    const device = newDevice();
    const before = await readPolicy(device, backupId);
    await changeOwnerContact(device, { backupId, mail });
    const { paths, plan } = await readPolicy(device, backupId);
    expect([paths, plan?.facts, plan?.owner.mail]).toEqual([before.paths, '', mail]);
  });

  it('throws INPUT_INVALID instead of dropping details of executors that the device cannot decrypt', async () => {
    const inheritance = { ...DEFAULT_INHERITANCE, executors: [{ digest: 'A'.repeat(43) }] };
    const former = { membership: federation.membership, ownerKey: generateSigningKeyPair(systemRng), backupId };
    const said = { number: 2, paths: { recovery: {}, inheritance }, plan: EMPTY_PLAN };
    const { policy } = await buildPolicy({ ...former, policy: said, issuedAt: Date.now() }, systemRng);
    const device = newDevice();
    await changeState(device, (state) => ({
      ...state,
      backups: state.backups.map((backup) => ({ ...backup, policy: policy.text })),
    }));
    await expect(changeOwnerContact(device, { backupId, mail })).rejects.toThrowCode('INPUT_INVALID', 'InputError');
  });
});

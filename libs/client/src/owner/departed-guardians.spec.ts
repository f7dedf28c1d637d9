// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { memoryStore, type ClientContext } from '../core/index.js';
import { join } from '../federation/join.js';
import { changeOwnerContact } from './change-owner-contact.js';
import { changePolicy } from './change-policy.js';
import { enrol } from './enrol.js';
import { readPolicy } from './read-policy.js';
import { commitRenewal } from './changes/commit-renewal.js';

const digest = 'A'.repeat(43);
const policy = { ...DEFAULT_INHERITANCE, approvals: 4, executors: [{ digest, guardianIndex: 5 }] };
const will = () => ({
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: null,
  secrets: [{ label: 'will', kind: 'will', bytes: SecretBytes.from(utf8('all to my sister')) }],
});

describe('when the executor has stopped being a guardian, and fewer remain than the owner requires', () => {
  let device: ClientContext;
  let backupId: BackupId;
  const enrolWill = () => enrol(device, { ...will(), inheritance: { phrase: null, policy } });
  beforeEach(async () => {
    await cryptoReady();
    const nodes = inMemoryNodes(buildFederation({ guardians: 5 }));
    device = deviceOf(memoryStore(), nodes.transport);
    await join(device, inviteTo(nodes.federation));
    ({ backupId } = await enrolWill());
    await nodes.move({ leaving: [4, 5], recoverThreshold: 2, approvalThreshold: 2 });
  });

  it.each<[string, () => Promise<unknown>]>([
    ['a renewal', () => commitRenewal(device, { ...will(), backupId })],
    ['a new warning address', () => changeOwnerContact(device, { backupId, mail: 'anna@example.org' })],
    ['another item of the same plan', async () => ({ backupId } = await enrolWill())],
  ])('keeps the executor and requires all remaining guardians in %s', async (_name, change) => {
    await change();
    const { paths } = await readPolicy(device, backupId);
    expect(paths.inheritance).toEqual({ ...policy, approvals: 3, executors: [{ digest }] });
  });

  it('still rejects a new condition that these guardians cannot meet', async () => {
    for (const change of [{ approvals: 5 }, { executors: [{ digest, guardianIndex: 4 }] }]) {
      const paths = { inheritance: { ...policy, ...change } };
      await expect(changePolicy(device, { backupId, paths, plan: EMPTY_PLAN })).rejects.toThrowCode('POLICY_INVALID');
    }
  });
});

// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { dropResponse, withFaults } from '@wardkeep/testing';
import { caseOn, claimAs, enrolPerson, joinedDevice, untilApproved, type Person } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { wardkeepText } from '../support/wardkeep.js';

const phrase = 'the green door at Soglio';
const plan = { ...EMPTY_PLAN, instruction: 'Call my sister first' };

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { trial: true, recoveryDelaySeconds: 0 },
  });
});
afterAll(() => federation?.close());

const willOf = ({ identity }: Pick<Person, 'identity'>) => ({
  identity,
  plan,
  memorable: null,
  secrets: [{ label: 'will', kind: 'text', bytes: SecretBytes.from(utf8('all to Bruno')) }],
  inheritance: { phrase, policy: { ...DEFAULT_INHERITANCE, waitingSeconds: 1 } },
});

async function approvedClaim({ identity }: Pick<Person, 'identity'>) {
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  return claim;
}

async function untilWillIs(claimId: string, status: string): Promise<void> {
  for (const index of [1, 2, 3])
    await waitFor(
      `a will that is ${status}`,
      async () => (await caseOn(federation, index, claimId)).wills[0].status === status,
    );
}

it('completes a take-over whose responses were lost, erases the claim’s keys, and lets the owner renew', async () => {
  const ada = await enrolPerson(federation);
  const { backupId } = await client.enrol(ada.device, willOf(ada));
  const { device, claimId } = await approvedClaim(ada);
  expect(await client.takeOverWills(device)).toMatchObject([{ backupId, status: 'needs-backup' }]);
  expect(await client.finishRecovery(device, await client.recover(device, { memorable: ada.memorable }))).toBe(false);
  await untilWillIs(claimId, 'ready');
  const transport = withFaults(device.transport, dropResponse('/v1/statements'));
  await expect(client.takeOverWills({ ...device, transport })).rejects.toBeInstanceOf(client.TooFewGuardiansError);
  await untilWillIs(claimId, 'taken-over');

  expect((await client.checkUp(device)).backups).toMatchObject([{ healthy: 3 }, { backupId, healthy: 3 }]);
  expect((await client.readState(device)).owners).toHaveLength(1);
  expect(await client.claimStatus(device)).toMatchObject({ isFinished: true });
  expect((await client.fetchPolicy(device, backupId)).plan).toEqual(plan);
  expect(await client.testSecretPhrase(device, { backupId, phrase })).toBe('unknown');
  await expect(client.deleteBackup(ada.device, backupId)).rejects.toBeInstanceOf(client.RefusedError);

  await client.commitRenewal(device, { ...willOf(ada), backupId, plan: undefined });
  expect((await client.readPolicy(device, backupId)).plan).toEqual(plan);
  expect(await client.testSecretPhrase(device, { backupId, phrase })).toBe('match');
  expect((await client.readState(device)).backups.filter((each) => 'formerContentKey' in each)).toEqual([]);
});

it('lets operators override a deletion and match an only will on the command line', async () => {
  const identity = { surname: 'Lind', givenNames: 'Anna', dateOfBirth: '1944-08-12' };
  const phone = await joinedDevice(federation);
  const { backupId } = await client.enrol(phone, willOf({ identity }));
  const { device, claimId } = await approvedClaim({ identity });
  const met = ['--identity-file', '-', '--method', 'in-person', '--document', 'passport'];
  const run = async (command: string, index: number, ...more: string[]) =>
    (
      await wardkeepText(
        ['case', command, claimId, ...met, ...more, '--dir', federation.at(index).folder],
        JSON.stringify(identity),
      )
    ).stdout;
  expect(await run('match-will', 1)).toMatch(/needs a second meeting.*Call my sister first.*matched by/s);
  await run('match-will', 2);
  await untilWillIs(claimId, 'waiting');
  const [will] = await client.takeOverWills(device);
  expect((will!.readyAt! - Date.now()) / 86_400_000).toBeCloseTo(90, 1);
  const since = new Date().toISOString();
  await client.deleteBackup(phone, backupId);
  await untilWillIs(claimId, 'deleted');
  expect(await run('override', 1, '--since', since)).toMatch(/the owner key is compromised.*DELETED/s);
});

it('keeps the claim while a backup that the lost device renewed needs a second, which counts the moved will', async () => {
  const ada = await enrolPerson(federation);
  const { identity, memorable } = ada;
  const other = await enrolPerson(federation, { identity, device: ada.device });
  await client.enrol(ada.device, willOf(ada));
  const { device, claimId } = await approvedClaim(ada);
  await client.finishRecovery(device, await client.recover(device, { backup: ada.backupId, memorable }));
  await client.confirmOwnClaim(ada.device, claimId);
  await client.commitRenewal(ada.device, {
    backupId: other.backupId,
    identity,
    memorable,
    secrets: willOf(ada).secrets,
  });
  await untilWillIs(claimId, 'ready');
  expect((await client.checkUp(device)).backups).toHaveLength(2);
  expect((await client.claimStatus(device)).progress).toMatchObject({
    restored: 2,
    isLockedOut: false,
    unavailable: [{ backupId: other.backupId, reason: 'after-release' }],
  });

  await untilApproved(federation, await claimAs(federation, identity, { device, approvedBy: [1, 2] }), [1, 2, 3], 2);
  // She may be claiming because a copy of this device was stolen.
  expect((await client.claimStatus(device)).wills).toMatchObject([{ status: 'needs-backup' }]);
  await client.recover(device, { backup: other.backupId, memorable });
  expect(await client.claimStatus(device)).toMatchObject({
    wills: [{ status: 'taken-over' }],
    progress: { restored: 3, total: 3, isLockedOut: true },
  });
});

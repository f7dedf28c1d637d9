import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  claimStatus,
  deleteBackup,
  finishRecovery,
  readState,
  recover,
  RefusedError,
  restoreBackups,
  type ClientContext,
} from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { dropResponse, withFaults } from '@wardkeep/testing';
import { mkdir, readdir } from 'node:fs/promises';
import { claimAs, enrolPerson, joinedDevice, textOf, untilApproved, type Person } from './claims/index.js';
import { RunningFederation } from './harness/index.js';
import { wardkeep } from './wardkeep.js';

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

async function newDevice({ identity }: Person): Promise<ClientContext> {
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  return claim.device;
}

async function restore(device: ClientContext, { backupId, memorable }: Person) {
  const { items = [] } = await claimStatus(device);
  const tried: string[] = [];
  const open = (backup: string) => {
    tried.push(backup);
    return recover(device, { backup, memorable });
  };
  return { ...(await restoreBackups({ items, backup: backupId, open })), tried };
}

it('restores three backups under one key, with one wrong guess and none at a planted backup', async () => {
  const first = await enrolPerson(federation);
  const second = await enrolPerson(federation, { ...first, seed: 'second' });
  const other = await enrolPerson(federation, { ...first, seed: 'third', memorable: 'seven herons' });
  const planted = await enrolPerson(federation, { identity: first.identity });
  const device = await newDevice(first);
  expect(await restore(device, first)).toMatchObject({
    tried: [first.backupId, other.backupId],
    stopped: { error: { code: 'WRONG_MEMORABLE' } },
  });
  const again = await restore(device, first);
  expect(again.tried).toEqual([first.backupId, second.backupId]);
  expect(again.opened.map(({ secrets }) => textOf(secrets))).toEqual([first.seed, 'second']);
  for (const each of again.opened) await finishRecovery(device, each);
  const { tried, items } = await restore(device, other);
  expect(tried).toEqual([other.backupId]);
  expect(items.filter(({ status }) => status !== 'restored')).toMatchObject([{ backupId: planted.backupId }]);
  const { owners, backups } = await readState(device);
  expect(owners).toHaveLength(1);
  expect(backups).toMatchObject(Array(3).fill({ ownerKey: owners[0]!.key, backupVersion: 2, label: 'wallet' }));
  for (const { backupId } of backups)
    await expect(deleteBackup(first.device, backupId)).rejects.toBeInstanceOf(RefusedError);
});

it('completes the take-over of a second backup whose responses were lost', async () => {
  const first = await enrolPerson(federation);
  const { backupId: backup, memorable } = await enrolPerson(federation, { ...first, seed: 'second' });
  const device = await newDevice(first);
  await recover(device, { backup: first.backupId, memorable });
  const transport = withFaults(device.transport, dropResponse('/v1/statements'));
  expect((await recover({ ...device, transport }, { backup, memorable })).ownership.status).toBe('unchanged');
  expect((await claimStatus(device)).items).toMatchObject([{ status: 'restored' }, { status: 'restored' }]);
  const { opened } = await restore(device, first);
  expect(opened.map(({ ownership }) => ownership.status)).toEqual(['rotated', 'rotated']);
  expect((await readState(device)).owners).toHaveLength(1);
});

it('names the other backups in `claim recover`, and restores them with --all', async () => {
  const first = await enrolPerson(federation);
  for (const seed of ['second', 'third']) await enrolPerson(federation, { ...first, seed });
  const folder = federation.world.path('new-laptop');
  const store = await fileStore(folder);
  const device = await joinedDevice(federation, { store });
  await untilApproved(
    federation,
    await claimAs(federation, first.identity, { device, approvedBy: [1, 2] }),
    [1, 2, 3],
    2,
  );
  await store.release();
  await mkdir(`${folder}-out`);
  const command = ['claim', 'recover', '--state', folder, '--memorable-file', '-', '--out', `${folder}-out`];
  expect((await wardkeep(command, first.memorable)).json).toMatchObject({ left: [expect.any(String), first.backupId] });
  expect((await wardkeep([...command, '--all'], first.memorable)).json).toMatchObject({ opened: 2, left: [] });
  expect(await readdir(`${folder}-out`)).toHaveLength(3);
});

// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  claimStatus,
  commitRenewal,
  deleteBackup,
  enrol,
  finishRecovery,
  recoverReviewed,
  readState,
  recover,
  RefusedError,
  restoreBackups,
  type ClientContext,
} from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { PUBLIC_API, signResponse } from '@wardkeep/protocol/internal';
import { drop, dropResponse, withFaults, type Fault } from '@wardkeep/testing';
import { cp, mkdir, readdir } from 'node:fs/promises';
import { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { withoutAsking } from '../../support/without-asking.js';
import { claimAs, enrolPerson, joinedDevice, textOf, untilApproved, type Person } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { wardkeep } from '../support/wardkeep.js';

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
  const tried: string[] = [];
  const open = (backup: string) => {
    tried.push(backup);
    return recover(device, { backup, memorable });
  };
  return { ...(await restoreBackups({ backup: backupId, open, status: () => claimStatus(device) })), tried };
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
  const { tried, report } = await restore(device, other);
  expect(tried).toEqual([other.backupId]);
  expect(report?.items?.filter(({ status }) => status !== 'restored')).toMatchObject([
    { backupId: planted.backupId, isOfOtherKey: true },
  ]);
  expect(report?.progress).toMatchObject({ restored: 3, total: 3, others: [planted.backupId], isLockedOut: false });
  expect(report?.backups.find(({ isMeant }) => isMeant)?.backupId).toBe(other.backupId);
  const { owners, backups } = await readState(device);
  expect(owners).toHaveLength(1);
  expect(backups).toMatchObject(Array(3).fill({ ownerKey: owners[0]!.key, backupVersion: 2 }));
  expect(backups.map(({ label }) => label)).toEqual(['wallet', 'wallet', 'wallet']);
  for (const { backupId } of backups)
    await expect(deleteBackup(first.device, backupId)).rejects.toBeInstanceOf(RefusedError);
});

it.each([0, 1])('counts the backups of two lost phones as hers, starting with backup %i', async (start) => {
  const first = await enrolPerson(federation);
  const own = [first, await enrolPerson(federation, { ...first, seed: 'second' })];
  const planted = await enrolPerson(federation, { identity: first.identity });
  await recover(await newDevice(first), { backup: first.backupId, memorable: first.memorable });
  const device = await newDevice(first);
  const { tried, report } = await restore(device, own[start]!);
  expect(tried).toEqual([own[start]!.backupId]);
  expect(report?.progress).toMatchObject({ restored: 1, total: 2 });
  expect(report?.items?.filter(({ isOfOtherKey }) => isOfOtherKey)).toMatchObject([{ backupId: planted.backupId }]);
  expect((await restore(device, own[1 - start]!)).report?.progress).toMatchObject({ restored: 2, total: 2 });
});

it('completes the take-over of a second backup whose responses were lost', async () => {
  const first = await enrolPerson(federation);
  const { backupId: backup, memorable } = await enrolPerson(federation, { ...first, seed: 'second' });
  const device = await newDevice(first);
  await recover(device, { backup: first.backupId, memorable });
  const transport = withFaults(device.transport, dropResponse('/v1/statements'));
  expect((await recover({ ...device, transport }, { backup, memorable })).ownership.status).toBe('unchanged');
  expect((await claimStatus(device)).items).toMatchObject([{ status: 'restored' }, { status: 'restored' }]);
  expect((await readState(device)).backups).toMatchObject([{ label: 'wallet' }, { label: 'wallet' }]);
  const { opened } = await restore(device, first);
  expect(opened.map(({ ownership }) => ownership.status)).toEqual(['rotated', 'rotated']);
  expect((await readState(device)).owners).toHaveLength(1);
});

it("leaves another backup's last guess to the owner, although another claim spent the rest", async () => {
  const first = await enrolPerson(federation);
  const second = await enrolPerson(federation, { ...first, seed: 'second' });
  const [device, earlier] = [await newDevice(first), await newDevice(first)];
  for (let guessesLeft = 9; guessesLeft > 0; guessesLeft--) {
    const guess = recover(earlier, { backup: second.backupId, memorable: `wrong ${guessesLeft}` });
    await expect(guess).rejects.toMatchObject({ guessesLeft });
  }
  expect(await restore(device, first)).toMatchObject({
    tried: [first.backupId],
    report: { progress: { restored: 1, total: 2, isLockedOut: false } },
  });
  expect((await restore(device, second)).report?.progress).toMatchObject({ restored: 2, isLockedOut: true });
});

it('keeps what it has opened when the network fails between two backups, and resumes under the same key', async () => {
  const first = await enrolPerson(federation);
  const { memorable, backupId } = await enrolPerson(federation, { ...first, seed: 'second' });
  const device = await newDevice(first);
  const offline = {
    ...device,
    transport: withFaults(
      device.transport,
      drop(() => true),
    ),
  };
  const open = (backup: string) => recover(device, { backup, memorable });
  const cut = await restoreBackups({ backup: first.backupId, open, status: () => claimStatus(offline) });
  expect(cut).toMatchObject({ report: null, stopped: { backupId: null, error: { code: 'TOO_FEW_GUARDIANS' } } });
  expect(textOf(cut.opened[0].secrets)).toBe(first.seed);
  expect(await finishRecovery(device, cut.opened[0])).toBe(false);
  const { tried, opened } = await restore(device, { ...first, backupId });
  expect(tried).toEqual([backupId]);
  expect(await finishRecovery(device, opened[0])).toBe(true);
  expect((await readState(device)).owners).toHaveLength(1);
});

const secrets = () => [{ label: 'words', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }];

it('takes over under the former label, but renews only once the conditions are accepted', async () => {
  const person = await enrolPerson(federation);
  const { device: lost, identity, memorable } = person;
  const { backupId } = await enrol(lost, {
    identity,
    memorable,
    secrets: secrets(),
    label: 'Savings',
    mail: 'ada@example.org',
  });
  const device = await newDevice(person);
  const shown: unknown[] = [];
  for (const [isAccepted, status, backupVersion] of [
    [false, 'installed', 1],
    [true, 'rotated', 2],
  ] as const) {
    const recovered = await recoverReviewed(device, { backup: backupId, memorable }, (_, { plan }) => {
      shown.push(plan?.owner.mail);
      return Promise.resolve(isAccepted);
    });
    expect(recovered).toMatchObject({ ownership: { status }, secrets: [{ label: 'words' }] });
    expect((await readState(device)).backups).toMatchObject([{ label: 'Savings', backupVersion }]);
  }
  expect(shown).toEqual(['ada@example.org', 'ada@example.org']);
});

it('does not call the lost device locked out if guardians are too old to list wills', async () => {
  const person = await enrolPerson(federation);
  const device = await newDevice(person);
  expect((await restore(device, person)).report?.progress?.isLockedOut).toBe(true);
  const withoutWills: Fault = async (sent, next) => {
    if (sent.path !== PUBLIC_API.queryClaim.path) return next(sent);
    const answer = await next({ ...sent, body: { ...(sent.body as object), known: undefined } });
    const index = federation.nodes.findIndex(({ url }) => sent.url.startsWith(url)) + 1;
    const { signing } = await CorruptGuardian.of(federation.at(index), index);
    const { wills: _, ...body } = answer.body as Record<string, unknown>;
    const request = { path: sent.path, body: sent.body as object };
    return { ...answer, body: signResponse(request, { ...answer, body }, signing) };
  };
  const { progress } = await claimStatus({ ...device, transport: withFaults(device.transport, withoutWills) });
  expect(progress).toMatchObject({ restored: 1, total: 1, isLockedOut: false });
});

it('shows a copy of the device that another has replaced one of her backups', async () => {
  const [folder, copy] = [federation.world.path('original'), federation.world.path('copy')];
  const store = await fileStore(folder);
  const device = await joinedDevice(federation, { store });
  const { identity, memorable, backupId } = await enrolPerson(federation, { device });
  await enrolPerson(federation, { device, identity });
  await cp(`${folder}/state.json`, `${copy}/state.json`);
  await commitRenewal(device, { backupId, identity, memorable, secrets: secrets() });
  await store.release();
  const shown = async (state: string) => (await wardkeep(['check-up', '--state', state])).json;
  expect(await shown(copy)).toMatchObject({
    backups: [{ backupId, replacedBy: 2, recoverable: false }, { recoverable: true }],
  });
  expect(await shown(folder)).toMatchObject({ backups: [{ recoverable: true }, { recoverable: true }] });
});

it('discards an unfinished enrolment with `delete`, and keeps her backup', async () => {
  const folder = federation.world.path('unfinished');
  const store = await fileStore(folder);
  const device = await joinedDevice(federation, { store });
  const { identity, memorable, backupId } = await enrolPerson(federation, { device });
  const cut = { ...device, transport: withFaults(device.transport, drop(federation.at(3).url)) };
  await expect(enrol(cut, { identity, memorable, label: 'Draft', secrets: secrets() })).rejects.toThrow('stage needs');
  await store.release();
  expect(await wardkeep(['delete', '--state', folder, '--backup', 'Draft'])).toMatchObject({ code: 0 });
  const { json } = await wardkeep(['check-up', '--state', folder]);
  expect(json).toMatchObject({ backups: [{ backupId, healthy: 3 }] });
  expect(JSON.stringify(json)).not.toMatch(/enrolments|deletedFrom/);
});

async function newLaptop({ identity }: Person, name: string) {
  const folder = federation.world.path(name);
  const store = await fileStore(folder);
  const device = await joinedDevice(federation, { store });
  await untilApproved(federation, await claimAs(federation, identity, { device, approvedBy: [1, 2] }), [1, 2, 3], 2);
  await store.release();
  await mkdir(`${folder}-out`);
  return {
    folder,
    command: ['claim', 'recover', '--state', folder, '--memorable-file', '-', '--out', `${folder}-out`],
  };
}

it("makes `claim recover --all` ask where to start among a stranger's backups, and counts the will", async () => {
  const person = await enrolPerson(federation);
  const { device, identity, memorable, backupId } = person;
  await enrol(device, {
    identity,
    memorable: null,
    secrets: secrets(),
    inheritance: { phrase: 'a grey cloud over the lake' },
  });
  await enrolPerson(federation, { identity, memorable: 'of a stranger' });
  const { command } = await newLaptop(person, 'laptop-with-will');
  expect(JSON.stringify(await wardkeep([...command, '--all'], memorable))).toContain('add --backup');
  expect((await wardkeep([...command, '--all', `--backup=${backupId}`], memorable)).json).toMatchObject({
    closed: [],
    wills: [{ status: 'waiting' }],
    progress: { restored: 1, total: 2, isLockedOut: false },
  });
});

it('names the other backups in `claim recover`, and restores them with --all', async () => {
  const first = await enrolPerson(federation);
  for (const seed of ['second', 'third']) await enrolPerson(federation, { ...first, seed });
  const { command, folder } = await newLaptop(first, 'new-laptop');
  expect((await wardkeep(command, first.memorable)).json).toMatchObject({ left: [expect.any(String), first.backupId] });
  expect((await wardkeep([...command, '--all'], first.memorable)).json).toMatchObject({
    opened: 2,
    left: [],
    progress: { restored: 3, total: 3, isLockedOut: true },
  });
  expect(await readdir(`${folder}-out`)).toHaveLength(3);
});

it('names the backup on which a text failed in `claim recover --all`, and tries the next on a repeat', async () => {
  const older = await enrolPerson(federation);
  const newer = await enrolPerson(federation, { ...older, memorable: 'seven herons' });
  const { command } = await newLaptop(older, 'laptop-with-two-texts');
  const run = () => wardkeep([...command, '--all'], older.memorable);
  expect(JSON.stringify(await run())).toContain(`tried only on backup ${newer.backupId}`);
  expect((await run()).json).toMatchObject({ opened: 1, left: [newer.backupId] });
});

it('restores a deleted backup only when it is chosen, and reports the deletion', async () => {
  const kept = await enrolPerson(federation);
  const { backupId, memorable } = await enrolPerson(federation, { ...kept, seed: 'second' });
  await deleteBackup(kept.device, backupId);
  const { command } = await newLaptop(kept, 'laptop-after-deletion');
  expect((await wardkeep([...command, '--all'], memorable)).json).toMatchObject({
    left: [backupId],
    progress: { restored: 1, total: 1, isLockedOut: false },
  });
  expect((await wardkeep([...command, `--backup=${backupId}`], memorable)).json).toMatchObject({
    deletedAt: expect.any(Number),
    ownership: 'rotated',
    progress: { restored: 2, isLockedOut: true },
  });
});

it('counts in a second claim what the same device restored with the first', async () => {
  const first = await enrolPerson(federation);
  const device = await newDevice(first);
  await finishRecovery(device, (await restore(device, first)).opened[0]);
  const later = await enrolPerson(federation, { identity: first.identity });
  await untilApproved(
    federation,
    await claimAs(federation, first.identity, { device, approvedBy: [1, 2] }),
    [1, 2, 3],
    2,
  );
  // She may be claiming because a copy of this device was stolen.
  expect((await claimStatus(device)).progress).toMatchObject({ restored: 0 });
  expect((await restore(device, later)).report).toMatchObject({
    items: Array(2).fill({ status: 'restored', isOfOtherKey: false }),
    progress: { restored: 2, total: 2, isLockedOut: true },
  });
});

it('keeps a recovery unfinished while the lost device holds a backup that needs a new claim', async () => {
  const first = await enrolPerson(federation);
  const device = await newDevice(first);
  const { backupId, identity, memorable } = await withoutAsking(first.device, () =>
    enrolPerson(federation, { ...first, seed: 'second' }),
  );
  const opened = await recover(device, { backup: first.backupId, memorable });
  await withoutAsking(first.device, () =>
    commitRenewal(first.device, { backupId, identity, memorable, secrets: secrets() }),
  );
  expect(await finishRecovery(device, opened)).toBe(false);
  expect((await claimStatus(device)).progress).toMatchObject({
    total: 2,
    unavailable: [{ backupId, reason: 'after-release' }],
  });
});

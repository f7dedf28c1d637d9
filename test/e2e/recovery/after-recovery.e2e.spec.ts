// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  claimStatus,
  deleteBackup,
  deviceOverview,
  dropClaim,
  finishEnrolments,
  finishRecovery,
  listTasks,
  readState,
  recover,
  type ClientContext,
} from '@wardkeep/client/internal';
import { blind, decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import { normalizeMemorable, parseEnvelopeOf, stretchMemorable } from '@wardkeep/protocol/internal';
import { drop, dropResponse, withFaults, type Fault } from '@wardkeep/testing';
import { claimAs, enrolPerson, failureOf, textOf, untilApproved, type Person } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

const faulty = (device: ClientContext, fault: Fault): ClientContext => ({
  ...device,
  transport: withFaults(device.transport, fault),
});

async function approved({ identity }: Person, choices: { device?: ClientContext } = {}) {
  const claim = await claimAs(federation, identity, { ...choices, approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  return claim;
}

/** Whether the device state and a backup's manifest confirm a text offline. */
async function confirms(device: ClientContext, person: Person, text: string): Promise<boolean> {
  const { manifest } = (await readState(person.device)).backups.find(({ backupId }) => backupId === person.backupId)!;
  const { salt, kdf } = parseEnvelopeOf(manifest, 'manifest').body.header.paths.recovery!;
  const { input } = await stretchMemorable(normalizeMemorable(text), decodeBase64url(salt), kdf);
  const guesses = (await readState(device)).claims.flatMap(({ attempts }) => attempts);
  return guesses.some(
    (each) => each.blind !== null && encodeBase64url(blind(input.reveal(), each.blind).alpha) === each.alpha,
  );
}

describe('when a device takes over one of two backups', () => {
  const TYPO = 'the blue goat at Arosa';
  let first: Person;
  let second: Person;
  let device: ClientContext;
  let claimId: string;
  const open = ({ backupId }: Person, memorable: string) => recover(device, { claimId, backup: backupId, memorable });

  it('erases every blind of that text, also from a wrong guess of an earlier claim, and keeps the others', async () => {
    first = await enrolPerson(federation);
    second = await enrolPerson(federation, { ...first, memorable: 'seven herons', seed: 'another seed' });
    ({ device, claimId } = await approved(first));
    expect(await failureOf(open(second, first.memorable))).toContain('WRONG_MEMORABLE');
    ({ claimId } = await approved(first, { device }));
    expect(await failureOf(open(second, TYPO))).toContain('WRONG_MEMORABLE');
    expect((await open(first, first.memorable)).ownership.status).toBe('rotated');
    expect(await confirms(device, first, first.memorable)).toBe(false);
    expect(await confirms(device, second, first.memorable)).toBe(false);
    expect(await confirms(device, second, TYPO)).toBe(true);
  });

  it('erases the other blinds once the secrets are saved, and keeps the claim for the second backup', async () => {
    expect(await finishRecovery(device, first)).toBe(false);
    expect(await confirms(device, second, TYPO)).toBe(false);
    expect(textOf((await open(second, second.memorable)).secrets)).toBe(second.seed);
  });

  it('erases the session keys once both are saved and guardians confirm that nothing is left', async () => {
    const { signingSeed, sealingSeed } = (await readState(device)).claims.at(-1)!.keys!;
    expect(await finishRecovery(device, first)).toBe(false);
    expect(await finishRecovery(faulty(device, drop('/v1/')), second)).toBe(false);
    expect(await finishRecovery(device, second)).toBe(true);
    for (const seed of [signingSeed, sealingSeed])
      expect(await device.store.load()).not.toContain(encodeBase64url(seed.reveal()));
    expect(await claimStatus(device)).toMatchObject({ status: 'released', isFinished: true });
    expect(await failureOf(open(first, first.memorable))).toBe('InputError NOT_CLAIMED');
    expect((await checkUp(device)).backups).toMatchObject([{ isRecoverable: true }, { isRecoverable: true }]);
  });
});

describe('when a recovery has brought everything back', () => {
  const tasksOn = async (device: ClientContext) =>
    listTasks(await deviceOverview(device), Date.now()).map(({ kind }) => kind);

  it('ends in the next check-up if guardians were off when she saved the secret', async () => {
    const person = await enrolPerson(federation);
    const { device } = await approved(person);
    const opened = await recover(device, person);
    expect(await finishRecovery(faulty(device, drop('/v1/')), opened)).toBe(false);
    await checkUp(faulty(device, drop('/v1/')));
    expect(await tasksOn(device)).toEqual(['claim']);
    await checkUp(device);
    expect([await tasksOn(device), (await claimStatus(device)).isFinished]).toEqual([[], true]);
  });

  it('ends once a guardian that held up the renewal is back, but not before she has saved the secret', async () => {
    const person = await enrolPerson(federation);
    const { device } = await approved(person);
    const withoutThird = faulty(device, drop(federation.at(3).url));
    const opened = await recover(withoutThird, person);
    await checkUp(withoutThird);
    expect(await tasksOn(device)).toContain('claim');
    await finishRecovery(withoutThird, opened);
    await finishEnrolments(device);
    await checkUp(device);
    expect(await tasksOn(device)).toEqual([]);
  });

  it('is no task for the sake of a backup that was deleted before, which she can still choose', async () => {
    const person = await enrolPerson(federation);
    const deleted = await enrolPerson(federation, { ...person, seed: 'an old seed' });
    await deleteBackup(person.device, deleted.backupId);
    const { device } = await approved(person);
    await finishRecovery(device, await recover(device, { ...person, backup: person.backupId }));
    expect(await tasksOn(device)).toEqual(['restored']);
    const opened = await recover(device, { ...person, backup: deleted.backupId });
    expect([textOf(opened.secrets), await tasksOn(device)]).toEqual([deleted.seed, ['claim']]);
    expect([await finishRecovery(device, opened), await tasksOn(device)]).toEqual([true, []]);
  });

  it('stays a task for a backup that was deleted after the claim, perhaps by a thief', async () => {
    const person = await enrolPerson(federation);
    const deleted = await enrolPerson(federation, { ...person, seed: 'another seed' });
    const { device } = await approved(person);
    await deleteBackup(person.device, deleted.backupId);
    await finishRecovery(device, await recover(device, { ...person, backup: person.backupId }));
    await checkUp(device);
    expect(await tasksOn(device)).toEqual(['claim']);
  });
});

describe('when a state still has the blind of a take-over', () => {
  it('erases it in the next check-up', async () => {
    const person = await enrolPerson(federation);
    const { device } = await approved(person);
    await recover(device, { ...person, afterwards: 'nothing' });
    const { attempts } = JSON.parse((await device.store.load())!).claims[0];
    await recover(device, person);
    const state = JSON.parse((await device.store.load())!);
    await device.store.save(JSON.stringify({ ...state, claims: [{ ...state.claims[0], attempts }] }));
    expect(await confirms(device, person, person.memorable)).toBe(true);
    await checkUp(device);
    expect(await confirms(device, person, person.memorable)).toBe(false);
  });
});

describe('when a recovery is interrupted before the secrets are saved', () => {
  it.each([
    ['the take-over', dropResponse('/v1/statements')],
    ['staging', dropResponse('/v1/enrolments/stage')],
    ['signing the commit', drop('/v1/enrolments/commit')],
    ['the commit', dropResponse('/v1/enrolments/commit')],
  ])('recovers again after %s, and ends with one healthy renewal', async (_name, fault) => {
    const person = await enrolPerson(federation);
    const { device } = await approved(person);
    expect((await recover(faulty(device, fault), person)).ownership.error).toBeDefined();
    expect((await recover(device, person)).ownership.status).toBe('rotated');
    const { backups } = await readState(device);
    const { secrets, ownership } = await recover(device, person);
    expect([textOf(secrets), ownership.status]).toEqual([person.seed, 'rotated']);
    expect(await readState(device)).toMatchObject({ backups, enrolments: [] });
    expect((await checkUp(device)).backups).toMatchObject([{ isRecoverable: true }]);
    expect(await confirms(device, person, person.memorable)).toBe(false);
  });

  it('never erases an owner key that guardians may have installed', async () => {
    const person = await enrolPerson(federation);
    const { device, claimId } = await approved(person);
    await recover(faulty(device, dropResponse('/v1/statements')), person);
    const seed = encodeBase64url((await readState(device)).claims[0]!.takeOvers.at(-1)!.seed.reveal());
    expect(await finishRecovery(device, person)).toBe(false);
    await dropClaim(device, claimId);
    expect(await device.store.load()).toContain(seed);
  });
});

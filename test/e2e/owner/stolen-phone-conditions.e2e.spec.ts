// @tier full
/** She replaces Ben with Cara as her beneficiary. A hundred days later a thief names himself with her phone. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { drop, dropResponse, lie, withFaults, type Fault } from '@wardkeep/testing';
import { SharedTime, textOf, caseOn } from '../support/claims/index.js';
import { DAY, MEMORABLE as memorable, stealPhone, type Theft } from '../support/claims/stolen-phone.js';
import { RunningFederation, type Answer, waitFor } from '../harness/index.js';
import { wardkeep } from '../support/wardkeep.js';

const CHECK_UP = '/v1/owner/check-up';
const UNCONFIRMED = { code: 'CONDITIONS_UNCONFIRMED' };

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { trial: true, recoveryDelaySeconds: 0 },
  });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const stolen = (theft: Theft) => stealPhone(federation, time, theft);
const heirOf = ({ plan }: client.OwnPolicy) => plan?.executors[0]?.identity.givenNames;
const namesOf = (offered: readonly client.OfferedConditions[] = []) =>
  offered.map((each) => heirOf(each) + (each.isVoid ? '?' : '')).join(' ');
const hersIn = (offered: readonly client.OfferedConditions[] = []) =>
  offered.find((each) => heirOf(each) === 'Cara')!.id;
const faulty = (device: client.ClientContext, fault: Fault) => ({
  ...device,
  transport: withFaults(device.transport, fault),
});

async function findingsOn(device: client.ClientContext, backupId: string): Promise<string[]> {
  const health = (await client.checkUp(device)).backups.find((each) => each.backupId === backupId)!;
  return ['hasConditionsToChoose', 'areHeirsBlocked'].filter((name) => name in health);
}

describe('a recovered backup', () => {
  it.each<[Theft['override'], number, string]>([
    ['exact', 8, 'Cara Thief?'],
    ['exact', 0, 'Cara Thief?'],
    ['too early', 8, 'Ben Cara? Thief?'],
    ['undated', 8, 'Ben Cara? Thief?'],
    ['undated', 0, 'Ben Cara? Thief?'],
    ['none', 0, 'Cara Thief'],
  ])('is renewed only once she has chosen (override: %s, %i days ago)', async (override, days, names) => {
    const { device, backupId } = await stolen({ override, days });
    const { secrets, ownership } = await client.recover(device, { memorable, isOwnVersion: true });
    expect(textOf(secrets)).toBe('her seed');
    expect(ownership).toMatchObject({ status: 'installed', error: UNCONFIRMED });
    expect(namesOf(ownership.conditions)).toBe(names);
    expect(await findingsOn(device, backupId)).toContain('hasConditionsToChoose');
    expect(await client.fetchConditions(device, backupId)).toEqual(ownership.conditions);

    const chosen = await client.recover(device, { memorable, conditions: hersIn(ownership.conditions) });
    expect([chosen.ownership.status, chosen.ownership.error]).toEqual(['rotated', undefined]);
    expect(heirOf(await client.fetchPolicy(device, backupId))).toBe('Cara');
    expect(await findingsOn(device, backupId)).toEqual([]);
  });

  it('asks again if guardians override the former key after she has kept the thief’s conditions', async () => {
    const { device, claimId, backupId, renewal } = await stolen({ override: 'none', days: 0 });
    const { conditions } = (await client.recover(device, { memorable })).ownership;
    await client.recover(device, { memorable, conditions: conditions!.at(-1)!.id });
    await time.pass(DAY);
    const [{ ownerKey }] = (await caseOn(federation, 1, claimId)).formerKeys;
    const met = { identity: renewal.identity, method: 'in-person', documents: ['passport'] };
    const body = { backupId, ownerKey, since: device.clock.now() - 3 * DAY, ...met };
    for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
    await waitFor('the choice', async () => (await findingsOn(device, backupId)).includes('hasConditionsToChoose'));
    await expect(client.previewRenewal(device, renewal)).rejects.toMatchObject(UNCONFIRMED);
    const offered = await client.fetchConditions(device, backupId);
    expect(namesOf(offered)).toBe('Cara Thief?');
    await client.chooseConditions(device, { backupId, conditions: hersIn(offered) });
    expect(heirOf(await client.fetchPolicy(device, backupId))).toBe('Cara');
    expect(await findingsOn(device, backupId)).toEqual([]);
  });

  it('has its conditions carried over by no other change, even after the claim has expired', async () => {
    const { device, backupId, renewal, leaveTo } = await stolen({ override: 'too early' });
    const { ownership } = await client.recover(device, { memorable, conditions: 'a typo' });
    expect(ownership.error).toMatchObject(UNCONFIRMED);
    await time.pass(200 * DAY);
    await expect(client.commitRenewal(device, renewal)).rejects.toMatchObject(UNCONFIRMED);
    const unheard = client.commitRenewal(faulty(device, drop(CHECK_UP)), renewal);
    await expect(unheard).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    await expect(client.previewRenewal(device, renewal)).rejects.toMatchObject(UNCONFIRMED);
    await expect(client.changeOwnerContact(device, { backupId, contact: '+41' })).rejects.toMatchObject(UNCONFIRMED);
    await expect(client.chooseConditions(device, { backupId, conditions: 'a typo' })).rejects.toMatchObject({
      code: 'INPUT_INVALID',
    });
    const notices = (await client.checkWallets(device, [])).map(({ type }) => type);
    expect(notices).toEqual(expect.arrayContaining(['choose-conditions', 'heirs-blocked']));
    expect(namesOf(await client.fetchConditions(device, backupId))).toBe('Ben Cara? Thief?');

    const change = { backupId, ...(await leaveTo('Dora')) };
    await expect(client.previewPolicyChange(device, change)).rejects.toMatchObject(UNCONFIRMED);
    await expect(client.changePolicyChecked(device, change)).rejects.toMatchObject(UNCONFIRMED);
    const add = [{ identity: { ...renewal.identity, givenNames: 'Gina' } }];
    await expect(client.previewBeneficiaryChange(device, { backupId, add })).rejects.toMatchObject(UNCONFIRMED);
    const inheritance = { phrase: null, policy: change.paths.inheritance };
    const withOtherHeir = client.renew(device, { ...renewal, inheritance, plan: change.plan });
    await expect(withOtherHeir).rejects.toMatchObject(UNCONFIRMED);
    await client.changePolicy(device, change);
    expect(await findingsOn(device, backupId)).toEqual([]);
  });

  it('keeps her choice although guardians are unreachable, one lies, and responses are lost', async () => {
    const { device, backupId } = await stolen({ override: 'too early' });
    const offline = await client.recover(faulty(device, drop(CHECK_UP)), { memorable });
    expect(offline.ownership).toMatchObject({ status: 'installed', error: { code: 'TOO_FEW_GUARDIANS' } });
    const atGuardian =
      (index: number) =>
      ({ url }: { url: string }) =>
        url === federation.at(index).url + CHECK_UP;
    const hidden = faulty(
      device,
      lie(atGuardian(1), (body: Answer) => ({ ...body, recovered: [] })),
    );
    const split = await client.recover(faulty(hidden, drop(atGuardian(2))), { memorable });
    expect(split.ownership.status).toBe('installed');
    const conditions = hersIn((await client.recover(hidden, { memorable })).ownership.conditions);

    const unheard = client.chooseConditions(faulty(device, dropResponse('/v1/statements')), { backupId, conditions });
    await expect(unheard).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    const recovered = [{ backupId, choice: 'void', areHeirsBlocked: true }];
    const invented = faulty(
      device,
      lie(atGuardian(1), (body: Answer) => ({ ...body, recovered })),
    );
    expect((await client.recover(invented, { memorable, conditions })).ownership.status).toBe('rotated');
    expect(heirOf(await client.fetchPolicy(device, backupId))).toBe('Cara');
    expect(await findingsOn(invented, backupId)).toEqual([]);
  });

  it("offers a thief's version, marked, and still renews hers after she has mistaken his for it", async () => {
    const { device, backupId } = await stolen({ override: 'exact', renews: true });
    const [his, hers] = (await client.claimStatus(device)).backups;
    expect([his!.isVoid, hers!.isVoid]).toEqual([true, undefined]);
    await expect(client.recover(device, { memorable })).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
    const opened = await client.recover(device, { memorable, backup: his!.manifestId });
    expect(opened.ownership).toMatchObject({ status: 'unchanged', error: UNCONFIRMED });
    const first = await client.recover(device, { memorable, backup: his!.manifestId, isOwnVersion: true });
    expect(namesOf(first.ownership.conditions)).toBe('Cara Thief?');
    const input = { memorable, backup: hers!.manifestId, isOwnVersion: true };
    const conditions = hersIn((await client.recover(device, input)).ownership.conditions);
    const { secrets, ownership } = await client.recover(device, { ...input, conditions });
    expect([textOf(secrets), ownership.status, ownership.error]).toEqual(['her seed', 'rotated', undefined]);
    expect(heirOf(await client.fetchPolicy(device, backupId))).toBe('Cara');
  });

  it("has the earlier policy for clients that cannot ask, from the override's last signature", async () => {
    const { staleCopy, device, backupId } = await stolen({ override: 'exact', days: 0 });
    // The claimant may be the impostor, so the overridden key's own devices still get its newest policy.
    expect(await client.fetchPolicy(staleCopy, backupId)).toMatchObject({ number: 3 });
    await client.recover(device, { memorable });
    expect(heirOf(await client.readPolicy(device, backupId))).toBe('Cara');
  });

  it('is listed, chosen and renewed on the command line', async () => {
    const folder = federation.world.path('new-laptop');
    const store = await fileStore(folder);
    await stolen({ override: 'too early', store });
    await store.release();
    const run = async (...words: string[]) =>
      (await time.during(() => wardkeep([...words, '--state', folder], memorable))).json as Answer;
    const command = ['claim', 'recover', '--memorable-file', '-', '--out'];
    const { conditions, ownership } = await run(...command, `${folder}-1`);
    expect([ownership, namesOf(conditions)]).toEqual(['installed', 'Ben Cara? Thief?']);
    expect((await run('check-up')).backups).toMatchObject([{ hasConditionsToChoose: true, areHeirsBlocked: true }]);
    expect(await run('policy', 'choose')).toMatchObject({ conditions });
    const chosen = hersIn(conditions);
    expect(await run('policy', 'choose', `--conditions=${chosen}`)).toMatchObject({ chosen });
    expect(await run(...command, `${folder}-2`, `--conditions=${chosen}`)).toMatchObject({ ownership: 'rotated' });
    expect(JSON.stringify(await run('policy', 'show'))).toContain('Cara');
  });
});

describe('a will that she has taken over', () => {
  it.each<[Theft, string, string]>([
    [{ override: 'too early' }, 'Ben Cara? Thief?', 'Ben'],
    [{ override: 'exact', renews: true }, 'Cara Thief?', 'Cara'],
    [{ override: 'undated' }, 'Ben Cara? Thief?', 'Thief'],
    [{ override: 'none' }, 'Cara Thief', 'Thief'],
  ])('asks for her choice, and says that her heir is blocked until she renews (%j)', async (theft, names, given) => {
    const { device, backupId, renewal } = await stolen({ ...theft, isWill: true });
    expect(await findingsOn(device, backupId)).toContain('hasConditionsToChoose');
    expect(heirOf(await client.readPolicy(device, backupId))).toBe(given);
    const offered = await client.fetchConditions(device, backupId);
    expect(namesOf(offered)).toBe(names);
    await client.chooseConditions(device, { backupId, conditions: hersIn(offered) });
    await client.changeOwnerContact(device, { backupId, contact: '+41' });
    expect(await findingsOn(device, backupId)).toEqual(['areHeirsBlocked']);
    await client.commitRenewal(device, renewal);
    expect(heirOf(await client.fetchPolicy(device, backupId))).toBe('Cara');
    expect(await findingsOn(device, backupId)).toEqual([]);
  });
});

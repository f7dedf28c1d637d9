import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner, willFor } from '../reshare/owners.fixture.js';

jest.setTimeout(300_000);

const all = <T>(value: T): T[] => [value, value, value];

describe('when every guardian joined after an owner’s backup was erased or renamed', () => {
  const life = new Lifetime();
  const [wallet, will, later] = ['A', 'Q', 'g'].map((item) => new Owner(life, 'Ada', item)) as [Owner, Owner, Owner];
  const [renamed, hisWill] = ['A', 'Q'].map((item) => new Owner(life, 'Ben', item)) as [Owner, Owner];
  beforeAll(async () => {
    await life.found();
    await wallet.enrol();
    await renamed.enrol();
    renamed.name = 'Bernd';
    await renamed.enrol();
    for (const each of [will, hisWill]) await each.enrol({ ...willFor('heir', 30), silenceSeconds: 180 * 86_400 });
    const recovery = await wallet.claim();
    await life.pass(1);
    await recovery.release();
    await recovery.takeOver();
    await life.pass(200);
    await wallet.delete();
    await life.pass(10);
    await life.replace();
    await life.replace([life.first]);
  });
  afterAll(() => life.stop());

  it('counts her deletion as a sign of life, and her new key’s veto for the will', async () => {
    expect(await wallet.statuses()).toEqual(all(undefined));
    const claim = await will.claim('heir');
    await life.pass(169);
    expect(await claim.release()).toEqual(all('OWNER_NOT_SILENT'));
    await life.pass(2);
    expect(await claim.release()).toEqual(all('ok'));
    later.key = wallet.key;
    await (await later.enrol()).veto(claim);
    expect(await claim.release()).toEqual(all('CLAIM_VETOED'));
  });

  it('counts a check-in on the renamed backup for the will under the former name', async () => {
    await renamed.checkIn();
    const claim = await hisWill.claim('heir');
    await life.pass(179);
    expect(await claim.release()).toEqual(all('OWNER_NOT_SILENT'));
    await life.pass(2);
    expect(await claim.release()).toEqual(all('ok'));
  });
});

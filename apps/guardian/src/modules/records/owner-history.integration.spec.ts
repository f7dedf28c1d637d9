// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { keyOf } from '../../testing/claimants.fixture.js';
import { DAY, Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner, willFor } from '../reshare/owners.fixture.js';

jest.setTimeout(300_000);

const all = <T>(value: T): T[] => [value, value, value];

describe('when an owner’s backup was erased or renamed', () => {
  const life = new Lifetime();
  const [wallet, will, later] = ['A', 'Q', 'g'].map((item) => new Owner(life, 'Ada', item)) as [Owner, Owner, Owner];
  const [renamed, hisWill] = ['A', 'Q'].map((item) => new Owner(life, 'Ben', item)) as [Owner, Owner];
  const [married, herWill, planted] = ['A', 'Q', 'g'].map((item) => new Owner(life, 'Cleo', item)) as [
    Owner,
    Owner,
    Owner,
  ];

  beforeAll(async () => {
    await life.found();
    planted.key = keyOf('a stranger');
    await herWill.enrol(willFor('heir', 30));
    await planted.enrol();
    const newPhone = await (await married.enrol()).claim();
    await life.pass(1);
    await newPhone.release();
    await newPhone.takeOver();
    for (const each of [married, planted]) await Object.assign(each, { name: 'Clara' }).enrol();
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
    await (await wallet.delete()).erase();
    await life.pass(121);
  });
  afterAll(() => life.stop());

  async function expectVetoThroughRenamedBackup(): Promise<void> {
    const claim = await herWill.claim('heir');
    const releasableAt = expect.closeTo(life.clock.now() + 30 * DAY, -6);
    const listed = { claim: claim.built.claim.text, backupId: married.backupId, status: 'waiting', releasableAt };
    expect(await married.listedClaims()).toMatchObject(all([{ ...listed, isForOtherItem: true }]));
    expect(await planted.listedClaims()).toEqual(all([]));
    await married.veto(claim);
    expect(await claim.release()).toEqual(all('CLAIM_VETOED'));
    expect(await married.listedClaims()).toEqual(all([]));
  }

  it('lets her new key see and veto a claim on the will under her former name', expectVetoThroughRenamedBackup);

  describe('and every guardian has joined since', () => {
    beforeAll(async () => {
      await life.replace();
      await life.replace([life.first]);
    });

    it('still lets her new key see and veto that claim', expectVetoThroughRenamedBackup);

    it('counts her deletion as a sign of life, and her new key’s veto for the will', async () => {
      expect(await wallet.statuses()).toEqual(all(undefined));
      const claim = await will.claim('heir');
      await life.pass(58);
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
});

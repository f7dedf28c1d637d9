// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover, type ClientContext } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import {
  approve,
  caseOn,
  claimAs,
  enrolPerson,
  failureOf,
  findCase,
  newIdentity,
  RawClaimant,
  SharedTime,
  StolenKey,
  textOf,
  untilApproved,
  untilReleasable,
  type Person,
} from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';

const ALL = [1, 2, 3, 4, 5];
const HOUR = 3_600_000;
const WEEK = 7 * 24 * HOUR;

describe('when a thief has the owner key', () => {
  let federation: RunningFederation;
  let time: SharedTime;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [1],
      policies: { recoveryDelaySeconds: 60 },
    });
    time = new SharedTime(federation);
  });
  afterAll(() => federation?.close());

  /** The thief gets each person's phone a second after her enrolment. */
  const stolenAt = new Map<string, number>();
  const enrolled = async (choices: Parameters<typeof enrolPerson>[1] = {}): Promise<Person> => {
    const person = await enrolPerson(federation, { device: await time.device(), ...choices });
    await time.pass(1000);
    stolenAt.set(person.backupId, time.clock.now());
    await time.pass(1000);
    return person;
  };
  const override = (index: number, claimId: string, backupId: string, identity: IdentityInput) =>
    federation.at(index).post(`/admin/v1/cases/${claimId}/override`, {
      backupId,
      identity,
      since: stolenAt.get(backupId),
      method: 'in-person',
      documents: ['passport'],
    });
  /** A claim of the true owner, and the thief's statements on it at every guardian. */
  const contested = async (person: Person, ...said: ((claimId: string) => string)[]) => {
    const device = await time.device();
    const claim = await claimAs(federation, person.identity, { device, approvedBy: [1, 2, 3] });
    await untilApproved(federation, claim, ALL);
    const raw = await RawClaimant.of(device);
    for (const index of said.length === 0 ? [] : ALL) {
      const texts = said.map((each) => each(claim.claimId));
      expect(await raw.carry(index, ...texts)).toEqual(said.map(() => 'ok'));
    }
    return { ...claim, raw };
  };
  /** Each node counts its own seven days from when it knew of enough overrides. */
  const untilOverridden = async (claimId: string): Promise<void> => {
    for (const index of ALL) {
      await waitFor('the overrides to spread', async () => {
        return typeof (await findCase(federation, index, claimId))?.backups[0]?.overriddenAt === 'number';
      });
    }
  };
  const holdingOf = async (device: ClientContext, index: number) =>
    (await checkUp(device)).backups[0]?.guardians.get(index);

  it("overrides the thief's veto, policy and deletion 7 days after q approvers sign", async () => {
    const person = await enrolled();
    const { backupId, identity } = person;
    const key = await StolenKey.of(person.device);
    const deletion = key.deletion();
    const policy = key.policy({ approvals: 5, delaySeconds: 300 * 86_400 });
    const claim = await contested(
      person,
      () => deletion,
      () => policy,
      (claimId) => key.veto(claimId),
    );
    const { claimId, device, raw } = claim;
    const forgotten = await enrolled();
    const unwanted = (await StolenKey.of(forgotten.device)).deletion();
    for (const index of ALL) expect(await raw.carry(index, unwanted)).toEqual(['ok']);
    await time.pass(61_000);
    expect(await failureOf(recover(device, person))).toBe('ClaimClosedError CLAIM_CLOSED');

    await expect(override(4, claimId, backupId, identity)).rejects.toMatchObject({ code: 'NOT_APPROVED_HERE' });
    await expect(override(1, claimId, backupId, newIdentity())).rejects.toMatchObject({ code: 'IDENTITY_MISMATCH' });
    await override(1, claimId, backupId, identity);
    await override(1, claimId, backupId, identity);
    await override(2, claimId, backupId, identity);
    for (const index of [3, 5]) {
      await waitFor(`guardian ${String(index)} to hear of two`, async () => {
        const timeline = (await findCase(federation, index, claimId))?.timeline ?? [];
        return (timeline as { type: string }[]).filter(({ type }) => type === 'dated-override').length === 2;
      });
    }
    expect((await caseOn(federation, 5, claimId)).backups).toMatchObject([{ overriddenAt: null, isVetoed: true }]);
    const [backup] = (await override(3, claimId, backupId, identity)).backups;
    expect(backup.overriddenAt - time.clock.now()).toBeGreaterThan(WEEK - 60_000);
    await untilOverridden(claimId);

    // The deletions take effect first, but guardians retain both backups, claimed or not.
    await time.pass(WEEK - HOUR);
    const fields = raw.attempt(person.manifestId, 1, RawClaimant.guess().alpha);
    for (const index of ALL) expect(await failureOf(raw.ticket(index, fields))).toBe('RefusedError CLAIM_VETOED');
    await time.pass(HOUR + 60_000);
    await federation.at(1).restart();
    await federation.at(1).untilReady();
    for (const { device } of [forgotten, person]) expect(await holdingOf(device, 1)).toBe('healthy');

    await untilReleasable(claim);
    const { conditions = [] } = (await recover(device, person)).ownership;
    expect(conditions.map(({ isVoid }) => isVoid)).toEqual([false, true]);
    const { secrets, ownership } = await recover(device, { ...person, conditions: conditions[0]!.id });
    expect(textOf(secrets)).toBe(person.seed);
    if (ownership.status !== 'rotated') throw new Error('not rotated', { cause: ownership.error });
    expect(await raw.carry(2, key.veto(claimId), key.deletion(), key.policy({}, 2))).not.toContain('ok');
  });

  it('allows an override against a stricter policy alone, without a veto', async () => {
    const person = await enrolled();
    const { backupId, identity } = person;
    const key = await StolenKey.of(person.device);
    const policy = key.policy({ approvals: 5, delaySeconds: 300 * 86_400 });
    const claim = await contested(person, () => policy);
    await time.pass(61_000);
    expect(await failureOf(recover(claim.device, person))).toBe('NotApprovedError NOT_APPROVED');
    for (const index of [1, 2, 3]) await override(index, claim.claimId, backupId, identity);
    await untilOverridden(claim.claimId);
    await time.pass(WEEK);
    await untilReleasable(claim);
    expect(textOf((await recover(claim.device, { ...person, afterwards: 'install' })).secrets)).toBe(person.seed);
  });

  it('does not apply a loosened policy to a claim opened within 7 days of the change', async () => {
    const person = await enrolled({ policy: { approvals: 4, delaySeconds: 7200 } });
    const key = await StolenKey.of(person.device);
    const claim = await claimAs(federation, person.identity, { device: await time.device() });
    const raw = await RawClaimant.of(claim.device);
    const loose = key.policy({ approvals: 1, delaySeconds: 0 });
    for (const index of ALL) expect(await raw.carry(index, loose)).toEqual(['ok']);
    const next = await contested(person);
    await time.pass(HOUR);
    for (const index of ALL) {
      const fields = next.raw.attempt(person.manifestId, 1, RawClaimant.guess().alpha);
      expect(await failureOf(next.raw.ticket(index, fields))).toBe('RefusedError NOT_APPROVED');
    }
    await approve(federation, 4, next.claimId, person.identity);
    await untilApproved(federation, next, ALL, 4);
    await time.pass(HOUR);
    const early = next.raw.ticket(1, next.raw.attempt(person.manifestId, 1, RawClaimant.guess().alpha));
    expect(await failureOf(early)).toBe('RefusedError DELAY_NOT_OVER');
    await time.pass(HOUR + 60_000);
    await untilReleasable(next);
    await time.pass(WEEK);
    const later = await contested(person);
    await time.pass(61_000);
    await untilReleasable(later);
    expect((await caseOn(federation, 1, later.claimId)).backups).toMatchObject([{ approvalsNeeded: 3 }]);
  });
});

// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  changeOwnerContact,
  changePolicy,
  checkUp,
  commitRenewal,
  dropEnrolment,
  enrol,
  fetchPolicy,
  nameExecutors,
  readPolicy,
  readState,
  recover,
  resumeEnrolment,
  type ClientContext,
  type RecoverInput,
  claimStatus,
  deleteBackup,
} from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  digestOfPart,
  EMPTY_PLAN,
  parseEnvelopeOf,
  restoreKnownParts,
  withOwnerContact,
} from '@wardkeep/protocol/internal';
import { drop, lie, withFaults, type Fault, dropResponse } from '@wardkeep/testing';
import { claimAs, findCase, newIdentity, SharedTime, untilApproved, untilReleasable } from '../support/claims/index.js';
import { storeUndatedOverride } from '../support/claims/undated-override.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { wardkeep } from '../support/wardkeep.js';

const ALL = [1, 2, 3];
const DAY = 86_400_000;
const memorable = 'the blue boat at Arosa';
const secrets = () => [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }];

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const faulty = (device: ClientContext, fault: Fault): ClientContext => ({
  ...device,
  transport: withFaults(device.transport, fault),
});

async function conditions(device: ClientContext, mail: string, delaySeconds: number) {
  const { named, told } = await nameExecutors(device, [{ identity: newIdentity() }]);
  return {
    paths: { recovery: { delaySeconds }, inheritance: { ...DEFAULT_INHERITANCE, executors: named } },
    plan: withOwnerContact({ ...EMPTY_PLAN, executors: told }, { mail }),
  };
}

async function enrolled() {
  const device = await time.device();
  const identity = newIdentity();
  const hers = await conditions(device, 'anna@example.org', 60);
  const { recovery: policy, inheritance } = hers.paths;
  const asked = { policy, plan: hers.plan, inheritance: { phrase: null, policy: inheritance } };
  const { backupId } = await enrol(device, { identity, memorable, secrets: secrets(), ...asked });
  return { device, identity, backupId, hers, renewal: { backupId, identity, memorable, secrets: secrets() } };
}

describe("when guardians have overridden a thief's policy", () => {
  async function overridden(act: 'policy' | 'version' | 'same conditions' | 'no heirs' = 'policy', deviceOptions = {}) {
    const owner = await enrolled();
    const { backupId, identity } = owner;
    const his = await conditions(owner.device, 'thief@example.org', 0);
    const plan = withOwnerContact(owner.hers.plan, { mail: 'thief@example.org' });
    if (act === 'policy') await changePolicy(owner.device, { backupId, ...his });
    else if (act === 'no heirs') await commitRenewal(owner.device, { ...owner.renewal, inheritance: null });
    else await commitRenewal(owner.device, { ...owner.renewal, ...(act === 'version' && { plan }) });
    const claim = await claimAs(federation, identity, { device: await time.device(deviceOptions), approvedBy: [1, 2] });
    await untilApproved(federation, claim, ALL, 2);
    await storeUndatedOverride(federation, time.clock, claim.claimId, backupId);
    for (const index of ALL)
      await waitFor('the overrides to spread', async () => {
        return typeof (await findCase(federation, index, claim.claimId))?.backups[0]?.overriddenAt === 'number';
      });
    await time.pass(8 * DAY);
    await untilReleasable(claim);
    return { ...owner, device: claim.device };
  }

  /** She picks the oldest conditions, which are hers. */
  async function recoverHers(device: ClientContext, input: RecoverInput) {
    const { conditions } = (await recover(device, { memorable, ...input })).ownership;
    return (await recover(device, { memorable, ...input, conditions: conditions![0]!.id })).ownership;
  }

  it.each([
    ['rotate', 'rotated', 4],
    ['install', 'installed', 3],
  ] as const)("signs the owner's conditions above it in a recovery with %s", async (afterwards, status, number) => {
    const { device, backupId, hers } = await overridden();
    const ownership = await recoverHers(device, { afterwards });
    expect([ownership.status, ownership.error]).toEqual([status, undefined]);
    expect(await fetchPolicy(device, backupId)).toMatchObject({ ...hers, number });
  });

  async function open(device: ClientContext, version: number, isOwnVersion = false, conditions?: string) {
    const { manifestId } = (await claimStatus(device)).backups.find(({ backupVersion }) => backupVersion === version)!;
    return (await recover(device, { memorable, backup: manifestId, isOwnVersion, conditions })).ownership;
  }

  it("opens the thief's version without taking it over, and then renews hers", async () => {
    const { device, backupId, hers } = await overridden('version');
    const his = await open(device, 2);
    expect(his.conditions).toMatchObject([{ ...hers, isVoid: false }, { isVoid: true }]);
    expect(his).toMatchObject({ status: 'unchanged', error: { code: 'CONDITIONS_UNCONFIRMED' } });
    expect(await open(device, 1, false, his.conditions![0]!.id)).toMatchObject({ status: 'rotated' });
    expect(await fetchPolicy(device, backupId)).toMatchObject(hers);
  });

  it("signs her conditions for the version that she took over, although the thief's has other paths", async () => {
    const { device, backupId, hers } = await overridden('no heirs');
    const { manifestId } = (await claimStatus(device)).backups.find(({ backupVersion }) => backupVersion === 1)!;
    await recoverHers(device, { backup: manifestId, afterwards: 'install' });
    expect(await fetchPolicy(device, backupId)).toMatchObject({ ...hers, number: 3 });
  });

  it.each([
    ['she confirms that it is hers', 'version', true],
    ['she confirms it, and its conditions are unchanged', 'same conditions', true],
  ] as const)('takes over the newer version if %s', async (_name, act, isOwnVersion) => {
    expect(await open((await overridden(act)).device, 2, isOwnVersion)).toMatchObject({ status: 'rotated' });
  });

  it('takes over the newer version when `claim recover` is repeated with --own-version', async () => {
    const folder = federation.world.path('own-version');
    const store = await fileStore(folder);
    const { device } = await overridden('version', { store });
    const { manifestId } = (await claimStatus(device)).backups.find(({ backupVersion }) => backupVersion === 2)!;
    await store.release();
    const command = ['claim', 'recover', '--state', folder, `--backup=${manifestId}`, '--memorable-file', '-'];
    const first = await time.during(() => wardkeep([...command, '--out', `${folder}-1`], memorable));
    expect(first.json).toMatchObject({ ownership: 'unchanged', ownershipError: 'CONDITIONS_UNCONFIRMED' });
    const second = await time.during(() => wardkeep([...command, '--out', `${folder}-2`, '--own-version'], memorable));
    expect(second.json).toMatchObject({ backupVersion: 2, ownership: 'rotated', ownershipError: null });
  });

  it("bases later changes on the owner's conditions if the recovery only installed the key", async () => {
    const { device, backupId, hers, renewal } = await overridden();
    await recover(faulty(device, drop('/v1/owner/check-up')), { memorable, afterwards: 'install' });
    // Clients of earlier releases adopt the highest policy in a check-up, whoever signed it.
    const reported: string[] = [];
    const { manifest, epochPart, policy } = (await readState(device)).backups[0]!;
    const own = new Map([manifest, epochPart, policy].map((text) => [digestOfPart(text), text]));
    const watch = lie('/v1/owner/check-up', (body: object) => {
      const { statements } = restoreKnownParts(body, own, Infinity) as { statements: string[] };
      reported.push(...statements.filter((text) => text.includes('"type":"policy"')));
      return body;
    });
    expect(await fetchPolicy(faulty(device, watch), backupId)).toMatchObject({ ...hers, number: 1 });
    expect(reported.map((text) => parseEnvelopeOf(text, 'policy').body.number)).toEqual([1, 1, 1]);
    await recoverHers(device, { afterwards: 'install' });
    await changeOwnerContact(device, { backupId, contact: '+41 44' });
    await commitRenewal(device, renewal);
    const plan = withOwnerContact(hers.plan, { contact: '+41 44' });
    expect(await readPolicy(device, backupId)).toMatchObject({ paths: hers.paths, plan });
  });
});

describe('when a take-over fails and its claim expires', () => {
  async function expiredAfter(fault: Fault) {
    const owner = await enrolled();
    const claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] });
    await untilApproved(federation, claim, ALL, 2);
    await time.pass(61_000);
    await untilReleasable(claim);
    expect((await recover(faulty(claim.device, fault), { memorable })).ownership.status).toBe('unchanged');
    await time.pass(40 * DAY);
    return { ...owner, device: claim.device };
  }

  it.each<[string, (device: ClientContext) => Promise<unknown>]>([
    ['checkUp', checkUp],
    ['claimStatus', claimStatus],
  ])('gives the device the backup and its plan in %s, once t guardians confirm the key', async (_name, ask) => {
    const { device, backupId, hers, renewal } = await expiredAfter(dropResponse('/v1/statements'));
    const away = [2, 3].map((index) => `${federation.at(index).url}/v1/owner/check-up`);
    await claimStatus(
      faulty(
        device,
        drop(({ url }) => away.includes(url)),
      ),
    );
    expect((await readState(device)).backups).toEqual([]);
    await ask(device);
    expect(await readState(device)).toMatchObject({ backups: [{ backupId }], claims: [{ takeOvers: [{ backupId }] }] });
    await commitRenewal(device, renewal);
    expect(await fetchPolicy(device, backupId)).toMatchObject(hers);
  });

  it('stores no backup if guardians never got the key', async () => {
    const { device } = await expiredAfter(drop('/v1/statements'));
    await expect(checkUp(device)).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
  });
});

describe('when a renewal fails', () => {
  type Owner = Awaited<ReturnType<typeof enrolled>>;
  async function failRenewal(
    { device, renewal }: Owner,
    reached: number,
    change: object = { policy: { delaySeconds: 0 } },
  ) {
    const away = ALL.slice(reached).map((index) => `${federation.at(index).url}/v1/enrolments/stage`);
    const cut = drop(({ url }) => away.includes(url));
    const renewing = commitRenewal(faulty(device, cut), { ...renewal, ...change });
    await expect(renewing).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    return (await readState(device)).enrolments[0]!;
  }

  /** Submits a renewal's policy as a change, as any guardian that received it can. */
  async function resubmit(
    { policy: text, policyParcels: parcels }: Awaited<ReturnType<typeof failRenewal>>,
    result: object = { accepted: true },
  ) {
    const body = JSON.stringify({ statements: [{ text, parcels }] });
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
    for (const index of ALL) {
      const response = await fetch(`${federation.at(index).url}/v1/statements`, request);
      expect(await response.json()).toMatchObject({ results: [result] });
    }
  }

  it('lets no guardian submit its conditions as a change, nor those of any second attempt', async () => {
    const owner = await enrolled();
    const plan = withOwnerContact(owner.hers.plan, { mail: 'ben@example.org' });
    const refused = { accepted: false, code: 'POLICY_INVALID' };
    await resubmit(await failRenewal(owner, 0, { plan }), refused);
    await resubmit(await failRenewal(owner, 0, {}), refused);
    await resubmit(await failRenewal(await enrolled(), 0), refused);
    expect(await fetchPolicy(owner.device, owner.backupId)).toMatchObject({ ...owner.hers, number: 1 });
  });

  it('signs the standing policy with a higher number when a renewal without heirs is dropped', async () => {
    const owner = await enrolled();
    await failRenewal(owner, 2, { inheritance: null });
    await dropEnrolment(owner.device);
    expect(await fetchPolicy(owner.device, owner.backupId)).toMatchObject({ ...owner.hers, number: 3 });
  });

  it('drops it offline, and outranks it and the renewal that it replaced in the next check-up, once', async () => {
    const owner = await enrolled();
    const { device, backupId, hers } = owner;
    const replaced = await failRenewal(owner, 0, {});
    await failRenewal(owner, 0);
    await dropEnrolment(faulty(device, drop('/v1/')));
    expect((await readState(device)).enrolments).toEqual([]);
    await resubmit(replaced);
    await checkUp(device);
    await checkUp(device);
    expect(await fetchPolicy(device, backupId)).toMatchObject({ ...hers, number: 4 });
  });

  it('outranks the policy of an abandoned renewal that was resubmitted, and does not resume it', async () => {
    const owner = await enrolled();
    await resubmit(await failRenewal(owner, 0, {}));
    await time.pass(DAY);
    await checkUp(owner.device);
    expect(await fetchPolicy(owner.device, owner.backupId)).toMatchObject({ ...owner.hers, number: 3 });
    await expect(resumeEnrolment(owner.device)).rejects.toMatchObject({ code: 'ENROLMENT_OUTDATED' });
  });

  it('can still be resumed after a check-up', async () => {
    const owner = await enrolled();
    const { policy } = await failRenewal(owner, 2);
    await time.pass(DAY);
    await checkUp(owner.device);
    await resumeEnrolment(owner.device);
    const { number, paths } = parseEnvelopeOf(policy, 'policy').body;
    expect(await fetchPolicy(owner.device, owner.backupId)).toMatchObject({ number, paths });
  });
});

describe('when the responses to an owner are lost', () => {
  it('checks the renewal that guardians committed, not the version that it replaced', async () => {
    const { device, renewal } = await enrolled();
    await expect(commitRenewal(faulty(device, dropResponse('/v1/enrolments/commit')), renewal)).rejects.toThrow(
      /guardian/,
    );
    expect((await checkUp(device)).backups).toMatchObject([{ backupVersion: 2, healthy: 3, isRecoverable: true }]);
  });

  it('reports a deletion with its first date, until a renewal undoes it', async () => {
    const { device, backupId, renewal } = await enrolled();
    const dueAt = device.clock.now() + 30 * DAY;
    await expect(deleteBackup(faulty(device, dropResponse('/v1/statements')), backupId)).rejects.toThrow(/guardian/);
    const deletedFrom = expect.closeTo(dueAt, -6);
    expect((await checkUp(device)).backups).toMatchObject([{ deletedFrom, isRecoverable: true }]);
    await time.pass(31 * DAY);
    await deleteBackup(device, backupId);
    expect((await checkUp(device)).backups).toMatchObject([{ deletedFrom, isRecoverable: false }]);
    expect((await readState(device)).backups).toMatchObject([{ endsAt: deletedFrom }]);
    await commitRenewal(device, renewal);
    expect((await checkUp(device)).backups[0]).not.toHaveProperty('deletedFrom');
  });
});

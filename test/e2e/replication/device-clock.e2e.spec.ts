// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { parseEnvelope, PUBLIC_API } from '@wardkeep/protocol/internal';
import { drop } from '@wardkeep/testing';
import { claimAs, enrolPerson, SharedTime, untilApproved } from '../support/claims/index.js';
import { app, DAY, faulty, memorable, mnemonic, restored, walletSteps } from '../support/claims/wallets.js';
import { RecordingTransport } from '../support/enrolling/index.js';
import { RunningFederation } from '../harness/index.js';

let federation: RunningFederation;
let time: SharedTime;
const { protect, approvedDevice } = walletSteps(() => ({ federation, time }));
beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { recoveryDelaySeconds: 3600 },
  });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

/** The device after a restart, which knows of no correction. */
const restarted = (device: client.ClientContext, aheadMs: number): client.ClientContext => ({
  ...device,
  clock: { ...time.clock, now: () => time.clock.now() + aheadMs },
});
const aboutNow = () => expect.closeTo(time.clock.now(), -5);

async function claimedOwner() {
  const owner = await enrolPerson(federation, { device: await time.device() });
  const claim = await claimAs(federation, owner.identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  return { ...owner, claim, claimId: claim.claimId };
}

describe.each([120_000, -120_000, 400 * DAY, -400 * DAY])('when the device is %i ms ahead', (aheadMs) => {
  const wrong = (device = federation.device()) => restarted(device, aheadMs);

  it('shows a false claim, and vetoes it without asking for the time', async () => {
    const { device, claim, claimId, backupId } = await claimedOwner();
    expect(await client.checkUp(wrong(device))).toMatchObject({ isHeard: true, claims: [{ claimId }] });
    const transport = new RecordingTransport();
    await client.veto({ ...wrong(device), transport }, { claimId, backupId });
    expect(new Set(transport.kept.map(({ path }) => path))).toEqual(new Set([PUBLIC_API.carry.path]));
    expect((await client.claimStatus(claim.device)).status).toBe('vetoed');
  });

  it("dates two enrolments, a check-in and a deletion by the guardians' time", async () => {
    const { device, backupId, identity } = await protect({}, wrong());
    await enrolPerson(federation, { device: wrong(device), identity });
    const { backups } = await client.readState(device);
    expect(backups.map(({ manifest }) => parseEnvelope(manifest).body.issuedAt)).toEqual([aboutNow(), aboutNow()]);
    expect((await client.checkIn(wrong(device), backupId)).at).toEqual(aboutNow());
    expect((await client.deleteBackup(wrong(device), backupId)).effectiveAt - 7 * DAY).toEqual(aboutNow());
  });

  it('finishes a waiting enrolment after the clock is corrected, but not after four weeks', async () => {
    const device = wrong();
    const away = drop(({ url }) => url.startsWith(federation.at(3).url));
    await expect(protect({}, faulty(device, away))).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    expect(await client.finishEnrolments(restarted(device, 29 * DAY))).toMatchObject([{ status: 'needs-owner' }]);
    expect(await client.finishEnrolments(restarted(device, 0))).toMatchObject([{ status: 'finished' }]);
  });

  it('restores a wallet once the delay is over, and not before', async () => {
    const device = await approvedDevice((await protect()).identity, wrong());
    expect(await client.restoreWallet(wrong(device), { app, memorable })).toMatchObject({ status: 'waiting' });
    await time.pass(2 * 3_600_000);
    expect(await restored(wrong(device))).toMatchObject({ wallets: [{ mnemonic }] });
    expect(await client.checkUp(restarted(device, 0))).toMatchObject({ backups: [{ isRecoverable: true }] });
  });
});

it("shows a claim at a guardian's own time if fewer than t respond, and keeps no correction", async () => {
  const { device, claimId } = await claimedOwner();
  const onlyFirst = drop(({ url }) => !url.startsWith(federation.at(1).url));
  const found = await client.checkUp(faulty(restarted(device, DAY), onlyFirst));
  expect(found).toMatchObject({ isHeard: false, claims: [{ claimId }] });
  expect(found.clockCorrectedMs).toBeUndefined();
});

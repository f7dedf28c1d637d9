// @tier full
/** The real client at an address whose allowances strangers have used up for good. */
import { readFile, writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { checkInvite, checkUp, join, recover, veto } from '@wardkeep/client/internal';
import { RunningFederation } from '../harness/index.js';
import * as people from '../support/claims/index.js';
import { addMember, slipFrom } from '../support/claims/slips.js';

const identity = people.newIdentity();
let federation: RunningFederation;
let slip: string;

beforeAll(async () => {
  const policies = { openEnrolment: false, trial: true, recoveryDelaySeconds: 0 } as const;
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies });
  slip = await slipFrom(federation.nodes, await addMember(federation.at(1), identity));
  const spent = { perMinute: 0.0001, burst: 1 };
  const rateLimits = { default: spent, lookup: spent, claim: spent, 'claim-place': spent };
  for (const node of federation.nodes) {
    const path = joinPath(node.folder, 'node.json');
    const file = JSON.parse(await readFile(path, 'utf8')) as object;
    await writeFile(path, JSON.stringify({ ...file, rateLimits, loopbackRateFactor: 1 }));
    await node.stop();
    await node.start();
  }
  for (const node of federation.nodes) await node.untilReady();
  for (const { url } of federation.nodes)
    for (const path of ['/v1/federation', '/v1/portal']) await (await fetch(url + path)).arrayBuffer();
}, 120_000);
afterAll(() => federation?.close(), 30_000);

async function deviceWithSlip() {
  const device = federation.device();
  await join(device, slip);
  return device;
}

it('lets a member enrol, see a claim, veto it and recover, and keeps a stranger out', async () => {
  expect(await people.failureOf(people.joinedDevice(federation))).toBe('TooFewGuardiansError RATE_LIMITED');
  const device = await deviceWithSlip();
  await checkInvite(device);
  const { backupId, memorable, seed } = await people.enrolPerson(federation, { device, identity });

  // This claim takes the address's last place.
  const thief = await people.claimAs(federation, identity, { device: await deviceWithSlip(), approvedBy: [1, 2] });
  await people.untilApproved(federation, thief, [1, 2, 3], 2);
  expect((await checkUp(device)).claims).toMatchObject([{ claimId: thief.claimId }]);
  const outcomes = await veto(device, { claimId: thief.claimId, backupId });
  expect(outcomes.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(2);

  const hers = await people.claimAs(federation, identity, { device: await deviceWithSlip(), approvedBy: [1, 2] });
  await people.untilReleasable(hers);
  const { secrets, ownership } = await recover(hers.device, { memorable });
  expect([people.textOf(secrets), ownership.status]).toEqual([seed, 'rotated']);
}, 60_000);

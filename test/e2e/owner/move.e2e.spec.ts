// @tier full
/** How many QR codes two backups take with four real nodes, as their history grows (docs/adr/devices.md). */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { lie } from '@wardkeep/testing';
import { RunningFederation, type Answer } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';
import { SharedTime } from '../support/claims/index.js';
import { ownerWithOldKeyFile } from '../support/claims/old-key-file.js';
import { claimAs, enrolPerson, untilReleasable } from '../support/claims/people.js';
import { DAY, faulty, OFFLINE } from '../support/claims/wallets.js';

/** As in the portal's `frames.ts`. */
const CHARACTERS_PER_CODE = 700;
const passphrase = 'six words on the old phone';

let federation: RunningFederation;
let time: SharedTime;
let phone: client.ClientContext;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 4, policies: { trial: true } });
  time = new SharedTime(federation);
  ({ phone } = await ownerWithOldKeyFile(await time.device()));
}, 120_000);
afterAll(() => federation?.close());

/** Moves a device, checks that the new one has the same state and checks up, and counts the codes. */
async function codesToMove(old: client.ClientContext, shown = old): Promise<number> {
  await client.checkUp(old);
  const text = await client.exportMove(shown, passphrase);
  const fresh = { ...old, store: client.memoryStore() };
  await client.importMove(fresh, text, { passphrase });
  expect(await client.exportPlainState(fresh)).toBe(await client.exportPlainState(old));
  expect((await client.checkUp(fresh)).isHeard).toBe(true);
  return Math.ceil(text.length / CHARACTERS_PER_CODE);
}

it('takes at most ten codes for a seed and a will with two heirs', async () => {
  expect(await codesToMove(phone)).toBeLessThanOrEqual(10);
});

it("omits the home's votes, which the new phone gets from the guardians", async () => {
  const text = await client.exportMove(phone, passphrase);
  const withoutHome = lie('/v1/federation', ({ home: _, ...rest }: Answer) => rest);
  const fresh = faulty({ ...phone, store: client.memoryStore() }, withoutHome);
  await expect(client.importMove(fresh, text, { passphrase })).rejects.toThrowCode('STATE_OUTDATED');
  expect(await codesToMove(phone)).toBeLessThanOrEqual(10);
});

it('takes at most 25 if the old phone is offline', async () => {
  expect(await codesToMove(phone, faulty(phone, OFFLINE))).toBeLessThanOrEqual(25);
});

it('takes at most ten on a phone that has recovered both backups', async () => {
  const { device, identity, memorable, backupId } = await enrolPerson(federation, { device: await time.device() });
  const second = await enrolPerson(federation, { device, identity });
  const recovered = await time.device();
  const claim = await claimAs(federation, identity, { device: recovered, approvedBy: [1, 2, 3] });
  await time.pass(8 * DAY);
  await untilReleasable(claim);
  for (const backup of [backupId, second.backupId])
    await client.finishRecovery(recovered, await client.recover(recovered, { memorable, backup }));
  expect(await codesToMove(recovered)).toBeLessThanOrEqual(10);
}, 120_000);

it('takes at most ten after a reshare', async () => {
  await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
  expect(await codesToMove(phone)).toBeLessThanOrEqual(10);
}, 120_000);

it('takes at most ten after a second one', async () => {
  await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
  expect(await codesToMove(phone)).toBeLessThanOrEqual(10);
}, 120_000);

// @tier full
/** The command line's advice to an owner and a claimant whose devices saw a reshare that a restore has forgotten. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { agreeAll, RunningFederation, untilStage } from '../harness/index.js';
import { newIdentity } from '../support/claims/index.js';
import { forgetInFire } from '../support/forget-in-fire.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const ADVICE =
  /cannot see claims.*wardkeep veto "LINK".*can pause one.*restored their nodes.*reject every claim.*wardkeep claim open/s;
const FALSE_ADVICE = /connection|Nothing is lost|cannot be recovered|repair|No claims/;
const ada = newIdentity();
let federation: RunningFederation;
/** Two claims that the files hold. She vetoes the first before the fire. */
const claimIds: string[] = [];

const state = (device: string) => ['--state', federation.world.path(device)];
function file(name: string, content: string): string[] {
  writeFileSync(federation.world.path(name), content);
  return [`--${name}-file`, federation.world.path(name)];
}
const identity = () => file('identity', JSON.stringify(ada));
const contents = () => [...identity(), ...file('secret', 'a note'), ...file('memorable', 'the blue boat at Arosa')];
const openClaim = (device: string) =>
  mustSucceed('claim', 'open', federation.plainInvite(), ...identity(), ...state(device));
const reshare = async () =>
  untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');

const linkTo = (claimId: string) => `${federation.at(1).url}/#/backups?claim=${claimId}&from=warning`;
const statusOf = async (claimId: string) => (await federation.at(2).get(`/admin/v1/cases/${claimId}`)).status;

async function expectAdvice(args: readonly string[], code: string): Promise<void> {
  const { stdout, stderr } = await wardkeepText(args);
  expect(stderr).toMatch(ADVICE);
  expect(stdout + stderr).not.toMatch(FALSE_ADVICE);
  expect((await wardkeep(args)).json.code).toBe(code);
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  await mustSucceed('join', federation.plainInvite(), ...state('phone'));
  await mustSucceed('enrol', ...contents(), ...state('phone'));
  for (const device of ['impostor', 'another']) claimIds.push((await openClaim(device)).claimId);
  await forgetInFire(federation, async () => {
    await mustSucceed('join', federation.plainInvite(), ...state('idle'));
    await mustSucceed('enrol', ...contents(), ...state('idle'));
    await reshare();
    await mustSucceed('check-up', ...state('phone'));
    await mustSucceed('veto', linkTo(claimIds[0]!), ...state('phone'));
    await openClaim('claimant');
  });
  for (const { folder } of federation.nodes) await mustSucceed('guardian', 'restart-all-waits', '--dir', folder);
}, 240_000);
afterAll(() => federation?.close());

it('sends a forgotten veto again at a check-up, although it believes none of the nodes', async () => {
  expect(await statusOf(claimIds[0]!)).toBe('open');
  await wardkeep(['check-up', ...state('phone')]);
  expect(await statusOf(claimIds[0]!)).toBe('vetoed');
});

it('sends the veto of a claim that it knows from a warning, and calls it pending', async () => {
  const { stderr } = await wardkeepText(['veto', linkTo(claimIds[1]!), ...state('phone')]);
  expect(stderr).toContain('NOT CONFIRMED');
  expect(await statusOf(claimIds[1]!)).toBe('vetoed');
  const { stdout } = await wardkeepText(['check-up', ...state('phone')]);
  expect(stdout).toContain(`VETO NOT CONFIRMED: claim ${claimIds[1]!}`);
});

it.each([
  ['check-up', 'phone', 'CLAIMS_UNKNOWN'],
  ['veto', 'phone', 'CLAIMS_UNKNOWN'],
  ['check-in', 'phone', 'TOO_FEW_GUARDIANS'],
  ['claim status', 'claimant', 'TOO_FEW_GUARDIANS'],
])('%s names the restore and what still works', (command, device, code) =>
  expectAdvice([...command.split(' '), ...state(device)], code),
);

it('says the same for a renewal', () =>
  expectAdvice(['renew', '--accept-loss', ...contents(), ...state('phone')], 'TOO_FEW_GUARDIANS'));

it('leads a device that missed the reshare from a refused check-in to saving its lost backup again', async () => {
  const run = (...args: string[]) => wardkeepText([...args, ...state('idle')]);
  expect((await run('check-in')).stderr).toContain('wardkeep check-up says whether it is lost');
  const { stdout } = await run('activity');
  expect(stdout).toContain('is LOST');
  expect(stdout).not.toContain('you checked in');
  expect((await run('check-up')).stdout).toMatch(/LOST.*wardkeep renew.*--accept-loss/s);
  await mustSucceed('renew', '--accept-loss', ...contents(), ...state('idle'));
  expect((await run('check-up')).stdout).toContain('3 of 3 guardians');
});

it('names no restore while the guardians are only unreachable', async () => {
  await federation.stopAll([1, 2, 3]);
  const { stderr } = await wardkeepText(['check-up', ...state('phone')]);
  await federation.startAll([1, 2, 3]);
  expect(stderr).toContain('Check your connection');
  expect(stderr).not.toContain('restored');
});

it('keeps the advice once the next reshare contradicts the forgotten one', async () => {
  await reshare();
  await expectAdvice(['check-up', ...state('phone')], 'FEDERATION_SPLIT');
  await expectAdvice(['claim', 'status', ...state('claimant')], 'FEDERATION_SPLIT');
  const { claimId, words } = await openClaim('empty');
  expect(words).toHaveLength(6);
  expect((await wardkeep(['veto', linkTo(claimId), ...state('phone')])).json.code).toBe('FEDERATION_SPLIT');
  // The claim goes on for the backup of the other device, which has its own key.
  expect((await federation.at(2).get(`/admin/v1/cases/${claimId}`)).vetoes).toHaveLength(1);
});

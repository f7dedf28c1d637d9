// @tier full
/** An owner with several items on the command line: a guardian that is down, one alarm and one check-in. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { claimAs, newIdentity } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepPrompts, wardkeepText } from '../support/wardkeep.js';

const ada = newIdentity();
let federation: RunningFederation;
const state = (): string[] => ['--state', federation.world.path('phone')];
function file(name: string, content: string): string[] {
  writeFileSync(federation.world.path(name), content);
  return [`--${name}-file`, federation.world.path(name)];
}
const enrol = (identity = ada): string[] => [
  'enrol',
  ...state(),
  ...file('identity', JSON.stringify(identity)),
  ...file('secret', 'a note'),
  ...file('memorable', 'the blue boat at Arosa'),
];

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  await mustSucceed('join', federation.plainInvite(), ...state());
});
afterAll(() => federation?.close());

it('finishes an enrolment at the first check-up after a guardian is back', async () => {
  await federation.stopAll([3]);
  expect((await wardkeep(enrol())).json.code).toBe('TOO_FEW_GUARDIANS');
  expect((await wardkeepText(['check-up', ...state()])).stderr).toContain('The next check-up tries again');
  await federation.startAll([3]);
  expect(await mustSucceed('check-up', ...state())).toMatchObject({
    enrolments: [{ status: 'finished' }],
    backups: [{ healthy: 3 }],
  });
});

it('checks in right after a renewal, whose rehearsal has just checked in', async () => {
  await mustSucceed('renew', ...enrol().slice(1));
  expect((await mustSucceed('check-in', ...state())).backupIds).toHaveLength(1);
});

it.each([
  ['enrol', 'You can prepare the backup now'],
  ['renew', 'The backup cannot be finished'],
])('names a guardian that is down before %s asks anything', async (command, advice) => {
  await federation.stopAll([3]);
  const said = await wardkeepPrompts([command, ...state(), ...file('secret', 'a note')]);
  await federation.startAll([3]);
  expect(said).toMatch(new RegExp(`^Not responding: Guardian 3\\. ${advice}`));
});

it('resumes the named one of two pending enrolments', async () => {
  await federation.stopAll([3]);
  await wardkeep(enrol());
  await wardkeep(enrol());
  const { backupId } = (await mustSucceed('check-up', ...state())).enrolments[1];
  await federation.startAll([3]);
  expect(await mustSucceed('renew', '--resume', `--backup=${String(backupId)}`, ...state())).toMatchObject({
    backupId,
  });
  expect((await mustSucceed('check-up', ...state())).backups).toHaveLength(3);
});

it('prints one alarm for a claim on three items', async () => {
  await claimAs(federation, ada, { approvedBy: [1] });
  const { stdout } = await wardkeepText(['check-up', ...state()]);
  expect([/^CLAIM/gm, /wardkeep veto/g, /on backup/g].map((each) => stdout.match(each)?.length)).toEqual([1, 1, 3]);
});

it('checks in for all three, and asks who it is once a spouse shares the folder', async () => {
  const { backupId, backupIds } = await mustSucceed('check-in', ...state());
  expect(backupIds).toHaveLength(3);
  await mustSucceed(...enrol({ ...newIdentity(), dateOfBirth: '1969-11-23' }));
  expect((await wardkeep(['check-in', ...state()])).json.code).toBe('AMBIGUOUS');
  expect((await mustSucceed('check-in', `--backup=${String(backupId)}`, ...state())).backupIds).toEqual(backupIds);
});

it('vetoes a claim on a backup that is named by its label', async () => {
  const [{ label, backupId }] = (await mustSucceed('check-up', ...state())).backups;
  expect(await mustSucceed('veto', `--backup=${String(label)}`, ...state())).toMatchObject({ backupId });
});

// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  changePolicyChecked,
  chooseConditions,
  fetchConditions,
  fetchPolicy,
  claimOverview,
  claimStatus,
  listNameChanges,
  listUnrestored,
  previewBeneficiaryChange,
  readPolicy,
  recover,
  readState,
  startNameChange,
} from '@wardkeep/client/internal';
import { mkdirSync, writeFileSync } from 'node:fs';
import { claimAs, joinedDevice, untilApproved } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const person = (givenNames: string, surname = 'Keller') => ({ surname, givenNames, dateOfBirth: '1980-02-03' });
const PEOPLE = { anna: person('Anna'), married: person('Anna', 'Berg'), ben: person('Ben'), eva: person('Eva') };
const TEXTS = {
  seed: 'under the third stone',
  memorable: 'the boat we called Margit',
  phrase: 'the song of the ferry',
};

let federation: RunningFederation;
const file = (name: string): string => federation.world.path('family', name);
const phone = (): string[] => ['--state', file('phone')];
const under = (name: string): string[] => [
  '--identity-file',
  file(name),
  '--secret-file',
  file('seed'),
  '--memorable-file',
  file('memorable'),
  ...phone(),
];
const shown = async (label: string) => (await wardkeepText(['policy', 'show', '--backup', label, ...phone()])).stdout;

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  mkdirSync(federation.world.path('family'));
  for (const [name, identity] of Object.entries(PEOPLE)) writeFileSync(file(name), JSON.stringify(identity));
  for (const [name, text] of Object.entries(TEXTS)) writeFileSync(file(name), text);
  await mustSucceed('join', federation.plainInvite(), ...phone());
});
afterAll(() => federation?.close());

it('gives a second item its own label and the warning address', async () => {
  await mustSucceed('enrol', ...under('anna'), '--mail', 'anna@example.org');
  await mustSucceed('enrol', ...under('anna'));
  expect(await shown('seed 2')).toContain('anna@example.org');
});

it('leaves a backup to someone, and does not replace them without --accept-loss', async () => {
  const leave = [
    'renew',
    '--backup',
    'seed',
    ...under('anna'),
    '--leave-to',
    file('ben'),
    '--phrase-file',
    file('phrase'),
  ];
  await mustSucceed(...leave);
  expect(await wardkeep(leave)).toMatchObject({ json: { code: 'USAGE' } });
  const replace = ['beneficiary', '--backup', 'seed', '--remove', file('ben'), '--add', file('eva'), ...phone()];
  expect(await wardkeep(replace)).toMatchObject({ json: { code: 'NOT_CONFIRMED' } });
  expect(await shown('seed')).toMatch(/to Ben Keller[^]*anna@example.org/);
});

it('lists what a change of name has left to renew', async () => {
  await mustSucceed('name', 'change', '--identity-file', file('married'), ...phone());
  const { stdout } = await wardkeepText(['renew', '--accept-loss', '--backup', 'seed 2', ...under('married')]);
  expect(stdout).toContain('1 of 2 backups are under the name Anna Berg.');
  expect(await mustSucceed('name', 'end', ...phone())).toMatchObject({ ended: { remaining: [{ label: 'seed' }] } });
  expect(await mustSucceed('name', 'show', ...phone())).toMatchObject({ nameChanges: [] });
});

it('recovers a half-renamed owner with one claim per name, and lets the new phone continue', async () => {
  const device = await joinedDevice(federation);
  for (const identity of [PEOPLE.anna, PEOPLE.married]) {
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2], device });
    await untilApproved(federation, claim, [1, 2, 3], 2);
    await recover(device, { claimId: claim.claimId, memorable: TEXTS.memorable });
  }
  const backupIds = (await readState(device)).backups.map(({ backupId }) => backupId);
  const backupId = backupIds[0]!;
  await startNameChange(device, { identity: PEOPLE.married, backupIds });
  expect(await listNameChanges(device)).toMatchObject([
    { remaining: [{ backupId }], renewed: [{ backupId: backupIds[1] }] },
  ]);
  // She added her heir shortly before the recovery, which therefore asks for her conditions.
  await chooseConditions(device, { backupId, conditions: (await fetchConditions(device, backupId)).at(-1)!.id });
  const { change, consent } = await previewBeneficiaryChange(device, {
    backupId,
    remove: [PEOPLE.ben],
    add: [{ identity: PEOPLE.eva }],
  });
  await changePolicyChecked(device, { ...change, consent });
  expect((await readPolicy(device, backupId)).plan?.executors).toMatchObject([{ identity: PEOPLE.eva }]);
  const { pending, plan, issuedAt } = await fetchPolicy(device, backupId);
  expect(pending?.heirs).toMatchObject([{ digest: plan!.executors[0]!.digest }]);
  expect(Math.round((pending!.heirs[0]!.from - issuedAt) / 86_400_000)).toBe(30);
});

it('reports an item that a recovery has yet to restore, and adds it to the change of name when it arrives', async () => {
  // These people share a birthday, so a second name looks like a slip.
  await mustSucceed('enrol', ...under('ben'), '--accept-loss');
  await mustSucceed('enrol', ...under('ben'));
  const device = await joinedDevice(federation);
  await untilApproved(federation, await claimAs(federation, PEOPLE.ben, { approvedBy: [1, 2], device }), [1, 2, 3], 2);
  const [first, second] = (await claimStatus(device)).backups;
  const unrestored = async () =>
    listUnrestored((await readState(device)).claims.map(claimOverview), (claimId) => claimStatus(device, claimId));
  await recover(device, { backup: first!.backupId, memorable: TEXTS.memorable });
  await startNameChange(device, { identity: person('Ben', 'Berg') });
  expect(await unrestored()).toMatchObject([{ count: 1 }]);
  await recover(device, { backup: second!.backupId, memorable: TEXTS.memorable });
  expect(await unrestored()).toEqual([]);
  expect((await listNameChanges(device))[0]?.remaining).toHaveLength(2);
});

it('warns that a backup is deleted when its beneficiaries or conditions change', async () => {
  await mustSucceed('enrol', ...under('eva'), '--label', 'gone', '--accept-loss');
  const backup = ['--backup', 'gone'];
  await mustSucceed(
    'renew',
    ...backup,
    ...under('eva'),
    '--label',
    'gone',
    '--leave-to',
    file('ben'),
    '--phrase-file',
    file('phrase'),
  );
  await mustSucceed('delete', ...backup, ...phone());
  writeFileSync(file('policy'), '{}');
  for (const change of [
    ['beneficiary', '--add', file('anna')],
    ['policy', 'set', '--policy-file', file('policy')],
  ])
    expect((await wardkeepText([...change, ...backup, ...phone()])).stderr).toContain('DELETED');
});

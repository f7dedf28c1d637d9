// @tier full
/** Names and memorable information from other keyboards, through the command line. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { caseOn, untilKnown, claimAs, newIdentity } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';
import { approveHeirs, leaveWill } from '../../browser/harness/heirs-steps.js';

const person = (givenNames: string, surname: string) =>
  JSON.stringify({ surname, givenNames, dateOfBirth: '1971-06-09' });
const FILES = {
  persian: person('زهره', '\u06A9اظم\u06CC'),
  arabic: person('زهره', '\u0643اظم\u064A'),
  spaced: person('Md. Jamal', 'Sarkar'),
  joined: person('Md.Jamal', 'Sarkar'),
  amharic: person('ፀሐይ', 'ኃይሌ'),
  retyped: person('ጸሃይ', 'ሀይሌ'),
  words: 'ሰማዩ በጣም ሰፊ ነው',
  sentence: 'ሰማዩ በጣም ሰፊ ነው።',
};

let federation: RunningFederation;
const file = (name: string): string => federation.world.path('people', name);
const state = (name: string): string[] => ['--state', file(`${name} device`)];

async function open(name: string, ...more: string[]): Promise<string[]> {
  const opened = await mustSucceed('claim', 'open', federation.plainInvite(), '--identity-file', file(name), ...more);
  const ids = [opened, ...(opened.spellings ?? [])].map(({ claimId }) => claimId);
  for (const claimId of ids) await untilKnown(federation, claimId, [1, 2, 3]);
  return ids;
}

function approve(index: number, claimId: string, name: string, ...more: string[]) {
  const met = ['--method', 'in-person', '--document', 'identity card', '--dir', federation.at(index).folder];
  return wardkeep(['case', 'approve', claimId, '--identity-file', file(name), ...met, ...more]);
}

const recover = (name: string) =>
  wardkeep(['claim', 'recover', '--memorable-file', file('words'), '--out', file(`got ${name}`), ...state(name)]);

beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { trial: true, recoveryDelaySeconds: 0 },
  });
  mkdirSync(federation.world.path('people'));
  for (const [name, content] of Object.entries(FILES)) writeFileSync(file(name), content);
  for (const name of ['persian', 'spaced', 'amharic']) {
    writeFileSync(file('secret'), `kept as ${name}`);
    await mustSucceed('join', federation.plainInvite(), ...state(name));
    const secret = ['--secret-file', file('secret'), '--memorable-file', file('sentence')];
    await mustSucceed('enrol', '--identity-file', file(name), ...secret, ...state(name));
  }
});
afterAll(() => federation?.close());

it.each(['words', 'sentence'])('accepts the %s in a rehearsal', async (text) => {
  const result = await mustSucceed('rehearse', '--memorable-file', file(text), ...state('amharic'));
  expect(result).toMatchObject({ outcome: 'right', guessesLeft: 3 });
});

it('asks the owner to check in when her death is reported in another spelling', async () => {
  const report = (name: string) =>
    wardkeep(['case', 'death-notice', '--identity-file', file(name), '--dir', federation.at(1).folder]);
  expect((await report('joined')).code).toBe(0);
  expect((await wardkeep(['check-up', ...state('spaced')])).json.deaths).toHaveLength(1);
  expect((await report('spaced')).json.code).toBe('DEATH_KNOWN');
  await mustSucceed('check-in', ...state('spaced'));
});

it('suggests the named heir for a claimant who typed that name on another keyboard, and no other heir', async () => {
  const [dead, heir] = [newIdentity(), JSON.parse(FILES.arabic)];
  const executors = [JSON.parse(FILES.persian), { ...heir, dateOfBirth: '1973-06-09' }];
  await leaveWill(federation, { dead, executors, phrase: null, together: 1, secrets: { Will: 'the boat' } });
  const { claimId } = await claimAs(federation, dead, { heir: { identity: heir } });
  await untilKnown(federation, claimId, [1, 2]);
  for (const index of [1, 2]) await approveHeirs(federation, index, claimId, { dead, heir });
  const backup = await waitFor('the will', async () => (await caseOn(federation, 2, claimId)).backups[0]);
  expect(backup.heirs.named).toMatchObject([{ sameAs: claimId }, { sameAs: null }]);
});

it('searches an heir’s other spelling only once q guardians have confirmed it', async () => {
  const [claimId] = await open('joined', '--inheritance', '--heir-file', file('amharic'), ...state('heir'));
  const dead = ['--deceased-file', file('joined')];
  const death = [...dead, '--date-of-death', '2026-01-05', '--death-check', 'register', '--independent'];
  expect((await approve(1, claimId!, 'retyped', ...death, '--same-name')).code).toBe(0);
  expect((await approve(2, claimId!, 'retyped', ...death)).code).toBe(0);
  const view = () => caseOn(federation, 2, claimId!);
  await waitFor(
    'the quorum',
    async () => (await view()).approvals === 2 && (await view()).identityStatus === 'matches',
  );
  expect((await view()).backups).toEqual([]);
  const proof = ['--name-proof', 'civil-record', '--same-name', '--dir', federation.at(2).folder];
  await mustSucceed('case', 'confirm-name', claimId!, ...dead, ...proof);
  expect((await view()).backups).toHaveLength(1);
  await mustSucceed('claim', 'withdraw', ...state('heir'));
});

it.each([
  ['persian', 'arabic'],
  ['spaced', 'joined'],
])(
  'restores a backup under the %s name from the %s one, once q guardians approve that spelling',
  async (enrolled, typed) => {
    const [first, other] = (await open(typed, ...state(typed))) as [string, string];
    const shown = await wardkeepText(['case', 'show', first, '--dir', federation.at(1).folder]);
    expect(shown.stdout).toContain((await caseOn(federation, 1, other)).words.join(' '));
    for (const index of [1, 2]) expect((await approve(index, first, typed)).code).toBe(0);
    expect((await approve(1, other, typed)).json.code).toBe('IDENTITY_MISMATCH');
    expect((await approve(1, other, 'amharic', '--same-name')).json.code).toBe('IDENTITY_MISMATCH');
    expect((await approve(1, other, typed, '--same-name')).code).toBe(0);
    expect((await recover(typed)).code).not.toBe(0);
    expect((await approve(2, other, typed, '--same-name')).code).toBe(0);
    expect(await mustSucceed('claim', 'status', '--wait', ...state(typed))).toMatchObject({ claimId: other });
    expect((await recover(typed)).code).toBe(0);
    expect(readFileSync(file(`got ${typed}`), 'utf8')).toBe(`kept as ${enrolled}`);
    expect((await wardkeep(['claim', 'status', ...state(typed)])).code).toBe(0);
  },
);

it('restores a backup under an Amharic name with one claim', async () => {
  const ids = await open('retyped', ...state('retyped'));
  expect(ids).toHaveLength(1);
  for (const index of [1, 2]) await approve(index, ids[0]!, 'amharic');
  await mustSucceed('claim', 'status', '--wait', ...state('retyped'));
  await recover('retyped');
  expect(readFileSync(file('got retyped'), 'utf8')).toBe('kept as amharic');
});

it('opens one claim with --exact-name', async () => {
  expect(await open('arabic', '--exact-name', ...state('exact'))).toHaveLength(1);
});

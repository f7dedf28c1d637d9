// @tier full
/** Changes that are for all of an owner's backups, on the command line. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { RunningFederation } from '../harness/index.js';
import { newIdentity } from '../support/claims/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const identity = newIdentity();
let federation: RunningFederation;
let first: string;
let second: string;

const state = (): string[] => ['--state', federation.world.path('phone')];
function file(name: string, content: string): string[] {
  writeFileSync(federation.world.path(name), content);
  return [`--${name}-file`, federation.world.path(name)];
}
const backup = (memorable: string): string[] => [
  ...file('identity', JSON.stringify(identity)),
  ...file('secret', 'under the third stone'),
  ...file('memorable', memorable),
  ...state(),
];
const checkUp = async (): Promise<string> => (await wardkeepText(['check-up', ...state()])).stdout;
const addressOf = async (id: string) => (await mustSucceed('mail', 'show', `--backup=${id}`, ...state())).address;

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  await mustSucceed('join', federation.plainInvite(), ...state());
  ({ backupId: first } = await mustSucceed('enrol', ...backup('the boat we called Margit')));
  ({ backupId: second } = await mustSucceed('enrol', ...backup('the boat we called Margit')));
}, 60_000);
afterAll(() => federation?.close());

it('sets the address of all her backups, unless she says only', async () => {
  const set = (...args: string[]) => mustSucceed('mail', 'set', `--backup=${first}`, ...args, ...state());
  await set('--mail', 'all@example.org');
  await set('--mail', 'one@example.org', '--only');
  expect([await addressOf(first), await addressOf(second)]).toEqual(['one@example.org', 'all@example.org']);
  expect(await checkUp()).not.toContain('TO DO');
}, 60_000);

it('lists the backup that lacks her new memorable information, until she keeps it as it is', async () => {
  const renewed = await mustSucceed('renew', `--backup=${first}`, '--accept-loss', ...backup('a green kite over Chur'));
  expect(renewed.unfinishedChanges).toMatchObject([{ subject: 'memorable', backupId: second }]);
  expect(await checkUp()).toContain(`wardkeep keep memorable --backup=${second}`);
  expect(await wardkeep(['keep', 'words', `--backup=${second}`, ...state()])).toMatchObject({
    json: { code: 'USAGE' },
  });
  await mustSucceed('keep', 'memorable', `--backup=${second}`, ...state());
  expect(await checkUp()).not.toContain('TO DO');
}, 60_000);

// @tier full
/** One owner's rehearsals across a restore, a reshare, a renewal and a recovery (promise 9). */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import {
  changeOwnerContact,
  claimStatus,
  commitRenewal,
  memoryStore,
  pendingActsOf,
  readState,
  recover,
  rehearse,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { drop } from '@wardkeep/testing';
import { writeFileSync } from 'node:fs';
import {
  claimAs,
  enrolPerson,
  failureOf,
  newIdentity,
  textOf,
  untilReleasable,
  type Person,
} from '../support/claims/index.js';
import { faulty } from '../support/claims/wallets.js';
import { acceptAll, agreeAll, RunningFederation, startNewcomers, untilStage, waitFor } from '../harness/index.js';
import { MailInbox } from '../support/mail-inbox.js';
import { mustSucceed, restoreElsewhere, wardkeep } from '../support/wardkeep.js';

jest.setTimeout(120_000);

let federation: RunningFederation;
let inbox: MailInbox;
let person: Person;
let second: Person;

async function attempt({ device, backupId, memorable: right }: Person, memorable = right): Promise<string> {
  const { outcome, guessesLeft } = await rehearse(device, { backupId, memorable });
  return `${outcome} ${String(guessesLeft)}`;
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
  inbox = await MailInbox.start();
  for (const node of federation.nodes) await inbox.serve(node);
  person = await enrolPerson(federation);
  second = await enrolPerson(federation, { device: person.device });
  await changeOwnerContact(person.device, { backupId: person.backupId, mail: 'ada@example.org' });
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

it('refunds only the right attempt, and mails the owner about each', async () => {
  expect(await attempt(person, 'a red boat')).toBe('wrong 2');
  expect(await attempt(person)).toBe('right 2');
  const mails = () => inbox.mails.filter(({ subject }) => subject.includes('was tested'));
  await waitFor('the mails', async () => mails().length >= 2);
  expect(mails().map(({ to }) => to)).toEqual(['ada@example.org', 'ada@example.org']);
});

it('counts each item and version separately', async () => {
  expect(await attempt(second, 'a red boat')).toBe('wrong 2');
  const { device, backupId, identity } = second;
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('under the oak')) }];
  await commitRenewal(device, { backupId, identity, memorable: 'a green kite over Chur', secrets });
  expect(await attempt(second, 'a green kite over Chur')).toBe('right 3');
});

it('leaves no unconfirmed check-in behind if her other device has just sent one', async () => {
  const owner = await enrolPerson(federation);
  const laptop = { ...owner.device, store: memoryStore(await owner.device.store.load()) };
  await attempt(owner);
  // Only a guardian who may have taken it keeps a refused check-in pending.
  const lossy = faulty(
    laptop,
    drop(({ url }) => url === `${federation.at(3).url}/v1/statements`),
  );
  expect(await attempt({ ...owner, device: lossy })).toMatch(/^right/);
  expect(pendingActsOf(await readState(laptop))).toEqual([]);
});

it('rehearses from the command line', async () => {
  const file = (name: string, text: string): string[] => {
    writeFileSync(federation.world.path(name), text);
    return [`--${name}-file`, federation.world.path(name)];
  };
  const state = ['--state', federation.world.path('laptop')];
  const memorable = file('memorable', 'the boat we called Margit');
  await mustSucceed('join', federation.plainInvite(), ...state);
  await mustSucceed(
    'enrol',
    ...file('identity', JSON.stringify(newIdentity())),
    ...file('secret', 'a note'),
    ...memorable,
    ...state,
  );
  expect(await mustSucceed('rehearse', ...memorable, ...state)).toMatchObject({ outcome: 'right', guessesLeft: 3 });
  const wrong = () => wardkeep(['rehearse', '--memorable-file', '-', ...state], 'a red boat');
  for (const left of ['2 guesses', '1 guess', '0 guesses']) {
    const json = { outcome: 'wrong', guessesLeft: Number(left[0]), message: expect.stringContaining(`${left} left`) };
    expect(await wrong()).toMatchObject({ code: 3, json });
  }
  expect(await wrong()).toMatchObject({ code: 5, json: { code: 'REHEARSALS_USED_UP' } });
});

it('keeps the count on a restored guardian', async () => {
  const [node, restored] = [federation.at(2), federation.world.path('restored')];
  await restoreElsewhere(node, restored);
  expect(await attempt(person, 'a black boat')).toBe('wrong 1');
  await node.stop();
  await node.restoreData(restored);
  await node.start();
  await node.untilReady(60_000);
  await federation.stopAll([3]);
  expect(await attempt(person)).toBe('right 1');
  await federation.startAll([3]);
});

it('hands the count to a new guardian, and stops after three wrong guesses', async () => {
  const { nodes, cards } = await startNewcomers(federation.world, ['Dora']);
  const reshareId = await agreeAll(federation.nodes, { reason: 'retirement', leaving: [3], joining: cards });
  await acceptAll(nodes, reshareId);
  const guardians = [federation.at(1), federation.at(2), ...nodes];
  await untilStage(guardians, reshareId, 'done');
  await federation.stopAll([1]);
  expect(await attempt(person, 'a white boat')).toBe('wrong 0');
  expect(await attempt(person)).toBe('used-up 0');
  await federation.startAll([1]);
});

it('leaves a recovery all its guesses, and then refuses the former key', async () => {
  const claim = await claimAs(federation, person.identity, { approvedBy: [1, 2] });
  await untilReleasable(claim);
  expect((await claimStatus(claim.device)).backups).toMatchObject([{ guessesLeft: 10 }]);
  expect(textOf((await recover(claim.device, { memorable: person.memorable })).secrets)).toBe(person.seed);
  expect(await failureOf(attempt(person))).toBe('RefusedError OWNER_KEY_REPLACED');
});

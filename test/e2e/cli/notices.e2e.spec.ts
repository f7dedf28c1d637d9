// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mkdirSync, writeFileSync } from 'node:fs';
import { RunningFederation, waitFor } from '../harness/index.js';
import { MailInbox } from '../support/mail-inbox.js';
import { mustSucceed, wardkeep, wardkeepPrompts, wardkeepText } from '../support/wardkeep.js';

const ANNA = { surname: 'Eriksson', givenNames: 'Anna', dateOfBirth: '1944-08-12' };

let inbox: MailInbox;
let federation: RunningFederation;
const file = (name: string): string => federation.world.path('family', name);
const state = (): string[] => ['--state', file('phone')];
const write = (name: string, content: unknown): string => {
  writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content));
  return file(name);
};

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  mkdirSync(federation.world.path('family'));
  inbox = await MailInbox.start();
  // The first guardian has no mail server, and the third needs none.
  await inbox.serve(federation.at(2));
  await mustSucceed('join', federation.plainInvite(), ...state());
  const told = ['--policy-file', write('told', { owner: { mail: 'anna@example.org' } })];
  const kept = ['--identity-file', write('anna', ANNA), '--secret-file', write('seed', 'legal winner thank year')];
  await mustSucceed(
    'enrol',
    ...kept,
    '--memorable-file',
    write('memorable', 'the boat we called Margit'),
    ...told,
    ...state(),
  );
});
afterAll(async () => {
  await inbox?.close();
  await federation?.close();
});

const shown = async (): Promise<string> => (await wardkeepText(['policy', 'show', ...state()])).stdout;

it('confirms the mail address of an owner with the code that a guardian sends', async () => {
  expect(await shown()).toContain('anna@example.org is not confirmed yet');
  expect(await mustSucceed('confirm-mail', ...state())).toMatchObject({ guardian: 2, confirmed: false });
  const code = /^Subject: Wardkeep: (\d{6})/m.exec(inbox.texts.join('\n'))?.[1] ?? '';
  inbox.clear();
  const other = code === '000000' ? '000001' : '000000';
  expect(await wardkeep(['confirm-mail', other, ...state()])).toMatchObject({
    code: 1,
    json: { code: 'NOT_CONFIRMED' },
  });
  expect(await mustSucceed('confirm-mail', code, ...state())).toMatchObject({
    address: 'anna@example.org',
    confirmed: true,
  });
  expect(await shown()).not.toContain('not confirmed');
});

it('warns the owner of a death notice by mail and in the check-up, until she checks in', async () => {
  const tell = ['case', 'death-notice', '--identity-file', file('anna'), '--dir', federation.at(1).folder];
  await mustSucceed(...tell);
  expect(await wardkeep(tell)).toMatchObject({ json: { code: 'DEATH_KNOWN' } });
  const mail = await waitFor('the mail', () => inbox.texts.length > 0 && inbox.texts.join('\n'));
  expect(mail).toContain('told that you have died');
  const checkUp = () => wardkeepText(['check-up', ...state()]);
  expect((await checkUp()).stdout).toContain('A GUARDIAN RECEIVED A NOTICE OF YOUR DEATH');
  await mustSucceed('check-in', ...state());
  expect((await checkUp()).stdout).not.toContain('YOUR DEATH');
  const { events } = await mustSucceed('activity', ...state());
  expect(events).toContainEqual(expect.objectContaining({ what: 'death-notice' }));
});

it('offers to confirm an address at enrolment, until it is confirmed for one item', async () => {
  const enrol = (name: string, answer: (question: string) => Promise<string>) => {
    const files = [
      '--identity-file',
      file('anna'),
      '--secret-file',
      write(name, name),
      '--memorable-file',
      file('memorable'),
    ];
    return wardkeepPrompts(['enrol', ...files, '--mail', 'new@example.org', ...state()], answer);
  };
  const mistakes = ['wrong'];
  const confirm = async (question: string) =>
    question.startsWith('Code') ? (mistakes.pop() ?? /Wardkeep: (\d{6})/.exec(inbox.texts.join())?.[1] ?? '') : 'yes';
  expect(await enrol('declined', async () => '')).toContain('Send a code');
  expect(await enrol('confirmed', confirm)).toMatch(/not the most recent code.*Confirmed/s);
  expect(await enrol('later', confirm)).not.toContain('Send a code');
});

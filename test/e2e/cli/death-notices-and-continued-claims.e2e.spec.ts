// @tier full
/** Less common inheritance commands: death notices, continuing a claim on another device, and owner key overrides. */
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdirSync, writeFileSync } from 'node:fs';
import { caseOn, untilApproved, untilKnown } from '../support/claims/index.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

jest.setTimeout(180_000);

const ANNA = { surname: 'Eriksson', givenNames: 'Anna', dateOfBirth: '1944-08-12' };
const LARS = { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '1946-02-03' };
const DIED = '2026-03-01';

let federation: RunningFederation;
const file = (name: string): string => federation.world.path('family', name);
const state = (name: string): string[] => ['--state', file(name)];
const dir = (index: number): string[] => ['--dir', federation.at(index).folder];
const write = (name: string, content: unknown): string => {
  writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content));
  return file(name);
};

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  mkdirSync(federation.world.path('family'));
  write('anna', ANNA);
  write('lars', LARS);
  await mustSucceed('join', federation.plainInvite(), ...state('phone'));
  const heirs = { unlock: 'phrase', executors: [{ ...LARS, contact: '' }], waiting: '1 hour' };
  const files = ['--secret-file', write('seed', 'legal'), '--phrase-file', write('phrase', 'the song of the ferry')];
  const policy = ['--path', 'inheritance', '--policy-file', write('heirs', { heirs })];
  await mustSucceed('enrol', '--identity-file', file('anna'), ...files, ...policy, ...state('phone'));
});
afterAll(() => federation?.close());

describe('when a guardian records a death notice', () => {
  it('replicates the notice, and lists it as unanswered until the owner checks in', async () => {
    const tell = ['case', 'death-notice', '--identity-file', file('anna'), '--contact', 'a neighbour', ...dir(1)];
    const { noticeId } = await mustSucceed(...tell);
    expect(await wardkeep(tell)).toMatchObject({ code: 7, json: { code: 'DEATH_KNOWN' } });
    const listed = async (): Promise<Answer[]> => (await mustSucceed('case', 'death-notices', ...dir(2))).notices;
    await waitFor('guardian 2 to hear of it', async () => (await listed()).length === 1);
    expect(await listed()).toMatchObject([
      { noticeId, guardian: 1, answeredAt: null, identity: { surname: 'Eriksson' } },
    ]);
    const { stdout } = await wardkeepText(['case', 'death-notices', ...dir(2)]);
    expect(stdout).toMatch(
      /^ERIKSSON, ANNA, 1944-08-12\n {2}Guardian 1 .*reported by: a neighbour\n {2}no response yet; any heirs/,
    );
    await mustSucceed('check-in', ...state('phone'));
    await waitFor('the answer', async () => (await listed())[0]?.answeredAt !== null);
  });
});

describe('when an heir has lost the device that opened the claim', () => {
  let first = '';
  let second = '';

  it('continues the claim on another device, and exits 2 for an invalid claim id', async () => {
    const who = ['--identity-file', file('anna'), '--heir-file', file('lars')];
    const invite = federation.plainInvite();
    ({ claimId: first } = await mustSucceed('claim', 'open', invite, '--inheritance', ...who, ...state('lost')));
    const again = (claim: string) => wardkeep(['claim', 'continue', invite, claim, ...who, ...state('laptop')]);
    expect(await again('the old one')).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    ({ claimId: second } = (await again(first)).json);
    await untilKnown(federation, second, [1, 2, 3]);
    expect((await caseOn(federation, 2, second)).heirs).toMatchObject({ continues: first });
  });

  it('shows the status to an heir who has joined, and sends him to the claimant for the rest', async () => {
    const joining = ['claim', 'join', federation.plainInvite(), second, '--identity-file', file('lars')];
    const { words } = await mustSucceed(...joining, ...state('tablet'));
    expect(await mustSucceed('claim', 'status', ...state('tablet'))).toMatchObject({ claimId: second, words });
    const { stdout } = await wardkeepText(['claim', 'status', ...state('tablet')]);
    expect(stdout).toContain('The claim that you joined is open, with 0 of 2 approvals.');
    const { stderr } = await wardkeepText(['claim', 'recover', '--out', file('out'), ...state('tablet')]);
    expect(stderr).toContain('only that heir can do this');
  });

  it('accepts an unlock vote and an override, but no --since before the date of death', async () => {
    const met = ['--identity-file', file('lars'), '--method', 'in-person', '--document', 'passport'];
    const death = [
      '--deceased-file',
      file('anna'),
      '--date-of-death',
      DIED,
      '--death-check',
      'issuer',
      '--independent',
    ];
    for (const index of [1, 2]) await mustSucceed('case', 'approve', second, ...met, ...death, ...dir(index));
    await untilApproved(federation, { claimId: second }, [1, 2, 3], 2);
    await waitFor('the backup to be found', async () => (await caseOn(federation, 1, second)).backups.length > 0);
    expect(await mustSucceed('case', 'unlock', second, '--limit', '12', ...dir(1))).toMatchObject({ limit: 10 });
    await waitFor('the owner to hear of it', async () => {
      const { claims } = await mustSucceed('check-up', ...state('phone'));
      return claims.some(({ claimId }: Answer) => claimId === second);
    });
    await mustSucceed('veto', second, ...state('phone'));
    await waitFor('guardian 1 to hear the veto', async () => (await caseOn(federation, 1, second)).vetoes.length === 1);
    const override = (since: string) => wardkeep(['case', 'override', second, ...met, '--since', since, ...dir(1)]);
    expect(await override('2026-02-28')).toMatchObject({ code: 7, json: { code: 'SINCE_INVALID' } });
    const done = await override('2026-03-05');
    expect(done).toMatchObject({ code: 0, json: { case: { overrides: [{ since: Date.parse('2026-03-05') }] } } });
  });

  it('exits 2 for an override on a claim that has no backup', async () => {
    const { claimId } = await mustSucceed(
      ...['claim', 'open', federation.plainInvite(), '--identity-file', file('lars'), ...state('owner')],
    );
    await untilKnown(federation, claimId, [1]);
    const met = ['--identity-file', file('lars'), '--method', 'in-person', '--document', 'passport'];
    const refused = await wardkeep(['case', 'override', claimId, ...met, '--since', DIED, ...dir(1)]);
    expect(refused).toMatchObject({
      code: 2,
      json: { code: 'USAGE', message: expect.stringMatching('no such backup') },
    });
  });
});

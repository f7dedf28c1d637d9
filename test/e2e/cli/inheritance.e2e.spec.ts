// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { caseOn, untilKnown, untilReplicated } from '../support/claims/index.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { mustSucceed, WARDKEEP, wardkeep, wardkeepText } from '../support/wardkeep.js';

const ANNA = { surname: 'Eriksson', givenNames: 'Anna', dateOfBirth: '1944-08-12' };
const LARS = { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '1946-02-03' };
const HEIRS = { unlock: 'phrase', executors: [{ ...LARS, contact: '+46 90 555' }], waiting: '1 second' };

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
  write('seed', 'legal winner thank year');
  write('memorable', 'the boat we called Margit');
  write('phrase', 'the song of the ferry');
  write('wrong', 'the song of the bus');
  await mustSucceed('join', federation.plainInvite(), ...state('phone'));
});
afterAll(() => federation?.close());

describe('when an owner sets an inheritance policy', () => {
  const kept = (): string[] => ['--identity-file', file('anna'), '--secret-file', file('seed'), ...state('phone')];
  const words = (): string[] => ['--memorable-file', file('memorable'), '--phrase-file', file('phrase')];
  const show = async () => (await mustSucceed('policy', 'show', ...state('phone'))).policy;

  it('exits 2 for conflicting options and 7 for an unsatisfiable policy, and stores nothing', async () => {
    const policy = ['--policy-file', write('heirs', { heirs: HEIRS })];
    const enrol = (...args: string[]) => wardkeep(['enrol', ...kept(), ...args]);
    const usage = { code: 2, json: { code: 'USAGE' } };
    expect(await enrol(...policy, '--memorable-file', file('memorable'))).toMatchObject(usage);
    expect(await enrol('--path', 'inheritance', ...policy, ...words())).toMatchObject(usage);
    const many = ['--policy-file', write('many', { heirs: { ...HEIRS, together: 2 } })];
    const refused = await enrol('--path', 'both', ...many, ...words());
    expect(refused).toMatchObject({
      code: 7,
      json: { code: 'POLICY_INVALID', message: expect.stringMatching('together') },
    });
    expect(await wardkeep(['enrol', '--resume', ...state('phone')])).toMatchObject({ json: { code: 'NOT_ENROLLED' } });
  });

  it('enrols both paths, and shows the policy as it was written', async () => {
    await mustSucceed('enrol', ...kept(), '--path', 'both', '--policy-file', file('heirs'), ...words());
    const executors = [{ ...LARS, contact: '+46 90 555', mail: null, language: 'en' }];
    expect(await show()).toMatchObject({ heirs: { ...HEIRS, executors, together: 1, standIn: true } });
    const { stdout } = await wardkeepText(['policy', 'show', ...state('phone')]);
    expect(stdout).toContain('after your death to Lars Eriksson; with your phrase.');
  });

  it('keeps a partial policy change across a rotation, and rejects changing the unlock mode', async () => {
    const other = write('other', { heirs: { ...HEIRS, unlock: 'quorum' } });
    const set = (path: string) => wardkeep(['policy', 'set', '--policy-file', path, ...state('phone')]);
    expect(await set(other)).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await set(write('told', { facts: 'Born in Luleå' }))).toMatchObject({ code: 0, json: { number: 2 } });
    expect(await mustSucceed('renew', ...kept(), ...words())).toMatchObject({ backupVersion: 2 });
    expect(await show()).toMatchObject({ heirs: { waiting: '1 second' }, facts: 'Born in Luleå' });
  });

  it('adds and removes a beneficiary, and keeps the other conditions', async () => {
    const before = await show();
    const ida = write('ida', { ...LARS, givenNames: 'Ida' });
    const change = (flag: string) => mustSucceed('beneficiary', flag, ida, '--accept-loss', ...state('phone'));
    expect((await change('--add')).addedFrom).toBeGreaterThan(Date.now());
    expect((await show()).heirs.executors).toMatchObject([LARS, { givenNames: 'Ida' }]);
    expect(await change('--remove')).toMatchObject({ addedFrom: null, suggestsNewPhrase: true });
    expect(await show()).toEqual(before);
  });

  it.each([
    ['phrase', 'match'],
    ['wrong', 'mismatch'],
  ])('tests the file %s as a %s', async (name, result) => {
    const { backups } = await mustSucceed('test-phrase', '--phrase-file', file(name), ...state('phone'));
    expect(backups).toMatchObject([{ result }]);
  });

  it('warns an owner who names herself as an heir, in each command that names heirs', async () => {
    const nia = { ...ANNA, givenNames: 'Nia' };
    const own = [
      '--identity-file',
      write('nia', nia),
      '--secret-file',
      file('seed'),
      '--memorable-file',
      file('memorable'),
    ];
    const policyOf = (heir: object) => [
      '--policy-file',
      write('named', { heirs: { unlock: 'quorum', executors: [heir] } }),
    ];
    const warns = async (folder: string, ...args: string[]): Promise<boolean> => {
      const { code, stderr } = await wardkeepText([...args, ...state(folder)]);
      expect(code).toBe(0);
      return stderr.includes('an heir has your own name and date of birth');
    };
    for (const folder of ['nia-1', 'nia-2']) await mustSucceed('join', federation.plainInvite(), ...state(folder));
    expect(await warns('nia-1', 'enrol', ...own, '--path', 'both', ...policyOf({ ...nia, surname: 'ERIKSSON' }))).toBe(
      true,
    );
    expect(await warns('nia-1', 'policy', 'set', '--accept-loss', ...policyOf(LARS))).toBe(false);
    expect(await warns('nia-1', 'beneficiary', '--accept-loss', '--add', file('nia'))).toBe(true);
    expect(await warns('nia-1', 'policy', 'set', '--accept-loss', ...policyOf(nia))).toBe(true);
    expect(await warns('nia-2', 'enrol', ...own)).toBe(false);
    expect(await warns('nia-2', 'renew', ...own, '--leave-to', file('nia'), '--phrase-file', file('phrase'))).toBe(
      true,
    );
  });

  it('shows the earliest date as written, west and east of Greenwich', async () => {
    const year = new Date().getFullYear() + 2;
    const policy = write('dated', { heirs: { ...HEIRS, notBefore: `${year}-06-01` } });
    await mustSucceed('join', federation.plainInvite(), ...state('tablet'));
    const own = ['--identity-file', write('eva', { ...ANNA, givenNames: 'Eva' }), '--secret-file', file('seed')];
    await mustSucceed('enrol', ...own, '--path', 'both', '--policy-file', policy, ...words(), ...state('tablet'));
    for (const TZ of ['America/Los_Angeles', 'Pacific/Kiritimati']) {
      const command = [WARDKEEP, 'policy', 'show', ...state('tablet')];
      const { stdout } = await promisify(execFile)(process.execPath, command, { env: { ...process.env, TZ } });
      expect(stdout).toContain(`Not before 1 June ${year}\n`);
    }
  });

  it('names the limit that applies to a secret too large to read', async () => {
    const huge = ['--secret-file', write('huge', 'x'.repeat(18 << 20)), '--memorable-file', file('memorable')];
    const { json } = await wardkeep(['enrol', '--identity-file', file('anna'), ...huge, ...state('phone')]);
    expect(Number(/at most (\d+) bytes/.exec(json.message)?.[1]) / 2 ** 20).toBeCloseTo(11.8, 1);
  });

  it("lists the backup's activity, newest last", async () => {
    await mustSucceed('check-in', ...state('phone'));
    const { events } = await mustSucceed('activity', ...state('phone'));
    expect(events.map(({ what }: Answer) => what)).toEqual(expect.arrayContaining(['enrolled', 'policy', 'check-in']));
    // Within a minute of the renewal's rehearsal, a check-in repeats that one, so it need not be last.
    const times = events.map(({ at }: Answer) => at);
    expect(times.at(-1)).toBeGreaterThan(times[0]);
    expect(times).toEqual(times.toSorted((a: number, b: number) => a - b));
  });
});

describe('when an heir claims', () => {
  let claimId = '';
  const met = (): string[] => ['--identity-file', file('lars'), '--method', 'in-person', '--document', 'passport'];
  const recover = (...args: string[]) =>
    wardkeep(['claim', 'recover', '--out', file('got'), ...state('laptop'), ...args]);

  it('exits 4 until a quorum approves and matches, and 7 for a vote that omits the death', async () => {
    const who = ['--identity-file', file('anna'), '--heir-file', file('lars'), ...state('laptop')];
    const open = ['claim', 'open', federation.plainInvite(), ...who];
    expect(await wardkeep(open)).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    ({ claimId } = await mustSucceed(...open, '--inheritance'));
    expect(await recover()).toMatchObject({ code: 4, json: { code: 'NOT_APPROVED' } });
    await untilKnown(federation, claimId, [1, 2, 3]);
    const silent = await wardkeep(['case', 'approve', claimId, ...met(), ...dir(2)]);
    expect(silent).toMatchObject({ code: 7, json: { code: 'DEATH_NOT_STATED' } });
    const death = ['--deceased-file', file('anna'), '--date-of-death', '2026-03-01', '--death-check', 'issuer'];
    await mustSucceed('case', 'approve', claimId, ...met(), ...death, '--independent', ...dir(1));
    const match = ['case', 'match', claimId, '--seen', 'death', 'identity'];
    expect(await wardkeep([...match, ...dir(1)])).toMatchObject({ code: 4, json: { code: 'NOT_APPROVED' } });
    await mustSucceed('case', 'approve', claimId, ...met(), ...death, '--independent', ...dir(2));
    await untilReplicated(federation);
    for (const index of [1, 2]) {
      await waitFor(
        'the backup to be found',
        async () => (await caseOn(federation, index, claimId)).backups.length > 0,
      );
      const early = index === 2 ? await recover() : null;
      expect(early?.json.standing?.heirs ?? [{ missing: 'NOT_MATCHED' }]).toMatchObject([{ missing: 'NOT_MATCHED' }]);
      await mustSucceed(...match, ...dir(index));
    }
    const { stdout } = await wardkeepText(['case', 'show', claimId, ...dir(1)]);
    expect(stdout).toMatch(/a {2}ERIKSSON, LARS.*claims[^]*1 {2}ERIKSSON, LARS[^]*Born in Luleå/);
  });

  it('counts a wrong phrase, and releases the secret but not ownership for the right one', async () => {
    expect(await mustSucceed('claim', 'status', '--wait', ...state('laptop'))).toMatchObject({ releasable: true });
    expect(await recover()).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await recover('--memorable-file', file('wrong'))).toMatchObject({ code: 3, json: { guessesLeft: 9 } });
    const right = await recover('--memorable-file', file('phrase'));
    expect(right).toMatchObject({ code: 0, json: { ownership: 'unchanged', ownershipError: null } });
    expect(readFileSync(file('got'), 'utf8')).toBe('legal winner thank year');
  });

  it('recovers all backups into a folder with --all', async () => {
    mkdirSync(file('all'));
    const all = (out: string, phrase: string) =>
      wardkeep(['claim', 'recover', '--all', '--out', file(out), '--memorable-file', phrase, ...state('laptop')]);
    expect(await all('no-folder', file('phrase'))).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await all('all', write('third', 'another song'))).toMatchObject({ code: 3, json: { guessesLeft: 9 } });
    const { json } = await all('all', file('phrase'));
    expect(json).toMatchObject({ ok: true, opened: 1, closed: [] });
    expect(readFileSync(json.secrets[0].file, 'utf8')).toBe('legal winner thank year');
  });

  it('prints the record of the estate, with one release however often the item was opened', async () => {
    const record = await mustSucceed('claim', 'record', ...state('laptop'));
    expect(record.items).toMatchObject([{ state: 'ready', releases: [{ claim: 'this', isComplete: true }] }]);
  });

  it('lets a guardian put the claim on hold', async () => {
    const held = await mustSucceed('case', 'hold', claimId, '--reason', 'The son calls back on Monday', ...dir(3));
    expect(held.case.heirs.holds).toMatchObject([{ guardian: 3, reason: 'The son calls back on Monday' }]);
  });
});

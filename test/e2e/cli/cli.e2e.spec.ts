// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { findCase, replicatedInvite, untilApproved, untilKnown } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { wardkeep, wardkeepText, type CommandResult } from '../support/wardkeep.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const ALL = [1, 2, 3];
const DELAY_MS = 3_600_000;
const realNow = Date.now;
let federation: RunningFederation;
let invite = '';
const file = (name: string): string => federation.world.path('anna', name);
const state = (name: string): string[] => ['--state', federation.world.path('anna', name)];
const dir = (index: number): string[] => ['--dir', federation.at(index).folder];
const identity = ['--identity-file', ''];
const MET = ['--method', 'in-person', '--document', 'passport'];

beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { openEnrolment: false, recoveryDelaySeconds: DELAY_MS / 1000 },
  });
  mkdirSync(federation.world.path('anna'));
  writeFileSync(file('seed'), SEED);
  writeFileSync(file('right'), 'The boat  we called Margit\n');
  writeFileSync(file('letter.pdf'), '%PDF-1.7 a letter\n%%EOF\n');
  writeFileSync(file('photo.png'), Buffer.from('89504e470d0a1a0a0000000049454e44ae426082', 'hex'));
  writeFileSync(file('wrong'), 'the boat we called Marlene\n');
  writeFileSync(
    file('passport'),
    JSON.stringify({ surname: 'Österlund', givenNames: 'Åsa', dateOfBirth: '1974-08-12' }),
  );
  writeFileSync(file('mrz'), JSON.stringify({ surname: 'OESTERLUND', givenNames: 'AASA', dateOfBirth: '1974-08-12' }));
  writeFileSync(file('other'), JSON.stringify({ surname: 'Österlund', givenNames: 'Ida', dateOfBirth: '1974-08-12' }));
  identity[1] = file('passport');
  ({ code: invite } = await replicatedInvite(federation));
});
afterAll(async () => {
  Date.now = realNow;
  await federation?.close();
});

/** The secret and the right memorable information. */
const kept = (): string[] => ['--secret-file', file('seed'), '--memorable-file', file('right')];
const enrol = (name: string, ...more: string[]): Promise<CommandResult> =>
  wardkeep(['enrol', ...state(name), ...identity, ...kept(), ...more]);
const recover = (name: string, memorable: string, out: string, ...more: string[]): Promise<CommandResult> =>
  wardkeep(['claim', 'recover', ...state(name), '--memorable-file', file(memorable), '--out', file(out), ...more]);

describe('when an owner enrols', () => {
  it('exits 1 with NOT_JOINED before joining', async () => {
    expect(await enrol('phone')).toMatchObject({ code: 1, json: { ok: false, code: 'NOT_JOINED' } });
  });

  it.each([
    ['INVITE_TRUNCATED', (code: string) => code.slice(0, -40)],
    ['INVITE_ALTERED', (code: string) => `${code.slice(0, 60)}${code[60] === 'q' ? 'p' : 'q'}${code.slice(61)}`],
    ['INVITE_PREFIX', () => 'hello'],
  ])('exits 7 with %s for a malformed invite', async (code, change) => {
    const joined = await wardkeep(['join', change(invite), ...state('phone')]);
    expect(joined).toMatchObject({ code: 7, json: { ok: false, code } });
  });

  it('joins, and shows the same fingerprint as the guardians', async () => {
    const joined = await wardkeep(['join', invite, ...state('phone')]);
    expect(joined).toMatchObject({ code: 0, json: { ok: true, epoch: 1 } });
    const shown = await wardkeep(['federation', 'fingerprint', ...dir(2)]);
    expect(joined.json.fingerprint).toEqual(shown.json.fingerprint);
  });

  it('exits 2 for files that are missing, wrong, or both on standard input', async () => {
    const run = (...args: string[]): Promise<CommandResult> => wardkeep(['enrol', ...state('phone'), ...args], '{}');
    expect(await run(...identity, '--memorable-file', file('right'))).toMatchObject({
      code: 2,
      json: { code: 'USAGE' },
    });
    expect(await run('--identity-file', file('none'), ...kept())).toMatchObject({
      code: 2,
      json: { code: 'FILE_UNREADABLE' },
    });
    expect(await run('--identity-file', '-', ...kept())).toMatchObject({ code: 2, json: { code: 'FILE_INVALID' } });
    expect(await run('--identity-file', '-', '--secret-file', '-', '--memorable-file', file('right'))).toMatchObject({
      code: 2,
      json: { code: 'USAGE' },
    });
  });

  it('exits 7 with SCRIPT_NOT_SUPPORTED, with advice, for a script without a table', async () => {
    writeFileSync(file('script'), JSON.stringify({ surname: 'ᚠᚢ', givenNames: 'ᚦᚨ', dateOfBirth: '1974-08-12' }));
    const args = ['enrol', ...state('phone'), '--identity-file', file('script'), ...kept()];
    const refused = await wardkeepText(args);
    expect(refused.code).toBe(7);
    expect(refused.stdout).toBe('');
    expect(refused.stderr).toContain('in Latin letters');
  });

  it('exits 6 and says which guardian is missing, then resumes', async () => {
    await federation.stopAll([3]);
    const cut = await enrol('phone');
    expect(cut).toMatchObject({ code: 6, json: { ok: false, code: 'TOO_FEW_GUARDIANS', needed: 3, got: 2 } });
    expect(cut.json.guardians).toContainEqual({ index: 3, outcome: 'unreachable', code: 'GUARDIAN_UNREACHABLE' });
    await federation.startAll([3]);
    const resumed = await wardkeep(['enrol', '--resume', ...state('phone')]);
    expect(resumed).toMatchObject({ code: 0, json: { ok: true, receipts: 3, underHeld: false, backupVersion: 1 } });
  });

  it('makes its state files inaccessible to other users', () => {
    for (const name of readdirSync(file('phone'))) expect(statSync(file(`phone/${name}`)).mode & 0o077).toBe(0);
  });

  it('reports every guardian as healthy in a check-up', async () => {
    const { code, json } = await wardkeep(['check-up', ...state('phone')]);
    expect(code).toBe(0);
    expect(json.backups).toMatchObject([{ label: 'seed', healthy: 3, underHeld: false, recoverable: true }]);
    expect(json.claims).toEqual([]);
  });

  it('exits 7 with INVITE_USED_UP for a second owner with the same invite', async () => {
    expect(await wardkeep(['join', invite, ...state('second')])).toMatchObject({ code: 0 });
    expect(await enrol('second')).toMatchObject({ code: 7, json: { ok: false, code: 'INVITE_USED_UP' } });
  });
});

describe('when the device is lost', () => {
  let words = '';
  let claimId = '';
  let url = '';

  it('exits 1 with NOT_CLAIMED before a claim is open', async () => {
    expect(await wardkeep(['claim', 'status', ...state('laptop')])).toMatchObject({
      code: 1,
      json: { code: 'NOT_CLAIMED' },
    });
  });

  it("requires the federation's fingerprint to open a claim by URL", async () => {
    url = federation.at(2).url;
    const open = ['claim', 'open', url, ...state('laptop'), '--identity-file', file('mrz'), '--contact', 'call me'];
    expect(await wardkeep(open)).toMatchObject({ code: 2, json: { ok: false, code: 'USAGE' } });
    const { fingerprint } = federation.proposal;
    const wrong = [...fingerprint].reverse().join(' ');
    expect(await wardkeep([...open, '--fingerprint', wrong])).toMatchObject({
      code: 7,
      json: { ok: false, code: 'FINGERPRINT_DIFFERS' },
    });
    const documents = ['--evidence', file('letter.pdf'), file('photo.png')];
    const opened = await wardkeep([...open, '--fingerprint', fingerprint.join(' '), ...documents]);
    expect(opened).toMatchObject({ code: 0, json: { ok: true, approvalsNeeded: 2 } });
    words = opened.json.words.join(' ');
    ({ claimId } = opened.json);
    await untilKnown(federation, claimId, ALL);
    expect((await wardkeepText(['claim', 'status', '--words', ...state('laptop')])).stdout).toBe(`${words}\n`);
  });

  it('exits 4 while approvals are missing', async () => {
    expect(await recover('laptop', 'right', 'out')).toMatchObject({
      code: 4,
      json: { ok: false, code: 'NOT_APPROVED', standing: { approvals: 0, approvalsNeeded: 2 } },
    });
  });

  it('exits 1 with INTERRUPTED when --wait is interrupted', async () => {
    const untilRunning = () => waitFor('the command to lock its state', () => existsSync(file('laptop/state.lock')));
    const waiting = await wardkeep(['claim', 'status', '--wait', ...state('laptop')], '', untilRunning);
    expect(waiting).toMatchObject({ code: 1, json: { ok: false, code: 'INTERRUPTED' } });
  });

  it('exits 2 with FILE_INVALID for evidence of an unsupported type', async () => {
    const open = ['claim', 'open', invite, ...state('nobody'), ...identity, '--evidence', file('seed')];
    expect(await wardkeep(open)).toMatchObject({ code: 2, json: { code: 'FILE_INVALID' } });
  });

  it('uploads evidence, including later additions, only after a guardian admits the claim', async () => {
    const early = await wardkeep(['case', 'evidence', words, ...dir(3), '--out', file('early')]);
    expect(early).toMatchObject({ code: 0, json: { files: [], absent: 2 } });
    const added = await wardkeep(['claim', 'add-evidence', file('letter.pdf'), ...state('laptop')]);
    expect(added).toMatchObject({ code: 0, json: { admittedBy: [], documents: [{}, {}, { heldBy: [] }] } });
    const admitted = await wardkeep(['case', 'admit', words, ...dir(1)]);
    expect(admitted).toMatchObject({ code: 0, json: { case: { isAdmittedHere: true } } });
    await waitFor('all guardians to have all documents', async () => {
      const { json } = await wardkeep(['claim', 'status', ...state('laptop')]);
      return (json.evidence.documents as { heldBy: number[] }[]).every(({ heldBy }) => heldBy.length === 3);
    });
  });

  it('saves the evidence for a guardian in files with mode 0600', async () => {
    const out = file('documents');
    const saved = await wardkeep(['case', 'evidence', words, ...dir(3), '--out', out]);
    const files = [`${out}/evidence-1.pdf`, `${out}/evidence-2.png`, `${out}/evidence-3.pdf`];
    expect(saved).toMatchObject({ code: 0, json: { ok: true, files, absent: 0 } });
    expect(readFileSync(files[0] ?? '')).toEqual(readFileSync(file('letter.pdf')));
    expect(readFileSync(files[1] ?? '')).toEqual(readFileSync(file('photo.png')));
    expect(files.map((name) => statSync(name).mode & 0o777)).toEqual([0o600, 0o600, 0o600]);
    const again = await wardkeep(['case', 'evidence', words, ...dir(3), '--out', out]);
    expect(again).toMatchObject({ code: 2, json: { code: 'FILE_EXISTS' } });
  });

  it('creates an admission code, opens a claim with it, and records it in the audit log', async () => {
    const made = await wardkeepText(['case', 'admission-code', ...dir(1)]);
    expect(made).toMatchObject({ code: 0, stdout: expect.stringMatching(/^[\w-]{16}\nValid/) });
    const open = ['claim', 'open', invite, ...state('friend'), '--identity-file', file('other')];
    writeFileSync(file('code'), '\n');
    expect((await wardkeep([...open, '--admission-code', file('code')])).json.code).toBe('FILE_INVALID');
    writeFileSync(file('code'), made.stdout);
    expect(await wardkeep([...open, '--admission-code', file('code')])).toMatchObject({ code: 0, json: { ok: true } });
    const { entries } = await federation.at(1).get('/admin/v1/audit');
    expect(entries).toContainEqual(expect.objectContaining({ action: 'admission-code.create', who: 'console' }));
  });

  it('lists the case for guardians, and finds it by its verification words', async () => {
    const { json } = await wardkeep(['case', 'list', ...dir(1)]);
    expect(json.cases).toContainEqual(
      expect.objectContaining({ status: 'open', words: words.split(' '), approvals: 0 }),
    );
    const shown = await wardkeepText(['case', 'show', words, ...dir(1)]);
    expect(shown.stdout).toContain('OESTERLUND, AASA, 1974-08-12');
    expect(shown.stdout).toContain('Contact: call me');
    expect(await wardkeep(['case', 'show', 'six words that do not exist', ...dir(1)])).toMatchObject({ code: 2 });
  });

  it('exits 7 with IDENTITY_MISMATCH when the documents show another person', async () => {
    const approve = ['case', 'approve', words, ...dir(1), ...MET, '--identity-file', file('other')];
    expect(await wardkeep(approve)).toMatchObject({ code: 7, json: { ok: false, code: 'IDENTITY_MISMATCH' } });
  });

  it('is approved by two guardians, and ends with 4 until the delay is over', async () => {
    for (const index of [1, 2]) {
      const approved = await wardkeep(['case', 'approve', words, ...dir(index), ...MET, ...identity]);
      expect(approved).toMatchObject({ code: 0, json: { case: { ownDecision: 'approve' } } });
    }
    expect(await recover('laptop', 'right', 'out')).toMatchObject({ code: 4, json: { code: 'NOT_APPROVED' } });
    await untilApproved(federation, { claimId }, ALL, 2);
    // Nodes and commands run in this process, so all of their clocks move to two seconds before the end of the delay.
    Date.now = () => realNow() + DELAY_MS - 2000;
    const waited = await wardkeep(['claim', 'status', '--wait', ...state('laptop')]);
    expect(waited).toMatchObject({ code: 0, json: { status: 'approved', releasable: true, approvals: [1, 2] } });
  });

  it('exits 2 with FILE_EXISTS before spending a guess when the output file exists', async () => {
    expect(await recover('laptop', 'wrong', 'seed')).toMatchObject({ code: 2, json: { code: 'FILE_EXISTS' } });
  });

  it('exits 3 with the guesses left for wrong memorable information', async () => {
    const wrong = await recover('laptop', 'wrong', 'out');
    expect(wrong).toMatchObject({ code: 3, json: { ok: false, code: 'WRONG_MEMORABLE', guessesLeft: 9 } });
  });

  it('exits 6 when too few guardians are up', async () => {
    await federation.stopAll([1, 3]);
    expect(await recover('laptop', 'right', 'out')).toMatchObject({ code: 6, json: { code: 'TOO_FEW_GUARDIANS' } });
    await federation.startAll([1, 3]);
  });

  it('exits 5 when the guesses are used up, and 3 again when guardians allow more', async () => {
    expect(await recover('laptop', 'wrong', 'out')).toMatchObject({ code: 3, json: { guessesLeft: 9 } });
    for (let left = 8; left >= 0; left -= 1) {
      writeFileSync(file('guess'), `a boat with another name, number ${String(left)}`);
      expect(await recover('laptop', 'guess', 'out')).toMatchObject({ code: 3, json: { guessesLeft: left } });
    }
    expect(await recover('laptop', 'right', 'out')).toMatchObject({
      code: 5,
      json: { ok: false, code: 'PATH_LOCKED' },
    });
    for (const index of [1, 2]) {
      const unlocked = await wardkeep(['case', 'unlock', words, '--limit', '12', ...dir(index)]);
      expect(unlocked).toMatchObject({ code: 0, json: { ok: true } });
    }
    for (const index of ALL) {
      await waitFor(
        'the new limit',
        async () => (await findCase(federation, index, claimId))?.backups[0]?.guesses.limit === 12,
      );
    }
    writeFileSync(file('guess'), 'one more boat');
    expect(await recover('laptop', 'guess', 'out')).toMatchObject({ code: 3, json: { guessesLeft: 1 } });
  });

  it('recovers the secret byte for byte, into a file with mode 0600', async () => {
    const done = await recover('laptop', 'right', 'out');
    expect(done).toMatchObject({ code: 0, json: { ok: true, ownership: 'rotated', culprits: [] } });
    expect(done.json.secrets).toEqual([{ label: 'seed', kind: 'file', bytes: SEED.length, file: file('out') }]);
    expect(readFileSync(file('out'), 'utf8')).toBe(SEED);
    expect(statSync(file('out')).mode & 0o777).toBe(0o600);
  });

  it('leaves the old phone without rights, and makes the laptop the owner', async () => {
    const { json } = await wardkeep(['check-up', ...state('laptop')]);
    expect(json.backups).toMatchObject([{ backupVersion: 2, healthy: 3 }]);
    const old = ['renew', ...state('phone'), ...identity, ...kept()];
    expect(await wardkeep(old)).toMatchObject({ code: 7, json: { ok: false } });
  });
});

describe('when a claim is not the owner’s', () => {
  let claimId = '';

  it('shows in the check-up, and is vetoed', async () => {
    const opened = await wardkeep(['claim', 'open', invite, ...identity, ...state('thief')]);
    expect(opened).toMatchObject({ code: 0 });
    ({ claimId } = opened.json);
    await untilKnown(federation, claimId, ALL);
    for (const index of [1, 2]) await wardkeep(['case', 'approve', claimId, ...dir(index), ...MET, ...identity]);
    await untilApproved(federation, { claimId }, ALL, 2);
    const { json } = await wardkeep(['check-up', ...state('laptop')]);
    expect(json.claims.map((claim: { claimId: string }) => claim.claimId)).toContain(claimId);
    const vetoed = await wardkeep(['veto', opened.json.words.join(' '), ...state('laptop')]);
    expect(vetoed).toMatchObject({ code: 0, json: { claimId } });
    expect(await recover('thief', 'right', 'stolen')).toMatchObject({ code: 7, json: { code: 'CLAIM_CLOSED' } });
  });

  it('can be overridden by guardians who met the claimant again, and rejected', async () => {
    const undated = ['case', 'override', claimId, ...MET, ...identity];
    expect(await wardkeep([...undated, ...dir(1)])).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    const override = [...undated, '--since', '2020-01-01T00:00Z'];
    expect(await wardkeep([...override, ...dir(3)])).toMatchObject({ code: 7, json: { code: 'NOT_APPROVED_HERE' } });
    expect(await wardkeep([...override, ...dir(1)])).toMatchObject({ code: 0, json: { ok: true } });
    const rejected = await wardkeep(['case', 'reject', claimId, ...dir(1), '--method', 'video']);
    expect(rejected).toMatchObject({ code: 0, json: { case: { ownDecision: 'reject' } } });
  });
});

describe('when an owner checks in', () => {
  it('delivers the check-in to every guardian', async () => {
    const { code, json } = await wardkeep(['check-in', ...state('laptop')]);
    expect([code, json.guardians.map((each: { outcome: string }) => each.outcome)]).toEqual([0, ['ok', 'ok', 'ok']]);
  });
});

describe('when an owner rotates or deletes a backup', () => {
  it('rotates to new memorable information', async () => {
    writeFileSync(file('new'), 'seven herons over the weir');
    const files = ['--secret-file', file('seed'), '--memorable-file', file('new')];
    const named = ['--label', 'wallet', '--kind', 'bip39'];
    const rotated = await wardkeep(['renew', ...state('laptop'), ...identity, ...files, ...named, '--accept-loss']);
    expect(rotated).toMatchObject({ code: 0, json: { ok: true, backupVersion: 3, receipts: 3, memorable: 'strong' } });
  });

  it("schedules the backup's deletion", async () => {
    const deleted = await wardkeep(['delete', ...state('laptop')]);
    expect(deleted).toMatchObject({ code: 0, json: { ok: true } });
    expect(deleted.json.effectiveAt).toBeGreaterThan(Date.now() + 6 * 86_400_000);
  });
});

describe('when a claim is on several backups of an owner', () => {
  it('is stopped for all of them by the command that the check-up prints', async () => {
    writeFileSync(file('bo'), JSON.stringify({ surname: 'Lind', givenNames: 'Bo', dateOfBirth: '1980-01-02' }));
    const bo = ['--identity-file', file('bo')];
    const { code } = await replicatedInvite(federation);
    await wardkeep(['join', code, ...state('tablet')]);
    for (const label of ['savings', 'spending'])
      expect(await wardkeep(['enrol', ...state('tablet'), ...bo, ...kept(), '--label', label])).toMatchObject({
        code: 0,
      });
    const { claimId } = (await wardkeep(['claim', 'open', code, ...bo, ...state('impostor')])).json;
    await untilKnown(federation, claimId, ALL);
    for (const index of [1, 2]) await wardkeep(['case', 'approve', claimId, ...dir(index), ...MET, ...bo]);
    await untilApproved(federation, { claimId }, ALL, 2);

    const [, words] = /wardkeep veto "(.+)"/.exec((await wardkeepText(['check-up', ...state('tablet')])).stdout)!;
    const vetoed = await wardkeep(['veto', words!, ...state('tablet')]);
    expect([vetoed.code, new Set(vetoed.json.backupIds).size]).toEqual([0, 2]);
    await waitFor('both backups to show the veto', async () => {
      const { claims } = (await wardkeep(['check-up', ...state('tablet')])).json;
      return claims.map(({ status }: { status: string }) => status).join() === 'vetoed,vetoed';
    });
  });
});

// @tier full
import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import '@wardkeep/testing';
import { createReadStream } from 'node:fs';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  claimAs,
  enrolPerson,
  failureOf,
  RawClaimant,
  untilApproved,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import { describeWith } from '../../support/prerequisites.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const isOfDatabase = (name: string): boolean => name.includes('.db');
const PASSPHRASE = 'correct horse battery staple';
const { XDG_STATE_HOME } = process.env;

describe("when a guardian's database is rolled back", () => {
  let federation: RunningFederation;
  let person: Person;
  let claim: TestClaim;
  let claimant: RawClaimant;
  let passphrase: string;
  const guess = RawClaimant.guess('one');
  const dir = () => ['--dir', federation.at(1).folder];
  const statusOf = async (index: number) => mustSucceed('guardian', 'status', '--dir', federation.at(index).folder);
  const attempt = () => claimant.attempt(person.manifestId, 1, guess.alpha);
  const codeOfTicket = async (): Promise<string> => {
    const answer = await fetch(`${federation.at(1).directUrl}/v1/attempts/ticket`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ request: claimant.request(attempt()) }),
    });
    return ((await answer.json()) as { code: string }).code;
  };

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, processes: [1] });
    process.env.XDG_STATE_HOME = federation.world.path('state');
    person = await enrolPerson(federation);
    claim = await claimAs(federation, person.identity, { approvedBy: [1, 2, 3] });
    await untilApproved(federation, claim, [1]);
    await untilReleasable(claim);
    claimant = await RawClaimant.of(claim.device, claim.claimId);
    const node = federation.at(1);
    await node.stop();
    await node.copyData(federation.world.path('earlier'));
    await node.restart();
    await node.untilReady();
    passphrase = federation.world.path('passphrase');
    await writeFile(passphrase, `${PASSPHRASE}\n`);
  }, 240_000);
  afterAll(async () => {
    if (XDG_STATE_HOME === undefined) delete process.env.XDG_STATE_HOME;
    else process.env.XDG_STATE_HOME = XDG_STATE_HOME;
    await federation?.close();
  });

  it('throws NOT_PUT_BACK for claim-instance after an ordinary restart', async () => {
    const refused = await wardkeep(['guardian', 'claim-instance', ...dir()]);
    expect(refused).toMatchObject({ code: 7, json: { ok: false, code: 'NOT_PUT_BACK' } });
  });

  it('throws DATABASE_PUT_BACK until enough peers acknowledge the rollback, then resumes', async () => {
    // Of this one the earlier database knows nothing.
    await enrolPerson(federation);
    await federation.stopAll([3, 4]);
    const node = federation.at(1);
    await node.stop();
    for (const name of await readdir(node.folder)) if (isOfDatabase(name)) await rm(join(node.folder, name));
    const names = (await readdir(federation.world.path('earlier'))).filter(isOfDatabase);
    expect(names.length).toBeGreaterThan(0);
    for (const name of names) await cp(join(federation.world.path('earlier'), name), join(node.folder, name));
    await node.start();
    expect(await codeOfTicket()).toBe('DATABASE_PUT_BACK');
    await waitFor('all that are up to have taken note', async () => {
      return (await statusOf(1)).putBack?.acknowledged.length === 2;
    });
    const { stdout } = await wardkeepText(['guardian', 'status', ...dir()]);
    expect(stdout).toContain('2 of 3 other guardians have acknowledged it; missing: 3, 4.');
    await federation.startAll([3, 4]);
    await waitFor('guardian 1 to act', async () => (await statusOf(1)).acting);
    await waitFor('guardian 1 to say what it lacks', async () => {
      return (await federation.at(1).get('/admin/v1/members')).missing === 1;
    });
    expect(await federation.at(2).get('/admin/v1/members')).toMatchObject({ backups: 2, missing: 0 });
    await federation.at(1).restart();
    await federation.at(1).untilReady();
    expect(await failureOf(claimant.ticket(1, attempt()))).toBe('ok');
  });

  it('counts the missing backup as under-replicated, and accepts the agreement to repair it', async () => {
    const { stdout } = await wardkeepText(['guardian', 'scrub', ...dir()]);
    expect(stdout).toContain('Guardian 1 lacks 1 backup.');
    expect(stdout).toContain('To agree: wardkeep guardian repair');
    expect((await statusOf(1)).backupHealth.replication).toMatchObject({ underReplicated: 1, repairable: 1 });
    const { repair } = await mustSucceed('guardian', 'repair', ...dir(), '--automatic', 'on');
    expect(repair).toMatchObject({ stage: 'proposed', isAutomatic: true });
    expect((await mustSucceed('guardian', 'repair', ...dir())).repair).toMatchObject({ stage: 'agreed' });
  });

  it('writes a share file that passes restore --check, and warns of several in one folder', async () => {
    const out = federation.world.path('shares');
    await mkdir(out);
    const made = await mustSucceed('guardian', 'backup', ...dir(), '--out', out, '--passphrase-file', passphrase);
    expect(made.header).toMatchObject({ place: { index: 1, generation: 2 }, backups: 1 });
    expect(made.warnings).toEqual([]);
    const checked = await mustSucceed('guardian', 'restore', made.file, '--check', '--passphrase-file', passphrase);
    expect(checked).toMatchObject({ versions: 1, damaged: 0, folder: null });
    const second = ['--dir', federation.at(2).folder, '--out', out, '--unencrypted'];
    const { warnings } = await mustSucceed('guardian', 'backup', ...second);
    expect(warnings.join()).toContain('Share files of');
  });

  describeWith(['age', 'script'], 'and a share file is given to the age command', () => {
    it('decrypts to the same header', async () => {
      const [file, plain] = [federation.world.path('by-hand.share'), federation.world.path('plain')];
      const made = await mustSucceed('guardian', 'backup', ...dir(), '--out', file, '--passphrase-file', passphrase);
      // age reads a passphrase only from a terminal, which `script` provides.
      const typed = spawnSync('script', ['-qec', `age -d -o '${plain}' '${file}'`, '/dev/null'], {
        input: `${PASSPHRASE}\n`,
      });
      expect(typed.status).toBe(0);
      expect(JSON.parse((await readFile(plain, 'utf8')).split('\n')[0] ?? '')).toEqual(made.header);
    });
  });

  describe('and no server is left at all', () => {
    let shares: string[];
    /** The same without a passphrase, which takes a second for each file. */
    let open: string[];
    let files: { identity: string; memorable: string };
    /** The same person's, with the same words and on another device. */
    let later: Person;
    const recoverFrom = (from: readonly string[], changes: object = {}) => {
      const { identity, memorable } = { ...files, ...changes };
      const out = federation.world.path(`secret-${String(Math.random()).slice(2)}`);
      const given = ['--identity-file', identity, '--memorable-file', memorable, '--passphrase-file', passphrase];
      return wardkeep(['emergency', 'recover', '--share', ...from, ...given, '--out', out]);
    };
    const codeOf = async (...call: Parameters<typeof recoverFrom>) => (await recoverFrom(...call)).json.code;

    beforeAll(async () => {
      const { identity, memorable } = person;
      later = await enrolPerson(federation, { identity, memorable });
      const out = federation.world.path('vault');
      await mkdir(out);
      [shares, open] = [[], []];
      for (const index of [1, 2, 3]) {
        const backup = ['guardian', 'backup', '--dir', federation.at(index).folder, '--out'];
        shares.push((await mustSucceed(...backup, out, '--passphrase-file', passphrase)).file);
        open.push((await mustSucceed(...backup, federation.world.path(`open-${String(index)}`), '--unencrypted')).file);
      }
      await federation.stopAll([1, 2, 3, 4, 5]);
      files = { identity: federation.world.path('identity'), memorable: federation.world.path('memorable') };
      await writeFile(files.identity, JSON.stringify(person.identity));
      await writeFile(files.memorable, person.memorable);
    });

    it('recovers both backups from t share files, each secret into its own file', async () => {
      const { json } = await recoverFrom(shares);
      expect(json).toMatchObject({ ok: true, unopened: 0, faults: [] });
      const backups = json.backups as { secrets: { file: string }[] }[];
      const written = backups.flatMap(({ secrets }) => secrets.map(({ file }) => readFile(file, 'utf8')));
      expect(await Promise.all(written)).toEqual([later.seed, person.seed]);
    });

    it('throws MEMORABLE_MISSING when nothing was typed', async () => {
      const given = open.map((name) => {
        return { name, file: createReadStream(name) as AsyncIterable<Buffer>, passphrase: null };
      });
      const { identity } = person;
      const nothing = recoverFromShares({ shares: given, identity, memorable: null }, Date.now());
      await expect(nothing).rejects.toMatchObject({ code: 'MEMORABLE_MISSING' });
    });

    it('throws SHARES_TOO_FEW, SHARES_ALIKE, WRONG_MEMORABLE, BACKUP_NOT_FOUND, and SHARE_FILE_ALTERED', async () => {
      const [first = '', second = ''] = open;
      expect(await codeOf([first, second])).toBe('SHARES_TOO_FEW');
      expect(await codeOf([first, second, first])).toBe('SHARES_ALIKE');
      const other = federation.world.path('other');
      await writeFile(other, 'something else entirely');
      expect(await recoverFrom(open, { memorable: other })).toMatchObject({
        code: 3,
        json: { code: 'WRONG_MEMORABLE' },
      });
      await writeFile(other, JSON.stringify({ ...person.identity, givenNames: 'Zoe' }));
      expect(await codeOf(open, { identity: other })).toBe('BACKUP_NOT_FOUND');
      const bytes = await readFile(shares[0] ?? '');
      bytes[Math.floor(bytes.length / 2)]! ^= 1;
      await writeFile(other, bytes);
      expect((await recoverFrom([other, second])).json).toMatchObject({
        code: expect.stringMatching(/^SHARE_FILE_(ALTERED|TRUNCATED)$/),
        message: expect.stringMatching(/^other: /),
      });
    });
  });
});

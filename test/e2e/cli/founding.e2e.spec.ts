// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { waitFor, type Answer, World } from '../harness/index.js';
import { background, mustSucceed, WARDKEEP, wardkeep, wardkeepText, type Background } from '../support/wardkeep.js';

const NAMES = ['Ada', 'Bruno', 'Chen'];
const world = new World();
let folder = '';
let home = '';
const running: Background[] = [];
const dir = (index: number): string => join(folder, `guardian-${String(index)}`);
const card = (index: number): string => join(folder, `card-${String(index)}`);

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-founding-'));
  home = await world.serveApp();
});
afterAll(async () => {
  await Promise.all(running.map((node) => node.stop()));
  await world.close();
  await rm(folder, { recursive: true, force: true });
});

describe('when three guardians found a federation on the command line', () => {
  let fingerprint: string[] = [];

  it('initialises three nodes, and rejects a second init with ALREADY_INITIALISED', async () => {
    for (const [at, name] of NAMES.entries()) {
      const url = `http://127.0.0.1:${String(await findFreePort())}`;
      const args = [
        'guardian',
        'init',
        '--dir',
        dir(at + 1),
        '--name',
        name,
        '--url',
        url,
        '--contact',
        `call ${name}`,
      ];
      const made = await wardkeep(args);
      const setupCode = expect.stringMatching(/^([0-9A-Z]{4}-){3}[0-9A-Z]{4}$/);
      expect(made).toMatchObject({ code: 0, json: { ok: true, name, url, folder: dir(at + 1), setupCode } });
      expect((await stat(join(dir(at + 1), 'root.key'))).mode & 0o777).toBe(0o600);
    }
    const setup = await wardkeep(['operator', 'setup-code', '--dir', dir(1)]);
    expect(setup).toMatchObject({ code: 1, json: { ok: false, code: 'NODE_NOT_RUNNING' } });
    const args = ['guardian', 'init', '--dir', dir(1), '--name', 'Eve', '--url', 'http://127.0.0.1:1'];
    expect(await wardkeep(args)).toMatchObject({ code: 7, json: { ok: false, code: 'ALREADY_INITIALISED' } });
    expect((await wardkeepText(args)).stderr).toMatch(/^wardkeep: [^\n]+\n$/);
  });

  it('exits 1 with NODE_NOT_RUNNING before they are started', async () => {
    const shown = await wardkeep(['guardian', 'status', '--dir', dir(1)]);
    expect(shown).toMatchObject({ code: 1, json: { ok: false, code: 'NODE_NOT_RUNNING' } });
  });

  it('starts the nodes, and rejects a second start with ALREADY_RUNNING', async () => {
    for (const index of [1, 2, 3]) {
      const node = await background(WARDKEEP, ['guardian', 'start', '--dir', dir(index), '--json']);
      running.push(node);
      expect(node.json).toMatchObject({ ok: true, folder: dir(index) });
      const { json } = await wardkeep(['operator', 'setup-code', '--dir', dir(index)]);
      expect(json).toMatchObject({ ok: true, code: expect.stringMatching(/^([0-9A-Z]{4}-){3}[0-9A-Z]{4}$/) });
    }
    const second = await wardkeep(['guardian', 'start', '--dir', dir(1)]);
    expect(second).toMatchObject({ code: 7, json: { ok: false, code: 'ALREADY_RUNNING' } });
  });

  it("exports each node's card", async () => {
    for (const index of [1, 2, 3]) {
      const args = ['guardian', 'card', '--dir', dir(index), '--out', card(index)];
      expect(await wardkeep(args)).toMatchObject({ code: 0, json: { name: NAMES[index - 1] } });
    }
    const again = await wardkeep(['guardian', 'card', '--dir', dir(1), '--out', card(1)]);
    expect(again).toMatchObject({ code: 2, json: { code: 'FILE_EXISTS' } });
    const printed = await wardkeepText(['guardian', 'card', '--dir', dir(2)]);
    expect(printed.stdout).toMatch(/^wardkeep-card1[a-z\d]+\n$/);
    expect(await readFile(card(3), 'utf8')).toMatch(/^wardkeep-card:\[/);
    // The proposal below then takes both forms.
    await writeFile(card(2), printed.stdout);
  });

  it('proposes with cards from standard input, and rejects a truncated card file', async () => {
    const homeless = ['federation', 'propose', '--dir', dir(1), '--name', 'Three friends', '--delay', '0', '--trial'];
    const unnamed = await wardkeep([...homeless, '--card-file', card(2), card(3)]);
    expect(unnamed).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    const propose = [...homeless, '--home', `${home}/`, '--holder', 'Valley Software'];
    await writeFile(card(4), (await readFile(card(2), 'utf8')).slice(0, -30));
    const cut = await wardkeep([...propose, '--card-file', card(1), card(4), card(3)]);
    expect(cut).toMatchObject({ code: 7, json: { ok: false, code: 'CARD_INVALID' } });
    const cards = await Promise.all([1, 2, 3].map((index) => readFile(card(index), 'utf8')));
    const { code, json } = await wardkeep([...propose, '--card-file', '-'], cards.join(''));
    expect({ code, json }).toMatchObject({ code: 0, json: { proposal: { recoverThreshold: 2, status: 'signed' } } });
    fingerprint = json.proposal.fingerprint;
    expect(fingerprint).toHaveLength(12);
  });

  it('exits 7 with FINGERPRINT_DIFFERS for a wrong fingerprint', async () => {
    await seesProposal(2);
    const words = [...fingerprint.slice(1), fingerprint[0]].join(' ');
    const signed = await wardkeep(['federation', 'sign', '--dir', dir(2), '--fingerprint', words]);
    expect(signed).toMatchObject({ code: 7, json: { ok: false, code: 'FINGERPRINT_DIFFERS' } });
  });

  it('exits 2 without --fingerprint when it cannot prompt', async () => {
    expect(await wardkeep(['federation', 'sign', '--dir', dir(2)])).toMatchObject({ code: 2, json: { code: 'USAGE' } });
  });

  it('signs only for a founder who has seen the home, which the fingerprint does not cover', async () => {
    const sign = ['federation', 'sign', '--dir', dir(2), '--fingerprint', fingerprint.join(' ')];
    const { code, stderr } = await wardkeepText(sign);
    expect(code).toBe(2);
    expect(stderr).toContain(
      `Valley Software could read what owners type at the app's home: to agree, pass --home ${home}`,
    );
    expect((await wardkeep([...sign, '--home', 'app.example'])).json).toMatchObject({ code: 'NOT_CONFIRMED' });
  });

  it('shows the same fingerprint on every node, and seals the config when all have signed', async () => {
    for (const index of [2, 3]) {
      await seesProposal(index);
      const shown = await wardkeep(['federation', 'fingerprint', '--dir', dir(index)]);
      expect(shown.json.fingerprint).toEqual(fingerprint);
      const args = ['federation', 'sign', '--dir', dir(index), '--fingerprint', fingerprint.join(' '), '--home', home];
      expect(await wardkeep(args)).toMatchObject({ code: 0, json: { ok: true } });
    }
    for (const index of [1, 2, 3]) {
      const status = await eventually(['guardian', 'status', '--dir', dir(index)], ({ acting }) => acting);
      expect(status).toMatchObject({ sealed: true, acting: true, self: index });
      await eventually(['federation', 'home', '--dir', dir(index)], ({ inForce }) => inForce?.url === home);
    }
    const shown = await wardkeepText(['federation', 'show', '--dir', dir(2)]);
    expect(shown.stdout).toContain('Three friends: 3 guardians');
    expect(shown.stdout).toContain('Recovery threshold: 2 of 3 shares');
    expect(shown.stdout).toContain(`The app's home: ${home}`);
  });

  async function seesProposal(index: number): Promise<void> {
    const shown = await eventually(
      ['federation', 'show', '--dir', dir(index)],
      ({ proposals }) => proposals.length > 0,
    );
    expect(shown.proposals).toHaveLength(1);
  }
});

describe('when a federation is founded', () => {
  it('creates, lists and revokes invites', async () => {
    const made = await wardkeep(['invite', 'create', '--dir', dir(1), '--uses', '2', '--label', 'for Anna']);
    expect(made).toMatchObject({ code: 0, json: { ok: true, uses: 2, used: 0, status: 'open', label: 'for Anna' } });
    expect(made.json.invite).toMatch(/^wk1/);
    const { inviteId } = made.json;
    const listed = await eventually(['invite', 'list', '--dir', dir(3)], ({ invites }) => invites.length > 0);
    expect(listed.invites).toMatchObject([{ inviteId, status: 'open', issuerIndex: 1 }]);
    const revoked = await wardkeep(['invite', 'revoke', inviteId, '--dir', dir(3)]);
    expect(revoked).toMatchObject({ code: 0, json: { status: 'revoked' } });
    const again = await wardkeep(['invite', 'revoke', inviteId, '--dir', dir(3)]);
    expect(again).toMatchObject({ code: 7, json: { ok: false, code: 'INVITE_CLOSED' } });
  });

  it('prints a new invite alone on standard output', async () => {
    const { code, stdout, stderr } = await wardkeepText(['invite', 'create', '--dir', dir(1), '--qr']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^wk1[a-z0-9]+\n$/);
    expect(stderr).toContain('█');
  });

  it('moves the home once a second guardian has signed its address', async () => {
    const next = await world.serveApp();
    const sign = (index: number) => ['federation', 'home', '--dir', dir(index), '--home', next, '--yes'];
    expect(await mustSucceed(...sign(1), '--holder', 'Hill Software')).toMatchObject({ inForce: { url: home } });
    await eventually(['federation', 'home', '--dir', dir(2)], ({ task }) => task === 'sign');
    expect(await mustSucceed(...sign(2))).toMatchObject({ inForce: { url: next, holder: 'Hill Software' } });
    expect((await mustSucceed('invite', 'create', '--dir', dir(2))).link).toMatch(`${next}/#wk1`);
  });

  it('creates and resets operator accounts', async () => {
    const add = ['operator', 'add', 'ann', '--role', 'case-officer', '--dir', dir(1)];
    const made = await wardkeep([...add, '--generate']);
    expect(made).toMatchObject({ code: 0, json: { name: 'ann', role: 'case-officer' } });
    expect(made.json.password).toHaveLength(20);
    expect(await wardkeep([...add, '--password-file', '-'], 'a long enough password\n')).toMatchObject({
      code: 7,
      json: { code: 'OPERATOR_EXISTS' },
    });
    const reset = ['operator', 'reset', 'ann', '--dir', dir(1), '--password-file', '-'];
    expect(await wardkeep(reset, 'a long enough password\n')).toMatchObject({ code: 0, json: { ok: true } });
    expect(await wardkeep(reset, 'short\n')).toMatchObject({ code: 7, json: { code: 'BODY_INVALID' } });
  });

  it('proposes a new name and delay, which take effect once a second guardian agrees', async () => {
    const change = ['federation', 'change', '--dir', dir(1), '--name', 'Four friends', '--delay', '3600'];
    const proposals = [{ number: 1, name: 'Four friends', signedBy: [1] }];
    expect(await wardkeep(change)).toMatchObject({ code: 0, json: { name: 'Three friends', proposals } });
    const terms = (index: number) => ['federation', 'terms', '--dir', dir(index)];
    const proposed = await eventually(terms(2), (shown) => shown.proposals.length > 0);
    expect(proposed.proposals).toMatchObject(proposals);
    const agree = (...args: string[]) => wardkeep(['federation', 'agree', ...args, '--dir', dir(2)]);
    expect(await agree('1')).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await agree('2', '--yes')).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await agree('1', '--yes')).toMatchObject({ code: 0, json: { name: 'Four friends', proposals: [] } });
    const changed = await eventually(terms(3), ({ name }) => name === 'Four friends');
    expect(changed.policies).toMatchObject({ recoveryDelaySeconds: 3600, trial: true });
  });

  it('announces new contact details, and keeps the URLs', async () => {
    const { json: before } = await wardkeep(['guardian', 'card', '--dir', dir(1)]);
    const announced = await wardkeep(['guardian', 'announce', '--dir', dir(1), '--contact', 'call Ada at home']);
    expect(announced).toMatchObject({ code: 0, json: { urls: before.urls, contact: 'call Ada at home' } });
  });

  it('exits 1 when its node is killed', async () => {
    const { json, ended } = running.pop()!;
    process.kill(json.pid, 'SIGKILL');
    expect(await ended).toBe(1);
  });

  it('stops a node with a signal', async () => {
    expect(await running.pop()?.stop('SIGINT')).toBe(0);
  });
});

/** Repeats a read-only command, which must succeed each time, until its output meets a condition. */
function eventually(args: readonly string[], holds: (output: Answer) => boolean): Promise<Answer> {
  return waitFor(`wardkeep ${args.join(' ')} to show ${String(holds)}`, async () => {
    const output = await mustSucceed(...args);
    return holds(output) && output;
  });
}

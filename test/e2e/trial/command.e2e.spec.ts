// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { clientContext, memoryStore, protectWallet, restoreWallet, systemClock } from '@wardkeep/client/internal';
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startTrial } from 'wardkeep/trial';
import { ROOT } from '#scripts/processes.mjs';
import { NODE_DOWN, waitFor } from '../harness/wait.js';
import { background, mustSucceed, wardkeep, type Background } from '../support/wardkeep.js';

jest.setTimeout(180_000);

const WARDKEEP = 'scripts/bin/wardkeep.mjs';
const DAY = 86_400_000;
const identity = { surname: 'Okello', givenNames: 'Amina', dateOfBirth: '1988-03-14' };

const isDown = (url: string): Promise<boolean> =>
  fetch(`${url}/health/live`).then(
    () => false,
    ({ cause }) => NODE_DOWN.includes(cause.code),
  );

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wk-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('wardkeep trial', () => {
  let trial: Background;
  const dir = () => join(folder, 'trial');
  const call = (...args: string[]) => mustSucceed('trial', ...args, '--dir', dir());
  const refusal = async (...args: string[]) => {
    const { code, json } = await wardkeep(['trial', ...args, '--dir', dir()]);
    return `${String(code)} ${json.code}`;
  };

  beforeAll(async () => {
    trial = await background(WARDKEEP, ['trial', 'start', '--dir', dir(), '--json']);
  });
  afterAll(() => trial?.stop());

  it('refuses what it cannot do, and goes on', async () => {
    expect(await refusal('approve')).toMatch(/^[1-9] CLAIM_NOT_FOUND$/);
    expect(await refusal('approve', '--claim', 'A'.repeat(43))).toMatch(/ CLAIM_NOT_FOUND$/);
    for (const args of [['skip-wait'], ['restore-copies'], ['stop-guardian', '--guardian', '4'], ['skip']])
      expect(await refusal(...args)).toBe('2 USAGE');
    const second = [join(ROOT, WARDKEEP), 'trial', 'start', '--dir', dir()];
    await expect(promisify(execFile)(process.execPath, second)).rejects.toThrow('name a new one');
    expect((await call('status')).guardians).toMatchObject(Array(3).fill({ isRunning: true }));
  });

  it('takes a program in any language through a restore, with the clock from its file', async () => {
    const { invite, clockFile } = trial.json;
    const clock = { ...systemClock, now: () => Date.now() + Number(readFileSync(clockFile, 'utf8')) };
    const [phone, next] = [1, 2].map(() => clientContext({ store: memoryStore(), clock }));
    const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
    const wallet = { mnemonic, invites: [], app: 'Harbour', walletNumber: 0 };
    const owner = { invite, identity, memorable: 'the blue boat at Arosa' };
    await protectWallet(phone!, { ...owner, wallet, contact: '+254712345678' });
    const restore = () => restoreWallet(next!, { ...owner, app: wallet.app });
    const { claimId } = await restore();
    await call('approve', `--claim=${claimId}`, '--guardians', '2');
    expect(await restore()).toMatchObject({ status: 'waiting', approvals: 1 });
    expect(await refusal('match')).toMatch(/ NOT_APPROVED$/);
    await call('stop-guardian', '--guardian', '3');
    expect(await refusal('approve', '--guardians', '3')).toMatch(/ NODE_NOT_RUNNING$/);
    await call('approve');
    await call('skip', '--seconds', String(6 * 86_400));
    expect(await restore()).toMatchObject({ status: 'waiting', approvals: 2 });
    await call('skip-wait');
    expect(await restore()).toMatchObject({ status: 'restored', wallets: [wallet] });
  });

  it("leaves the node no switch: started by hand, a trial's own node has the real time", async () => {
    const { guardians, clockFile, now } = await call('status');
    expect(now - Date.now()).toBeGreaterThan(6 * DAY);
    // The variable of this project's tests, which only their preloaded module reads.
    process.env.WARDKEEP_TEST_CLOCK_FILE = clockFile;
    const starting = background(WARDKEEP, ['guardian', 'start', '--dir', guardians[2].dir, '--json']);
    delete process.env.WARDKEEP_TEST_CLOCK_FILE;
    const node = await starting;
    try {
      const { headers } = await fetch(`${guardians[2].url}/health/live`);
      const { node: self } = (await (await fetch(`${guardians[2].url}/v1/federation`)).json()) as Background['json'];
      for (const time of [Date.parse(headers.get('date')!), self.time]) expect(time - Date.now()).toBeLessThan(DAY);
    } finally {
      await node.stop();
    }
  });

  it('has erased its folder and stopped its guardians when close returns', async () => {
    await call('close');
    expect(existsSync(dir())).toBe(false);
    for (const { url } of trial.json.guardians) expect(await isDown(url)).toBe(true);
    expect(await trial.ended).toBe(0);
    expect(await refusal('status')).toMatch(/ NODE_NOT_RUNNING$/);
  });
});

describe('wardkeep/trial', () => {
  it('rejects a size that no federation has', async () => {
    await expect(startTrial({ guardians: 2 })).rejects.toMatchObject({ code: 'USAGE' });
  });

  it("ends with a process that forgets it, and ignores a real guardian's settings", async () => {
    const temporary = await mkdtemp(join(folder, 't'));
    const program = `import { startTrial } from 'wardkeep/trial';
      const trial = await startTrial();
      const { code } = await trial.skip(-1).catch((error) => error);
      console.log(JSON.stringify({ code, ...(await trial.status()) }));`;
    const env = { ...process.env, TMPDIR: temporary, WARDKEEP_BIND: 'no address' };
    const args = ['--input-type=module', '--eval', program];
    const { code, guardians } = JSON.parse(
      (await promisify(execFile)(process.execPath, args, { cwd: ROOT, env })).stdout,
    );
    expect(code).toBe('USAGE');
    await waitFor('the folder to be erased', async () => (await readdir(temporary)).length === 0);
    for (const { url } of guardians) expect(await isDown(url)).toBe(true);
  });
});

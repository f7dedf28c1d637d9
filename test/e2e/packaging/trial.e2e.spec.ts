// @tier full
/** A wallet developer has the packed archives, and no repository. */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '#scripts/processes.mjs';
import { ENV, linkBuiltClone, runScriptAsUser } from './as-a-user.js';
import { codeBlocksOf, getInstallBlock } from './documented-commands.js';
import { startLocalRegistry } from './local-registry.js';

jest.setTimeout(300_000);

const README = 'libs/client/README.md';
const blockOf = (page: string, text: string): string => codeBlocksOf(page).find((block) => block.includes(text))!;
const EXAMPLE = blockOf('docs/guides/wallet-tests.md', 'startTrial');

let folder = '';
const at = (...path: string[]): string => join(folder, ...path);
const shell = (script: string, env = {}) =>
  runScriptAsUser(at('wallet'), script, { prefix: at('prefix'), env: { TMPDIR: at('t'), FORCE_COLOR: '0', ...env } });
const trialsLeft = async () => (await readdir(at('t'))).filter((name) => name.startsWith('wardkeep-trial'));

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wk-'));
  for (const name of ['wallet', 't']) await mkdir(at(name));
  await writeFile(at('wallet/package.json'), '{ "name": "wallet", "private": true, "type": "module" }');
  linkBuiltClone(at('clone'));
  const registry = await startLocalRegistry(folder);
  try {
    await shell(`cd "${at('clone')}" && npm run pack -- --no-deb && npm run pack:libs`, registry.env);
    for (const text of ['wardkeep-client.tgz', '--save-dev'])
      await shell(getInstallBlock(README, text).replaceAll('/path/to/clone', at('clone')), registry.env);
  } finally {
    registry.close();
  }
  await rm(at('clone'), { recursive: true });
});
afterAll(() => rm(folder, { recursive: true, force: true }));

it("runs the guide's test with node:test, and leaves nothing behind", async () => {
  await writeFile(at('wallet/restore.test.mjs'), EXAMPLE);
  expect((await shell('node --test --test-reporter=tap')).stdout).toMatch(/^# pass 1$/m);
  expect(await trialsLeft()).toEqual([]);
});

it("runs it in Jest's ES module mode", async () => {
  const forJest = EXAMPLE.replace(
    "{ after, test } from 'node:test'",
    "{ afterAll as after, test } from '@jest/globals'",
  );
  await writeFile(at('wallet/restore.spec.js'), forJest);
  const options = `--config '${JSON.stringify({ transform: {}, testMatch: ['**/*.spec.js'], testTimeout: 200_000 })}'`;
  const { stderr } = await shell(`node --experimental-vm-modules "${ROOT}/node_modules/jest/bin/jest.js" ${options}`);
  expect(stderr).toMatch(/^Tests: +1 passed, 1 total$/m);
  expect(await trialsLeft()).toEqual([]);
});

it('has types for the trial and the wording, without those of Node.js', async () => {
  const use = `import { clientContext, type DeviceStore } from '@wardkeep/client';
import { describeError, type Wording } from '@wardkeep/client/wording';
import { startTrial, type Trial } from 'wardkeep/trial';
declare const store: DeviceStore;
const trial: Trial = await startTrial({ guardians: 4 });
clientContext({ store, clock: trial.clock });
export const wording: Wording = describeError(null, { now: (await trial.match({ guardians: [1] })).now });
// @ts-expect-error -- a skip is in milliseconds
await trial.skip('a week');
`;
  await writeFile(at('wallet/use.ts'), use);
  const compilerOptions = { noEmit: true, strict: true, module: 'nodenext', target: 'es2023', types: [] };
  await writeFile(at('wallet/tsconfig.json'), JSON.stringify({ compilerOptions, files: ['use.ts'] }));
  expect((await shell(`node "${ROOT}/node_modules/@typescript/native/bin/tsc" -p .`)).stdout).toBe('');
});

it("runs the README's commands", async () => {
  const documented = (text: string) => blockOf(README, text).replaceAll('/tmp/wardkeep-trial', at('t/wardkeep-trial'));
  await writeFile(at('wallet/try.mjs'), blockOf(README, 'process.argv'));
  const trial = spawn('bash', ['-c', documented('trial start')], { cwd: at('wallet'), env: ENV, detached: true });
  const ended = once(trial, 'close');
  try {
    let invite = '';
    for await (const line of createInterface(trial.stdout)) if ((invite = /wk1\w+/.exec(line)?.[0] ?? '')) break;
    trial.stdout.resume();
    const steps = `${documented('export INVITE').replace('wk1…', invite)}\n${documented('trial approve')}`;
    expect((await shell(steps)).stdout).toMatch(/'enrolled'.*'waiting'.*type: 'claim'.*'restored'.*legal winner/s);
  } finally {
    // Ctrl-C reaches the whole group of processes.
    process.kill(-trial.pid!, 'SIGINT');
    await ended;
  }
  expect(await trialsLeft()).toEqual([]);
});

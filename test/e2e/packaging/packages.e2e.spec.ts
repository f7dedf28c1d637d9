// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { type ClientContext, memoryStore } from '@wardkeep/client/internal';
import { encodeBech32m } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { preview } from 'vite';
import { ROOT, run } from '#scripts/processes.mjs';
import { arePrerequisitesRequired, findChromium } from '#scripts/test/prerequisites.mjs';
import { launchChromium } from '../../browser/harness/chromium.js';
import { useRealArgon2 } from '../../browser/harness/real-argon2.js';
import {
  approveHeirs,
  approveOn,
  matchHeirs,
  newIdentity,
  SharedTime,
  textOf,
  untilApproved,
  untilReplicated,
} from '../support/claims/index.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { linkBuiltClone, runScriptAsUser } from './as-a-user.js';
import { getInstallBlock } from './documented-commands.js';
import { startLocalRegistry } from './local-registry.js';

jest.setTimeout(300_000);

const README = 'libs/client/README.md';
const PAGES = [README, 'docs/guides/wallet-questions.md'];
const execute = promisify(execFile);
let folder = '';
let project = '';

const readPages = async (): Promise<string> =>
  (await Promise.all(PAGES.map((page) => readFile(join(ROOT, page), 'utf8')))).join('\n');

async function codeOfReadme(mark: string): Promise<string> {
  const readme = await readPages();
  const [, block] = new RegExp(`<!-- ${mark}: [^>]*-->\\s*\`\`\`js\\n(.*?)\\n\`\`\``, 's').exec(readme) ?? [];
  if (block === undefined) throw new Error(`README has no example for ${mark}`);
  return block;
}

/** An installed tool of this checkout, run in the project. */
const tool = (script: string, ...args: readonly string[]): Promise<number> =>
  run(process.execPath, [join(ROOT, 'node_modules', script), ...args], { cwd: project, stdio: ['ignore', 2, 2] });

/** Runs a module in the project, so that it imports the installed packages. */
async function load(name: string, code?: string): Promise<Answer> {
  const path = join(project, `${name}.js`);
  await writeFile(path, code ?? (await codeOfReadme(name)));
  return import(pathToFileURL(path).href);
}

// The installed packages have their own Argon2id, and guardians must derive the same lookup ids.
useRealArgon2();
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-packages-'));
  project = join(folder, 'wallet');
  await mkdir(project);
  await writeFile(join(project, 'package.json'), '{ "name": "wallet", "private": true, "type": "module" }');
  const clone = join(folder, 'clone');
  linkBuiltClone(clone);
  // Other archives that `dist` can hold. They are empty, so installing one fails.
  await mkdir(join(clone, 'dist'));
  for (const name of ['wardkeep.tgz', 'wardkeep-client-0.0.1.tgz']) await writeFile(join(clone, 'dist', name), '');
  const registry = await startLocalRegistry(folder);
  try {
    const options = { prefix: join(folder, 'prefix'), env: registry.env };
    const { stdout } = await runScriptAsUser(clone, getInstallBlock(README, 'npm run pack:libs'), options);
    expect(stdout.match(/\.tgz$/gm)).toHaveLength(3);
    await runScriptAsUser(project, getInstallBlock(README, 'npm install').replaceAll('/path/to/clone', clone), options);
  } finally {
    registry.close();
  }
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('when a wallet maker installs the packages in an empty project', () => {
  it('ships sources, types and the licence, but no tests', async () => {
    for (const name of ['crypto', 'protocol', 'client']) {
      const files = await readdir(join(project, 'node_modules/@wardkeep', name), { recursive: true });
      expect(files).toEqual(expect.arrayContaining(['LICENSE', 'README.md', 'dist/index.d.ts', 'src/index.ts']));
      expect(files.filter((path) => /\.(spec|fixture)\.|tsbuildinfo|^src\/testing/.test(path))).toEqual([]);
    }
  });

  it('generates the API reference from the doc comments', async () => {
    const reference = join(folder, 'api');
    const options = ['--options', join(ROOT, 'libs/client/typedoc.json'), '--out', reference];
    expect(await tool('typedoc/bin/typedoc', ...options)).toBe(0);
    const page = await readFile(join(reference, 'functions/index.joinAndEnrol.html'), 'utf8');
    expect(page).toContain('Fedimint meta that contains one');
    const pages = await readdir(reference, { recursive: true });
    expect(pages).toContain('classes/portable.SecretBytes.html');
    expect(pages.filter((name) => /\.(Zod\w+|Uint8Array|AbortSignal)\.html$/.test(name))).toEqual([]);
  });

  it.each(['crypto', 'protocol', 'client'])('passes publint and attw with the %s archive', async (name) => {
    const archive = join(folder, `clone/dist/wardkeep-${name}.tgz`);
    expect(await tool('.bin/publint', 'run', '--strict', archive)).toBe(0);
    // The packages are ES modules that need `exports` and `imports`, as the README says.
    const options = ['--no-definitely-typed', '--profile', 'esm-only'];
    expect(await tool('.bin/attw', archive, ...options)).toBe(0);
  });

  it('type-checks without the Node.js types', async () => {
    const use = `import type { BrowserClient } from '@wardkeep/client/browser';
import { clientContext, joinAndEnrol, type DeviceStore } from '@wardkeep/client';
import { SecretBytes } from '@wardkeep/crypto';
import { parseInvite, type Invite } from '@wardkeep/protocol';
const secret = { label: 'wallet', kind: 'file', bytes: SecretBytes.from(Uint8Array.of(1)) };
const owner = { surname: 'E', givenNames: 'A', dateOfBirth: '1974-08-12' };
declare const store: DeviceStore;
export const enrolled = joinAndEnrol(clientContext({ store }), 'wk1', secret, owner, 'a boat');
export const holders: Promise<readonly number[]> = enrolled.then((result) => result.holders);
export const invite: Invite = parseInvite('wk1');
export const end = (client: BrowserClient): void => client.close();
// @ts-expect-error -- an invite is text
parseInvite(1);
`;
    await writeFile(join(project, 'use.ts'), use);
    const compilerOptions = {
      ...{ noEmit: true, strict: true, module: 'nodenext', target: 'es2023' },
      ...{ lib: ['es2023', 'dom', 'dom.iterable'], types: [] },
    };
    await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['use.ts'] }));
    expect(await tool('@typescript/native/bin/tsc', '-p', '.')).toBe(0);
  });

  it('builds a page and its worker with Vite, importing no Node.js module', async () => {
    await writeFile(join(project, 'page.js'), await codeOfReadme('browser'));
    await writeFile(join(project, 'main.js'), "import { protect } from './page.js';\nglobalThis.protect = protect;\n");
    await writeFile(join(project, 'index.html'), '<!doctype html><script type="module" src="/main.js"></script>');
    expect(await tool('vite/bin/vite.js', 'build', '--logLevel', 'warn')).toBe(0);
    const assets = await readdir(join(project, 'dist/assets'));
    expect(assets).toEqual(expect.arrayContaining([expect.stringMatching(/^client\.worker-.*\.js$/)]));
    for (const name of assets.filter((asset) => asset.endsWith('.js'))) {
      const text = await readFile(join(project, 'dist/assets', name), 'utf8');
      const imported = [...text.matchAll(/\bimport\s*(?:[\w{][^"'`;]*?from\s*)?["'`]([^"'`]+)["'`]/g)].map(
        ([, from]) => from!,
      );
      expect(imported.filter((from) => isBuiltin(from))).toEqual([]);
    }
  });
});

describe("when a wallet maker runs the README's examples", () => {
  const DAY = 86_400_000;
  const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
  const [memorable, contact, mail] = ['the boat we called Margit', '+46 70 000 00 00', 'anna@example.org'];
  const invites = [1, 2].map((byte) => encodeBech32m('fed1', Uint8Array.of(byte))).sort();
  const wallet = { mnemonic, invites, app: 'Harbour', walletNumber: 0 };
  let federation: RunningFederation;
  let time: SharedTime;
  let invite = '';
  let installed: Answer;

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    [time, invite] = [new SharedTime(federation), federation.plainInvite()];
    const entries = ['client', 'client/node', 'crypto'].map((name) => `export * from '@wardkeep/${name}';`);
    installed = await load('installed', entries.join(''));
  });
  afterAll(() => federation?.close());

  const newDevice = (store = memoryStore()): ClientContext => installed.clientContext({ store, clock: time.clock });
  const claimOf = async (device: Pick<ClientContext, 'store'>) => (await installed.readState(device)).claims.at(-1);
  async function approve(device: Pick<ClientContext, 'store'>, identity: IdentityInput): Promise<void> {
    await approveOn(federation.nodes.slice(0, 2), await claimOf(device), identity);
    await untilApproved(federation, await claimOf(device), [1, 2, 3], 2);
  }

  it('marks every example as tested, and fits the wallet in 40 lines', async () => {
    expect((await readPages()).match(/(?<!by a test -->\s*)```[jt]s\n.*/g)).toBeNull();
    expect((await codeOfReadme('wallet')).split('\n').length).toBeLessThanOrEqual(40);
  });

  it('protects, checks and restores with the script to try', async () => {
    await writeFile(join(project, 'try.mjs'), await codeOfReadme('try'));
    const options = { cwd: project, env: { ...process.env, INVITE: invite, FORCE_COLOR: '0' } };
    const runScript = async (...args: string[]) =>
      (await execute(process.execPath, ['try.mjs', ...args], options)).stdout;
    expect(await runScript('protect', 'phone')).toContain("status: 'enrolled'");
    expect(await runScript('restore', 'new-phone')).toContain("status: 'waiting'");
    const store = await installed.fileStore(join(project, 'new-phone'));
    await approve({ store }, { surname: 'Lindqvist', givenNames: 'Karin', dateOfBirth: '1974-08-12' });
    await store.release();
    expect(await runScript('check', 'phone')).toContain("type: 'claim'");
    expect(await runScript('restore', 'new-phone')).toContain(mnemonic);
  });

  it('enrols, vetoes one claim and recovers with another', async () => {
    await writeFile(join(project, 'enrol.js'), await codeOfReadme('enrol'));
    const { stdout } = await execute(process.execPath, ['enrol.js'], {
      cwd: project,
      env: { ...process.env, INVITE: invite },
    });
    expect(stdout).toBe('3 guardians hold their parts\n');
    const identity = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };
    const [{ startRecovery, continueRecovery }, { reviewClaims }] = [await load('recover'), await load('veto')];
    const [impostor, next, saved] = [newDevice(), newDevice(), new Map()];
    const resume = (device: ClientContext) => continueRecovery(device, memorable, saved.set.bind(saved));

    await startRecovery(impostor, invite, identity, contact);
    await approve(impostor, identity);
    const store = await installed.fileStore(join(project, 'device'));
    expect(await reviewClaims(newDevice(store), () => true).finally(() => store.release())).toBe(true);
    expect(await resume(impostor)).toMatch(/^vetoed/);

    expect(await startRecovery(next, invite, identity, contact)).toHaveLength(6);
    expect(await resume(next)).toBe('open, with 0 of 2 approvals');
    await approve(next, identity);
    await expect(continueRecovery(next, memorable, () => Promise.reject(new Error('disk full')))).rejects.toThrow(
      'disk full',
    );
    expect(await resume(next)).toBe('recovered');
    expect([...saved]).toEqual([['wallet', mnemonic]]);
  });

  it('protects, updates, defends and restores a wallet, with a restart before each call', async () => {
    const { walletBackup } = await load('wallet');
    const [identity, meta] = [newIdentity(), { 'wardkeep:invite': invite }];
    function newApp(...wallets: object[]) {
      const [store, shown] = [memoryStore(), [] as string[]];
      const host = {
        name: wallet.app,
        savedWallets: () => wallets,
        askOwner: () => ({ invite: meta, identity, contact: mail }),
        askTrust: () => ({ lock: undefined, memorable }),
        askWords: () => ({ memorable }),
        choose: () => ({ memorable }),
        show: ({ type }: Answer) => type !== 'no-warning' && shown.push(type) > 0,
        showRestore: ({ status }: Answer) => shown.push(status),
        saveAndRecover: (restored: object) => wallets.push(restored),
      };
      return { store, shown, wallets, start: () => walletBackup(store, host) };
    }
    const [phone, impostor, next] = [newApp({ ...wallet, invites: invites.slice(1) }), newApp(), newApp()];
    await phone.start().check();
    phone.wallets[0] = wallet;
    await impostor.start().restore({ invite: meta, identity, contact });
    await approve(impostor, identity);
    await phone.start().check();
    await impostor.start().check();
    await next.start().restore({ invite: meta, identity, contact });
    await approve(next, identity);
    for (const app of [next, next, phone, phone]) await app.start().check();
    expect(phone.shown).toEqual(['unprotected', 'claim', 'outdated', 'taken-over']);
    expect(impostor.shown).toEqual(['waiting', 'restore-unfinished', 'stopped']);
    expect(next).toMatchObject({ shown: ['waiting', 'restore-unfinished', 'restored'], wallets: [wallet] });
  });

  it('backs up by name, asks only before a second federation, and sweeps what her number restores', async () => {
    const { walletBackup } = await load('wallet');
    const [identity, events, number] = [newIdentity(), [] as unknown[], '+254 712 345678'];
    const record = (event: unknown) => events.push(event);
    const [phone, next, first] = [newDevice(), newDevice(), { ...wallet, invites: invites.slice(1) }];
    const host = {
      name: wallet.app,
      savedWallets: () => [first],
      askOwner: () => ({ invite: { 'wardkeep:invite': invite }, identity, contact: number, isNewSeed: true }),
      askTrust: ({ reason, consent }: Answer) => record(reason) && { consent },
      show: () => true,
      ...{ showError: record, showRestore: () => undefined, saveAndRecover: record, sweep: record },
    };
    await walletBackup(phone.store, host).check();
    await walletBackup(phone.store, host).protect({ wallet });
    await walletBackup(next.store, host).restore({ invite, identity, contact });
    await approve(next, identity);
    const match = { grounds: [{ kind: 'contact', stated: number }], lostAt: Date.now() };
    const path = `/admin/v1/cases/${(await claimOf(next)).claimId}/backup-match`;
    for (const index of [1, 2]) await federation.at(index).post(path, match);
    await untilReplicated(federation);
    await walletBackup(next.store, host).restore({});
    expect(events).toMatchObject(['other-federation', { doubt: 'contact-only', walletsToSweep: [wallet] }]);
    expect(await installed.checkWallets(next, [])).toEqual([]);
  });

  it('updates a wallet with heirs after another has failed, and restores it beside one with other words', async () => {
    const { walletBackup } = await load('wallet');
    const [phone, next, identity, phrase] = [newDevice(), newDevice(), newIdentity(), 'a red kite over Chur'];
    const first = { wallet: { ...wallet, invites: [] }, invite, identity, memorable };
    const { backupId } = await installed.protectWallet(phone, { ...first, inheritance: { phrase } });
    await installed.protectWallet(phone, {
      ...first,
      wallet: { ...first.wallet, walletNumber: 9 },
      memorable: 'seven herons',
    });
    const events: object[] = [];
    const record = (event: object) => events.push(event);
    const host = {
      name: wallet.app,
      savedWallets: () => [{ ...wallet, walletNumber: 9 }, wallet],
      askWords: ({ needsPhrase }: Answer) => ({ memorable, ...(needsPhrase && { phrase }) }),
      choose: ({ backups }: Answer) => ({
        backup: backups.find((each: Answer) => each.backupId === backupId).manifestId,
        memorable,
      }),
      show: () => true,
      ...{ showError: record, showRestore: record, saveAndRecover: record },
    };
    await walletBackup(phone.store, host).check();
    await walletBackup(next.store, host).restore({ invite, identity, contact });
    await approve(next, identity);
    await walletBackup(next.store, host).restore({});
    expect(events).toMatchObject([{ code: 'WRONG_MEMORABLE' }, { status: 'waiting' }, wallet, { remaining: 1 }]);
  });

  const itWithChromium = findChromium() === null && !arePrerequisitesRequired() ? it.skip : it;
  itWithChromium('protects a wallet in Chromium, on the page that Vite built', async () => {
    const browser = await launchChromium();
    const server = await preview({ root: project, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
    try {
      const page = await browser.newPage();
      await page.goto(server.resolvedUrls!.local[0]!);
      const notices = await page.evaluate(`protect(...${JSON.stringify([wallet, invite, newIdentity(), memorable])})`);
      expect(notices).toMatchObject([{ type: 'no-warning', reason: 'no-address' }]);
    } finally {
      await browser.close();
      await server.close();
    }
  });

  it('leaves a secret to an heir, who opens it after the waiting period', async () => {
    const { leave, claimAsHeir, continueAsHeir } = await load('inherit');
    const [owners, heirs, identity, heir] = [newDevice(), newDevice(), newIdentity(), newIdentity()];
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: installed.SecretBytes.from(installed.utf8(mnemonic)) }];
    const phrase = await leave(owners, { invite, identity, memorable, mail, secrets, heir });
    await claimAsHeir(heirs, { invite, identity, heir, contact, certificate: installed.utf8('%PDF-1.7 certificate') });
    expect(await continueAsHeir(heirs, phrase)).toMatchObject({ status: 'open' });
    const { claimId } = await claimOf(heirs);
    await approveHeirs(federation, [1, 2, 3], { claimId, dead: identity, heir });
    await matchHeirs(federation, [1, 2, 3], claimId, [(await installed.readState(owners)).backups[0].backupId]);
    // These guardians have no mail server, which doubles the wait.
    await waitFor('the waiting period', async () => (await installed.claimStatus(heirs)).heirs?.[0]?.at);
    expect(await continueAsHeir(heirs, phrase)).toMatchObject({
      heirs: [{ at: expect.closeTo(Date.now() + 60 * DAY, -6) }],
    });
    await time.pass(61 * DAY);
    await waitFor('its end', async () => (await installed.claimStatus(heirs)).backups[0]?.status === 'releasable');
    expect(textOf((await continueAsHeir(heirs, phrase)).secrets)).toBe(mnemonic);
  });
});

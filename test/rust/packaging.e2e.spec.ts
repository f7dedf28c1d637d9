// @tier full
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { approveOn, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { copyCheckout, linkBuiltClone, runAsUser, runScriptAsUser } from '../e2e/packaging/as-a-user.js';
import { getInstallBlock } from '../e2e/packaging/documented-commands.js';
import type { CertificateFiles } from '../faults/self-signed.js';
import { describeWith } from '../support/prerequisites.js';
import { FEDIMINT_WALLETS } from '../vectors/fedimint-wallets.js';
import { BUILD_MS, CRATE, outputOf, TARGET } from './cargo.js';
import { trustNewCertificate } from './root-certificate.js';

jest.setTimeout(BUILD_MS);
useRealArgon2();

const [{ wallet }] = FEDIMINT_WALLETS;
const blockWith = (text: string): string => getInstallBlock('libs/rust/README.md', text);

/** It has the crate's profile, so that it reuses the compiled dependencies. */
const MANIFEST = `[package]
name = "outside-wallet"
edition = "2024"

[profile.dev]
debug = false
incremental = false

${blockWith('[profile.dev.package]')}

[dependencies]
serde_json = "1"
tokio = { version = "1", features = ["macros", "rt-multi-thread"] }
`;

describeWith(['cargo'], 'the crate outside the checkout', () => {
  let folder: string;
  let clone: string;
  const federations: RunningFederation[] = [];

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-crate-'));
    clone = join(folder, 'clone');
    linkBuiltClone(clone);
    await outputOf('cargo', ['fetch', '--locked']);
  });
  afterEach(() => federations.pop()?.close());
  afterAll(() => rm(folder, { recursive: true }));

  /** Runs a script as a user, with each of `programs` replaced by a line of shell. */
  async function shell(cwd: string, script: string, programs: Record<string, string> = {}) {
    const prefix = await mkdtemp(join(folder, 'prefix-'));
    await mkdir(join(prefix, 'bin'));
    for (const [name, line] of Object.entries(programs))
      await writeFile(join(prefix, 'bin', name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
    return runScriptAsUser(cwd, script, { prefix, env: { CARGO_TARGET_DIR: TARGET, CARGO_NET_OFFLINE: 'true' } });
  }

  async function newProject(dependency = ''): Promise<string> {
    const project = await mkdtemp(join(folder, 'wallet-'));
    await cp(join(ROOT, 'test/rust/outside-wallet.rs'), join(project, 'src/main.rs'));
    await cp(join(CRATE, 'Cargo.lock'), join(project, 'Cargo.lock'));
    const trial = `#[allow(dead_code)]\nmod trial {\n${blockWith('fn trial_device(')}\n}`;
    await writeFile(join(project, 'src/readme.rs'), `${blockWith('fn start(')}\n${trial}`);
    await writeFile(join(project, 'Cargo.toml'), MANIFEST + dependency);
    return project;
  }

  async function expectWorkingWallet(cwd: string, tls?: CertificateFiles): Promise<void> {
    const https = tls && { tls, environment: { NODE_EXTRA_CA_CERTS: tls.cert } };
    const federation = await RunningFederation.found({ guardians: 3, policies: { recoveryDelaySeconds: 0 }, ...https });
    federations.push(federation);
    const [{ code: invite }, identity] = [await federation.createInvite({ uses: 1 }), newIdentity()];
    const run = async (step: string, device: string) => {
      const input = JSON.stringify([step, device, { wallet, invite, identity, memorable: 'the blue boat at Arosa' }]);
      return JSON.parse(await outputOf(join(TARGET, 'debug/outside-wallet'), [], { cwd, input, env: { PATH: '' } }));
    };
    /** Runs the README's loop to its end. While it first waits, guardians approve its claim and `meanwhile` runs. */
    const restore = async (step: string, meanwhile?: () => Promise<unknown>) => {
      const [screen, hold] = [join(cwd, 'next.screen'), join(cwd, 'next.hold')];
      await Promise.all([rm(screen, { force: true }), writeFile(hold, '')]);
      const ended = run(step, 'next');
      await Promise.race([ended, waitFor('the words', async () => existsSync(screen))]);
      const claim = JSON.parse(await readFile(screen, 'utf8'));
      await approveOn(federation.nodes, claim, identity);
      for (const node of federation.nodes)
        await waitFor(
          'approval',
          async () => (await node.get(`/admin/v1/cases/${claim.claimId}`)).status === 'approved',
        );
      await meanwhile?.();
      await rm(hold);
      return ended;
    };
    const { guardians } = await run('guardians', 'phone');
    expect(guardians).toMatchObject([1, 2, 3].map((index) => ({ name: `Guardian ${index}` })));
    await run('protect', 'phone');
    for (const step of ['restore', 'start-again'])
      expect(await restore(step, () => run('check', 'phone'))).toMatchObject({ status: 'stopped', reason: 'vetoed' });
    expect(await restore('start-again')).toMatchObject({ status: 'restored', wallets: [wallet] });
  }

  it.each(['exit 127', 'echo cargo 1.65.0'])('is left out of the archives if cargo does `%s`', async (cargo) => {
    const { stdout, stderr } = await shell(clone, 'npm run pack:libs', { cargo });
    expect(stdout.match(/\.(tgz|crate)$/gm)).toEqual(['.tgz', '.tgz', '.tgz']);
    expect(stderr).toContain('the Rust crate is left out');
  });

  it("builds from its archive without Node.js, and runs the README's example over TLS", async () => {
    await shell(clone, 'npm run pack:libs');
    const project = await newProject();
    const tls = await trustNewCertificate(project);
    const install = blockWith('cargo add').replace('/path/to/clone', clone);
    await shell(project, `${install}\ncargo build`, { node: 'exit 127', npm: 'exit 127' });
    const files = await readdir(join(project, 'vendor/wardkeep'), { recursive: true });
    expect(files).toEqual(expect.arrayContaining(['LICENSE', 'portable/LICENSES.txt']));
    await expectWorkingWallet(project, tls);
  });

  it("builds from git only with Node.js, leaves cargo's checkout clean, and runs the README's example", async () => {
    const repository = join(folder, 'repository');
    await copyCheckout(repository);
    const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false'];
    for (const args of [['init'], ['add', '--all', '--force'], ['commit', '--quiet', '--message', 'Snapshot']])
      await runAsUser(repository, 'git', ...author, ...args);
    const url = pathToFileURL(repository).href;
    const project = await newProject(`wardkeep = { git = "${url}" }`);
    // Offline, cargo refuses even a local repository. With a complete lock file, it asks no registry.
    const source = `source = "git+${url}#${(await runAsUser(repository, 'git', 'rev-parse', 'HEAD')).stdout.trim()}"`;
    const lock = (await readFile(join(CRATE, 'Cargo.lock'), 'utf8')).replace(/name = "wardkeep"\n.*/, `$&\n${source}`);
    await writeFile(join(project, 'Cargo.lock'), lock);
    expect((await shell(project, 'CARGO_NET_OFFLINE=false cargo fetch')).stderr).not.toMatch(/Updating .* index/);

    await expect(shell(project, 'cargo build', { node: 'exit 127' })).rejects.toThrow('npm run pack:libs');
    await shell(project, 'cargo build');
    await expectWorkingWallet(project);
    const { packages } = JSON.parse(await outputOf('cargo', ['metadata', '--offline'], { cwd: project }));
    const checkout = join(packages.find(({ name }: { name: string }) => name === 'wardkeep').manifest_path, '..');
    expect((await runAsUser(checkout, 'git', 'status', '--porcelain', '--ignored')).stdout).toBe('?? .cargo-ok\n');
  });
});

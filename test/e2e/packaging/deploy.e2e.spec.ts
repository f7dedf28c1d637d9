// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { makeCertificate } from '../../faults/self-signed.js';
import { describeWith } from '../../support/prerequisites.js';

const DEPLOY = join(ROOT, 'deploy');
const read = (name: string): string => readFileSync(join(DEPLOY, name), 'utf8');
const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as Record<'bin', object>;
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'wardkeep-deploy-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs a validator with the temporary folder as its home. */
function check(program: string, ...args: readonly string[]) {
  const env = { PATH: process.env.PATH, HOME: folder };
  const { status, stdout, stderr } = spawnSync(program, args, { cwd: folder, env, encoding: 'utf8' });
  return { status, stdout, stderr };
}

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

describe('when deploy/ is listed', () => {
  it('contains only the configuration files that tests validate', () => {
    expect(readdirSync(DEPLOY).filter((name) => !/\.(md|env)$/.test(name))).toEqual([
      'Caddyfile',
      'Dockerfile',
      'compose.yaml',
      'debian',
      'monitoring',
      'nginx-first-certificate.conf',
      'nginx.conf',
      'startos',
      'tailscale',
      'umbrel',
      'wardkeep-guardian.service',
    ]);
  });
});

describe('when the unit makes the file system read-only', () => {
  it("keeps the runbook's share file folder writable", () => {
    const [, recommended = ''] = /^install --directory .* (\/mnt\/\S+)$/m.exec(read('runbook.md')) ?? [];
    const writable = /^ReadWritePaths=(.*)$/m.exec(read('wardkeep-guardian.service'))?.[1]?.split(' ') ?? [];
    expect(writable.filter((path) => `-${recommended}`.startsWith(`${path}/`))).toHaveLength(1);
  });
});

describeWith(['systemd-analyze'], 'when systemd verifies the unit', () => {
  it('has no error or warning', () => {
    // systemd checks that the program exists, so the unit gets an installation folder with the package's commands.
    mkdirSync(join(folder, 'bin'));
    for (const name of Object.keys(manifest.bin)) writeFileSync(join(folder, 'bin', name), '', { mode: 0o755 });
    const name = 'wardkeep-guardian.service';
    const unit = write(name, read(name).replaceAll('/opt/wardkeep', folder));
    expect(check('systemd-analyze', 'verify', '--recursive-errors=no', unit)).toMatchObject({ status: 0, stderr: '' });
  });
});

describeWith(['nginx'], 'when nginx tests its example', () => {
  it('has no error or warning', async () => {
    const { cert, key } = await makeCertificate(join(folder, 'tls'));
    // Even a test opens the certificate and the listeners, so both move into the temporary folder.
    const site = read('nginx.conf')
      .replace(/\S+\/fullchain\.pem/, cert)
      .replace(/\S+\/privkey\.pem/, key)
      .replace(
        /listen (\[::\]:)?(\d+)/g,
        (_, v6?: string, port?: string) => `listen unix:${folder}/${v6 ? 6 : 4}-${port!}`,
      );
    const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
    // As root, nginx looks up its workers' account, whose default differs between builds.
    const user = process.getuid?.() === 0 ? 'user root;' : '';
    const main = write(
      'nginx.conf',
      `${user} pid nginx.pid; events {} http { access_log off; ${paths.join(' ')}\n${site}}\n`,
    );
    expect(check('nginx', '-t', '-q', '-e', 'stderr', '-p', folder, '-c', main)).toMatchObject({
      status: 0,
      stderr: '',
    });
  });
});

describeWith(['caddy'], 'when Caddy validates its example', () => {
  it('has no error or warning', () => {
    const result = check('caddy', 'validate', '--adapter', 'caddyfile', '--config', join(DEPLOY, 'Caddyfile'));
    expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining('Valid configuration') });
    expect(result.stderr).not.toMatch(/"level":"(warn|error)"/);
  });
});

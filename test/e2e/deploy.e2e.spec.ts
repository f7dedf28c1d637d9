import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { validate } from 'dockerfile-utils';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT, run } from '#scripts/processes.mjs';
import { makeCertificate } from '../faults/self-signed.js';
import { describeWith } from '../support/prerequisites.js';

const DEPLOY = join(ROOT, 'deploy');
const read = (name: string): string => readFileSync(join(DEPLOY, name), 'utf8');
const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as Record<'bin' | 'scripts', object>;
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
      'monitoring',
      'nginx-first-certificate.conf',
      'nginx.conf',
      'wardkeep-guardian.service',
    ]);
  });
});

describe('when the Dockerfile is linted', () => {
  it('has no error or warning', () => {
    expect(validate(read('Dockerfile'))).toEqual([]);
  });

  it('names a script and a program that the package has', () => {
    expect(Object.keys(manifest.scripts)).toContain(/^RUN npm run (\S+)/m.exec(read('Dockerfile'))?.[1]);
    expect(Object.keys(manifest.bin)).toContain(/^ENTRYPOINT \["(.+)"\]/m.exec(read('Dockerfile'))?.[1]);
  });
});

describeWith(['docker-compose'], 'when Docker Compose reads compose.yaml', () => {
  interface Service {
    readonly build: { readonly context: string; readonly dockerfile: string };
    readonly restart: string;
    readonly healthcheck: { readonly test: readonly string[] };
  }

  function services(...options: readonly string[]): Record<string, Service> {
    const file = ['--file', join(DEPLOY, 'compose.yaml'), '--env-file', write('empty.env', '')];
    const result = check('docker-compose', ...file, ...options, 'config', '--format', 'json');
    expect(result).toMatchObject({ status: 0, stderr: '' });
    return (JSON.parse(result.stdout) as { services: Record<string, Service> }).services;
  }

  it('has the guardian, and PostgreSQL only with its profile', () => {
    expect(Object.keys(services())).toEqual(['guardian']);
    expect(Object.keys(services('--profile', 'postgres'))).toEqual(['guardian', 'postgres']);
  });

  it('restarts the node even after a signal from `docker compose kill`', () => {
    expect(services().guardian!.restart).toBe('always');
  });

  it('builds from the repository root', () => {
    const { context, dockerfile } = services().guardian!.build;
    expect([existsSync(join(context, 'package-lock.json')), join(context, dockerfile)]).toEqual([
      true,
      join(DEPLOY, 'Dockerfile'),
    ]);
  });

  it.each([
    [200, 0],
    [503, 1],
  ])('has a health check that turns status %i into exit code %i', async (status, code) => {
    const [form, program, ...args] = services().guardian!.healthcheck.test;
    expect([form, program]).toEqual(['CMD', 'node']);
    const server = createServer(({ url }, response) => response.writeHead(url === '/health/live' ? status : 404).end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const port = String((server.address() as AddressInfo).port);
      expect(
        await run(
          process.execPath,
          args.map((arg) => arg.replace('8420', port)),
        ),
      ).toBe(code);
    } finally {
      server.close();
    }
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

import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { runCli } from '../program.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readPortal } from './portal-folder.js';
import { servePortal, type ServedPortal } from './serve-portal.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-portal-'));
  await mkdir(join(folder, 'assets'));
  await writeFile(join(folder, 'index.html'), '<title>Wardkeep</title>');
  await writeFile(join(folder, 'assets/main.js'), 'export {};');
  await writeFile(join(folder, '_headers'), '/*');
  const { digest, files } = await readPortal(folder);
  await writeFile(join(folder, 'build.json'), JSON.stringify({ digest, files }));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

async function runWith(signal: AbortSignal, ...argv: string[]) {
  const terminal = fakeTerminal();
  const exitCode = await runCli([...argv, '--json'], terminal, signal);
  return { exitCode, answer: JSON.parse(terminal.said.out) as Record<string, unknown> };
}
const run = (...argv: string[]) => runWith(new AbortController().signal, ...argv);

describe('when a person computes the digest of a portal', () => {
  it('matches the digest from find, sort and sha256sum', async () => {
    const { answer } = await run('portal', 'digest', '--folder', folder);
    const shell = 'find * -type f ! -name build.json ! -name _headers | LC_ALL=C sort | xargs sha256sum | sha256sum';
    expect(answer.digest).toBe(execFileSync('sh', ['-c', shell], { cwd: folder, encoding: 'utf8' }).slice(0, 64));
  });

  it('ignores files that a system or an editor left in the folder', async () => {
    const { digest } = await readPortal(folder);
    for (const name of ['.DS_Store', 'assets/._main.js', 'Thumbs.db', 'index.html~'])
      await writeFile(join(folder, name), 'x');
    expect((await readPortal(folder)).digest).toBe(digest);
  });

  it.each([
    ['FILE_UNREADABLE', async () => rm(folder, { recursive: true })],
    ['FILE_INVALID', async () => rm(join(folder, 'index.html'))],
    ['FILE_INVALID', async () => writeFile(join(folder, 'no such name.js'), '')],
  ])('fails with %s when the folder is not a valid portal build', async (code, spoil) => {
    await spoil();
    expect(await run('portal', 'digest', '--folder', folder)).toMatchObject({ exitCode: 2, answer: { code } });
  });

  it.each([
    ['assets/main.js was changed', () => writeFile(join(folder, 'assets/main.js'), 'other()')],
    ['assets/main.js was changed, added or removed', () => rm(join(folder, 'assets/main.js'))],
    ['extra.js was changed, added', () => writeFile(join(folder, 'extra.js'), '')],
    ['build.json is not a list', () => writeFile(join(folder, 'build.json'), '[]')],
    [
      'build.json has another digest',
      async () => {
        const { files } = await readPortal(folder);
        await writeFile(join(folder, 'build.json'), JSON.stringify({ digest: '0'.repeat(64), files }));
      },
    ],
  ])('refuses a folder in which %s', async (reason, spoil) => {
    await spoil();
    const error = { code: 'FILE_INVALID', message: expect.stringContaining(reason) };
    await expect(readPortal(folder)).rejects.toMatchObject(error);
  });

  it('lists a folder that has no build.json', async () => {
    const { digest, files } = await readPortal(folder);
    await rm(join(folder, 'build.json'));
    expect(JSON.parse(String((await readPortal(folder)).contents.get('build.json')))).toEqual({ digest, files });
  });
});

describe('when the portal is served from this machine', () => {
  let served: ServedPortal;
  beforeEach(async () => {
    served = await servePortal(await readPortal(folder), 0);
  });
  afterEach(() => served.close());

  const get = (path: string, init?: RequestInit) => fetch(new URL(path, served.url), { redirect: 'manual', ...init });

  it('sends the page as it was built, with a policy that allows connections to guardians', async () => {
    const page = await get('/');
    expect(await page.text()).toBe('<title>Wardkeep</title>');
    const policy = page.headers.get('content-security-policy');
    expect(policy).toContain("style-src 'self';");
    expect(policy).toContain("connect-src 'self' https: http://127.0.0.1:* http://localhost:*;");
  });

  it('serves what was hashed, even after somebody has changed the folder', async () => {
    await writeFile(join(folder, 'assets/main.js'), 'evil()');
    const script = await get('/assets/main.js');
    expect([script.headers.get('content-type'), await script.text()]).toEqual([
      'text/javascript; charset=utf-8',
      'export {};',
    ]);
  });

  it.each(['/build.json', '/v1/portal'])('serves the digest at %s', async (path) => {
    const { digest, files } = await readPortal(folder);
    const answer = await get(path);
    expect([answer.headers.get('content-type'), await answer.json()]).toEqual(['application/json', { digest, files }]);
  });

  it('responds with 404 to unknown paths and path traversal, and with 405 to POST', async () => {
    for (const path of ['/nothing.js', '/_headers', '/assets', '/..%2f..%2fetc/passwd', '/%2e%2e/%2e%2e/etc/passwd']) {
      expect((await get(path)).status).toBe(404);
    }
    expect((await get('/', { method: 'POST' })).status).toBe(405);
    expect(await (await get('/', { method: 'HEAD' })).text()).toBe('');
  });

  it('keeps one origin: redirects localhost, and rejects other Host headers', async () => {
    const requestWithHost = (host: string) =>
      new Promise<[number | undefined, string | undefined]>((resolve, reject) => {
        const { port } = new URL(served.url);
        const sent = request({ port, host: '127.0.0.1', headers: { host: host.replace('PORT', port) } }, (answer) => {
          answer.resume();
          resolve([answer.statusCode, answer.headers.location]);
        });
        sent.on('error', reject).end();
      });
    expect(await requestWithHost('localhost:PORT')).toEqual([308, served.url]);
    expect(await requestWithHost('evil.example:PORT')).toEqual([421, undefined]);
  });

  it('fails with PORT_IN_USE if the port is taken', async () => {
    const { port } = new URL(served.url);
    const { answer } = await run('portal', 'serve', '--folder', folder, '--port', port);
    expect(answer).toMatchObject({ ok: false, code: 'PORT_IN_USE' });
  });

  it('prints its URL and digest, and stops on abort', async () => {
    const controller = new AbortController();
    setTimeout(() => {
      controller.abort();
    }, 100);
    const { exitCode, answer } = await runWith(controller.signal, 'portal', 'serve', '--folder', folder, '--port', '0');
    expect(answer).toMatchObject({ url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/$/) });
    expect([exitCode, answer.digest]).toEqual([0, (await readPortal(folder)).digest]);
  });
});

// @tier ci
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { NONCE_MARK, pageAsBuilt, portalDigest, type PortalResponse } from '@wardkeep/protocol/internal';
import { moduleListOf } from '#scripts/bundled-packages.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import { readPortal } from '../../apps/cli/src/portal/portal-folder.js';
import { servePortal } from '../../apps/cli/src/portal/serve-portal.js';
import { firstLoad, inviteLoad } from './harness/first-load.js';

/** Bytes after gzip: the measured size plus a fifth (docs/adr/web-app.md#size-limits-only-catch-accidents). */
const PORTAL_LIMIT = 490_000;
/** Leaves the rest of the goal of 303 kB to the guardians' responses, and to React, which shares the line meanwhile. */
const INVITE_LIMIT = 165_000;

const APPS = readdirSync(join(ROOT, 'apps')).filter((app) => existsSync(join(ROOT, 'apps', app, 'vite.config.js')));

function digestOf(folder: string): string {
  const files = listFiles(folder, ['.']).map((path) => {
    return {
      path,
      sha256: createHash('sha256')
        .update(readFileSync(join(folder, path)))
        .digest('hex'),
    };
  });
  return portalDigest(files);
}

it("keeps the portal's first load, with its worker, within its limit", () => {
  const sizes = firstLoad(join(ROOT, 'apps/portal/dist'));
  expect([...sizes.values()].reduce((a, b) => a + b, 0)).toBeLessThan(PORTAL_LIMIT);
});

describe("the app's folder", () => {
  const folder = join(ROOT, 'apps/portal/dist');
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  /** The headers that `_headers` gives a path, with their names in lower case. */
  const headersOf = (path: string): Record<string, string> => {
    const rules = read('_headers')
      .trim()
      .split('\n\n')
      .map((rule) => rule.split('\n'));
    const lines = rules.flatMap(([pattern = '', ...rest]) => (path.startsWith(pattern.slice(0, -1)) ? rest : []));
    return Object.fromEntries(new Headers(lines.map((line) => line.trim().split(/: (.*)/, 2) as [string, string])));
  };

  it('lists every file that a host serves, and their digest', async () => {
    const { digest, files } = JSON.parse(read('build.json')) as PortalResponse;
    const unlisted = listFiles(folder, ['.']).filter((name) => !files.some(({ path }) => path === name));
    expect([unlisted.sort(), digest]).toEqual([['_headers', 'build.json'], (await readPortal(folder)).digest]);
  });

  it('names the app, and has the policy of its headers before the first file that it loads', () => {
    const page = read('index.html');
    expect(page).toContain('<meta name="application-name" content="Wardkeep" />');
    const head = page.slice(0, page.search(/<link|<script/));
    const policy = /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(head)?.[1];
    expect(`${policy}; frame-ancestors 'none'`).toBe(headersOf('/')['content-security-policy']);
    expect(policy).not.toMatch(/nonce|unsafe-inline/);
  });

  it('allows the script of its 404 page, and no other inline script', () => {
    const [, script = ''] = /<script>(.*)<\/script>/.exec(read('404.html')) ?? [];
    const hash = `'sha256-${createHash('sha256').update(script).digest('base64')}'`;
    expect(headersOf('/')['content-security-policy']?.match(/'sha256-[^']*'/g)).toEqual([hash]);
  });

  it('gets the headers of _headers from npm run portal', async () => {
    const portal = await readPortal(folder);
    const served = await servePortal(portal, 0);
    try {
      for (const { path } of portal.files) {
        const { headers } = await fetch(served.url + path, { method: 'HEAD' });
        const sent = [...headers].filter(([name]) => !/^(connection|content-type|date|keep-alive)$/.test(name));
        expect(Object.fromEntries(sent)).toEqual(headersOf(`/${path}`));
      }
    } finally {
      await served.close();
    }
  });
});

it("keeps the files that show an invite's guardians within their limit, and they import no others", () => {
  const folder = join(ROOT, 'apps/portal/dist');
  const sizes = inviteLoad(folder);
  expect([...sizes.values()].reduce((a, b) => a + b, 0)).toBeLessThan(INVITE_LIMIT);
  const chunks = [...sizes.keys()].filter((path) => path.includes('/invite-'));
  const named = chunks.flatMap((path) => [
    ...readFileSync(join(folder, path), 'utf8').matchAll(/"\.\/([\w.-]+\.js)"/g),
  ]);
  expect(named.length).toBeGreaterThan(chunks.length);
  expect(named.map(([, name]) => `assets/${name}`).filter((path) => !sizes.has(path))).toEqual([]);
});

describe.each([...APPS, 'portal/guardian-page'])('when apps/%s is built', (app) => {
  const folder = join(ROOT, 'apps', app, 'dist');

  it('has the styles of every Mantine component that it uses', () => {
    const classesIn = (text: string): string[] => text.match(/\bm_[\da-f]{6,8}\b/g) ?? [];
    const built = (ending: string): Set<string> => {
      const names = readdirSync(join(folder, 'assets')).filter((name) => name.endsWith(ending));
      return new Set(names.flatMap((name) => classesIn(readFileSync(join(folder, 'assets', name), 'utf8'))));
    };
    const [used, styled] = [built('.js'), built('.css')];
    const sheets = join(ROOT, 'node_modules/@mantine/core/styles');
    const missing = readdirSync(sheets)
      .filter((name) => /^\w+\.css$/.test(name))
      .filter((name) =>
        classesIn(readFileSync(join(sheets, name), 'utf8')).some((id) => used.has(id) && !styled.has(id)),
      );
    expect(used.size).toBeGreaterThan(20);
    expect(missing).toEqual([]);
  });

  it('has no inline script, style or event handler, which the CSP forbids', () => {
    const page = readFileSync(join(folder, 'index.html'), 'utf8');
    expect(page.includes('content="__NONCE__"')).toBe(app !== 'portal');
    expect(page.match(/<script(?![^>]*\ssrc=)|<style|\sstyle=|\son[a-z]+=/g)).toBeNull();
  });

  it('has pages that can be restored to their built form after a node inserts its nonce', () => {
    for (const path of listFiles(folder, ['.'], /\.html$/)) {
      const page = readFileSync(join(folder, path), 'utf8');
      expect(pageAsBuilt(page.replaceAll(NONCE_MARK, 'abc'))).toBe(page);
    }
  });

  it('references no external resource in its HTML or CSS', () => {
    const page = readFileSync(join(folder, 'index.html'), 'utf8');
    expect(page.match(/(src|href)="(?!\.\/)[^"]*"/g)).toBeNull();
    const styles = listFiles(folder, ['.'], /\.css$/).map((path) => readFileSync(join(folder, path), 'utf8'));
    expect(styles.join('').match(/(url\(\s*["']?(https?:)?\/\/|@import)/g)).toBeNull();
  });
});

describe("the guardian's page", () => {
  const FIELD =
    /\W<(?:\w*Input|\w*Field|input|[tT]extarea|Autocomplete|FileButton|Qr(?:Reader|Scanner))\b|contentEditable/;
  /** The bundled sources of our own that render a field. */
  const withFields = (app: string): string[] =>
    [...new Set(readFileSync(moduleListOf(app), 'utf8').match(/^(apps|libs)\/(?!.*node_modules).*\.tsx$/gm))]
      .filter((path) => FIELD.test(readFileSync(join(ROOT, path), 'utf8')))
      .toSorted();

  it('bundles no screen that takes a seed, memorable information, a phrase or a passphrase', () => {
    expect(withFields('apps/portal')).toContain('apps/portal/src/shell/secret-input.tsx');
    // A warning's link, a guardian's address, and a read-only text.
    const harmless = /\/(veto-from-warning|address-form|copy-text)\.tsx$/;
    const found = withFields('apps/portal/guardian-page');
    expect(found).toContain('apps/portal/src/backups/notices/veto-from-warning.tsx');
    expect(found.filter((path) => !harmless.test(path))).toEqual([]);
  });

  it('lacks the mark of the app, so that it cannot become a home', () => {
    const page = readFileSync(join(ROOT, 'apps/portal/guardian-page/dist/index.html'), 'utf8');
    expect(page).not.toContain('application-name');
  });
});

describe.each([...APPS, 'portal/emergency', 'portal/guardian-page'])('when apps/%s is built again', (app) => {
  it('produces the same digest (reproducible build)', async () => {
    const source = join(ROOT, 'apps', app);
    const again = await mkdtemp(join(tmpdir(), 'wardkeep-build-'));
    try {
      const args = [join(ROOT, 'node_modules/vite/bin/vite.js'), 'build', '--outDir', again, '--logLevel', 'error'];
      const env = { ...process.env, NODE_ENV: 'production' };
      await promisify(execFile)(process.execPath, args, { cwd: source, env });
      expect(digestOf(again)).toBe(digestOf(join(source, 'dist')));
    } finally {
      await rm(again, { recursive: true });
    }
  });
});

// @tier ci
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { build } from 'esbuild';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import { BROWSERS, findNewerApis } from './harness/old-browsers.js';

const require = createRequire(import.meta.url);

/** Newer APIs that built code may mention, by the reason. */
const HARMLESS_APIS = {
  'has a polyfill': [
    'AbortSignal.any',
    'AbortSignal.timeout',
    'URL.canParse',
    'isWellFormed()',
    'toReversed()',
    'toSorted()',
    'with()',
  ],
  'is used only where it exists': [
    'Error.captureStackTrace',
    'Navigator.canShare',
    'Navigator.connection',
    'Navigator.setAppBadge',
    'Navigator.share',
    'Notification',
    'Notification.permission',
    'Notification.requestPermission',
    'TouchEvent',
    'Uint8Array.fromBase64',
    'Uint8Array.fromHex',
    'getAuthenticatorData()',
    'getNotifications()',
    'getPublicKey()',
    'getPublicKeyAlgorithm()',
    'getTransports()',
    'isConditionalMediationAvailable()',
    'requestPermission()',
    'showNotification()',
    'startViewTransition()',
    'toBase64()',
    'toHex()',
  ],
  'is a method of a library, with the same name': [
    'bytes()',
    'getMetadata()',
    'handle()',
    'intersection()',
    'move()',
    'number()',
    'resize()',
    'take()',
    'toArray()',
    'union()',
    'when()',
  ],
  'is named in an error message': ['requestSubmit()'],
};
/** Newer CSS that built styles may use, by the reason. */
const HARMLESS_CSS = {
  'has a fallback in base.css': ['viewport-unit-variants'],
  'follows its prefixed forms': ['css-width-stretch'],
  'only refines a layout that works without it': [
    'css-container-queries',
    'css-has',
    'css-paged-media',
    'css-text-box-trim',
  ],
  'concerns pointers and scrolling': [
    'css-overscroll-behavior',
    'css-resize',
    'css-scrollbar',
    'css-touch-action',
    'css3-cursors',
  ],
};

const read = (folder: string, pattern: RegExp): string =>
  listFiles(ROOT, [folder], pattern)
    .map((path) => readFileSync(join(ROOT, path), 'utf8'))
    .join('\n');

async function bundleClient(): Promise<string> {
  const entries = ['index', 'browser/index', 'browser/client.worker', 'emergency/index'];
  const entryPoints = entries.map((entry) => join(ROOT, `libs/client/dist/${entry}.js`));
  const options = { bundle: true, minify: true, write: false, outdir: 'unused', format: 'esm' } as const;
  return (await build({ ...options, entryPoints })).outputFiles.map(({ text }) => text).join('\n');
}

async function findNewerCss(css: string): Promise<string[]> {
  const found = new Set<string>();
  const onFeatureUsage = ({ feature, featureData }: { feature: string; featureData: { missing?: string } }): void => {
    if (featureData.missing) found.add(feature);
  };
  const postcss = createRequire(require.resolve('doiuse'))('postcss');
  await postcss(require('doiuse')({ browsers: BROWSERS, onFeatureUsage })).process(css, { from: undefined });
  return [...found];
}

const without = (found: readonly string[], harmless: Record<string, string[]>): string[] =>
  found.filter((name) => !Object.values(harmless).flat().includes(name));

describe('the check against .browserslistrc', () => {
  it('includes Chrome 100 and iOS 15.4', () => {
    expect(BROWSERS).toEqual(expect.arrayContaining(['chrome 100', 'ios_saf 15.4']));
  });

  it('finds newer globals, functions, methods and CSS, and no older ones', async () => {
    const script = 'new CompressionStream(f);Promise.withResolvers();a.toSpliced(1);new Intl.Segmenter;a.at(1);new Map';
    expect(findNewerApis(script)).toEqual([
      'CompressionStream',
      'Intl.Segmenter',
      'Promise.withResolvers',
      'toSpliced()',
    ]);
    expect(await findNewerCss('a:has(b){display:flex}')).toEqual(['css-has']);
  });
});

describe('in the oldest supported browsers', () => {
  it.each<[string, () => string | Promise<string>]>([
    ['the portal', () => read('apps/portal/dist', /\.js$/)],
    ['the admin app', () => read('apps/admin/dist', /\.js$/)],
    ["the guardian's page", () => read('apps/portal/guardian-page/dist', /\.js$/)],
    ['the emergency page', () => read('apps/portal/emergency/dist', /\.html$/)],
    ['the client library', bundleClient],
  ])('%s and its dependencies need no missing API, and no lookbehind', async (_, load) => {
    const script = await load();
    expect(script.length).toBeGreaterThan(500_000);
    const lookbehinds = script.match(/\(\?<[=!].{0,60}/g) ?? [];
    expect([...without(findNewerApis(script), HARMLESS_APIS), ...lookbehinds]).toEqual([]);
  });

  it.each([
    ['the portal', () => read('apps/portal/dist', /\.css$/)],
    ['the admin app', () => read('apps/admin/dist', /\.css$/)],
    ['the emergency page', () => /<style>(.*?)<\/style>/s.exec(read('apps/portal/emergency/dist', /\.html$/))![1]!],
  ])('%s needs no missing CSS', async (_, load) => {
    expect(load().length).toBeGreaterThan(50_000);
    expect(without(await findNewerCss(load()), HARMLESS_CSS)).toEqual([]);
  });
});

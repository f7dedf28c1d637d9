import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { transform as transformWithSwc } from '@swc/core';
import { transform } from 'esbuild';
import { ROOT } from '../processes.mjs';

/* How esbuild makes the portable build from the compiled libraries. docs/adr/wallets.md gives the reasons. */

const RUNTIME = join(ROOT, 'libs/crypto/dist/portable');
const CODEC_GLOBALS = JSON.stringify(join(ROOT, 'scripts/portable/codec-globals.mjs'));
export const CRYPTO = '@wardkeep/crypto/internal';

async function withTimeSlices(code, scheduler) {
  const env = { targets: { node: '20' }, include: ['transform-async-to-generator'] };
  const lowered = await transformWithSwc(code, { env, jsc: { externalHelpers: true }, swcrc: false });
  return lowered.code.replace(
    'import { _ as _async_to_generator } from "@swc/helpers/_/_async_to_generator"',
    () => `import { timeSliced as _async_to_generator } from ${JSON.stringify(scheduler)}`,
  );
}

/** Literals with the `u` flag become calls of `RegExp`, which the portable build replaces. */
const withRegExpCalls = async (code) =>
  (await transform(code, { supported: { 'regexp-sticky-and-unicode-flags': false } })).code;

/** @returns {import('esbuild').Plugin} */
const rewriteSources = (scheduler) => ({
  name: 'rewrite-sources',
  setup(build) {
    build.onResolve({ filter: /^(age-encryption|@wardkeep\/protocol\/polyfills)$/ }, ({ path }) => ({
      path,
      namespace: 'left-out',
    }));
    build.onLoad({ filter: /^/, namespace: 'left-out' }, () => ({ contents: '' }));
    build.onLoad({ filter: /\.js$/ }, async ({ path }) => {
      let contents = await readFile(path, 'utf8');
      if (/@exodus.bytes/.test(path))
        contents = `import { codecGlobals as globalThis } from ${CODEC_GLOBALS};\n${contents}`;
      if (/\\p\{/i.test(contents)) contents = await withRegExpCalls(contents);
      // Only share files use async iteration, and they are left out.
      if (/\bawait /.test(contents) && !/for await|async function\*/.test(contents))
        contents = await withTimeSlices(contents, scheduler);
      return { contents };
    });
  },
});

/** @type {import('esbuild').BuildOptions} */
export const COMMON = {
  absWorkingDir: ROOT,
  bundle: true,
  format: 'esm',
  platform: 'neutral',
  target: 'es2020',
  mainFields: ['module', 'main'],
  logLevel: 'error',
};

/** @type {import('esbuild').BuildOptions} */
export const CRYPTO_OPTIONS = {
  ...COMMON,
  conditions: ['portable', 'browser', 'react-native'],
  inject: [join(RUNTIME, 'globals.js')],
  // Libraries must not pick up the host's partial implementations.
  define: {
    'globalThis.crypto': 'crypto',
    'globalThis.Buffer': 'undefined',
    'globalThis.TextDecoder': 'undefined',
    'globalThis.TextEncoder': 'undefined',
  },
  plugins: [rewriteSources(join(RUNTIME, 'time-slices.js'))],
};

/** @type {import('esbuild').BuildOptions} */
export const CLIENT_OPTIONS = {
  ...COMMON,
  external: [CRYPTO],
  inject: [join(ROOT, 'scripts/portable/client-globals.mjs')],
  define: { 'globalThis.__zod_globalConfig': 'zodConfig' },
  plugins: [rewriteSources(CRYPTO)],
};

/**
 * Links modules of the portable build into one script.
 * @type {import('esbuild').BuildOptions}
 */
export const SCRIPT_OPTIONS = {
  ...COMMON,
  conditions: ['portable'],
  format: 'iife',
  globalName: 'Wardkeep',
  banner: { js: '"use strict";' },
  // Hosts may evaluate the file in a scope of its own.
  footer: { js: 'globalThis.Wardkeep = Wardkeep;' },
};

/** @type {import('esbuild').BuildOptions} */
export const WORDING_OPTIONS = {
  ...SCRIPT_OPTIONS,
  globalName: 'WardkeepWording',
  footer: { js: 'globalThis.WardkeepWording = WardkeepWording;' },
};

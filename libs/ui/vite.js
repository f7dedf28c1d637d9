import react from '@vitejs/plugin-react';
import { appendFileSync } from 'node:fs';
import { isAbsolute, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Adds the modules of a page or worker to the list that `scripts/pages.mjs` names, for the SBOM. */
export const listModules = () => ({
  name: 'list-modules',
  generateBundle(_, bundle) {
    const list = process.env.BUNDLED_MODULES_FILE;
    if (!list) return;
    const files = Object.values(bundle).flatMap(({ moduleIds = [] }) => moduleIds.filter(isAbsolute));
    appendFileSync(list, files.map((file) => `${relative(ROOT, file).replaceAll(sep, '/')}\n`).join(''));
  },
});

/** Rolldown warns about the time that plugins take whenever the machine is slow or busy. That says nothing about the sources. */
export const checks = { bundlerTimings: false };

/** What the first page needs anyway goes into one file, which compresses better than dozens. The admin app's long text loads beside it. */
const groups = [
  { name: 'text', tags: ['$initial'], test: /admin[\\/]src[\\/]messages[\\/].*\.json$/ },
  { name: 'initial', tags: ['$initial'] },
];

/**
 * Vite settings of both apps: a folder that works from any place, with the same bytes for the same sources.
 * @param {{ port: number, proxy?: Record<string, string> }} options port of the development server, and what it hands on
 * @returns {import('vite').UserConfig} the settings
 */
export function appConfig({ port, proxy = {} }) {
  return {
    base: './',
    plugins: [react(), listModules()],
    worker: { format: 'es', plugins: () => [listModules()], rolldownOptions: { checks } },
    build: {
      target: 'es2022',
      outDir: 'dist',
      emptyOutDir: true,
      sourcemap: false,
      // The policy allows no data: scripts or styles, and what is inlined cannot be kept by caches.
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      chunkSizeWarningLimit: 1000,
      reportCompressedSize: false,
      rolldownOptions: { checks, output: { codeSplitting: { groups } } },
    },
    server: { host: '127.0.0.1', port, strictPort: true, proxy },
  };
}

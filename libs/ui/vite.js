import react from '@vitejs/plugin-react';
import browserslist from 'browserslist';
import { appendFileSync } from 'node:fs';
import { isAbsolute, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { repeatablePageChunks, repeatableWorkerChunks } from './vite-chunks.js';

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

/** Rolldown warns about the time that plugins take whenever the machine is slow or busy. That says nothing about the sources.
 * And the groups below decide the chunks, not each dynamic import. */
export const checks = { bundlerTimings: false, ineffectiveDynamicImport: false };

/** The oldest version of each browser in `.browserslistrc`, whose list puts it last. */
const oldest = Object.fromEntries(
  browserslist(browserslist.findConfig(ROOT).defaults).map((browser) => browser.replace('_saf', '').split(/[ -]/)),
);
export const target = Object.entries(oldest).map(([name, version]) => name + version);

/** Safari 15 runs the pages, and so a veto, but their policy lets it run no WebAssembly: it does not know `'wasm-unsafe-eval'`. */
const BROWSERS = `Chrome ${oldest.chrome}, Firefox ${oldest.firefox}, iOS 16`;
const ADVICE = `<div class="ward-advice">
      <p>Wardkeep has not started. Load this page again, with JavaScript allowed. If that does not help, your browser may be too old: update it, or use another device. The oldest that work: ${BROWSERS}.</p>
      <p lang="es">Wardkeep no se ha iniciado. Cargue esta página de nuevo, con JavaScript permitido. Si no sirve, puede que su navegador sea muy antiguo: actualícelo o use otro dispositivo. Los más antiguos que funcionan: ${BROWSERS}.</p>
    </div>`;

/** Gives a page the text that remains if its script never runs. */
export const adviseWithoutScript = {
  name: 'advise-without-script',
  transformIndexHtml: (page) => page.replace('<div id="root">', `$&${ADVICE}`),
};

/** Sends a saved file of texts to `src/text/language.ts`. Vite would otherwise reload the page, because no component imports the file. */
const hotMessages = {
  name: 'hot-messages',
  async handleHotUpdate({ file, read, server, modules }) {
    const language = /\/messages\/(?:[\w-]+\.)?(\w+)\.json$/.exec(file)?.[1];
    if (language === undefined || modules.length === 0) return modules;
    const isShared = file.includes('/libs/ui/');
    server.ws.send('wardkeep:messages', { language, isShared, texts: JSON.parse(await read()) });
    return [];
  },
};

/**
 * Gives a module named `*.alone.ts` its own copy of all that it imports, except zod. A shared module holds whatever any screen
 * uses of it, and would make this one wait for the chunks of those screens, or them for this one.
 */
const bundleAlone = {
  name: 'bundle-alone',
  apply: 'build',
  load: {
    filter: { id: /\.alone\.ts$/ },
    async handler(input) {
      const { root, logLevel } = this.environment.config;
      const rolldownOptions = { input, checks, external: ['zod'], preserveEntrySignatures: 'strict' };
      const options = { target, write: false, minify: false, modulePreload: false, rolldownOptions };
      const { output } = await build({ root, logLevel, configFile: false, plugins: [listModules()], build: options });
      return output[0].code;
    },
  },
};

/**
 * Every zod schema carries the code that describes it as JSON Schema, which no page calls. That is 6 kB after gzip, in the page
 * and again in its worker. Parsing is untouched.
 */
const withoutJsonSchema = () => ({
  name: 'without-json-schema',
  apply: 'build',
  transform: {
    filter: { id: /[\\/]zod[\\/]v4[\\/]classic[\\/]schemas\.js$/ },
    handler: (code) =>
      code.replace(/^ *inst\._zod\.processJSONSchema = .*;$/gm, '').replace(
        /^import \{ createStandardJSONSchemaMethod, createToJSONSchemaMethod \} from .*$/m,
        `const createToJSONSchemaMethod = () => () => { throw new TypeError('this build has no JSON Schema'); };
           const createStandardJSONSchemaMethod = createToJSONSchemaMethod;`,
      ),
  },
});

const WORD_LISTS = /bip39[\\/]wordlists[\\/](?!english)|(slip39|monero)-words\.js$/;

/**
 * A few large chunks, because each request costs a round trip. A module goes to the first group that matches it or one of its
 * importers. `src/loading/chunk-loader.ts` says what `optional-` means.
 */
const chunking = (groups, early) => ({
  codeSplitting: {
    groups: [
      ...(early === undefined ? [] : [early]),
      { name: 'initial', tags: ['$initial'] },
      { name: 'optional-words', test: WORD_LISTS },
      ...groups,
      { name: 'text-en', test: /[\\/.]en\.json$/ },
      { name: 'text-es', test: /[\\/.]es\.json$/ },
      { name: 'rest' },
    ].map((group, at, all) => ({ ...group, priority: all.length - at })),
  },
});

/**
 * Vite settings of both apps: a folder that works from any place, with the same bytes for the same sources.
 * @typedef {{ name: string, test: RegExp }} Group
 * @param {{ port: number, proxy?: Record<string, string>, groups?: Group[], early?: Group }} options port of the
 *   development server, what it hands on, the app's own chunks, and a part of its first chunk that can run before the rest
 * @returns {import('vite').UserConfig} the settings
 */
export function appConfig({ port, proxy = {}, groups = [], early }) {
  return {
    base: './',
    plugins: [
      react(),
      listModules(),
      adviseWithoutScript,
      hotMessages,
      bundleAlone,
      withoutJsonSchema(),
      repeatablePageChunks(target, early?.name),
    ],
    worker: {
      format: 'es',
      plugins: () => [listModules(), withoutJsonSchema(), repeatableWorkerChunks(target)],
      rolldownOptions: { checks, output: chunking([]) },
    },
    build: {
      target,
      outDir: 'dist',
      emptyOutDir: true,
      sourcemap: false,
      // The policy allows no data: scripts or styles, and what is inlined cannot be kept by caches.
      assetsInlineLimit: 0,
      modulePreload: false,
      cssCodeSplit: false,
      chunkSizeWarningLimit: 1500,
      reportCompressedSize: false,
      rolldownOptions: { checks, output: chunking(groups, early) },
    },
    server: { host: '127.0.0.1', port, strictPort: true, proxy },
  };
}

/*
 * Makes every chunk loadable again after a failure. Browsers remember a failed `import` for the life of the page, and for
 * every module that depends on it. So each chunk becomes a script that only registers a CommonJS function, and
 * `src/loading/chunk-loader.ts` links them.
 */
import { build, transform, version } from 'esbuild';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const WORKER_BOOT = fileURLToPath(new URL('src/loading/boot-worker.ts', import.meta.url));
const DYNAMIC_IMPORT = /\bimport\((["'`])\.\/([^"'`]+)\1\)/g;

async function asRegistration({ fileName, code }, target) {
  const define = { 'import.meta.url': 'chunkUrl', 'import.meta.resolve': 'undefined' };
  const options = { format: 'cjs', minify: true, charset: 'utf8', target, define };
  const { code: body } = await transform(code.replace(DYNAMIC_IMPORT, 'importChunk("./$2")'), options);
  return `wardkeepChunk("./${basename(fileName)}",function(module,require,importChunk,chunkUrl){"use strict";${body}});\n`;
}

/** Rewrites the chunks in place, and bundles the script that starts them. */
async function link(bundle, bootFile, target) {
  const chunks = Object.values(bundle).filter(({ type }) => type === 'chunk');
  const entry = chunks.find(({ isEntry }) => isEntry);
  const pathOf = (fileName) => `./${basename(fileName)}`;
  const imports = Object.fromEntries(chunks.map((chunk) => [pathOf(chunk.fileName), chunk.imports.map(pathOf)]));
  for (const chunk of chunks) chunk.code = await asRegistration(chunk, target);
  const define = { CHUNK_GRAPH: JSON.stringify({ entry: pathOf(entry.fileName), imports }) };
  const options = { bundle: true, minify: true, write: false, charset: 'utf8', target, define };
  const { outputFiles } = await build({ ...options, entryPoints: [bootFile] });
  return { entry, boot: outputFiles[0].text };
}

/** Chunks are rewritten after they are named, and browsers keep a name's content for a year. */
const hashOf = (target) => `${version} ${target.join()} ${readFileSync(new URL(import.meta.url), 'utf8')}`;

/**
 * For a page, whose only script becomes the app's `src/boot/boot.ts`. The page itself asks for the chunk named `early`, which
 * then uses the line while the boot script's requests are on their way.
 */
export const repeatablePageChunks = (target, early) => ({
  name: 'repeatable-page-chunks',
  apply: 'build',
  enforce: 'post',
  augmentChunkHash: () => hashOf(target),
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      const { boot } = await link(bundle, join(this.environment.config.root, 'src/boot/boot.ts'), target);
      const fileName = this.getFileName(this.emitFile({ type: 'asset', name: 'boot.js', source: boot }));
      const page = bundle['index.html'];
      const chunk = Object.values(bundle).find(({ type, name }) => type === 'chunk' && name === early);
      const preloads = (chunk === undefined ? [] : [chunk.fileName, ...chunk.imports])
        .map((name) => `    <link rel="preload" as="script" fetchpriority="low" href="./${name}">\n`)
        .join('');
      page.source = String(page.source)
        .replace(/\s*<script type="module"[^>]*><\/script>/g, '')
        .replace('</head>', `  <script defer src="./${fileName}"></script>\n${preloads}  </head>`);
    },
  },
});

/** For a worker, which would miss its first messages if it had to fetch anything before it listens. */
export const repeatableWorkerChunks = (target) => ({
  name: 'repeatable-worker-chunks',
  augmentChunkHash: () => hashOf(target),
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      const { entry, boot } = await link(bundle, WORKER_BOOT, target);
      const included = new Set([entry.fileName]);
      for (const name of included) for (const imported of bundle[name].imports) included.add(imported);
      entry.code = `${boot}${[...included].map((name) => bundle[name].code).join('')}wardkeepStart();\n`;
      for (const name of included) if (name !== entry.fileName) delete bundle[name];
    },
  },
});

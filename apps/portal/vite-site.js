/* Makes the app's build a folder that any static host can serve (docs/operations/publishing.md). */
import { HEADERS_FILE, NOT_FOUND_FILE, NOT_FOUND_SCRIPT, siteHeaders } from '@wardkeep/protocol/internal';
import { target } from '@wardkeep/ui/vite';
import { build } from 'esbuild';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { listBuild, WORKER } from '../../scripts/list-build.mjs';

const CHARSET = '<meta charset="utf-8" />';

const NOT_FOUND_PAGE = `<!doctype html>
<html lang="en">
  <head>
    ${CHARSET}
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="referrer" content="no-referrer" />
    <title>Wardkeep</title>
    <script>${NOT_FOUND_SCRIPT}</script>
  </head>
  <body>
    <p>This link is incomplete. Copy the whole link, and open it again.</p>
    <p lang="es">Este enlace está incompleto. Copie el enlace entero y ábralo de nuevo.</p>
  </body>
</html>
`;

function headersFile() {
  const rules = Object.entries(siteHeaders()).map(([prefix, headers]) => {
    const lines = Object.entries(headers).map(([name, value]) => `  ${name}: ${value}\n`);
    return `/${prefix}*\n${lines.join('')}`;
  });
  return rules.join('\n');
}

/** A policy governs only what follows it. Browsers refuse `frame-ancestors` there, so `src/boot/refuse-frames.ts` stands in. */
function withPolicy(page) {
  if (!page.includes(CHARSET)) throw new Error(`index.html must begin its head with ${CHARSET}`);
  const rules = siteHeaders()['']['Content-Security-Policy'].split('; ');
  const policy = rules.filter((rule) => !rule.startsWith('frame-ancestors')).join('; ');
  return page.replace(CHARSET, `$&\n    <meta http-equiv="Content-Security-Policy" content="${policy}" />`);
}

/** @returns {import('vite').Plugin} for builds only: the development server needs inline scripts and styles */
export const staticSite = () => ({
  name: 'static-site',
  apply: 'build',
  transformIndexHtml: withPolicy,
  // Only the written folder has both the rewritten chunks and the files of `public`.
  async writeBundle({ dir }) {
    const { root } = this.environment.config;
    const folder = resolve(root, dir);
    const entryPoints = [join(root, 'src/offline-copy/offline-worker.ts')];
    await build({ entryPoints, outfile: join(folder, WORKER), bundle: true, minify: true, target });
    writeFileSync(join(folder, HEADERS_FILE), headersFile());
    writeFileSync(join(folder, NOT_FOUND_FILE), withPolicy(NOT_FOUND_PAGE));
    listBuild(folder);
  },
});

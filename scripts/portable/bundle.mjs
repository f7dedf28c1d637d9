import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { ROOT } from '../processes.mjs';
import { CLIENT_OPTIONS, COMMON, CRYPTO_OPTIONS, SCRIPT_OPTIONS, WORDING_OPTIONS } from './options.mjs';
import { unicodeProperties } from './unicode-properties.mjs';

/* Makes the portable build: a module in each of the crypto and client packages, one script that has both, and one with the wording. */

/** Accumulates, because the client's script includes the crypto package. */
const included = new Set();

function licenceOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8'));
  const files = readdirSync(join(ROOT, folder)).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  const texts = files.map((file) => readFileSync(join(ROOT, folder, file), 'utf8').trim());
  return [`# ${name} ${version} (${license})`, ...texts, ''].join('\n\n');
}

/**
 * In one pass, esbuild keeps and evaluates every module that an `import()` can reach through an index file, such as the
 * whole admin API. Splitting drops the unused ones, and a second pass joins the chunks.
 */
async function buildThroughChunks({ outfile, ...options }) {
  const outdir = `${outfile}.chunks`;
  try {
    const result = await build({ ...options, outdir, splitting: true });
    const entryPoints = [`${outdir}/index.js`];
    await build({ ...COMMON, external: options.external, entryPoints, outfile, ignoreAnnotations: true });
    return result;
  } finally {
    rmSync(join(ROOT, outdir), { recursive: true, force: true });
  }
}

/** @param {import('esbuild').BuildOptions} options */
async function bundle(name, options, make = build) {
  const folder = `libs/${name}/dist/portable`;
  const outfile = `${folder}/bundle.js`;
  const { metafile } = await make({ ...options, entryPoints: [`${folder}/index.js`], outfile, metafile: true });
  const [loop] = /for \(.* of [^)\n]*\byield .*/.exec(readFileSync(join(ROOT, outfile), 'utf8')) ?? [];
  if (loop !== undefined) throw new Error(`QuickJS cannot compile this loop, so await its list before it: ${loop}`);
  for (const path of Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs))) {
    const [dependency] = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path) ?? [];
    if (dependency !== undefined) included.add(dependency);
  }
  writeFileSync(join(ROOT, folder, 'LICENSES.txt'), [...included].map(licenceOf).join(''));
}

async function writeScript(name, entry, options) {
  const entryPoints = [`libs/client/dist/${entry}`];
  // Errors take their names from their classes.
  const minify = { minifySyntax: true, minifyWhitespace: true };
  const [script] = (await build({ ...options, entryPoints, ...minify, write: false })).outputFiles;
  // Esbuild leaves regular expressions as they are, and a host that misread their encoding would normalise differently.
  const ascii = script.text.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  writeFileSync(join(ROOT, 'libs/client/dist/portable', name), ascii);
}

const define = { ...CRYPTO_OPTIONS.define, UNICODE_PROPERTIES: JSON.stringify(unicodeProperties()) };
await bundle('crypto', { ...CRYPTO_OPTIONS, define });
await bundle('client', CLIENT_OPTIONS, buildThroughChunks);
await writeScript('wardkeep.js', 'portable/bundle.js', SCRIPT_OPTIONS);
await writeScript('wording.js', 'wording/index.js', WORDING_OPTIONS);

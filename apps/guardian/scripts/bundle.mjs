// Bundles the compiled node and the command line with most of their packages: opening 1,700 files took half of the start-up time.
import { build } from 'esbuild';
import { chmod, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { moduleListOf, packagesOf } from '../../../scripts/bundled-packages.mjs';
import { ROOT } from '../../../scripts/processes.mjs';
import { writeStamp } from '../../../scripts/stamp.mjs';
import { importDirectly } from './direct-imports.mjs';
import { LEFT_OUT } from './left-out.mjs';

/** Program names by package folder. */
const PROGRAMS = { guardian: 'wardkeep-guardian', cli: 'wardkeep' };

/** Rewrites our own modules. Their `import.meta.url` stays at the unbundled location, so that they still find neighbouring files. */
const ownModules = (outdir) => ({
  name: 'own-modules',
  setup({ onLoad }) {
    onLoad({ filter: /[/\\](apps|libs)[/\\][^/\\]+[/\\]dist[/\\].*\.js$/ }, async ({ path }) => {
      const url = `new URL(${JSON.stringify(relative(outdir, path))}, import.meta.url).href`;
      const text = importDirectly(await readFile(path, 'utf8'));
      return { contents: text.replaceAll('import.meta.url', url), loader: 'js' };
    });
  },
});

const { packages } = JSON.parse(await readFile(join(ROOT, 'package-lock.json'), 'utf8'));
const isForDevelopment = (file) => packages[packagesOf(relative(ROOT, file))[0]]?.dev === true;

/**
 * Leaves out the optional packages that Nest and others load only if they are installed. Development packages count as not installed:
 * the demo does without them, and the bundles must not depend on which command built them.
 */
const optionalPackages = {
  name: 'optional-packages',
  setup({ onResolve }) {
    onResolve({ filter: /^[^./]/ }, ({ path, importer, kind }) => {
      if (!['require-call', 'dynamic-import'].includes(kind) || importer === '') return undefined;
      try {
        return isForDevelopment(createRequire(importer).resolve(path)) ? { path, external: true } : undefined;
      } catch {
        return { path, external: true };
      }
    });
  },
};

/** V8 keeps each file's source in memory, at two bytes per character if even one comment is not Latin-1. esbuild escapes only strings. */
function escapeComments(text) {
  const escape = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return text.replace(/^ *(?:\/\/|\/?\*).*/gm, (line) => line.replace(/[\u0080-\uffff]/g, escape));
}

for (const [folder, program] of Object.entries(PROGRAMS)) {
  const dist = fileURLToPath(new URL(`../../${folder}/dist/`, import.meta.url));
  const outdir = join(dist, 'bundle');
  await rm(outdir, { recursive: true, force: true });
  const { metafile } = await build({
    absWorkingDir: ROOT,
    metafile: true,
    entryPoints: { [program]: join(dist, 'main.js') },
    outdir,
    bundle: true,
    // Dynamic imports become separate files.
    splitting: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    // Nest and the class names in errors rely on them.
    keepNames: true,
    legalComments: 'inline',
    external: LEFT_OUT,
    // Its main file is UMD, whose `require` calls a bundler cannot follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    plugins: [ownModules(outdir), optionalPackages],
    banner: {
      js: "import { createRequire as createBundleRequire } from 'node:module';\nconst require = createBundleRequire(import.meta.url);",
    },
    logLevel: 'warning',
  });
  const modules = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
  writeStamp(moduleListOf(`apps/${folder}`), modules.join('\n'));
  for (const name of await readdir(outdir)) {
    const file = join(outdir, name);
    await writeFile(file, skipArrowNames(escapeComments(await readFile(file, 'utf8'))));
  }
  await chmod(join(outdir, `${program}.js`), 0o755);
}

/** `keepNames` also names each arrow function whenever it is created, which took 2 % of a node's time. */
function skipArrowNames(text) {
  const definition = 'var __name = (target, value) => ';
  return text.replace(definition, `${definition}!("prototype" in target) ? target : `);
}

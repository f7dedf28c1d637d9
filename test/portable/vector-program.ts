/** Builds the vector specs like the portable client, on the crypto package's portable build as it is shipped. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { encodeHex } from '@wardkeep/crypto/internal';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import { CLIENT_OPTIONS, CRYPTO, SCRIPT_OPTIONS } from '#scripts/portable/options.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import { ACCEPTED, REJECTED } from '../vectors/ed25519-edge-cases.js';
import { appWith, BRIDGE, buildApp, type EngineName, type Program } from './programs.js';

const STAND_INS = join(ROOT, 'test/portable/in-engine/node-and-jest.js');
const VECTORS = join(ROOT, 'test/vectors');
/** The portable build has no share files, rescue sheets, paper kits or Argon2id of its own. The others generate or unpack their input in Node.js. */
const LEFT_OUT = /(fedimint-\w+|share-file|rescue-sheet|paper-kit|rfc9106|vultisig|edge-cases|state-migration)\./;
const SPECS = [
  ...listFiles(ROOT, ['test/vectors'], /\.spec\.ts$/).filter((path) => !LEFT_OUT.test(path)),
  ...listFiles(ROOT, ['libs/protocol/src/encryption'], /(lookup-id|icao9303)\.spec\.ts$/),
  'test/portable/in-engine/edge-cases.js',
];

const standIns: Plugin = {
  name: 'stand-ins',
  setup({ onResolve, onLoad }) {
    // A script cannot await at its top level, and the entry point has done this already.
    onLoad({ filter: /\.spec\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(/^await cryptoReady\(\);$/m, ''),
      loader: 'ts',
    }));
    onResolve({ filter: /^(node:|@jest\/|#scripts\/)|outside-fixtures/ }, () => ({ path: STAND_INS }));
    onResolve({ filter: /^@wardkeep\/testing$/ }, () => ({ path: join(ROOT, 'libs/testing/dist/rng.js') }));
    onResolve({ filter: /crypto\/src\/ed25519\// }, () => ({ path: CRYPTO, external: true }));
    onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir, importer }) =>
      importer.endsWith('.ts') && join(resolveDir, path).startsWith(join(ROOT, 'libs'))
        ? { path: join(resolveDir, path).replace(/(libs\/\w+)\/src\//, '$1/dist/') }
        : undefined,
    );
  },
};

const edgeCases = [ACCEPTED, REJECTED].flatMap((group) =>
  Object.entries(group).map(([name, cases]) => ({
    name,
    isValid: group === ACCEPTED,
    cases: cases.map(({ publicKey, message, signature }) => [publicKey, message, signature].map(encodeHex)),
  })),
);

function vectorFiles(): Record<string, unknown> {
  const read = (folder: string, paths: string[]) =>
    paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]);
  const own = listFiles(ROOT, ['test/vectors'], /\.json$/).map((path) => relative(VECTORS, join(ROOT, path)));
  const fixtures = process.env['WARDKEEP_FIXTURES'];
  const outside = fixtures ? read(fixtures, ['rfc9497-ristretto255-voprf.json']) : [];
  return Object.fromEntries([
    ...read(VECTORS, own),
    ...outside,
    ['hasFixtures', outside.length > 0],
    ['edgeCases', edgeCases],
  ]);
}

async function bundle(contents: string, options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({ ...options, stdin: { contents, resolveDir: ROOT }, write: false });
  return outputFiles.map(({ text }) => text).join('');
}

/** A program that also has `runSpecs` and `normalForms`. */
export async function vectorProgram(engine: EngineName): Promise<Program> {
  // The DLEQ proof is not exported, so its spec gets a copy of the curve.
  const entry = `
    import { cryptoReady } from '${CRYPTO}';
    import { cryptoReady as copyReady } from './libs/crypto/dist/ready.js';
    import { runSpecs as run } from '@jest/globals';
    export * from './libs/client/dist/portable/index.js';
    export * from './test/portable/normal-forms.ts';
    export const runSpecs = () =>
      Promise.all([cryptoReady(), copyReady()])${SPECS.map((path) => `.then(() => import('./${path}'))`).join('')}.then(run);`;
  const module = await bundle(entry, {
    ...CLIENT_OPTIONS,
    conditions: ['browser'],
    inject: [...(CLIENT_OPTIONS.inject ?? []), STAND_INS],
    plugins: [standIns, ...(CLIENT_OPTIONS.plugins ?? [])],
    banner: { js: `const VECTOR_FILES = ${JSON.stringify(vectorFiles())};` },
    define: {
      ...CLIENT_OPTIONS.define,
      'globalThis.crypto': 'crypto',
      'import.meta.dirname': '"/test/vectors"',
      'import.meta.url': '"file:///test/vectors/"',
    },
  });
  if (engine === 'Hermes') return buildApp(await appWith(module));
  return { engine, code: Buffer.from((await bundle(module, SCRIPT_OPTIONS)) + readFileSync(BRIDGE, 'utf8')) };
}

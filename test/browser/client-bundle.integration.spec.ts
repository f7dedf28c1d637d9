import { beforeAll, describe, expect, it } from '@jest/globals';
import { build, type Metafile } from 'esbuild';
import { isBuiltin } from 'node:module';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from '#scripts/processes.mjs';

/** Largest bundle that a wallet is asked to ship, bytes after gzip. */
const BUDGET = 187_000;

interface Bundle {
  readonly text: string;
  readonly metafile: Metafile;
  readonly nodeImports: readonly string[];
}

let bundle: Bundle;

/** What a page loads at once: the entry and what it imports by statement, as bundlers split it. Not what waits to be asked for. */
function loadedAtOnce({ outputs }: Metafile, texts: ReadonlyMap<string, string>): string {
  const found = new Set(Object.keys(outputs).filter((path) => outputs[path]?.entryPoint?.endsWith('src/index.ts')));
  for (const path of found) {
    for (const { path: next, kind } of outputs[path]?.imports ?? []) if (kind === 'import-statement') found.add(next);
  }
  return [...found].map((path) => texts.get(join(process.cwd(), path)) ?? '').join('\n');
}

/** Bundles the client as a wallet's web page would. Imports of Node modules are noted and left out. */
async function bundleForBrowsers(): Promise<Bundle> {
  const nodeImports: string[] = [];
  const result = await build({
    entryPoints: [join(ROOT, 'libs/client/src/index.ts')],
    bundle: true,
    write: false,
    splitting: true,
    outdir: 'bundle',
    metafile: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    conditions: ['browser'],
    target: 'es2022',
    logLevel: 'silent',
    plugins: [
      {
        name: 'no-node-modules',
        setup(setting) {
          setting.onResolve({ filter: /.*/ }, ({ path, importer, kind }) => {
            if (!isBuiltin(path)) return undefined;
            nodeImports.push(`${kind} of ${path} from ${relative(ROOT, importer)}`);
            return { path, external: true };
          });
        },
      },
    ],
  });
  const texts = new Map(result.outputFiles.map(({ path, text }) => [path, text]));
  return { text: loadedAtOnce(result.metafile, texts), metafile: result.metafile, nodeImports };
}

describe('when the client is bundled for browsers', () => {
  beforeAll(async () => {
    bundle = await bundleForBrowsers();
  }, 60_000);

  it('imports no Node module', () => {
    expect(bundle.nodeImports).toEqual([]);
    expect(bundle.text).not.toMatch(/["']node:/);
  });

  it("bundles the crypto package's browser implementations, and no Node.js-only code", () => {
    const inputs = Object.keys(bundle.metafile.inputs);
    for (const name of ['curve25519', 'ed25519', 'argon2id', 'x-wing']) {
      expect(inputs.some((path) => path.endsWith(`${name}/browser.js`))).toBe(true);
    }
    const foreign =
      /(curve25519|ed25519|argon2id|xchacha|sodium)\/node|client\/src\/node|node_modules\/argon2\/|libsodium/;
    expect(inputs.filter((path) => foreign.test(path))).toEqual([]);
  });

  it('loads the secret checker on demand', () => {
    expect(Object.keys(bundle.metafile.inputs).some((path) => path.endsWith('secrets/checksums.ts'))).toBe(true);
    expect(bundle.text.match(/shamir_extendable|ncryptsec|InternetShortcut|academic acid/g)).toBeNull();
  });

  it('stays within its gzipped size budget', () => {
    const { length } = gzipSync(bundle.text);
    expect(length).toBeGreaterThan(50 * 1024);
    expect(length).toBeLessThan(BUDGET);
  });
});

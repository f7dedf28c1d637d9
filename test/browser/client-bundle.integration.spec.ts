import { beforeAll, describe, expect, it } from '@jest/globals';
import { build, type Metafile } from 'esbuild';
import { isBuiltin } from 'node:module';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from '#scripts/processes.mjs';

/** Bytes after gzip: the measured size plus a fifth (docs/adr/web-app.md#size-limits-only-catch-accidents). */
const WALLET_LIMIT = 316_000;

interface Bundle {
  readonly text: string;
  readonly metafile: Metafile;
  readonly nodeImports: readonly string[];
}

let bundle: Bundle;

/** The entry and its static imports, which a page loads at once. */
function loadedAtOnce({ outputs }: Metafile, texts: ReadonlyMap<string, string>): string {
  const found = new Set(Object.keys(outputs).filter((path) => outputs[path]?.entryPoint === '<stdin>'));
  for (const path of found) {
    for (const { path: next, kind } of outputs[path]?.imports ?? []) if (kind === 'import-statement') found.add(next);
  }
  return [...found].map((path) => texts.get(join(process.cwd(), path)) ?? '').join('\n');
}

/** Bundles these exports of the client as a wallet's web page would. Imports of Node modules are noted and left out. */
async function bundleForBrowsers(names: string): Promise<Bundle> {
  const nodeImports: string[] = [];
  const result = await build({
    stdin: { contents: `export ${names} from '@wardkeep/client';`, resolveDir: ROOT },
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
    bundle = await bundleForBrowsers('*');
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
      /(curve25519|ed25519|argon2id|xchacha|sodium)\/node|client\/dist\/node|node_modules\/argon2\/|libsodium/;
    expect(inputs.filter((path) => foreign.test(path))).toEqual([]);
  });

  it('defers the word lists and the phone numbering plans, and no other code', () => {
    const deferred = Object.values(bundle.metafile.inputs)
      .flatMap(({ imports }) => imports)
      .filter(({ kind }) => kind === 'dynamic-import');
    expect(deferred.filter(({ path }) => !/\/wordlists\/|-words\.js$|\/phone-number\.js$/.test(path))).toEqual([]);
    expect(bundle.text.match(/academic acid/g)).toBeNull();
  });
});

it('keeps the download of a wallet with the three calls within its limit', async () => {
  const { text } = await bundleForBrowsers('{ clientContext, protectWallet, checkWallets, restoreWallet }');
  const { length } = gzipSync(text);
  expect(length).toBeGreaterThan(WALLET_LIMIT / 2);
  expect(length).toBeLessThan(WALLET_LIMIT);
});

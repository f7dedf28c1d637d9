// @tier full
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { recover } from '@wardkeep/client/internal';
import { build, type Plugin } from 'esbuild';
import Database from 'libsql';
import { SCRIPT_OPTIONS } from '#scripts/portable/options.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { launchChromium } from '../browser/harness/chromium.js';
import { serveClientPage } from '../browser/harness/client-page.js';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { claimAs, newIdentity, textOf, untilReleasable } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { describeWith } from '../support/prerequisites.js';
import type { Json } from './embedded-client.js';
import { buildApp } from './programs.js';

const ADAPTERS = readFileSync(join(ROOT, 'docs/examples/native-wallet/react-native.js'), 'utf8');
const PRIMITIVES = readFileSync(join(ROOT, 'docs/examples/native-wallet/quick-crypto.js'), 'utf8');
const APP = `${ADAPTERS}\nexport * from '@wardkeep/client';`;
/** Both native modules, on the test page's Argon2id and this process's SQLite. A page has no synchronous primitives. */
const STAND_IN = `
  export const randomBytes = (length) => crypto.getRandomValues(new Uint8Array(length));
  export const argon2 = (_, { message, nonce, memory, passes, parallelism, tagLength }, done) =>
    stretch(message, nonce, { memoryKib: memory, passes, parallelism, outputBytes: tagLength }).then((hash) => done(null, hash), done);
  export const primitives = {};
  export const isSQLCipher = () => true;
  export const open = () => ({ execute });`;
const NATIVE = /react-native-quick-crypto|@op-engineering\/op-sqlite/;

const standIn: Plugin = {
  name: 'stand-in',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /quick-crypto|op-sqlite/ }, ({ path }) => ({ path, namespace: 'native' }));
    onLoad({ filter: /^/, namespace: 'native' }, () => ({ contents: STAND_IN }));
  },
};

useRealArgon2();

describeWith(['hermes'], 'the React Native adapters', () => {
  it('bundle with Metro and compile for the current Hermes', async () => {
    const files = {
      'index.js': APP.replace(new RegExp(NATIVE, 'g'), './native.js'),
      'quick-crypto.js': PRIMITIVES.replace(new RegExp(NATIVE, 'g'), './native.js'),
      'native.js': STAND_IN,
    };
    expect((await buildApp(files, 'current')).code.includes('protectWallet')).toBe(true);
  }, 900_000);

  it("supply primitives that pass the client's test on OpenSSL", async () => {
    const contents = `${PRIMITIVES}
      import { isHosted, setHostPrimitives } from '@wardkeep/crypto/internal';
      setHostPrimitives(primitives);
      console.log(Object.keys(primitives).filter(isHosted).length);`;
    const alias = { 'react-native-quick-crypto': './test/portable/react-native/quick-crypto.mjs' };
    const stdin = { contents, resolveDir: ROOT };
    const { outputFiles } = await build({ ...SCRIPT_OPTIONS, stdin, alias, external: ['node:crypto'], write: false });
    expect(execFileSync(process.execPath, { input: outputFiles[0]!.text, env: {}, encoding: 'utf8' })).toBe('11\n');
  });

  it('enrol a secret through XMLHttpRequest and SQLite, which Node.js recovers', async () => {
    const stdin = { contents: APP, resolveDir: ROOT };
    const { outputFiles } = await build({ ...SCRIPT_OPTIONS, stdin, plugins: [standIn], write: false });
    const federation = await RunningFederation.found({ inProcess: true, policies: { recoveryDelaySeconds: 0 } });
    const [site, browser, database] = [await serveClientPage(), await launchChromium(), new Database(':memory:')];
    try {
      const page = await browser.newPage();
      await page.exposeFunction('execute', (sql: string, params: string[] = []) =>
        sql.startsWith('SELECT') ? { rows: database.prepare(sql).all() } : database.prepare(sql).run(params),
      );
      await page.goto(`http://127.0.0.1:${site.port}/`);
      await page.evaluate(`${outputFiles[0]!.text}; undefined`);
      const owner = {
        identity: newIdentity(),
        memorable: 'the blue boat at Arosa',
        ...(await federation.createInvite()),
      };
      await page.evaluate(async ({ code, identity, memorable }) => {
        const { clientContext, joinAndEnrol, openStore, SecretBytes, utf8 } = (globalThis as Json).Wardkeep;
        const secret = { label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('from a phone')) };
        await joinAndEnrol(clientContext({ store: await openStore('key') }), code, secret, identity, memorable);
      }, owner);
      const claim = await claimAs(federation, owner.identity, { approvedBy: [1, 2, 3] });
      await untilReleasable(claim);
      expect(textOf((await recover(claim.device, { memorable: owner.memorable })).secrets)).toBe('from a phone');
    } finally {
      database.close();
      await Promise.all([browser.close(), site.close(), federation.close()]);
    }
  });
});

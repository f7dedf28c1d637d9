// @tier full
/** The example web wallet with real e-cash. `fedimint-wallet.browser.spec.ts` takes the same steps with the mock. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deriveFederationSecret } from '@wardkeep/cli/dist/fedimint/derivation.js';
import { decodeHex, encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import { mergeFedimintInvites, parseFedimintWallet } from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing';
import type { Browser, Page } from 'playwright-core';
import { WebSocket } from 'ws';
import { serveFedimint } from '../browser/harness/fedimint.js';
import { launchChromium, Person, textOfDownload } from '../browser/harness/index.js';
import type { ServedFolder } from '../browser/harness/serve-folder.js';
import { LOOPBACK_ONLY, serveWebWallet, webWalletSteps } from '../browser/harness/web-wallet.js';
import { newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { WARDKEEP, type Json } from '../e2e/support/wardkeep.js';
import { runProgram, TIMEOUT_MS } from './programs.js';
import { PEERS, RealFederation } from './real-federation.js';
import { MINTS } from './stock-wallet.js';

const folder = mkdtempSync(join(tmpdir(), 'web-wallet-'));
let site: ServedFolder;
let browser: Browser;
let federation: RunningFederation;
let page: Page;
let meta: Record<string, string>;
const { expectText, createAndBackUp, restoreToFile } = webWalletSteps(() => ({ page, federation }));

beforeAll(async () => {
  site = await serveWebWallet(join(folder, 'built'));
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
  meta = { 'wardkeep:invite': (await federation.createInvite({ uses: 10 })).code };
  browser = await launchChromium(LOOPBACK_ONLY);
}, TIMEOUT_MS);
afterAll(async () => {
  await browser?.close();
  await site?.close();
  await federation?.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Runs in a page. The example has no form for e-cash, so `receive` hands it to the client whose balance the page follows. */
function addReceive(): void {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, ...args: Json[]) {
    const { type, payload } = args[0];
    if (payload?.method === 'subscribe_balance_changes')
      Reflect.set(window, 'receive', (notes: string) => {
        const call = {
          module: 'mint',
          method: 'reissue_external_notes',
          payload: { oob_notes: notes, extra_meta: null },
        };
        this.postMessage({ type, requestId: 1_000_000, payload: { ...payload, ...call } });
      });
    Reflect.apply(post, this, args);
  };
}

async function newDevice(): Promise<void> {
  await page?.context().close();
  const person = await Person.with(browser);
  await person.context.addInitScript(addReceive);
  page = await person.open(site.url);
}

/** `mintv2` sends an item of its history as JSON. `mint` sends a length, and then the bytes that it hashes. */
function describeSlice(slice: Json, hash: string) {
  if (typeof slice !== 'string') return { nonceDigits: (slice.Input ?? slice.Output).nonce_hash.length };
  const bytes = Buffer.from(slice, 'base64url').subarray(1);
  return { items: bytes[0], isHashed: hash === encodeHex(sha256(bytes)) };
}

/** The responses of a guardian on which the example's behaviour depends, without keys, addresses and amounts. */
async function describeGuardian(url: string) {
  const socket = new WebSocket(url);
  await once(socket, 'open');
  const ask = async (method: string, params: unknown = null): Promise<Json> => {
    socket.send(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [{ auth: null, params }] }));
    const { result, error } = JSON.parse(String((await once(socket, 'message'))[0]));
    expect({ method, error }).toEqual({ method });
    return result;
  };
  try {
    const config = await ask('client_config');
    const { modules: versions } = await ask('version');
    const idsOf = (prefix: string) =>
      Object.keys(config.modules).filter((id) => config.modules[id].kind.startsWith(prefix));
    const [mints, metas] = [idsOf('mint'), idsOf('meta')];
    const [slice] = await ask(`module_${mints[0]}_recovery_slice`, [0, 1]);
    const agreed = await ask(`module_${metas[0]}_get_consensus`, 0);
    return {
      fields: Object.keys(config).sort(),
      core: config.consensus_version,
      founded: config.meta,
      modules: [...mints, ...metas].map((id) => ({ ...config.modules[id], config: null, api: versions[id] })),
      agreed: JSON.parse(Buffer.from(agreed.value, 'hex').toString()),
      hasHistory: (await ask(`module_${mints[0]}_recovery_count`)) > 0,
      slice: describeSlice(slice, await ask(`module_${mints[0]}_recovery_slice_hash`, [0, 1])),
    };
  } finally {
    socket.close();
  }
}

describe.each(MINTS)('with real guardians on %s', (mint) => {
  let real: RealFederation;
  const federationId = (): string => mergeFedimintInvites([real.invite(0)])[0]!.federationId;
  beforeAll(async () => {
    real = await RealFederation.start(mint, folder);
    await real.setMeta(meta);
  }, TIMEOUT_MS);
  afterAll(() => real?.stop());

  /** @returns the wallet's balance in sats */
  async function fund(): Promise<number> {
    const ecash = await real.bank.send(50_000_000);
    if (mint === 'mintv2') {
      // The SDK cannot receive either, so another program uses its keys.
      const { mnemonic } = parseFedimintWallet(utf8(await textOfDownload(page, 'Save the wallet file')));
      const wallet = await real.newWallet(deriveFederationSecret(mnemonic, federationId(), 'web'));
      return Math.floor((await wallet.receive(ecash)) / 1000);
    }
    await page.evaluate((notes) => Reflect.get(window, 'receive')(notes), ecash);
    const funded = /^Harbour: (\d{5,}) sats$/;
    await expectText(funded);
    return Number(funded.exec(await page.getByText(funded).innerText())![1]);
  }

  it('gives the same responses and form of invite as the mock', async () => {
    const mock = await serveFedimint({ mint, founded: { federation_name: 'Harbour' }, since: PEERS.map(() => meta) });
    const mocked = await describeGuardian(mock.urls[1]!).finally(() => mock.close());
    expect(mocked).toEqual(await describeGuardian(real.apiUrl(1)));
    const guardians = [[1, `${real.apiUrl(1)}/`] as const];
    expect(fedimintInvite({ federation: decodeHex(federationId()), guardians })).toBe(real.invite(1));
  });

  it(
    'says why it cannot restore a funded wallet, and saves a file from which the command finds all of it',
    async () => {
      const identity = newIdentity();
      await newDevice();
      await createAndBackUp(mint, real.invite(0), identity);
      const sats = await fund();
      expect(sats).toBeGreaterThan(49_000);
      await newDevice();
      await real.stopGuardians([0]);
      const { text, wallet } = await restoreToFile(mint, identity);
      await page.close();
      expect(wallet.invites).toEqual(PEERS.map((peer) => real.invite(peer)).sort());
      const file = join(folder, `${mint}.txt`);
      writeFileSync(file, text);
      const find = ['node', WARDKEEP, 'fedimint', 'find', file, '--last-number', '0', '--json'];
      const [found] = JSON.parse(await runProgram(find, { WARDKEEP_STATE: join(folder, 'state') })).federations;
      expect(found.wallets).toMatchObject([{ path: 'web' }]);
      expect(Math.floor(found.msats / 1000)).toBe(sats);
    },
    TIMEOUT_MS,
  );
});

// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as nodeClient from '@wardkeep/client';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../browser/harness/chromium.js';
import { serveClientPage, type ClientPage } from '../browser/harness/client-page.js';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { approveOn, newIdentity } from '../e2e/support/claims/index.js';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import { describeWith } from '../support/prerequisites.js';
import { FEDIMINT_WALLETS } from '../vectors/fedimint-wallets.js';
import { EmbeddedClient, type Json } from './embedded-client.js';
import { clientProgram, type Program } from './programs.js';

type Device = Pick<EmbeddedClient, 'call'>;

const SLOW_MS = 900_000;
const [{ wallet }] = FEDIMINT_WALLETS;
const { app } = wallet;
const memorable = 'Ｄas weiße Boot „Ærø“ 東京 한글 🛶';
const retyped = 'DAS WEISSE BOOT "ærø"  東京 한글 🛶'.normalize('NFD');

useRealArgon2();

describeWith(['hermes', 'qjs', 'jsc'], 'the builds of the client', () => {
  let federation: RunningFederation;
  let site: ClientPage;
  let browser: Browser;
  let invite: string;
  const programs = new Map<string, Program>();
  const started: EmbeddedClient[] = [];

  beforeAll(async () => {
    for (const engine of ['Hermes', 'QuickJS', 'JavaScriptCore'] as const)
      programs.set(engine, await clientProgram(engine));
    federation = await RunningFederation.found({ guardians: 4, policies: { recoveryDelaySeconds: 0 } });
    [site, browser] = await Promise.all([serveClientPage(), launchChromium()]);
    ({ code: invite } = await federation.createInvite({ uses: 20 }));
  }, SLOW_MS);
  afterAll(async () => {
    for (const client of started) client.close();
    await Promise.all([browser?.close(), site?.close(), federation?.close()]);
  });

  async function embed(engine: string, store?: nodeClient.DeviceStore): Promise<EmbeddedClient> {
    started.push(await EmbeddedClient.start(programs.get(engine)!, store));
    return started.at(-1)!;
  }

  async function newDevice(build: string): Promise<Device> {
    if (programs.has(build)) return embed(build);
    const context = federation.device();
    if (build === 'Node.js') return { call: (name, ...args) => (nodeClient as Json)[name](context, ...args) };
    const page = await (await browser.newContext()).newPage();
    await page.goto(`http://127.0.0.1:${site.port}/`);
    return {
      call: (...call) => page.evaluate(([name, ...args]: Json) => (globalThis as Json).client[name](...args), call),
    };
  }

  async function claim(device: Device, identity: Json): Promise<void> {
    await approveOn(federation.nodes, await device.call('restoreWallet', { app, invite, identity }), identity);
    await waitFor('the restore', async () => (await device.call('restoreWallet', { app })).status === 'ready', SLOW_MS);
  }

  it.each([
    ['Node.js', 'Hermes'],
    ['Hermes', 'Chromium'],
    ['Chromium', 'QuickJS'],
    ['QuickJS', 'JavaScriptCore'],
    ['JavaScriptCore', 'Node.js'],
  ])(
    'restore a wallet from %s on %s, however the name and words are typed',
    async (from, to) => {
      const identity = { ...newIdentity(), givenNames: 'Zoë Nguyễn' };
      await (await newDevice(from)).call('protectWallet', { wallet, invite, identity, memorable });
      const device = await newDevice(to);
      await claim(device, { ...identity, givenNames: 'ZOË NGUYỄN'.normalize('NFD') });
      const { wallets } = await device.call('restoreWallet', { app, memorable: retyped });
      expect(wallets).toMatchObject([wallet]);
      expect(wallets[0].takeOverError ?? null).toBeNull();
    },
    SLOW_MS,
  );

  it.each(['Hermes', 'QuickJS', 'JavaScriptCore', 'Chromium'])(
    'read a typed phone number on %s, for a backup by name',
    async (build) => {
      const [device, identity] = [await newDevice(build), newIdentity()];
      const request = { wallet, invite, identity, lock: 'name', contact: '\u202A०७१२ ३४५६७८', country: 'KE' };
      const { consent } = await device.call('fetchGuardianWarning', request);
      const { backupId } = await device.call('protectWallet', { ...request, consent });
      expect((await device.call('readPolicy', backupId)).plan.owner.contact).toBe('+254712345678');
    },
    SLOW_MS,
  );

  it(
    'take two wallets on Hermes through a crash, a reshare, an update, a veto and a restore',
    async () => {
      const identity = newIdentity();
      const [first, second] = [
        { ...wallet, invites: wallet.invites.slice(0, 1) },
        { ...wallet, walletNumber: 7 },
      ];
      const crashing = await embed('Hermes');
      const { http } = crashing.needs;
      crashing.needs.http = (request, signal) => {
        if (request.url.includes('commit')) crashing.close();
        return http(request, signal);
      };
      await expect(crashing.call('protectWallet', { wallet: first, invite, identity, memorable })).rejects.toThrow(
        'closed',
      );
      const phone = await embed('Hermes', crashing.store);
      const notices = async (): Promise<Json[]> =>
        (await phone.call('checkWallets', [wallet, second])).filter(({ type }: Json) => type !== 'no-warning');
      expect(await notices()).toMatchObject([
        { type: 'unprotected', wallet: 1 },
        { type: 'outdated', wallet: 0 },
      ]);
      await phone.call('protectWallet', { wallet: second, invite, identity, memorable });

      await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
      await expect(phone.call('protectWallet', { wallet, memorable: 'a typo' })).rejects.toMatchObject({
        code: 'WRONG_MEMORABLE',
      });
      expect(await phone.call('protectWallet', { wallet, memorable: retyped })).toMatchObject({ status: 'updated' });

      const thief = await newDevice('Node.js');
      await claim(thief, identity);
      await phone.call(
        'veto',
        (await notices()).find(({ type }) => type === 'claim'),
      );
      expect(await thief.call('restoreWallet', { app, memorable })).toMatchObject({
        status: 'stopped',
        reason: 'vetoed',
      });

      const next = await embed('Hermes');
      await claim(next, identity);
      const { wallets } = await next.call('restoreWallet', { app, memorable });
      expect(wallets.toSorted((a: Json, b: Json) => a.walletNumber - b.walletNumber)).toMatchObject([wallet, second]);
    },
    SLOW_MS,
  );
});

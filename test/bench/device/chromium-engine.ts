import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserClient } from '@wardkeep/client/browser';
import type { argon2id, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Page } from 'playwright-core';
import { launchProfile } from '../../browser/harness/chromium.js';
import { serveClientPage } from '../../browser/harness/client-page.js';
import type { Enrolment, OpenEngine } from './engine.js';

// Globals of the page, for the functions that run there.
declare const client: BrowserClient;
declare const Secret: typeof SecretBytes;
declare const encode: typeof utf8;
declare const stretch: typeof argon2id;
declare const save: (state: string) => Promise<void>;

/** Keeps the browser's earlier work out of the sample. */
const SETTLING_MS = 500;

/** The browser client in its worker, on another origin than any guardian's. Each sample has a new browser and profile. */
export const openChromium: OpenEngine = async (link) => {
  const site = await serveClientPage();
  async function onNewDevice<T>(state: string | null, work: (page: Page) => Promise<T>): Promise<T> {
    const profile = await launchProfile([link.chromiumFlag]);
    try {
      const page = await profile.newPage();
      await page.goto(`http://127.0.0.1:${String(site.port)}/`);
      if (state !== null) await page.evaluate((text) => save(text), state);
      // An app's first screen needs this call, which makes no request.
      await page.evaluate(() => client.overview());
      await sleep(SETTLING_MS);
      return await work(page);
    } finally {
      await profile.close();
    }
  }
  return {
    name: 'Chromium',
    goal: { atMost: 1.3 },
    enrol: (state, enrolment) => onNewDevice(state, (page) => page.evaluate(timeEnrolment, enrolment)),
    recover: (state, memorable) => onNewDevice(state, (page) => page.evaluate(timeRecovery, memorable)),
    recoverAfterStatus: (state, memorable) =>
      onNewDevice(state, async (page) => {
        await page.evaluate(() => client.claimStatus());
        link.reset();
        await sleep(SETTLING_MS);
        return page.evaluate(timeRecovery, memorable);
      }),
    argon2id: (calls) => onNewDevice(null, (page) => page.evaluate(timeArgon2id, calls)),
    close: () => site.close(),
  };
};

async function timeEnrolment({ secret, invite, ...owner }: Enrolment): Promise<number> {
  const request = { ...owner, secrets: [{ label: 'wallet', kind: 'bip39', bytes: Secret.from(encode(secret)) }] };
  const start = performance.now();
  await (invite === undefined ? client.enrol(request) : client.joinAndEnrol({ ...request, invite }));
  return performance.now() - start;
}

async function timeRecovery(memorable: string): Promise<{ ms: number; secret: string }> {
  const start = performance.now();
  const { secrets } = await client.recover({ memorable, afterwards: 'nothing' });
  return { ms: performance.now() - start, secret: new TextDecoder().decode(secrets[0]?.bytes.reveal()) };
}

async function timeArgon2id(calls: readonly Parameters<typeof argon2id>[2][]): Promise<number> {
  const start = performance.now();
  await Promise.all(calls.map((params) => stretch(encode('a password'), new Uint8Array(16), params)));
  return performance.now() - start;
}

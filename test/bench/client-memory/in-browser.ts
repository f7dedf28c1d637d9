// Measures the browser client's operations in Chromium, each in a new browser on the same profile.
import type { BrowserClient } from '@wardkeep/client/browser';
import type { SecretBytes } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import { launchProfile } from '../../browser/harness/chromium.js';
import { serveClientPage, type ClientPage } from '../../browser/harness/client-page.js';
import { peakMemoryOf, resetPeakMemory } from '../frame/peak-memory.js';

// Globals of the page, for the functions that run there.
declare const client: BrowserClient;
declare const Secret: typeof SecretBytes;
declare const input: { documents: Blob[]; secret: SecretBytes };

export interface PageTask {
  readonly invite: string;
  readonly identity: IdentityInput;
  readonly memorable: string;
  readonly documents: readonly number[];
  readonly secretBytes: number;
}

/** A browser with a profile of its own. */
export class BrowserDevice {
  private constructor(
    private readonly site: ClientPage,
    private readonly profile: string,
    private readonly task: PageTask,
  ) {}

  static async open(profile: string, task: PageTask): Promise<BrowserDevice> {
    return new BrowserDevice(await serveClientPage(), profile, task);
  }

  /** @returns the call's result, and how far the process of the page and its worker grew, in MiB */
  async measure<T>(call: (task: PageTask) => Promise<T>): Promise<{ result: T; riseMib: number }> {
    const browser = await launchProfile([], this.profile);
    try {
      const page = await browser.newPage();
      await page.goto(`http://127.0.0.1:${String(this.site.port)}/`);
      await page.evaluate(prepare, this.task);
      const pids = await renderersOf(page);
      const before = pids.map((pid) => resetPeakMemory(pid));
      const result = await page.evaluate(call, this.task);
      return { result, riseMib: Math.max(...pids.map((pid, at) => peakMemoryOf(pid) - before[at]!)) };
    } finally {
      await browser.close();
    }
  }

  close(): Promise<void> {
    return this.site.close();
  }
}

async function renderersOf(page: Page): Promise<number[]> {
  await page.requestGC();
  const session = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
}

/** The documents are Blobs, as in the portal. */
async function prepare({ invite, documents, secretBytes }: PageTask): Promise<void> {
  if ((await client.overview()).federations.length === 0) await client.join(invite);
  const secret = Secret.from(new Uint8Array(secretBytes).fill(200));
  const blobs = documents.map((size) => new Blob([new Uint8Array(size).fill(1)]));
  Object.assign(globalThis, { input: { secret, documents: blobs } });
}

export async function openClaim({ identity }: PageTask): Promise<string> {
  const evidence = input.documents.map((bytes) => ({ mediaType: 'application/pdf', bytes }) as const);
  return (await client.openClaim({ identity, evidence })).claimId;
}

export async function sendEvidence(): Promise<void> {
  const { documents, canSend } = await client.sendEvidence();
  if (canSend || documents.some(({ heldBy }) => heldBy.length === 0)) throw new Error('a document was not delivered');
}

export async function enrol({ identity, memorable }: PageTask): Promise<void> {
  await client.enrol({ identity, memorable, secrets: [{ label: 'archive', kind: 'file', bytes: input.secret }] });
}

export async function recover({ memorable }: PageTask): Promise<void> {
  const { ownership, secrets } = await client.recover({ memorable });
  if (ownership.status !== 'rotated' || secrets[0]?.bytes.equals(input.secret) !== true)
    throw new Error(`the recovery ended as ${JSON.stringify(ownership)}`);
}

import * as client from '@wardkeep/client/internal';
import type { Federation } from '../simulation/world/federation.js';
import { skip, sleep } from '../simulation/world/virtual-time.js';
import { APP, Collector, HEIR } from './collector.js';
import { Line } from './line.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** What Chromium sends with a request over HTTP/1.1. Its content type needs no preflight. */
const REQUEST_HEADER_BYTES = 600;

/** An app that fetches a status, and again whenever there is news. */
class Waiter<Status> {
  status: Status | undefined;
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;

  constructor(device: client.ClientContext, claimId: string, fetch: (device: client.ClientContext) => Promise<Status>) {
    const context = { ...device, signal: this.#stop.signal };
    const run = async (): Promise<never> => {
      for (;;) {
        this.status = await fetch(context);
        await client.waitForClaimNews(context, claimId);
      }
    };
    this.#running = run().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) throw error;
    });
  }

  /** @returns the seconds until it shows something */
  async secondsUntil(isShown: (status: Status) => boolean): Promise<number> {
    let seconds = 0;
    for (; (this.status === undefined || !isShown(this.status)) && seconds < 600; seconds++) await sleep(1000);
    return seconds;
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#running;
  }
}

/** Lets claimants of two items wait, and measures the bytes of an hour and the seconds until they see a change. */
export async function measurePolling(federation: Federation) {
  const line = new Line(federation);
  const owner = new Collector(federation, line, 2);
  await owner.addUpTo(2, 'wallet');
  const bytesIn = async (ms: number): Promise<number> => {
    [line.bytes, line.responseHeaderBytes, line.requests] = [0, 0, 0];
    await sleep(ms);
    return line.bytes + line.responseHeaderBytes + line.requests * REQUEST_HEADER_BYTES;
  };
  const openPage = () => new Waiter(owner.claimant, owner.claimId, (device) => client.claimStatus(device));

  await owner.openClaim();
  let page = openPage();
  await sleep(3 * MINUTE_MS);
  await owner.approve();
  const approval = await page.secondsUntil(({ status }) => status === 'approved');
  await page.stop();

  // In a new process, which has to fetch everything first.
  owner.claimant = line.deviceWith(await owner.claimant.store.load());
  const wallet = new Waiter(owner.claimant, owner.claimId, (device) => client.restoreWallet(device, { app: APP }));
  const firstHour = await bytesIn(HOUR_MS);
  const [first, ...others] = federation.guardians;
  await federation.takeOffline(first!);
  const withOneDown = await bytesIn(HOUR_MS);
  await federation.bringBack(first!);
  for (const guardian of [first!, ...others]) await federation.untilReady(guardian);
  await client.vetoFromWarning(owner.device, owner.claimId);
  const veto = await wallet.secondsUntil(({ status }) => status === 'stopped');
  await wallet.stop();

  await owner.openClaim();
  await owner.approve();
  const endsAt = (await client.claimStatus(owner.claimant)).delayEndsAt!;
  skip(endsAt - Date.now() - 10 * MINUTE_MS);
  page = openPage();
  await sleep(endsAt - Date.now());
  const end = await page.secondsUntil(({ outlook }) => outlook === 'ready');
  await page.stop();

  await owner.openClaim({ isHeir: true });
  const sister = await line.newDevice();
  await client.joinClaim(sister, { claim: owner.claimId, identity: { ...HEIR, givenNames: 'Finn' } });
  const joined = new Waiter(sister, owner.claimId, (device) => client.joinStatus(device));
  await sleep(MINUTE_MS);
  await owner.approve({ isHeir: true });
  const joinedApproval = await joined.secondsUntil(({ status }) => status === 'approved');
  await joined.stop();
  await owner.matchHeir();
  page = openPage();
  const heirsHour = await bytesIn(HOUR_MS);
  await page.stop();
  return { bytes: { firstHour, withOneDown, heirsHour }, seconds: { approval, joinedApproval, veto, end } };
}

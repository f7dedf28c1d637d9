import { performance } from 'node:perf_hooks';
import { Injectable } from '@nestjs/common';
import { lruCache, type LruCache } from '@wardkeep/crypto/internal';
import { isLoopback, NodeConfig } from '../config/node-config.js';
import { problem } from '../problem/index.js';

/** One token of a bucket. The payer is an address, a network or a sender, and has `shares` times the bucket's rate. */
export type Charge = { readonly bucket: string; readonly payer: string; readonly shares?: number };

/** The limit for one payer in one bucket. */
type Rate = { readonly perMinute: number; readonly burst: number };

/** Default limits. `rateLimits` in `node.json` overrides them per bucket. */
const DEFAULT_RATES: Readonly<Record<string, Rate>> = Object.freeze({
  /** Public routes without a bucket of their own. */
  default: { perMinute: 120, burst: 60 },
  /** Cheap public reads, such as the membership, which every phone of a meeting needs before it has a key. */
  lookup: { perMinute: 600, burst: 2400 },
  /** Clients' requests with a sender proof, for each sender at an address. They count in none of the address's buckets. */
  sender: { perMinute: 12, burst: 240 },
  /** Senders that anyone can make, all together: claims that no guardian has admitted, and owner keys of open enrolment. */
  'self-made': { perMinute: 600, burst: 600 },
  /** Admin routes without a bucket of their own. */
  admin: { perMinute: 600, burst: 200 },
  /** Logins and other routes that check a credential, and test mail. */
  login: { perMinute: 20, burst: 10 },
  /** Unsealing and key source changes. All of a node's unseal keys may be entered in a row from one address. */
  unseal: { perMinute: 20, burst: 20 },
  /** Pieces of an uploaded share file, and requests for the progress of its restore. */
  restore: { perMinute: 6000, burst: 1000 },
  /** Requests from other guardians. */
  peer: { perMinute: 3000, burst: 1000 },
  /** Files of the web apps. */
  page: { perMinute: 600, burst: 300 },
  /** Requests to open a claim. */
  claim: { perMinute: 10, burst: 10 },
  /**
   * New claims without an admission code: 20 at once, and 20 more per month, which is a claim's lifetime. One address
   * therefore cannot use up the shared capacity.
   */
  'claim-place': { perMinute: 20 / (30 * 24 * 60), burst: 20 },
  /** New claims without an admission code from a whole network, which one attacker may control. */
  'claim-network': { perMinute: 40 / (30 * 24 * 60), burst: 40 },
  /** New claims by the holders of one invite or slip in one network, once strangers have used up those of their address. */
  'claim-invite': { perMinute: 10 / (30 * 24 * 60), burst: 10 },
  /** Uses that one invite or slip gets back from enrolments that were never finished. */
  'invite-return': { perMinute: 20 / (30 * 24 * 60), burst: 20 },
});

/** Buckets that only bound load. The others also ration guesses or scarce capacity. */
const LOAD_BUCKETS: ReadonlySet<string> = new Set([
  'default',
  'lookup',
  'self-made',
  'admin',
  'restore',
  'peer',
  'page',
]);

/** Per bucket, so that flooding one bucket from many addresses evicts nothing from the others. */
const MAX_ENTRIES = 50_000;
type Allowance = { tokens: number; at: number };

/** In-memory token buckets, one per payer and bucket name. They refill by the monotonic clock. */
@Injectable()
export class RateLimitService {
  readonly #buckets = new Map<string, LruCache<string, Allowance>>();

  constructor(private readonly config: NodeConfig) {}

  /**
   * Consumes one token of a subscriber from `callerOf`, or of a network.
   *
   * @throws ProblemError `RATE_LIMITED`, with the seconds to wait.
   */
  take(bucket: string, payer: string): void {
    this.takeAll([{ bucket, payer }]);
  }

  /**
   * Consumes one token for each charge, or none.
   *
   * @param extras - Further members of the problem.
   * @throws ProblemError `RATE_LIMITED`, with the seconds to wait.
   */
  takeAll(charges: readonly Charge[], extras: { readonly challenge?: number } = {}): void {
    const at = performance.now();
    const found = charges.map((charge) => ({ ...charge, ...this.#read(charge, at) }));
    const retryAfter = Math.max(...found.map(({ waitSeconds }) => waitSeconds));
    if (retryAfter > 0)
      throw problem('RATE_LIMITED', `too many requests, wait ${retryAfter} seconds`, { retryAfter, ...extras });
    for (const { bucket, payer, tokens } of found) {
      const allowances = this.#buckets.get(bucket) ?? lruCache<string, Allowance>(MAX_ENTRIES);
      this.#buckets.set(bucket, allowances);
      allowances.set(payer, { tokens: tokens - 1, at });
    }
  }

  canTakeAll(charges: readonly Charge[]): boolean {
    return charges.every((charge) => this.#read(charge, performance.now()).waitSeconds === 0);
  }

  #read(charge: Charge, now: number): { readonly tokens: number; readonly waitSeconds: number } {
    const { burst, perMinute } = this.#rateOf(charge);
    const last = this.#buckets.get(charge.bucket)?.get(charge.payer) ?? { tokens: burst, at: now };
    const tokens = Math.min(burst, last.tokens + ((now - last.at) * perMinute) / 60_000);
    return { tokens, waitSeconds: tokens < 1 ? Math.ceil(((1 - tokens) * 60) / perMinute) : 0 };
  }

  #rateOf({ bucket, payer, shares = 1 }: Charge): Rate {
    const named = this.config.file.rateLimits[bucket] ?? DEFAULT_RATES[bucket];
    const rate = named ?? this.config.file.rateLimits.default ?? DEFAULT_RATES.default;
    if (rate === undefined) throw new Error('there is no default rate');
    const factor = shares * (isLoopback(payer) ? this.#loopbackFactorOf(bucket) : 1);
    return { perMinute: rate.perMinute * factor, burst: rate.burst * factor };
  }

  /** On a public node, loopback may be a tunnel that hides all its clients (docs/adr/access.md). */
  #loopbackFactorOf(bucket: string): number {
    const { loopbackRateFactor } = this.config.file;
    return LOAD_BUCKETS.has(bucket) || isLoopback(new URL(this.config.configuredUrl).hostname) ? loopbackRateFactor : 1;
  }
}

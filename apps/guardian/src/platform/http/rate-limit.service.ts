import { performance } from 'node:perf_hooks';
import { Injectable } from '@nestjs/common';
import { lruCache, type LruCache } from '@wardkeep/crypto/internal';
import { isLoopback, NodeConfig } from '../config/node-config.js';
import { problem } from '../problem/index.js';

/** The limit for one address in one bucket. */
type Rate = { readonly perMinute: number; readonly burst: number };

/** Default limits. `rateLimits` in `node.json` overrides them per bucket. */
const DEFAULT_RATES: Readonly<Record<string, Rate>> = Object.freeze({
  /** Public routes without a bucket of their own. */
  default: { perMinute: 120, burst: 60 },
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
});

/** Buckets that only bound load. The others also ration guesses or scarce capacity. */
const LOAD_BUCKETS: ReadonlySet<string> = new Set(['default', 'admin', 'restore', 'peer', 'page']);

/** Per bucket, so that flooding one bucket from many addresses evicts nothing from the others. */
const MAX_ENTRIES = 50_000;
type Allowance = { tokens: number; at: number };

/** In-memory token buckets, one per address and bucket name. They refill by the monotonic clock. */
@Injectable()
export class RateLimitService {
  readonly #buckets = new Map<string, LruCache<string, Allowance>>();

  constructor(private readonly config: NodeConfig) {}

  /**
   * Consumes one token of a subscriber from `callerOf`, or of a network.
   *
   * @throws ProblemError `RATE_LIMITED`, with the seconds to wait.
   */
  take(bucket: string, address: string): void {
    const rate = this.#rateOf(bucket, address);
    const now = performance.now();
    const allowances = this.#buckets.get(bucket) ?? lruCache<string, Allowance>(MAX_ENTRIES);
    this.#buckets.set(bucket, allowances);
    const last = allowances.get(address) ?? { tokens: rate.burst, at: now };
    const tokens = Math.min(rate.burst, last.tokens + ((now - last.at) * rate.perMinute) / 60_000);
    if (tokens < 1) {
      const retryAfter = Math.ceil(((1 - tokens) * 60) / rate.perMinute);
      throw problem('RATE_LIMITED', `too many requests, wait ${retryAfter} seconds`, { retryAfter });
    }
    allowances.set(address, { tokens: tokens - 1, at: now });
  }

  #rateOf(bucket: string, address: string): Rate {
    const named = this.config.file.rateLimits[bucket] ?? DEFAULT_RATES[bucket];
    const rate = named ?? this.config.file.rateLimits.default ?? DEFAULT_RATES.default;
    if (rate === undefined) throw new Error('there is no default rate');
    const factor = isLoopback(address) ? this.#loopbackFactorOf(bucket) : 1;
    return { perMinute: rate.perMinute * factor, burst: rate.burst * factor };
  }

  /** On a public node, loopback may be a tunnel that hides all its clients (docs/adr/access.md). */
  #loopbackFactorOf(bucket: string): number {
    const { loopbackRateFactor } = this.config.file;
    return LOAD_BUCKETS.has(bucket) || isLoopback(new URL(this.config.configuredUrl).hostname) ? loopbackRateFactor : 1;
  }
}

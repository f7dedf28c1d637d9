import { Injectable } from '@nestjs/common';
import type { RouteDeclaration } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { lruCache } from '@wardkeep/crypto/internal';
import { Clock } from '../clock/clock.js';
import { ProblemError } from '../problem/index.js';
import { callerOf } from './client-address.js';
import { LoginCookieService } from './login-cookie.service.js';
import { type Charge, RateLimitService } from './rate-limit.service.js';
import { contextOf, type Sender } from './request-context.js';

/** Yields the known senders that a request's head names, in the order in which they are to be charged. */
type SenderFinder = (request: Request, path: string) => AsyncIterable<Sender>;

/** More than a node can serve in the lifetime of a proof. A forgotten nonce would cost its sender one request. */
const MAX_NONCES = 100_000;

/**
 * Charges a request to someone. Strangers can share an address with a whole meeting, or with an owner who must veto, so whoever
 * this node knows has an allowance apart from the address's: a client by a sender proof, and an operator by a known device.
 */
@Injectable()
export class RequestRateService {
  readonly #usedNonces = lruCache<string, true>(MAX_NONCES);
  #findSenders: SenderFinder | undefined;

  constructor(
    private readonly rates: RateLimitService,
    private readonly cookie: LoginCookieService,
    private readonly clock: Clock,
  ) {}

  registerSenders(finder: SenderFinder): void {
    this.#findSenders = finder;
  }

  /** @throws ProblemError `RATE_LIMITED`. */
  take(bucket: string, request: Request): void {
    try {
      this.rates.take(bucket, callerOf(request));
    } catch (error) {
      const hasReserve = error instanceof ProblemError && contextOf(request).listener === 'admin';
      const device = hasReserve ? this.cookie.findDevice(request) : null;
      if (device === null) throw error;
      this.rates.take(bucket, `devices of ${device.operator}`);
    }
  }

  /**
   * Charges a client's request to the first proven sender that has allowance left, or else to its address.
   *
   * @throws ProblemError `RATE_LIMITED`, with a challenge for sender proofs. It never shows whether a named sender is known.
   */
  async takeFromClient(bucket: string, request: Request, { path }: RouteDeclaration): Promise<void> {
    const address = callerOf(request);
    for await (const sender of this.#findSenders?.(request, path) ?? []) {
      const charges = chargesOf(sender, address);
      const nonce = sender.nonce === undefined ? null : `${sender.id} ${sender.nonce}`;
      if (!this.rates.canTakeAll(charges) || (nonce !== null && this.#usedNonces.has(nonce))) continue;
      // So that a refused request costs at most one signature check.
      if (!sender.isProven()) break;
      if (nonce !== null) this.#usedNonces.set(nonce, true);
      this.rates.takeAll(charges);
      contextOf(request).sender = sender;
      return;
    }
    this.rates.takeAll([{ bucket, payer: address }], { challenge: this.clock.now() });
  }
}

/** A sender's allowance is separate at each address, so that a thief or another holder of an invite cannot use it up from afar. */
function chargesOf({ kind, id, shares = 1, isSelfMade }: Sender, address: string): Charge[] {
  const own = { bucket: 'sender', payer: `${kind} ${id} at ${address}`, shares };
  return isSelfMade === true ? [own, { bucket: 'self-made', payer: address }] : [own];
}

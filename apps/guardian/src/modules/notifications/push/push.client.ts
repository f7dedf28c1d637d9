import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { type Delivery, OutboxService, RetryLaterError } from '../../../platform/outbox/outbox.service.js';
import { PeerTransport, PeerUnreachableError } from '../../peers/transport.js';
import { MailFailureRepository } from '../mail/mail-failure.repository.js';
import { type EndpointResponse, findPauseEnd, isAccepted, isPermanentFailure } from '../queue/http-response.js';
import { PUSH_PREFIX } from '../queue/payloads.js';
import { type PushSubscription, PushSubscriptionRepository } from './push-subscription.repository.js';
import { VapidService } from './vapid.service.js';

const TIMEOUT_MS = 15_000;
const MAX_RESPONSE_BYTES = 16_384;
/** How long the push service keeps a message for an offline device. */
const TTL_SECONDS = 7 * 86_400;
/** Statuses for an expired subscription (RFC 8030 §7.3). */
const GONE = [404, 410];
/** Microsoft's push service throttles with 406 instead of 429. */
const THROTTLED = 406;
/** The longest `Topic` (RFC 8030 §5.4). */
const TOPIC_LENGTH = 32;

type Attempt = Pick<Delivery, 'payload' | 'signal'>;

/**
 * Sends empty messages to push services (RFC 8030). Endpoints are untrusted, so requests use the peer transport, which
 * blocks private networks, follows no redirects and limits the response size.
 */
@Injectable()
export class PushClient {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly transport: PeerTransport,
    private readonly vapid: VapidService,
    private readonly subscriptions: PushSubscriptionRepository,
    private readonly failures: MailFailureRepository,
  ) {}

  /**
   * @returns Null if the push service accepted the message; the reason if it failed permanently.
   * @throws Error for a temporary failure, which the outbox retries.
   */
  async wake({ digest, endpoint }: PushSubscription, attempt: Attempt): Promise<string | null> {
    const name = `${PUSH_PREFIX}${digest}`;
    await this.outbox.requireUnpaused(name);
    let response: EndpointResponse;
    try {
      response = await this.#post(endpoint, attempt);
    } catch (error) {
      if (error instanceof PeerUnreachableError && error.code === 'ADDRESS_REFUSED') return this.#reject(error.message);
      throw error;
    }
    if (isAccepted(response)) return null;
    const failure = `push service responded with status ${String(response.status)}`;
    if (GONE.includes(response.status)) return this.#reject(`${failure}: the subscription has expired`, digest);
    const meant = response.status === THROTTLED ? { ...response, status: 429 } : response;
    // The subscription is kept, because the fault may be this node's: a wrong clock invalidates its VAPID token.
    if (isPermanentFailure(meant)) return this.#reject(failure);
    const until = findPauseEnd(meant, this.clock.now());
    if (until === null) throw new Error(failure);
    await this.outbox.pause(name, until, failure);
    throw new RetryLaterError(failure, until);
  }

  async #post(endpoint: string, { payload, signal }: Attempt): Promise<EndpointResponse> {
    // A message replaces an undelivered one with the same topic, so only retries of one message share it.
    const topic = encodeBase64url(sha256(payload)).slice(0, TOPIC_LENGTH);
    return this.transport.send({
      method: 'POST',
      url: endpoint,
      headers: { ...(await this.vapid.headersFor(endpoint)), ttl: String(TTL_SECONDS), urgency: 'high', topic },
      timeoutMs: TIMEOUT_MS,
      maxResponseBytes: MAX_RESPONSE_BYTES,
      signal,
    });
  }

  /** @param expired - The digest of a subscription to remove. */
  async #reject(reason: string, expired?: string): Promise<string> {
    await this.database.write(async (tx) => {
      if (expired !== undefined) await this.subscriptions.remove(tx, expired);
      await this.failures.addRejection(tx, 'push', this.clock.now(), reason);
    });
    return reason;
  }
}

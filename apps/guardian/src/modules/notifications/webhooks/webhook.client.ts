import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import {
  type Delivery,
  DeliveryStoppedError,
  OutboxService,
  RetryLaterError,
} from '../../../platform/outbox/outbox.service.js';
import { type EndpointResponse, findPauseEnd, isAccepted, isPermanentFailure } from '../queue/http-response.js';
import { type WebhookSettings, WebhookSettingsRepository } from './webhook-settings.repository.js';

/** The outbox kinds whose senders use this client. */
export const WEBHOOK_KINDS = ['webhook', 'alert-webhook'] as const;

/** Standard Webhooks recommends 15 to 30 seconds. */
const TIMEOUT_MS = 15_000;
const ENDPOINT = 'webhook';
const GONE = 410;

interface WebhookEvent {
  readonly type: string;
  readonly timestamp: string;
  readonly data: object;
}

interface WebhookHeaders {
  /** The message id. It is the same for every retry. */
  readonly 'webhook-id': string;
  /** The time of this attempt, in seconds since 1970. */
  readonly 'webhook-timestamp': string;
  /** `v1,` and the base64 HMAC-SHA-256 of `id.timestamp.body`. The key is the base64-decoded secret after `whsec_`. */
  readonly 'webhook-signature': string;
}

/** Signs and posts events to the operators' webhook, and handles its responses as Standard Webhooks describes. */
@Injectable()
export class WebhookClient {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly settings: WebhookSettingsRepository,
  ) {}

  /**
   * @returns True if the endpoint accepted the event; false if no webhook is set.
   * @throws Error that tells the outbox whether and when to retry.
   */
  async post(event: WebhookEvent, { payload, signal }: Pick<Delivery, 'payload' | 'signal'>): Promise<boolean> {
    const settings = await this.settings.find();
    if (settings === null) return false;
    if (settings.disabledAt !== undefined) throw new DeliveryStoppedError(failureOf(GONE));
    await this.outbox.requireUnpaused(ENDPOINT);
    // Loaded lazily, because most nodes have no webhook.
    const { Webhook } = await import('standardwebhooks');
    const body = JSON.stringify(event);
    const id = `msg_${encodeBase64url(sha256(payload))}`;
    const now = this.clock.now();
    const response = await post(settings.url, utf8(body), signal, {
      'webhook-id': id,
      'webhook-timestamp': String(Math.floor(now / 1000)),
      'webhook-signature': new Webhook(settings.secret).sign(id, new Date(now), body),
    });
    if (isAccepted(response)) return true;
    throw await this.#recordFailure(settings, response);
  }

  /** Ends a pause, and retries every failed or stopped message once the transaction commits. */
  async retry(tx: Tx): Promise<void> {
    await this.outbox.unpause(tx, ENDPOINT);
    await this.outbox.retryFailed(tx, WEBHOOK_KINDS);
  }

  async #recordFailure(used: WebhookSettings, response: EndpointResponse): Promise<Error> {
    const failure = failureOf(response.status);
    const now = this.clock.now();
    const isCurrent = await this.database.write(async (tx) => {
      if ((await this.settings.find(tx))?.secret !== used.secret) return false;
      if (response.status === GONE) await this.settings.save(tx, { ...used, disabledAt: now });
      return true;
    });
    // An admin replaced the webhook during the request, so the response says nothing about the new one.
    if (!isCurrent) return new Error(failure);
    if (isPermanentFailure(response)) return new DeliveryStoppedError(failure);
    const until = findPauseEnd(response, now);
    if (until === null) return new Error(failure);
    await this.outbox.pause(ENDPOINT, until, failure);
    return new RetryLaterError(failure, until);
  }
}

const failureOf = (status: number): string => `webhook responded with status ${String(status)}`;

/** Follows no redirect and ignores the response body: an admin chose the URL, but the response is untrusted. */
function post(
  url: string,
  body: Uint8Array,
  stopping: AbortSignal,
  headers: WebhookHeaders,
): Promise<EndpointResponse> {
  const signal = AbortSignal.any([stopping, AbortSignal.timeout(TIMEOUT_MS)]);
  const options = {
    method: 'POST',
    signal,
    headers: { 'content-type': 'application/json', ...headers, 'content-length': String(body.length) },
  };
  return new Promise((resolve, reject) => {
    const start = url.startsWith('https:') ? httpsRequest : httpRequest;
    const sent = start(url, { ...options, agent: false }, (response) => {
      resolve({ status: response.statusCode ?? 0, retryAfter: response.headers['retry-after'] });
      response.destroy();
    });
    sent.on('error', reject);
    sent.end(body);
  });
}

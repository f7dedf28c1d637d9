import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import {
  type Delivery,
  DeliveryStoppedError,
  OutboxService,
  RetryLaterError,
} from '../../../platform/outbox/outbox.service.js';
import { type EndpointResponse, findPauseEnd, isAccepted, isPermanentFailure } from '../queue/http-response.js';
import { postJson } from '../queue/post-json.js';
import { type WebhookSettings, WebhookSettingsRepository } from './webhook-settings.repository.js';

/** The outbox kinds whose senders use this client. */
export const WEBHOOK_KINDS = ['webhook', 'alert-webhook'] as const;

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
  async post(event: WebhookEvent, attempt: Pick<Delivery, 'payload' | 'signal'>): Promise<boolean> {
    const settings = await this.settings.find();
    if (settings === null) return false;
    if (settings.disabledAt !== undefined) throw new DeliveryStoppedError(failureOf(GONE));
    await this.outbox.requireUnpaused(ENDPOINT);
    const response = await this.send(settings, event, attempt);
    if (isAccepted(response)) return true;
    throw await this.#recordFailure(settings, response);
  }

  /** Only signs and posts, so that it works without the database. */
  async send(
    settings: WebhookSettings,
    event: WebhookEvent,
    { payload, signal }: Pick<Delivery, 'payload' | 'signal'>,
  ): Promise<EndpointResponse> {
    // Loaded lazily, because most nodes have no webhook.
    const { Webhook } = await import('standardwebhooks');
    const body = JSON.stringify(event);
    const id = `msg_${encodeBase64url(sha256(payload))}`;
    const now = this.clock.now();
    const headers = {
      'webhook-id': id,
      'webhook-timestamp': String(Math.floor(now / 1000)),
      'webhook-signature': new Webhook(settings.secret).sign(id, new Date(now), body),
    } satisfies WebhookHeaders;
    return postJson(new URL(settings.url), body, headers, signal);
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

// Notices by web push, to the portals that owners have installed.
import { Injectable } from '@nestjs/common';
import { Database } from '../../platform/database/database.js';
import { type Delivery, Outbox } from '../../platform/outbox/outbox.js';
import { PushSubscriptionRepository } from '../enrolment/push-subscription.repository.js';
import { PeerTransport } from '../peers/transport.js';
import { NewsTopics } from './news-topics.js';
import { NoticeResults } from './notice-results.js';
import { PUSH, readPush } from './notice-spread.js';
import { VapidKeys } from './vapid-keys.js';

const PATIENCE_MS = 15_000;
const ANSWER_BYTES = 16_384;
/** How long a push service keeps it for a device that is off, seconds. */
const KEPT_SECONDS = 7 * 86_400;
/** The browser has no such subscription any more (RFC 8030). */
const GONE = [404, 410];

/**
 * Wakes browsers of owners. The message is empty: what it means is for the portal to say, once its owner has opened it. Its address comes from
 * strangers, so it goes the way of requests to peers, which leads into no private network, follows nobody elsewhere and reads little.
 */
@Injectable()
export class NoticePush {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
    private readonly topics: NewsTopics,
    private readonly subscriptions: PushSubscriptionRepository,
    private readonly transport: PeerTransport,
    private readonly vapid: VapidKeys,
    private readonly results: NoticeResults,
  ) {
    this.outbox.register('push', (delivery) => this.send(delivery));
  }

  private async send({ payload, signal }: Delivery): Promise<void> {
    const message = readPush(payload);
    const topic = await this.topics.find(message);
    if (topic === null) return;
    const known = await this.subscriptions.list(this.database, message.ownerKey);
    const browser = known.find(({ digest }) => message.recipient === `${PUSH}${digest}`);
    if (browser === undefined) return;
    if (await this.wake(browser, signal)) await this.results.noteSent(message, topic, 'owner');
    else await this.results.noteRefused(message, 'the browser is gone');
  }

  /**
   * @returns False if the browser has ended the subscription, which is then removed.
   * @throws Error when the push service does not accept the message now.
   */
  async wake(browser: { readonly digest: string; readonly endpoint: string }, signal: AbortSignal): Promise<boolean> {
    const { status } = await this.transport.send({
      method: 'POST',
      url: browser.endpoint,
      headers: { ...(await this.vapid.headersFor(browser.endpoint)), ttl: String(KEPT_SECONDS), urgency: 'high' },
      timeoutMs: PATIENCE_MS,
      answerBytes: ANSWER_BYTES,
      signal,
    });
    if (GONE.includes(status)) {
      await this.database.write((tx) => this.subscriptions.remove(tx, browser.digest));
      return false;
    }
    if (status < 200 || status > 299) throw new Error(`the push service answered ${String(status)}`);
    return true;
  }
}

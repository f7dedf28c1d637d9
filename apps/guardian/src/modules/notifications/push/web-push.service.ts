import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { HoldsEpochContents, type EpochContents } from '../../membership/epoch-contents.js';
import { DeliveryResultService } from '../queue/delivery-result.service.js';
import { parsePushMessage, PUSH_PREFIX } from '../queue/payloads.js';
import { TopicService } from '../queue/topic.service.js';
import { PushSubscriptionRepository } from './push-subscription.repository.js';
import { PushClient } from './push.client.js';

/** Delivers notifications by web push. Messages are empty; the portal shows the details when the owner opens it. */
@Injectable()
@HoldsEpochContents()
export class WebPushService implements EpochContents {
  constructor(
    private readonly database: Database,
    private readonly outbox: OutboxService,
    private readonly topics: TopicService,
    private readonly subscriptions: PushSubscriptionRepository,
    private readonly client: PushClient,
    private readonly results: DeliveryResultService,
    private readonly clock: Clock,
  ) {
    this.outbox.register('push', (delivery) => this.send(delivery));
  }

  async subscribe(ownerKey: string, endpoint: string): Promise<void> {
    await this.database.write((tx) => this.subscriptions.save(tx, ownerKey, endpoint, this.clock.now()));
  }

  /** Subscriptions belong to no epoch, so only a departure erases them. */
  depart(tx: Tx): Promise<void> {
    return this.subscriptions.dropAll(tx);
  }

  reencrypt = (): Promise<number> => Promise.resolve(0);
  drop = (): Promise<void> => Promise.resolve();

  private async send(delivery: Delivery): Promise<void> {
    const message = parsePushMessage(delivery.payload);
    const topic = await this.topics.findToSend(message);
    if (topic === null) return;
    const known = await this.subscriptions.list(this.database, message.ownerKey);
    const browser = known.find(({ digest }) => message.recipient === `${PUSH_PREFIX}${digest}`);
    if (browser === undefined) return;
    const rejection = await this.client.wake(browser, delivery);
    if (rejection === null) await this.results.recordSent(message, topic, 'owner');
    else await this.results.recordRejected(message, rejection);
  }
}

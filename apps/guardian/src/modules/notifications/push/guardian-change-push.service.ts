import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { PushSubscriptionRepository } from './push-subscription.repository.js';
import { GuardianChangeRepository } from '../queue/guardian-change.repository.js';
import { GuardianChangeService } from '../queue/guardian-change.service.js';
import { PushClient } from './push.client.js';

const OWNERS_PER_BATCH = 100;
/** Interval between two messages. */
const PAUSE_MS = 200;
const LIFETIME_MS = 7 * 86_400_000;

/**
 * Sends web push to owners after a change of guardians. A subscription is with one guardian only, so every node sends
 * its own.
 *
 * A departed guardian erases its subscriptions within seconds, and its owners need the message most. All messages are
 * therefore queued at once, each with its encrypted endpoint, and paced by their due times.
 */
@Injectable()
export class GuardianChangePushService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly outbox: OutboxService,
    private readonly backups: BackupRepository,
    private readonly subscriptions: PushSubscriptionRepository,
    private readonly push: PushClient,
    private readonly changes: GuardianChangeService,
    private readonly records: GuardianChangeRepository,
  ) {
    this.outbox.register('change-push', (delivery) => this.#send(delivery));
  }

  /** Resumes after the last owner whose messages are queued. */
  async queueAll(signal?: AbortSignal): Promise<void> {
    for (;;) {
      signal?.throwIfAborted();
      const change = await this.changes.findRecent();
      if (change === null || change.push.isQueued) return;
      const { after, count } = change.push;
      const owners = await this.subscriptions.listOwners(this.database, after, OWNERS_PER_BATCH);
      const browsers = await this.#listBrowsers(owners);
      const isQueued = owners.length < OWNERS_PER_BATCH;
      const push = { after: owners.at(-1) ?? after, count: count + browsers.length, isQueued };
      await this.database.write(async (tx) => {
        const isNext = await this.records.update(tx, change.epoch, (stored) =>
          stored.push.after === after && !stored.push.isQueued ? { push } : null,
        );
        for (const [at, { digest, endpoint }] of (isNext ? browsers : []).entries()) {
          const notBefore = this.clock.now() + (count + at) * PAUSE_MS;
          const payload = this.keystore.encryptAtRest('none', contextOf(digest), utf8(endpoint));
          const message = { kind: 'change-push', destination: digest, dedupeKey: contextOf(digest), payload };
          await this.outbox.enqueue(tx, { ...message, notBefore, expiresAt: notBefore + LIFETIME_MS });
        }
      });
    }
  }

  /** Skips owners without a live backup, because a subscription outlives its owner's last one. */
  async #listBrowsers(owners: readonly string[]) {
    const browsers: { readonly digest: string; readonly endpoint: string }[] = [];
    for (const owner of owners) {
      if ((await this.backups.listOwned(this.database, owner)).length > 0)
        browsers.push(...(await this.subscriptions.list(this.database, owner)));
    }
    return browsers;
  }

  async #send({ destination: digest, payload, signal }: Delivery): Promise<void> {
    const endpoint = this.keystore.decryptTextAtRest('none', contextOf(digest), payload);
    await this.push.wake({ digest, endpoint }, { payload, signal });
  }
}

const contextOf = (digest: string): string => `outbox/change-push/${digest}`;

import { Injectable } from '@nestjs/common';
import { MAIL_QUEUES, type MailQueueName } from '@wardkeep/operator';
import { z } from 'zod';
import type { Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const rejections = z.object({ rejected: z.int(), lastRejection: z.object({ at: z.int(), error: z.string() }) });

/** `login` is the daily check, which belongs to no queue. */
type Attempt = MailQueueName | 'login';

/** The failures of each mail queue, and rejected push messages. They outlive the messages, which expire or become obsolete. */
@Injectable()
export class MailFailureRepository {
  constructor(private readonly settings: SettingsRepository) {}

  /** @returns The error of the queue's last attempt, or null if that did not fail. */
  findError(queue: Attempt): Promise<string | null> {
    return this.settings.find(`mail-error/${queue}`);
  }

  /** @returns The number of permanently rejected messages and the last rejection; null if there was none. */
  async findRejections(queue: MailQueueName | 'push', tx?: Tx): Promise<z.infer<typeof rejections> | null> {
    const stored = await this.settings.find(`mail-rejections/${queue}`, tx);
    return stored === null ? null : rejections.parse(JSON.parse(stored));
  }

  saveError(tx: Tx, queue: Attempt, error: string): Promise<void> {
    return this.settings.save(tx, `mail-error/${queue}`, error);
  }

  async clearErrors(tx: Tx, queues: readonly Attempt[] = [...MAIL_QUEUES, 'login']): Promise<void> {
    for (const queue of queues) await this.settings.remove(tx, `mail-error/${queue}`);
  }

  async addRejection(tx: Tx, queue: MailQueueName | 'push', at: number, error: string): Promise<void> {
    const rejected = ((await this.findRejections(queue, tx))?.rejected ?? 0) + 1;
    const text = JSON.stringify({ rejected, lastRejection: { at, error } });
    await this.settings.save(tx, `mail-rejections/${queue}`, text);
  }
}

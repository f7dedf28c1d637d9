// Notices by mail.
import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256 } from '@wardkeep/crypto';
import { NodeConfig } from '../../platform/config/node-config.js';
import { type Delivery, Outbox } from '../../platform/outbox/outbox.js';
import { MailQueues } from '../mail/mail-queues.js';
import { PeopleConcerned } from '../recovery/standing/people-concerned.js';
import { GuardianChanges } from './guardian-changes.js';
import { NewsTopics, type Topic } from './news-topics.js';
import { NoticeResults } from './notice-results.js';
import { type NoticeMessage, readNotice } from './notice-spread.js';
import { type NoticeAbout, writeNotice } from './notice-words.js';

/** Sends notices. One that has been overtaken while the mail server was away is dropped. */
@Injectable()
export class NoticeMail {
  constructor(
    private readonly config: NodeConfig,
    private readonly outbox: Outbox,
    private readonly changes: GuardianChanges,
    private readonly queues: MailQueues,
    private readonly topics: NewsTopics,
    private readonly people: PeopleConcerned,
    private readonly results: NoticeResults,
  ) {
    this.outbox.register('notice', (delivery) => this.send(delivery));
  }

  private async send({ payload }: Delivery): Promise<void> {
    const message = readNotice(payload);
    const topic = await this.topics.find(message);
    if (topic === null) return;
    const address = await this.people.findAddress(message.place);
    if (address === null) return;
    const { language, mail: to } = address;
    const written = writeNotice({ ...(await this.describe(message, topic)), language });
    // A server that took it just before this node was killed gets it again, and can tell by this.
    const messageId = `<${encodeBase64url(sha256(payload))}@wardkeep.invalid>`;
    const rejection = await this.queues.send('notices', { to, messageId, ...written, hidden: { [to]: '[recipient]' } });
    if (rejection !== null) {
      await this.results.noteRefused(message, rejection);
      return;
    }
    // A contact text may name a relative's address, so mail to it must not shorten the heirs' wait.
    const isOwner = message.place.role === 'owner' && !address.isFromContact;
    await this.results.noteSent(message, topic, isOwner ? 'owner' : 'others');
  }

  private async describe(
    { event, reminder, place: { role } }: NoticeMessage,
    { kind, date, membership }: Topic,
  ): Promise<Omit<NoticeAbout, 'language'>> {
    const guardians = await this.changes.listAddresses(membership);
    return {
      kind,
      event,
      isReminder: reminder !== null,
      role,
      federation: membership.name,
      date,
      portal: this.config.file.publicUrl,
      guardians,
    };
  }
}

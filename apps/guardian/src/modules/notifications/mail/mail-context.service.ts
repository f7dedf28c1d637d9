import { Injectable } from '@nestjs/common';
import { earliest, hasRecordGap, memoryOf } from '@wardkeep/protocol/internal';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { PauseLinkService } from '../../claims/pause/pause-link.service.js';
import type { MailMessage } from '../queue/payloads.js';
import { RecipientsService } from '../queue/recipients.service.js';
import type { Topic } from '../queue/topic.js';
import { MailSenderService } from './mail-sender.service.js';
import type { MailContext } from './templates.js';

/** Decides what a notification says to one address, judged by all items that name the address (promise 10). */
@Injectable()
export class MailContextService {
  constructor(
    private readonly sender: MailSenderService,
    private readonly people: RecipientsService,
    private readonly pauseLinks: PauseLinkService,
  ) {}

  /** @returns Null if the notification would mislead this reader. */
  async find(message: MailMessage, topic: Topic, language: string): Promise<MailContext | null> {
    const { event, reminder, place } = message;
    const { since, date, finishedAt, membership, items } = topic;
    const rest = await this.#findRest(message, topic);
    const isVetoed = items?.isVetoed === true;
    // The claim has not simply ended for this reader. Only an owner who believes that she has stopped it needs to hear more.
    if (event === 'ended' && rest !== undefined && !(isVetoed && place.role === 'owner')) return null;
    const isOver = event === 'ended' && rest !== 'threatened';
    // A node with a gap in its records knows no release date, nor that one is near.
    const isUndated = (event === 'certified' || event === 'soon') && hasRecordGap(memoryOf(membership));
    return {
      ...kindOf(message, topic),
      event: isUndated ? 'certified' : event,
      since,
      date: isUndated ? null : date,
      soonerDate: isUndated ? null : await this.#findSoonerDate(message, topic),
      finishedAt,
      rest,
      isVetoed,
      isDisputed: items?.isDisputed === true,
      isOverridden: place.role === 'owner' && (await this.#namesReader(message, topic, items?.overridden)),
      language,
      isReminder: reminder !== null,
      role: place.role,
      ...(await this.sender.get()),
      ...(!isOver && this.#findLinks(message, topic, language)),
    };
  }

  /** One person's phone and laptop are separate owners, so only the address shows which other items are the reader's. */
  async #findRest(message: MailMessage, topic: Topic): Promise<MailContext['rest']> {
    if (message.event !== 'ended' && message.event !== 'released') return undefined;
    if (await this.#namesReader(message, topic, topic.items?.threatened)) return 'threatened';
    return (await this.#namesReader(message, topic, topic.items?.released)) ? 'released' : undefined;
  }

  /** Each item has its own wait, so the date in a warning about one item may not be the reader's deadline. */
  async #findSoonerDate(message: MailMessage, topic: Topic) {
    const { date, items } = topic;
    if ((message.event !== 'certified' && message.event !== 'soon') || date === null) return null;
    const sooner = (items?.dated ?? []).filter((item) => item.date !== null && item.date < date);
    const rows = sooner.map(({ row }) => row);
    const reader = await this.#findReader(message, topic, rows);
    const own = sooner.filter(({ row }) => reader?.backupIds.includes(row.backup_id) === true);
    return earliest(...own.map((item) => item.date));
  }

  async #namesReader(message: MailMessage, topic: Topic, rows: readonly BackupRow[] = []) {
    return (await this.#findReader(message, topic, rows)) !== undefined;
  }

  /** The mail's reader among the people of these backups, with those of them that name the reader. */
  async #findReader({ recipient }: MailMessage, { claim, derived }: Topic, rows: readonly BackupRow[]) {
    if (claim === undefined || rows.length === 0) return undefined;
    return (await this.people.list(claim, rows, derived)).find((each) => each.recipient === recipient);
  }

  #findLinks({ place, recipient }: MailMessage, { claim, items }: Topic, language: string) {
    if (claim === undefined || place.role !== 'owner') return undefined;
    const { claim_id: claimId } = claim;
    return {
      pauseLink: items?.isPausable === false ? undefined : this.pauseLinks.urlOf(claimId, recipient, language),
      claimId,
    };
  }
}

function kindOf({ event }: MailMessage, { kind, backups, items }: Topic): Pick<MailContext, 'kind' | 'hasWills'> {
  const wills = backups.filter((row) => items?.wills.includes(row.backup_id) === true).length;
  return event !== 'opened' && wills > 0 && wills === backups.length ? { kind: 'will' } : { kind, hasWills: wills > 0 };
}

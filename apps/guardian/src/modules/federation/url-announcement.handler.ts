import { Injectable } from '@nestjs/common';
import { type ParsedStatement, type UrlAnnouncement, verifyUrlAnnouncement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { federationProblem } from '../membership/membership-problems.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';

/** Accepts URL announcements of guardians, including joining and leaving ones. The newest announcement wins. */
@Injectable()
@HandlesStatement({
  type: 'url-announcement',
  shared: true,
  urgent: true,
  event: 'federation',
  bounds: [
    { per: 'signer', max: 1000 },
    { per: 'signer', max: 16, withinSeconds: 3600 },
  ],
})
export class UrlAnnouncementHandler implements StatementHandler<'url-announcement'> {
  #isAborted: (signerKey: string) => Promise<boolean> = async () => false;

  constructor(
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
  ) {}

  /** Registers the check for keys that were created for an aborted reshare. */
  rejectAbortedKeys(isAborted: (signerKey: string) => Promise<boolean>): void {
    this.#isAborted = isAborted;
  }

  async verify({ text, body }: ParsedStatement<'url-announcement'>): Promise<UrlAnnouncement> {
    const signerKey = body.signer.key;
    const membership = await this.federation.current();
    if (!membership.members.some(({ guardian }) => membership.keysOfMember(guardian.index).includes(signerKey))) {
      // Peers keep these in their logs. The rejection is final, because replication waits and retries after NOT_A_GUARDIAN.
      const { current, agreed } = membership;
      const isSkipped = agreed !== null && body.epoch > current.epoch && body.epoch < agreed.epoch;
      if (body.epoch < current.epoch || isSkipped || (await this.#isAborted(signerKey)))
        throw federationProblem('ANNOUNCEMENT_STALE', 'announcement is signed by a key of a past or aborted epoch');
      throw federationProblem('NOT_A_GUARDIAN', 'announcement is not signed by a guardian of this federation');
    }
    const announcement = verifyUrlAnnouncement(text, signerKey);
    const known = await this.announcements.find(signerKey);
    if (known !== null && known.body.issuedAt > announcement.body.issuedAt) {
      throw federationProblem('ANNOUNCEMENT_STALE', 'a newer announcement of this guardian is known');
    }
    return announcement;
  }

  async apply(tx: Tx, announcement: UrlAnnouncement): Promise<void> {
    await this.announcements.save(tx, announcement);
  }
}

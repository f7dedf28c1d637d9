import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import type { GuardianReport, Shortfall } from '@wardkeep/operator';
import type { Membership } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { StoredVersionRepository } from '../../backups/storage/stored-version.repository.js';
import { FirstCopiesService } from '../../federation/invites/first-copies.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { SurvivalService } from '../../share-files/survival/survival.service.js';

/** The longest that the page waits for peers. */
const PATIENCE_MS = 2000;
/** Names no real mail. Of the answer, only `canSend` matters, which `hello` must not tell strangers. */
const ANY_MAIL = { subjectId: 'outlook', digests: [encodeBase64url(new Uint8Array(32))] };

/** Finds what leaves owners unprotected although every node works (promise 10). */
@Injectable()
export class ShortfallsService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly mail: MailQueueService,
    private readonly peers: PeerClient,
    private readonly firstCopies: FirstCopiesService,
    private readonly survival: SurvivalService,
    private readonly versions: StoredVersionRepository,
  ) {}

  async list(membership: Membership, guardians: readonly GuardianReport[]): Promise<Shortfall[]> {
    const found: Shortfall[] = [];
    if (!(await this.#canAnyoneMail(membership, guardians))) found.push('no-mail');
    if ((await this.firstCopies.findAwaited()) !== null) found.push('no-first-copies');
    if (await this.#isNothingCopied(membership)) found.push('nothing-copied');
    return found;
  }

  async #canAnyoneMail(membership: Membership, guardians: readonly GuardianReport[]): Promise<boolean> {
    if (await this.mail.canSend()) return true;
    const own = this.federation.self(membership).index;
    const signal = AbortSignal.timeout(PATIENCE_MS);
    const ask = async ({ index }: GuardianReport): Promise<boolean> => {
      try {
        const report = await this.peers.safeCall(index, 'sentMail', ANY_MAIL, { signal });
        return report.success && report.data.canSend;
      } catch (error) {
        if (isPeerFailure(error) || error === signal.reason) return false;
        throw error;
      }
    };
    const others = guardians.filter(({ index, state }) => index !== own && state !== 'away');
    return (await Promise.all(others.map(ask))).includes(true);
  }

  /** Guardians make their first copies before the first owner enrols, so copies can combine and still hold no backup. */
  async #isNothingCopied(membership: Membership): Promise<boolean> {
    const oldest = await this.versions.findFirstCommit(this.db, null);
    if (oldest === null) return false;
    const survival = await this.survival.findSurvival(membership);
    return (await this.versions.findFirstCommit(this.db, survival?.before ?? null)) === oldest;
  }
}

import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { UrlsRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { fromInput } from '../../platform/problem/index.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { StatementService } from '../statements/statement.service.js';
import { FederationService } from '../membership/federation.service.js';
import { MembershipRepository } from '../membership/membership.repository.js';
import { OwnCardService } from '../membership/own-card.service.js';

/** Publishes this node's URLs and its guardian's contact details. */
@Injectable()
export class UrlAnnouncementService implements OnApplicationBootstrap {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly announcements: AnnouncementRepository,
    private readonly statements: StatementService,
    private readonly memberships: MembershipRepository,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    this.federation.onChanged(() => {
      // Announcements from before the federation existed become statements now. Known ones are skipped.
      this.#publish().catch((error: unknown) => this.log.error({ err: error }, 'cannot announce urls'));
    });
    await this.federation.find();
  }

  /** Announces one to four URLs in order of preference, and any new contact, under every key of this node. */
  async change(operator: OperatorCaller, request: UrlsRequest): Promise<{ urls: readonly string[] }> {
    const { urls, contact } = request;
    const announcements = await fromInput(() => this.own.announce(request));
    const keep = async (tx: Tx): Promise<void> => {
      for (const announcement of announcements) await this.announcements.save(tx, announcement);
      // The guardian's other processes then read the address again.
      await this.memberships.mark(tx, `urls/${announcements[0]?.id ?? ''}`);
      await this.audit.record(tx, operator, 'federation.urls', [...urls, contact ?? []].flat().join(' '));
    };
    const [inForce] = await this.#ownKeys();
    const current = announcements.find(({ body }) => body.signer.key === inForce);
    await (current === undefined ? this.db.write(keep) : this.statements.publish(current, undefined, keep));
    await this.own.followAnnouncement();
    await this.#publish();
    return { urls };
  }

  /** Publishes the announcement of each key in use. Known ones are skipped. */
  async #publish(): Promise<void> {
    const keys = await this.#ownKeys();
    const newest = await this.own.findAnnouncement();
    if (keys.length === 0 || newest === null) return;
    const made = new Map((await this.own.announce(newest.body)).map((each) => [each.body.signer.key as string, each]));
    for (const key of keys) {
      // The key of a new epoch has no announcement yet.
      const announcement = (await this.announcements.find(key)) ?? made.get(key);
      if (announcement !== undefined) await this.statements.publish(announcement);
    }
  }

  /** This node's keys in the configs in use, the current one first. Empty before there is a federation. */
  async #ownKeys(): Promise<readonly string[]> {
    const membership = await this.federation.find();
    if (membership === null) return [];
    return membership.configsInUse.flatMap((config) => {
      const self = this.federation.findSelf(config);
      return self === null ? [] : (membership.findKey(config, self) ?? []);
    });
  }
}

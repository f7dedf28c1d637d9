import { Injectable } from '@nestjs/common';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { AppHomeService } from '../../federation/app-home/app-home.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { mailLinksOf } from './mail-links.js';
import type { Sender } from './templates.js';

/** Reads what every mail says of the federation. Call it when sending: a queued mail can outlast a home or an address. */
@Injectable()
export class MailSenderService {
  constructor(
    private readonly config: NodeConfig,
    private readonly federation: FederationService,
    private readonly homes: AppHomeService,
    private readonly announcements: AnnouncementRepository,
  ) {}

  async get(): Promise<Sender> {
    const membership = await this.federation.current();
    const guardians = await this.announcements.listAddresses(membership);
    const links = mailLinksOf({
      config: membership.current,
      home: (await this.homes.find())?.url,
      ownUrl: this.config.file.publicUrl,
      guardianUrls: guardians.flatMap(({ urls }) => urls.slice(0, 1)),
    });
    return { federation: membership.name, guardians, links };
  }
}

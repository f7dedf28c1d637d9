import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { CardResponse } from '@wardkeep/operator';
import {
  type CardBundle,
  type GuardianCard,
  type HelloResponse,
  type Membership,
  verifyCard,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database } from '../../platform/database/index.js';
import { readPublicKeys } from '../../platform/keystore/node-key.repository.js';
import { problem } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { helloResponseOf, cardResponseOf } from '../membership/card-responses.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { MembershipRepository } from '../membership/membership.repository.js';

/** Serves the node's card while it is sealed. No key is needed: the data is already signed, and stored unencrypted. */
@Injectable()
export class SealedCardService implements OnModuleInit {
  constructor(
    private readonly config: NodeConfig,
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    private readonly memberships: MembershipRepository,
    private readonly configs: ConfigRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly clock: Clock,
  ) {}

  /** A sealed node's alerts name its address too. An edit of `node.json` is newer, and is announced on unsealing. */
  async onModuleInit(): Promise<void> {
    // Only a node that starts sealed reads it: sealing must work without the database.
    if (this.config.followsAnnouncement) return;
    if ((await this.settings.find('announced-url')) !== this.config.configuredUrl) return;
    this.config.followAnnouncement((await this.show()).urls);
  }

  /** @returns The name on the node's original card, or the one in `node.json` if it has no card yet. */
  async name(): Promise<string> {
    return (await this.#findFirst())?.body.name ?? this.config.file.name;
  }

  async hello(): Promise<HelloResponse> {
    const membership = await this.memberships.find();
    return { ...helloResponseOf(await this.#bundle(membership), membership, this.clock.now()), sealed: true };
  }

  async show(): Promise<CardResponse> {
    const first = await this.#first();
    return cardResponseOf(
      await this.#bundle(await this.memberships.find()),
      first.body.signer.key,
      await this.configs.hasSigned(),
    );
  }

  async #first(): Promise<GuardianCard> {
    const card = await this.#findFirst();
    if (card === null) throw problem('SEALED', 'this node has no card until it is first unsealed');
    return card;
  }

  async #findFirst(): Promise<GuardianCard | null> {
    const text = await this.settings.find('guardian-card');
    return text === null ? null : verifyCard(text);
  }

  async #bundle(membership: Membership | null): Promise<CardBundle> {
    const own = new Set(await readPublicKeys(this.database));
    const isOwn = (key: string | null): boolean => key !== null && own.has(key);
    const [guardian] =
      membership?.configsInUse.flatMap((config) =>
        config.guardians.filter((each) => isOwn(each.signingKey) || isOwn(membership.findKey(config, each))),
      ) ?? [];
    const card = guardian?.card ?? (await this.#first());
    const announcement = await this.announcements.find(card.body.signer.key);
    if (announcement === null) throw new Error('node has announced no url');
    return { card, announcement };
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url, type SigningKey } from '@wardkeep/crypto/internal';
import type { NodeRequest, UrlsRequest } from '@wardkeep/operator';
import {
  type Body,
  type CardBundle,
  FOUNDING_EPOCH,
  type GuardianCard,
  isProtocolError,
  kemDigestOf,
  PROTOCOL_VERSION,
  signStatement,
  type UrlAnnouncement,
  verifyCard,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { findFirstRun } from '../../platform/config/first-run-file.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { fromInput, problem } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { StartError } from '../../platform/start-error.js';
import { AnnouncementRepository } from './announcement.repository.js';
import { ConfigRepository } from './config.repository.js';
import { KemKeyRepository } from './kem-key.repository.js';
import { federationProblem } from './membership-problems.js';
import { FederationService } from './federation.service.js';
import { SOFTWARE_VERSION } from './software-version.js';

/** This node's card (its signed self-description), and its URLs, which are announced again whenever they change. */
@Injectable()
export class OwnCardService implements OnModuleInit {
  #card: GuardianCard | undefined;

  constructor(
    private readonly config: NodeConfig,
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly configs: ConfigRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly audit: AuditRepository,
    private readonly kemKeys: KemKeyRepository,
  ) {}

  /** @throws StartError CONFIG_INVALID if the name, contact or URL is not valid in a card. */
  async onModuleInit(): Promise<void> {
    this.#card = await this.#findOrMakeCard();
    await this.#announceEdit();
    await this.followAnnouncement();
  }

  /** Points links and checks at the address that this node has announced. */
  async followAnnouncement(): Promise<void> {
    this.config.followAnnouncement((await this.findAnnouncement())?.body.urls ?? []);
  }

  async #announceEdit(): Promise<void> {
    const publicUrl = this.config.configuredUrl;
    if ((await this.settings.find('announced-url')) === publicUrl) return;
    const announcements = await this.#checked(() => this.announce({ urls: [publicUrl] }));
    await this.db.write(async (tx) => {
      for (const announcement of announcements) await this.announcements.save(tx, announcement);
      await this.settings.save(tx, 'announced-url', publicUrl);
    });
  }

  /** Reloads the card and address, which another process of this guardian may have replaced. */
  async reload(): Promise<void> {
    this.#card = await this.#findOrMakeCard();
    await this.followAnnouncement();
  }

  /** The node's original card, used in the founding ceremony. Later epochs have their own cards. */
  get card(): GuardianCard {
    if (this.#card === undefined) throw new Error('card is not available before the modules are initialised');
    return this.#card;
  }

  /** Signing key of the original card, base64url. */
  get key(): string {
    return this.card.body.signer.key;
  }

  /** @throws ProblemError NODE_FIXED once this node has signed a config. */
  async replace(operator: OperatorCaller, { name, contact, urls }: NodeRequest): Promise<void> {
    const announcements = await fromInput(() => this.announce({ urls, contact }));
    const fixed = () =>
      federationProblem('NODE_FIXED', 'the card cannot be changed after this node has signed a config');
    if (await this.isFixed()) throw fixed();
    const card = await this.#makeCard(name, contact);
    const publicUrl = urls[0] ?? '';
    const isSaved = await this.configure({ name, contact, publicUrl });
    await this.db.write(async (tx) => {
      if (await this.configs.hasSigned(tx)) throw fixed();
      if (isSaved) await this.settings.save(tx, 'announced-url', publicUrl);
      await this.settings.save(tx, 'guardian-card', card.text);
      for (const announcement of announcements) await this.announcements.save(tx, announcement);
      await this.audit.record(tx, operator, 'node.card', name);
    });
    this.#card = verifyCard(card.text);
    await this.followAnnouncement();
  }

  /**
   * Writes the wizard's answers to `node.json`. After the first run that file is its administrator's, and may be read-only.
   *
   * @returns Whether the node is in its first run.
   * @throws ProblemError BODY_INVALID if the node could not start with them.
   */
  async configure(answers: Partial<Pick<NodeConfig['file'], 'name' | 'contact' | 'publicUrl'>>): Promise<boolean> {
    if ((await findFirstRun(this.config.folder)) === null) return false;
    await this.config.save(answers).catch((error: unknown) => {
      throw error instanceof StartError && error.code === 'CONFIG_INVALID'
        ? problem('BODY_INVALID', error.message)
        : error;
    });
    return true;
  }

  /** @returns Whether the card is part of a config that this node has signed. */
  isFixed(): Promise<boolean> {
    return this.configs.hasSigned();
  }

  /** @returns The current card with its newest announcement, as shown in a QR code or string. */
  async bundle(): Promise<CardBundle> {
    const membership = await this.federation.find();
    const guardians = membership?.configsInUse.flatMap((config) => this.federation.findSelf(config) ?? []) ?? [];
    const card = guardians[0]?.card ?? this.card;
    const announcement = await this.announcements.find(card.body.signer.key);
    if (announcement === null) throw new Error('node has announced no url');
    return { card, announcement };
  }

  /**
   * Returns the announcement of this node's newest key that has one. Older keys may be stale: an erased key cannot
   * announce a change, and another instance's key announces another machine.
   */
  findAnnouncement(): Promise<UrlAnnouncement | null> {
    const held = this.keystore.epochs.flatMap((epoch) => this.keystore.signingKeyTexts(epoch));
    return this.announcements.findFirst([...held.toReversed(), this.key]);
  }

  /**
   * Signs URL announcements, without storing them. They are dated after all earlier ones, even if the clock went back.
   * Every key of this node signs one, because guardians enter a new epoch at different times and a card keeps its first
   * generation's key.
   *
   * @param request - One to four URLs in order of preference. An omitted contact stays unchanged.
   * @throws ProtocolError STATEMENT_MALFORMED for an invalid node URL.
   */
  async announce({ urls, contact: changed }: UrlsRequest): Promise<UrlAnnouncement[]> {
    const contact = changed ?? (await this.#carryContact(urls));
    const keys = this.keystore.epochs.flatMap((epoch) =>
      this.keystore.signingKeys(epoch).map((key) => ({ epoch, key })),
    );
    return Promise.all(
      keys.map(async ({ epoch, key }) => {
        const signerKey = encodeBase64url(key.publicKey);
        const last = await this.announcements.find(signerKey);
        const issuedAt = Math.max(this.clock.now(), (last?.body.issuedAt ?? -1) + 1);
        const fields = { urls, ...(contact === undefined ? {} : { contact }), issuedAt };
        const { text } = this.#sign('url-announcement', epoch, fields, key);
        return verifyUrlAnnouncement(text, signerKey);
      }),
    );
  }

  /** Creates any missing keys of a proposed epoch. Returns the card for its config, and an announcement by that key. */
  async prepareNextEpoch(epoch: number): Promise<CardBundle> {
    const { card: last, announcement } = await this.bundle();
    const { name } = last.body;
    const { urls, contact = last.body.contact } = ((await this.findAnnouncement()) ?? announcement).body;
    const card = verifyCard((await this.#makeCard(name, contact, epoch)).text);
    const announced = (await this.announce({ urls })).find(({ body }) => body.signer.key === card.body.signer.key);
    if (announced === undefined) throw new Error('node has no key for the epoch of the new card');
    await this.db.write((tx) => this.announcements.save(tx, announced));
    return { card, announcement: announced };
  }

  /** A guardian who gave no contact details has its address as its contact, which must not outlive a move. */
  async #carryContact(urls: readonly string[]): Promise<string | undefined> {
    const last = (await this.findAnnouncement())?.body;
    if (last === undefined) return undefined;
    const contact = last.contact ?? this.card.body.contact;
    return last.urls.includes(contact) && !urls.includes(contact) ? urls[0] : last.contact;
  }

  async #findOrMakeCard(): Promise<GuardianCard> {
    const known = await this.settings.find('guardian-card');
    if (known !== null) return verifyCard(known);
    const { name, contact, publicUrl } = this.config.file;
    const made = await this.#checked(() =>
      this.#makeCard(name.normalize('NFC'), contact.trim().normalize('NFC') || publicUrl),
    );
    await this.db.write((tx) => this.settings.insert(tx, 'guardian-card', made.text));
    // Another process of this guardian may have stored its card first.
    return verifyCard((await this.settings.find('guardian-card')) ?? made.text);
  }

  /** Creates the epoch's missing keys first. Stored keys of suite 1 lack only their X-Wing counterparts. */
  async #makeCard(name: string, contact: string, epoch = FOUNDING_EPOCH) {
    if (this.keystore.findKemKeyPair(epoch) === undefined) {
      await this.db.write((tx) => this.keystore.createEpochKeys(tx, epoch, this.clock.now()));
      await this.federation.refresh();
    }
    const softwareVersion = await this.offerSuite2(epoch);
    return this.#sign('guardian-card', epoch, {
      issuedAt: this.clock.now(),
      name,
      sealingKey: keyText(this.keystore.sealingKeyPair(epoch)),
      ...(epoch === FOUNDING_EPOCH ? {} : { reshareKey: keyText(this.keystore.sealingKeyPair(epoch, 'reshare')) }),
      contact,
      softwareVersion,
      protocolVersion: PROTOCOL_VERSION,
    });
  }

  /**
   * Publishes the epoch's X-Wing keys.
   *
   * @returns The version for the card, which ends in the digest under which anyone can now fetch them.
   */
  async offerSuite2(epoch: number): Promise<string> {
    const [sealing, reshare] = [this.keystore.findKemKeyPair(epoch), this.keystore.findKemKeyPair(epoch, 'reshare')];
    if (sealing === undefined || reshare === undefined) throw new Error(`node has no X-Wing keys of epoch ${epoch}`);
    const keys = { sealing: keyText(sealing), reshare: keyText(reshare) };
    await this.db.write((tx) => this.kemKeys.save(tx, keys));
    return `${SOFTWARE_VERSION}+${kemDigestOf(keys)}`;
  }

  #sign(
    type: 'guardian-card' | 'url-announcement',
    epoch: number,
    fields: object,
    key: SigningKey = this.keystore.signingKey(epoch),
  ) {
    const signer = { role: 'node', key: encodeBase64url(key.publicKey) };
    const body = { type, version: 1, federationId: null, epoch, signer, ...fields };
    return signStatement(body as unknown as Body<typeof type>, key);
  }

  async #checked<T>(make: () => T | Promise<T>): Promise<T> {
    try {
      return await make();
    } catch (cause) {
      if (!isProtocolError(cause)) throw cause;
      throw new StartError('CONFIG_INVALID', `name, contact or publicUrl of node.json: ${cause.message}`, { cause });
    }
  }
}

const keyText = ({ publicKey }: { readonly publicKey: Uint8Array }): string => encodeBase64url(publicKey);

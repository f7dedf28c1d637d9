import { Injectable } from '@nestjs/common';
import { acknowledgedAt, type Membership, parseEnvelopeOf, type SealedConfig } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { type ChangeRecord, type GuardianChange, GuardianChangeRepository } from './guardian-change.repository.js';

/** Notifications about a change expire after this time. */
export const CHANGE_LIFETIME_MS = 60 * 86_400_000;

/** Detects that a reshare, or a restore by declaration, has changed the guardians or their addresses. */
@Injectable()
export class GuardianChangeService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly configs: ConfigRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly records: GuardianChangeRepository,
    private readonly statements: StatementRepository,
  ) {}

  /** @returns The latest change, recorded when its epoch is first seen; null if there is none or it has expired. */
  async findRecent(): Promise<GuardianChange | null> {
    const membership = await this.federation.find();
    if (membership === null) return null;
    const known = await this.records.find();
    const record = known?.configId === membership.current.id ? known : await this.#record(membership, known);
    const { change } = await this.#recordRestore(membership, record);
    return change !== null && this.clock.now() - change.since < CHANGE_LIFETIME_MS ? change : null;
  }

  /** After a fire, a device may know no address that responds, and so cannot learn the new ones by itself. */
  async #recordRestore(membership: Membership, known: ChangeRecord): Promise<ChangeRecord> {
    const declared = membership.instances.findLast(({ isAttended }) => isAttended);
    if (declared === undefined || declared.epoch === known.restoredEpoch) return known;
    const { epoch } = declared;
    const since = acknowledgedAt(declared);
    if (this.clock.now() - since >= CHANGE_LIFETIME_MS || (known.change?.epoch ?? epoch) > epoch) return known;
    const urls = await this.#listUrls(membership);
    if (!(await this.#hadOtherUrls(membership, epoch, urls))) return known;
    return this.database.write(async (tx) => {
      const stored = (await this.records.find(tx)) ?? known;
      if (stored.restoredEpoch === epoch) return stored;
      const record = { ...stored, urls, restoredEpoch: epoch, change: newChange(epoch, since) };
      await this.records.save(tx, record);
      return record;
    });
  }

  /** Reads the log, because a restored node has no record of the addresses before the fire. */
  async #hadOtherUrls(membership: Membership, epoch: number, urls: ChangeRecord['urls']): Promise<boolean> {
    const guardians = membership.findEpoch(epoch)?.guardians ?? [];
    const now = new Map(guardians.map(({ signingKey, index }) => [signingKey, urls[String(index)]]));
    const rows = await this.statements.listOnFederation(this.database, 'url-announcement');
    return rows.some(({ text }) => {
      const { body } = parseEnvelopeOf(text, 'url-announcement');
      const current = now.get(body.signer.key);
      return current !== undefined && current !== body.urls.join(' ');
    });
  }

  /** Leaves out a guardian without an announcement, which does not count as a changed address. */
  async #listUrls(membership: Membership): Promise<ChangeRecord['urls']> {
    const announced = (await this.announcements.listAddresses(membership)).filter(({ urls }) => urls.length > 0);
    return Object.fromEntries(announced.map(({ index, urls }) => [String(index), urls.join(' ')]));
  }

  async #record(membership: Membership, known: ChangeRecord | null): Promise<ChangeRecord> {
    const urls = await this.#listUrls(membership);
    const hasMoved = Object.entries(urls).some(([index, now]) => now !== (known?.urls[index] ?? now));
    const configs = membership.chain.map(({ config }) => config);
    // -1 on a node's first check, and after a rollback from a disputed epoch.
    const seenAt = configs.findIndex(({ id }) => id === known?.configId);
    const changed =
      seenAt >= 0 && hasMoved
        ? membership.current
        : configs.findLast((config, at) => at > seenAt && isWorthTelling(config, configs[at - 1]));
    const since = changed === undefined ? null : (await this.configs.sealingTimes()).get(changed.id);
    return this.database.write(async (tx) => {
      const stored = await this.records.find(tx);
      // Another process may have been first.
      if (stored !== null && stored.configId !== known?.configId) return stored;
      const unfinished = seenAt >= 0 ? (stored?.change ?? null) : null;
      const change = changed === undefined ? unfinished : newChange(changed.epoch, since ?? this.clock.now());
      const record = { ...stored, configId: membership.current.id, urls, change };
      await this.records.save(tx, record);
      return record;
    });
  }
}

const indexesOf = ({ guardians }: SealedConfig): string => guardians.map(({ index }) => index).join();

/** Whether the members differ, or fewer of them can approve a claim. An owner is told of every loosening (promise 6). */
const isWorthTelling = (config: SealedConfig, before: SealedConfig | undefined): boolean =>
  before !== undefined &&
  (indexesOf(config) !== indexesOf(before) || config.size.approvalThreshold < before.size.approvalThreshold);

const newChange = (epoch: number, since: number): GuardianChange => ({
  epoch,
  since,
  push: { after: '', count: 0, isQueued: false },
  mail: { after: null, nextAt: 0, isQueued: false },
  hasSent: false,
  isSentByPeer: false,
});

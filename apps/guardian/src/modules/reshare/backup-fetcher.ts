// Backups that a new guardian does not have yet, asked of the others.
import { Inject, Injectable } from '@nestjs/common';
import {
  backupCopiesAnswer,
  type BackupCopy,
  type BackupId,
  type HistoryReport,
  type KnownBackup,
  type Membership,
  namedPeopleAnswer,
  type Parcel,
  parseEnvelopeOf,
  parseGuardianIndex,
  readCommit,
  type ReshareRecord,
  type ReshareView,
  type SealedConfig,
  type SoundEpochPart,
  type StatementId,
  verifyEpochPart,
} from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/database.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { BackupCopies, type SoundCopy } from '../enrolment/backup-copies.js';
import { BackupHistories } from '../enrolment/backup-histories.js';
import { BackupRepository } from '../enrolment/backup.repository.js';
import { type CheckedHistory, HistoryChecks } from '../enrolment/history-checks.js';
import { PendingHistories } from '../enrolment/pending-histories.js';
import { FederationService } from '../federation-core/federation.service.js';
import { NamedPeople } from '../recovery/standing/named-people.js';
import { StatementIntake } from '../sync/statement-intake.js';
import { BackupSources, HISTORIES_AT_ONCE } from './backup-sources.js';
import { ReshareContents } from './reshare-contents.js';

const ASKED_AT_ONCE = 64;
/** How long guardians get to say who is named beside claims, milliseconds. */
const PEOPLE_MS = 60_000;

/** The sources of a backup's payload and history. */
interface Suppliers {
  /** Indexes of guardians that have it. */
  readonly dealers: readonly number[];
  /** From {@link BackupFetcher.reportsFor}. */
  readonly reportsOn: (backupId: BackupId) => Promise<readonly HistoryReport[]>;
}

/** Fetches copies of backups, and stores them once dealers have said whose they are. */
@Injectable()
export class BackupFetcher {
  /** Versions that no guardian supplied when they were last asked for, each with the id of its reshare. */
  readonly #missing = new Map<StatementId, string>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly contents: ReshareContents,
    private readonly copies: BackupCopies,
    private readonly backups: BackupRepository,
    private readonly checks: HistoryChecks,
    private readonly histories: BackupHistories,
    private readonly pending: PendingHistories,
    private readonly federation: FederationService,
    private readonly named: NamedPeople,
    private readonly sources: BackupSources,
    private readonly intake: StatementIntake,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** @returns Counts of missing and locked backups, with the sources' problems; null when both are zero. */
  async status(reshareId: string): Promise<NonNullable<ReshareView['transfer']> | null> {
    const isFetching = this.federation.lacksPartsOf(reshareId);
    const missing = isFetching ? [...this.#missing.values()].filter((id) => id === reshareId).length : 0;
    const locked = await this.pending.countLocked();
    return missing + locked === 0 ? null : { missing, locked, sources: this.sources.problems() };
  }

  /** @returns Backups that this node does not have, as others know them; what nobody gives now is missing. */
  async known(
    record: ReshareRecord,
    manifestIds: readonly StatementId[],
  ): Promise<ReadonlyMap<StatementId, KnownBackup>> {
    const found = new Map<StatementId, KnownBackup>();
    for (const id of manifestIds) {
      const copy = await this.#kept(record, id);
      if (copy !== null) found.set(id, knownOf(copy, record));
    }
    for (const index of await this.#oldGuardians(record)) {
      for (;;) {
        const missing = manifestIds.filter((id) => !found.has(id)).slice(0, ASKED_AT_ONCE);
        const copies = missing.length === 0 ? [] : await this.#ask(record, index, missing);
        if (copies.length === 0) break;
        for (const copy of copies) {
          found.set(copy.manifest.id, knownOf(copy, record));
          this.#missing.delete(copy.manifest.id);
        }
      }
    }
    for (const id of manifestIds) if (!found.has(id)) this.#miss(record, id, 'copy');
    return found;
  }

  /** Returns a function that gets the old guardians' reports on one of these backups, and fetches those of the next ones with them. */
  reportsFor(record: ReshareRecord, backups: readonly KnownBackup[]): Suppliers['reportsOn'] {
    const ids = backups.map(({ manifest }) => manifest.body.header.backupId);
    let fetched: ReadonlyMap<BackupId, readonly HistoryReport[]> = new Map();
    let at = 0;
    return async (backupId) => {
      at = Math.max(at, ids.indexOf(backupId, at));
      if (!fetched.has(backupId)) {
        const next = [backupId, ...ids.slice(at + 1, at + HISTORIES_AT_ONCE)];
        fetched = await this.sources.histories(record.membership, await this.#oldGuardians(record), next);
      }
      return fetched.get(backupId) ?? [];
    };
  }

  /**
   * Stores a backup that this node does not have, with C and its history. If no guardian supplies the policy that its receipts name,
   * it is still stored, but locked until one does.
   *
   * @param lookup - As dealers gave it.
   * @returns Whether it is here now.
   */
  async bring(
    record: ReshareRecord,
    manifestId: StatementId,
    lookup: Pick<Parcel, 'lookupId' | 'nonce'>,
    epoch: number,
    { dealers, reportsOn }: Suppliers,
  ): Promise<boolean> {
    if ((await this.backups.findCommitted(this.db, manifestId)) !== null) return true;
    const sound = await this.#kept(record, manifestId);
    if (sound === null) return this.#miss(record, manifestId, 'copy');
    const supplied = await this.sources.payload(dealers, sound.manifest);
    if (supplied === null) return this.#miss(record, manifestId, 'payload');
    const { backupId } = sound.manifest.body.header;
    const reports = await reportsOn(backupId);
    const all = [...reports, reportOf(sound.copy, supplied.index)];
    const history = await this.checks.check(backupId, all, record.membership, epoch);
    if (isLastChance(record, reports) && !hasPolicy(history, sound)) return this.#miss(record, manifestId, 'policy');
    const now = this.clock.now();
    const tried = { reporters: reports.map(({ index }) => index), at: now };
    const { isLocked, isSettled } = await this.db.write(async (tx) => {
      await this.copies.insert(tx, sound, supplied.payload, lookup, record.membership, { epoch, now });
      const outcome = await this.histories.merge(tx, history, now);
      if (!outcome.isSettled) await this.pending.save(tx, backupId, { ...outcome, cause: manifestId, tried });
      return outcome;
    });
    this.#missing.delete(manifestId);
    if (isLocked) this.log.warn({ backupId }, 'backup is locked until another guardian supplies its policy');
    for (const carried of sound.copy.said) await this.intake.take(carried, supplied.index);
    // Without q reports, the policies of a later owner key have only now come in.
    if (!isSettled) await this.db.write((tx) => this.histories.keepPlanKeys(tx, history));
    return true;
  }

  /**
   * Learns who is named beside claims, which nobody had sealed to this guardian. All old guardians are asked: one may keep somebody back.
   *
   * @param config - In which this node is to be a guardian.
   */
  async learnPeople({ membership }: ReshareRecord, config: SealedConfig): Promise<void> {
    const recipient = this.federation.findSelf(config)?.sealingKey ?? '';
    const until = this.clock.now() + PEOPLE_MS;
    await Promise.all(
      membership.current.guardians.map(async ({ index }) => {
        // One that never comes to an end keeps nobody from what the others say.
        for (let after = 0; this.clock.now() < until;) {
          const answer = await this.sources.post(index, 'people', { after }, namedPeopleAnswer);
          if (answer === null) return;
          this.sources.succeed(index, 'people');
          for (const { statementId, sealed } of answer.people)
            await this.named.take(statementId, sealed, recipient, config.epoch);
          const next = answer.next ?? 0;
          if (next <= after) return;
          after = next;
        }
      }),
    );
  }

  #miss({ id }: ReshareRecord, manifestId: StatementId, part: 'copy' | 'payload' | 'policy'): false {
    if (this.#missing.get(manifestId) !== id)
      this.log.warn({ manifestId, part }, 'no guardian has supplied a backup yet');
    this.#missing.set(manifestId, id);
    return false;
  }

  async #oldGuardians({ membership }: ReshareRecord): Promise<number[]> {
    const own = this.federation.seat(await this.federation.current()).index;
    return membership.current.guardians.map(({ index }) => index).filter((index) => index !== own);
  }

  async #kept({ membership }: ReshareRecord, manifestId: StatementId): Promise<SoundCopy | null> {
    const text = await this.contents.find(manifestId);
    return text === null ? null : this.copies.verify(JSON.parse(text) as BackupCopy, membership);
  }

  async #ask({ id, membership }: ReshareRecord, index: number, manifestIds: readonly string[]): Promise<SoundCopy[]> {
    const answer = await this.sources.post(index, 'backups', { manifestIds }, backupCopiesAnswer);
    if (answer === null) return [];
    const sound = answer.copies.flatMap((copy) => {
      try {
        const found = this.copies.verify(copy, membership);
        const isWhole = found !== null && partOf(found, membership) !== undefined;
        if (isWhole && manifestIds.includes(found.manifest.id)) return found;
        this.sources.fail(index, 'backups', 'invalid', 'WRONG_SUBJECT', { manifestId: found?.manifest.id });
      } catch (error) {
        this.sources.reject(index, 'backups', error);
      }
      return [];
    });
    if (sound.length === answer.copies.length) this.sources.succeed(index, 'backups');
    await this.db.write(async (tx) => {
      for (const { manifest, copy } of sound) await this.contents.save(tx, id, manifest.id, JSON.stringify(copy));
    });
    return sound;
  }
}

/** The statements in a copy, as a report without times. A format 1 node supplies nothing else. */
function reportOf({ policy, policyParcels, planKey, said }: BackupCopy, index: number): HistoryReport {
  const undated = { receivedAt: 0, planKey };
  const entries = [
    { ...undated, text: policy, parcels: policyParcels, shared: false },
    ...said.map(({ text, parcels }) => ({ ...undated, text, parcels, shared: true })),
  ];
  return { index: parseGuardianIndex(index), isWitness: false, ownerKey: null, entries };
}

/** Whether a report is missing that cannot be fetched later, because every old guardian leaves. */
function isLastChance({ membership, proposal }: ReshareRecord, reports: readonly HistoryReport[]): boolean {
  const { guardians } = membership.current;
  const stays = guardians.some(({ index }) => proposal.successor.guardians.some((next) => next.index === index));
  return !stays && reports.length < guardians.length;
}

function hasPolicy({ entries }: CheckedHistory, { copy }: SoundCopy): boolean {
  const { policyId } = readCommit(parseEnvelopeOf(copy.commit, 'commit').body);
  return entries.some(({ statement }) => statement.id === policyId);
}

function knownOf(sound: SoundCopy, { membership }: ReshareRecord): KnownBackup {
  const epochPart = partOf(sound, membership);
  if (epochPart === undefined)
    throw new Error('copy of a backup was kept that lacks the part of the epoch that is left');
  return { manifest: sound.manifest, epochPart };
}

/** Of the epoch that is left. */
const partOf = ({ manifest, copy }: SoundCopy, membership: Membership): SoundEpochPart | undefined =>
  copy.epochParts
    .map((text) => verifyEpochPart(text, manifest, membership))
    .find(({ epoch }) => epoch === membership.current.epoch);

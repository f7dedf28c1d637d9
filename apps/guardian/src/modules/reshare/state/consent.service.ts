import { Injectable } from '@nestjs/common';
import type { LeftBehindBackup } from '@wardkeep/operator';
import {
  absentGuardians,
  consentCovers,
  type CourseRecord,
  dealingProgress,
  isBeyondSaving,
  MAX_LEFT_BEHIND,
  mayEraseOldEpoch,
  type OperatorConsent,
  type ReshareRecord,
  type SealedConfig,
  shortfallOf,
  type UndealtBackup,
  waivableGuardians,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { isLive } from '../../backups/storage/backup-rows.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { ConfigRepository } from '../../membership/config.repository.js';

/** A request for the operator's consent to continue without some guardians or backups. */
interface Question {
  readonly missing: readonly number[];
  readonly leftBehind: number;
  /** Present if any are left behind. */
  readonly backups?: readonly LeftBehindBackup[];
}

type DescribedBackup = UndealtBackup & Pick<LeftBehindBackup, 'backupId' | 'version'>;

/** Consent covers either the epoch transition or the erasure of the old epoch. */
type ConsentScope = 'moving' | 'erasing';

/** An outcome that old guardians can vote for. */
interface Choice {
  readonly course: CourseRecord;
  readonly root: string;
  /** Null if no consent is needed. */
  readonly question: Question | null;
}

/** Determines when continuing without a guardian or a backup needs the operator's consent, and stores that consent. */
@Injectable()
export class ConsentService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly configs: ConfigRepository,
    private readonly settings: SettingsRepository,
    private readonly backups: BackupRepository,
  ) {}

  /** @returns The question that is open at the current stage; null if there is none. */
  async findQuestion(record: ReshareRecord, hasMoved: boolean): Promise<Question | null> {
    const { agreed, certificate, call } = record;
    if (agreed === null) return null;
    if (hasMoved) return this.#erasureQuestion(record, agreed);
    if (certificate !== null) return null;
    return call === null
      ? this.#freezeQuestion(record, agreed)
      : ((await this.choiceOf(record, agreed))?.question ?? null);
  }

  /**
   * Whether this node allows the freeze: enough new guardians can get ready, and its operator accepts what is missing.
   * Operators are asked first, because enrolment and recovery stop during the freeze.
   */
  async mayFreeze(record: ReshareRecord, agreed: SealedConfig): Promise<boolean> {
    const question = await this.#beforeFreeze(record, agreed);
    return question !== null && (await this.#unlessAllowed('moving', record, question)) === null;
  }

  async #freezeQuestion(record: ReshareRecord, agreed: SealedConfig): Promise<Question | null> {
    const question = await this.#beforeFreeze(record, agreed);
    return question && this.#unlessAllowed('moving', record, question);
  }

  /** @returns Null while no consent could let the reshare complete. */
  async #beforeFreeze(record: ReshareRecord, { size }: SealedConfig): Promise<Question | null> {
    const { missing } = shortfallOf(record);
    const backups = await this.listLeftBehind(record);
    const isPossible = size.guardians - missing.length >= size.minReceipts && backups.length <= MAX_LEFT_BEHIND;
    return isPossible && backups.every((each) => isBeyondSaving(record, each)) ? questionOf(missing, backups) : null;
  }

  /** The backups that the dealings so far cannot transfer; at most one more than a course can name. */
  listLeftBehind(record: ReshareRecord): Promise<DescribedBackup[]> {
    return this.#describe(dealingProgress(record, this.clock.now()).leftBehind);
  }

  /** Whether this node's operator has agreed to leave these backups behind. */
  async hasConsent(record: ReshareRecord, manifestIds: readonly UndealtBackup['manifestId'][]): Promise<boolean> {
    const backups = await this.#describe(manifestIds.map((manifestId) => ({ manifestId, lacking: [], silent: [] })));
    return (await this.#unlessAllowed('moving', record, questionOf([], backups))) === null;
  }

  /** Skips versions that this node has erased since they were announced: their owners replaced or deleted them. */
  async #describe(undealt: readonly UndealtBackup[]): Promise<DescribedBackup[]> {
    const backups: DescribedBackup[] = [];
    for (const each of undealt) {
      const row = await this.backups.find(this.db, each.manifestId);
      if (row === null || isLive(row))
        backups.push({ ...each, backupId: row?.backup_id ?? null, version: row?.backup_version ?? null });
      if (backups.length > MAX_LEFT_BEHIND) break;
    }
    return backups;
  }

  /** @returns The outcome that enough new guardians have prepared; null until there is one, or if it gives up a backup that can be saved. */
  async choiceOf(record: ReshareRecord, agreed: SealedConfig): Promise<Choice | null> {
    const [ready] = [...record.prepared.values()]
      .map(({ courseId, root }) => ({ courseId, root, by: record.preparedFor(courseId, root) }))
      .toSorted((a, b) => b.by.length - a.by.length);
    const course = ready && record.courses.get(ready.courseId);
    if (ready === undefined || course === undefined || ready.by.length < agreed.size.minReceipts) return null;
    const missing = absentGuardians(agreed, new Set(ready.by));
    const backups = await this.#describe(causesOf(record, course));
    if (!backups.every((each) => isBeyondSaving(record, each))) return null;
    const question = await this.#unlessAllowed('moving', record, questionOf(missing, backups));
    return { course, root: ready.root, question };
  }

  /** Asks whether to erase the old epoch, which absent new guardians need for their shares. Null if not needed. */
  async #erasureQuestion(record: ReshareRecord, agreed: SealedConfig): Promise<Question | null> {
    const movedAt = (await this.configs.sealingTimes()).get(agreed.id) ?? this.clock.now();
    const missing = waivableGuardians(record, agreed, this.clock.now() - movedAt);
    return this.#unlessAllowed('erasing', record, questionOf(missing, []));
  }

  async mayErase(record: ReshareRecord, agreed: SealedConfig): Promise<boolean> {
    return mayEraseOldEpoch(record, agreed, await this.#consentTo('erasing', record));
  }

  /** Stores the operator's consent, which also covers later, smaller questions. `shown`: the backups they saw. */
  async allow(what: ConsentScope, { id }: ReshareRecord, question: Question, shown?: readonly string[]): Promise<void> {
    const manifestIds = idsOf(question).filter((each) => shown?.includes(each) ?? true);
    const consent: OperatorConsent = { missing: question.missing, leftBehind: manifestIds.length, manifestIds };
    await this.db.write((tx) => this.settings.save(tx, `allowed/${what}/${id}`, JSON.stringify(consent)));
  }

  /** @returns When this node's operator asked to abort the reshare, in milliseconds since 1970; null if never. */
  async findAbortRequest(reshareId: string): Promise<number | null> {
    const requestedAt = await this.settings.find(`called-off/${reshareId}`);
    return requestedAt === null ? null : Number(requestedAt);
  }

  saveAbortRequest(tx: Tx, reshareId: string): Promise<void> {
    return this.settings.save(tx, `called-off/${reshareId}`, String(this.clock.now()));
  }

  /** @returns The question; null if nothing is missing or the stored consent covers it. */
  async #unlessAllowed(what: ConsentScope, record: ReshareRecord, question: Question): Promise<Question | null> {
    return consentCovers(await this.#consentTo(what, record), question.missing, idsOf(question)) ? null : question;
  }

  async #consentTo(what: ConsentScope, { id }: ReshareRecord): Promise<OperatorConsent> {
    const text = await this.settings.find(`allowed/${what}/${id}`);
    return text === null ? { missing: [], leftBehind: 0 } : (JSON.parse(text) as OperatorConsent);
  }
}

const idsOf = ({ backups = [] }: Question): string[] => backups.map(({ manifestId }) => manifestId);

const questionOf = (missing: readonly number[], backups: readonly LeftBehindBackup[]): Question => ({
  missing,
  leftBehind: backups.length,
  ...(backups.length > 0 && { backups }),
});

/** The backups that a course leaves behind, with the reasons. Once a course exists, all batches count as timed out. */
function causesOf(record: ReshareRecord, { leftBehind }: CourseRecord): UndealtBackup[] {
  if (leftBehind.length === 0) return [];
  const { leftBehind: known } = dealingProgress(record, Number.POSITIVE_INFINITY);
  return leftBehind.map(
    (id) => known.find(({ manifestId }) => manifestId === id) ?? { manifestId: id, lacking: [], silent: [] },
  );
}

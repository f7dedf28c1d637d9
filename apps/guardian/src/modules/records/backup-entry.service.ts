import { Injectable } from '@nestjs/common';
import { isReached, LIMITS, isTakeOver, TAKE_OVER_TYPES } from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';
import { BackupRepository, type VersionRow } from '../backups/storage/backup.repository.js';
import { OwnerKeyOverrideRepository } from '../backups/policies/owner-key-override.repository.js';
import { DroppedVersionService } from '../backups/retention/dropped-version.service.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { commitFactsOf, listCommits } from '../backups/storage/commit-facts.js';
import { GuessCounterService } from '../release/attempts/guess-counter.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { type CheckedEntry, type CheckedRecord, RecordEntryService } from './record-entry.service.js';

/** Decides which of a backup's reported statements its owner keys have authorized, and stores them. */
@Injectable()
export class BackupEntryService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly entries: RecordEntryService,
    private readonly owners: OwnerRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
    private readonly counters: GuessCounterService,
    private readonly dropped: DroppedVersionService,
  ) {}

  /** Adopts the reported owner key, unless the reports lack a key change that this node knows and so are outdated. */
  async adoptOwnerKey(tx: Tx, { subject, ownerKey, entries }: CheckedRecord): Promise<void> {
    const formers = (await this.backups.listVersions(tx, subject.id)).map((row) => row.owner_key);
    if (ownerKey === null || formers.every((former) => former === ownerKey)) return;
    const known = await this.statements.list(tx, { backup_id: subject.id }, TAKE_OVER_TYPES);
    if (!known.every(({ id }) => entries.some(({ statement }) => statement.id === id))) return;
    for (const former of new Set(formers)) {
      if (former === ownerKey) continue;
      await this.backups.replaceOwner(tx, subject.id, former, ownerKey);
      await this.owners.inherit(tx, former, ownerKey);
    }
  }

  /** Stores the entries that are authorized, and returns the others for live intake. */
  async save(
    tx: Tx,
    { subject, entries, ownerKey: agreedKey }: CheckedRecord,
    { owner_key: ownerKey }: VersionRow,
    versions: readonly VersionRow[],
    now: number,
  ): Promise<CheckedEntry[]> {
    const isOverridden = isReached(await this.overrides.findEffectiveAt(tx, subject.id, ownerKey), now);
    const commits = listCommits(await this.statements.list(tx, { backup_id: subject.id }, 'commit'));
    /** By policy id: when the version that came with the policy had all its receipts. */
    const stagedBy = new Map<string, number>(commits.map((commit) => [commit.policyId, commit.stagedBy]));
    let latest = Math.max(...versions.map((row) => row.policy_number));
    const counts = ({ statement: { id, body }, basis, shared, isConfirmed }: CheckedEntry): boolean => {
      // A stored owner key change never reaches its live handler, so it is stored only if it has been adopted.
      if (isTakeOver(body)) return basis === 'known' || (isConfirmed && agreedKey === ownerKey);
      if (body.type === 'unlock' && versions.every((row) => row.manifest_id !== body.manifestId)) return false;
      if (basis !== 'signed') return basis !== 'none';
      if (stagedBy.has(id)) return true;
      // A former or overridden owner key can still sign, and a policy that was only staged never took effect.
      const isNear = body.type !== 'policy' || body.number <= latest + LIMITS.numberJump;
      return body.signer.key === ownerKey && !isOverridden && shared && isNear;
    };
    const rest: CheckedEntry[] = [];
    for (const entry of entries.toSorted((a, b) => policyNumberOf(a) - policyNumberOf(b))) {
      const { id, text, body } = entry.statement;
      if (!counts(entry)) {
        rest.push(entry);
        continue;
      }
      const isNew = await this.entries.save(tx, entry, stagedBy.get(id));
      latest = Math.max(latest, policyNumberOf(entry));
      if (body.type === 'commit') {
        const commit = commitFactsOf(text);
        stagedBy.set(commit.policyId, commit.stagedBy);
      } else if (isNew && body.type === 'unlock') await this.counters.recount(tx, body.manifestId, body.path);
      else if (isNew && entry.shared) await this.owners.charge(tx, body.signer.key, text.length);
    }
    await this.dropped.disregardCommits(tx, subject.id, now);
    return rest;
  }

  /** Hands the other entries to live intake, and objects to commits that came too late. Returns whether both are settled. */
  async settle(backupId: string, rest: readonly CheckedEntry[]): Promise<boolean> {
    const isTaken = await this.entries.offer(rest);
    return (await this.dropped.report(backupId)) && isTaken;
  }
}

/** 0 for any other statement, so that commits are stored before the policies that they name. */
const policyNumberOf = ({ statement: { body } }: CheckedEntry): number => (body.type === 'policy' ? body.number : 0);

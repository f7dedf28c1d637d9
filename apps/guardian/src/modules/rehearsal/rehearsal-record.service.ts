import { Injectable } from '@nestjs/common';
import {
  countedRehearsals,
  parseEnvelopeOf,
  rehearsalCounter,
  type RehearsalFields,
} from '@wardkeep/protocol/internal';
import type { Reads } from '../../platform/database/index.js';
import { backupProblem } from '../backups/storage/backup-problems.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { findHeader } from '../backups/storage/stored-backup.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository } from '../statements/statement.repository.js';

type Version = Pick<RehearsalFields, 'backupId' | 'manifestId'>;

/** Derives a version's rehearsal counter from the backup's record, which restores and reshares carry. */
@Injectable()
export class RehearsalRecordService {
  constructor(
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
  ) {}

  async read(reader: Reads, { backupId, manifestId }: Version) {
    const membership = await this.federation.current();
    const self = this.federation.findSelf(membership.current)?.index ?? null;
    const all = await this.statements.accepted(reader, 'rehearsal-ticket', { backup_id: backupId });
    const tickets = all.filter(({ body }) => body.manifestId === manifestId);
    const rows = await this.statements.list(reader, { manifest_id: manifestId }, 'rehearsal-proof');
    const proofs = rows.map(({ text }) => parseEnvelopeOf(text, 'rehearsal-proof').body);
    const counted = countedRehearsals(tickets, membership, self);
    return {
      tickets,
      counted,
      counter: rehearsalCounter(counted, proofs),
      own: all.filter(({ by }) => by.index === self),
    };
  }

  /** @throws ProblemError BACKUP_NOT_FOUND unless the version belongs to the backup and has a recovery path. */
  async getClaimKey(reader: Reads, { backupId, manifestId }: Version): Promise<string> {
    const row = await this.backups.find(reader, manifestId);
    const path = row?.backup_id === backupId ? findHeader(row)?.paths.recovery : undefined;
    if (path === undefined)
      throw backupProblem('BACKUP_NOT_FOUND', 'this node has no such version with a recovery path');
    return path.claimKey;
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { MembersResponse } from '@wardkeep/operator';
import { Database } from '../../platform/database/index.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { BackupCountService } from '../replication/backup-count.service.js';
import { UsageRepository } from './usage.repository.js';

/** Counts the owners, backups and bytes that this node stores. The result contains no names. */
@Injectable()
export class UsageService implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly usage: UsageRepository,
    private readonly backups: BackupRepository,
    private readonly backupCounts: BackupCountService,
  ) {}

  onModuleInit(): void {
    this.backupCounts.countWith(() => this.backups.countCommitted(this.database));
  }

  async count(): Promise<MembersResponse> {
    const free = await this.database.freeBytes();
    const missing = await this.backupCounts.missing();
    return { ...(await this.usage.count()), missing, freeBytes: Number.isFinite(free) ? free : null };
  }
}

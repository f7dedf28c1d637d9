import { Injectable } from '@nestjs/common';
import type { ReshareRecord } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { ReshareContentRepository } from '../state/reshare-content.repository.js';
import { nameOf } from '../state/reshare-content.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { pagesOf } from './course.service.js';

/** Freezes this guardian when the coordinator calls for it. */
@Injectable()
export class FreezeCallService {
  constructor(
    private readonly db: Database,
    private readonly freeze: FreezeService,
    private readonly backups: BackupRepository,
    private readonly contents: ReshareContentRepository,
    private readonly signer: ReshareSignerService,
  ) {}

  /** Freezes and signs the list of committed versions in one transaction, so that no commit falls in between. */
  async respond({ id: reshareId, call, freezes }: ReshareRecord, index: number): Promise<void> {
    if (call === null || [...freezes.values()].some((each) => each.index === index)) return;
    await this.db.write(async (tx) => {
      const committed = await this.backups.listCommittedIds(tx);
      const pages = pagesOf(committed);
      for (const page of pages) await this.contents.save(tx, reshareId, nameOf(page), page);
      const fields = { reshareId, callId: call.id, backups: committed.length, pages: pages.map(nameOf) };
      if (await this.signer.signWithin(tx, 'reshare-freeze', fields)) await this.freeze.begin(tx, reshareId);
    });
  }
}

import { Injectable } from '@nestjs/common';
import type { ReshareRecord } from '@wardkeep/protocol';
import { Database } from '../../platform/database/database.js';
import { Freeze } from '../federation-core/freeze.js';
import { nameOf, ReshareContents } from './reshare-contents.js';
import { CommittedIdsRepository } from './committed-ids.repository.js';
import { OwnWords } from './own-words.js';
import { pagesOf } from './carried.js';

/** Has this guardian stop when the conductor calls. */
@Injectable()
export class Stopper {
  constructor(
    private readonly db: Database,
    private readonly freeze: Freeze,
    private readonly committed: CommittedIdsRepository,
    private readonly contents: ReshareContents,
    private readonly words: OwnWords,
  ) {}

  /** Stops, and says what was committed until then: nothing can come between the two. */
  async stop({ id: reshareId, call, freezes }: ReshareRecord, index: number): Promise<void> {
    if (call === null || [...freezes.values()].some((each) => each.index === index)) return;
    await this.db.write(async (tx) => {
      const committed = await this.committed.list(tx);
      const pages = pagesOf(committed);
      for (const page of pages) await this.contents.save(tx, reshareId, nameOf(page), page);
      const fields = { reshareId, callId: call.id, backups: committed.length, pages: pages.map(nameOf) };
      if (await this.words.sayWithin(tx, 'reshare-freeze', fields)) await this.freeze.begin(tx, reshareId);
    });
  }
}

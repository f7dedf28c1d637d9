import { Injectable } from '@nestjs/common';
import { type AppHome, findHome, type HomeVote } from '@wardkeep/protocol/internal';
import { Database, type Reads } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** Reads the app's home from the guardians' votes (docs/protocol/membership.md). */
@Injectable()
export class AppHomeService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
  ) {}

  /** @returns Null if there is no federation yet, or q guardians have never signed a home. */
  async find(): Promise<AppHome | null> {
    const membership = await this.federation.find();
    return membership === null ? null : findHome(await this.listVotes(this.db), membership);
  }

  listVotes(reader: Reads): Promise<HomeVote[]> {
    return this.statements.accepted(reader, 'app-home', { manifest_id: null });
  }
}

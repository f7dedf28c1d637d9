import { Injectable } from '@nestjs/common';
import {
  type AppHome,
  type FederationResponse,
  findHome,
  type HomeVote,
  listFormerHomes,
  type Membership,
} from '@wardkeep/protocol/internal';
import { Database, type Reads } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** Every visitor downloads their votes. */
const MAX_FORMER_HOMES = 3;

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

  /** The votes from which a device learns the home and the latest former ones. */
  async findProofs(membership: Membership): Promise<Pick<FederationResponse, 'home' | 'formerHomes'>> {
    const votes = await this.listVotes(this.db);
    const home = findHome(votes, membership);
    const former = listFormerHomes(votes, membership).slice(0, MAX_FORMER_HOMES);
    return {
      ...(home && { home: [...home.proof] }),
      ...(former.length > 0 && { formerHomes: former.flatMap(({ proof }) => proof) }),
    };
  }

  listVotes(reader: Reads): Promise<HomeVote[]> {
    return this.statements.accepted(reader, 'app-home', { manifest_id: null });
  }
}

import { Injectable } from '@nestjs/common';
import { type HomeRequest, type HomeView, OFFERED_HOME } from '@wardkeep/operator';
import { type HomeChoice, listHomeNumbers, listHomeProposals } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database, type Reads } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { AppHomeService } from './app-home.service.js';
import { FoundingHomeRepository } from './founding-home.repository.js';
import { HomeCheckService, parseHome } from './home-check.service.js';

/** Signs a home as this guardian. The first vote for a home is its proposal. */
@Injectable()
export class HomeVoteService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly homes: AppHomeService,
    private readonly foundingHomes: FoundingHomeRepository,
    private readonly check: HomeCheckService,
    private readonly intake: StatementService,
    private readonly audit: AuditRepository,
  ) {}

  async show(): Promise<HomeView> {
    const offered = OFFERED_HOME.trim() || null;
    const membership = await this.federation.find();
    if (membership === null) return { offered, inForce: null, proposals: [], task: null };
    const self = this.federation.findSelf(membership.current)?.index;
    // Read first, so that a vote that is signed in the meantime cannot look like a task.
    const isSettled = self === undefined || (await this.findOwed()) !== null;
    const proposals =
      self === undefined ? [] : listHomeProposals(self, await this.homes.listVotes(this.db), membership);
    const home = await this.homes.find();
    const view = { offered, inForce: home && { url: home.url, holder: home.holder }, proposals };
    if (isSettled) return { ...view, task: null };
    if (home === null && !proposals.some(({ isSigned }) => isSigned)) return { ...view, task: 'name' };
    return { ...view, task: proposals.every(({ isSigned }) => isSigned) ? null : 'sign' };
  }

  /**
   * Proposes a home, or supports the proposal of the same address and holder. Idempotent.
   *
   * @throws ProblemError ADDRESS_INVALID, ADDRESS_INSECURE, HOME_HOST_REFUSED, HOME_NOT_APP, GUARDIAN_OUTDATED; and if
   *   this node is not ready.
   */
  async sign(operator: OperatorCaller, request: HomeRequest): Promise<HomeView> {
    const home = await parseHome(request);
    await this.readiness.ensure();
    await this.floor.ensure();
    const before = await this.federation.current();
    await this.check.ensure(home.url, await this.announcements.listAddresses(before), before.policies);
    await this.db.write(async (tx) => {
      const membership = await this.federation.current();
      const { index } = this.federation.self(membership);
      const numbers = listHomeNumbers(home, index, await this.homes.listVotes(tx), membership);
      for (const number of numbers) {
        const statement = await this.federation.sign('app-home', { configId: membership.current.id, number, ...home });
        await this.intake.take(tx, { statement, origin: 'console' });
      }
      if (numbers.length > 0) await this.audit.record(tx, operator, 'federation.home', `${home.url} ${home.holder}`);
    });
    return this.show();
  }

  /** @returns The home to which the operator agreed at the founding, while this guardian has signed none; else null. */
  async findOwed(reader: Reads = this.db): Promise<HomeChoice | null> {
    const { current } = await this.federation.current();
    const agreed = await this.foundingHomes.findAgreed(current.id, reader);
    if (agreed === null) return null;
    const self = this.federation.findSelf(current)?.index;
    return (await this.homes.listVotes(reader)).some(({ by }) => by.index === self) ? null : agreed;
  }

  /** Signs {@link findOwed}. The node checked that home when its operator agreed. */
  signOwed(): Promise<void> {
    return this.db.write(async (tx) => {
      const home = await this.findOwed(tx);
      if (home === null) return;
      const { id: configId } = (await this.federation.current()).current;
      const statement = await this.federation.sign('app-home', { configId, number: 1, ...home });
      await this.intake.take(tx, { statement, origin: 'self' });
    });
  }
}

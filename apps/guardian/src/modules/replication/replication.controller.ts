import { Body, Controller } from '@nestjs/common';
import {
  type offerBody,
  PEER_API,
  type pullBody,
  type pullResponse,
  type pushBody,
  type quorumReadBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Database } from '../../platform/database/index.js';
import { Caller, Route } from '../../platform/http/index.js';
import { LogService } from '../log/log.service.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { BackupCountService } from './backup-count.service.js';
import { CopyReportService } from './copy-report.service.js';
import { IdleRhythmService } from './idle-rhythm.service.js';
import { PeerHoldingsService } from './peer-holdings.service.js';
import { SharedStatementService } from './shared-statement.service.js';
import { type IntakeResult, StatementIntakeService } from './statement-intake.service.js';

/** Peer endpoints for replication and quorum reads. */
@Controller()
export class ReplicationController {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly intake: StatementIntakeService,
    private readonly shared: SharedStatementService,
    private readonly logService: LogService,
    private readonly backupCounts: BackupCountService,
    private readonly copyReports: CopyReportService,
    private readonly rhythm: IdleRhythmService,
    private readonly holdings: PeerHoldingsService,
  ) {}

  @Route(PEER_API.offer)
  async offer(@Caller() caller: PeerCaller, @Body() { ids }: z.infer<typeof offerBody>): Promise<{ wanted: string[] }> {
    this.holdings.note(caller.index, ids);
    const known = await this.statements.findKnown(this.db, ids);
    return { wanted: ids.filter((id) => !known.has(id)) };
  }

  @Route(PEER_API.push)
  async push(
    @Caller() caller: PeerCaller,
    @Body() { statements }: z.infer<typeof pushBody>,
  ): Promise<{ results: IntakeResult[] }> {
    const results: IntakeResult[] = [];
    // Sequential, because a statement may refer to the one before it.
    for (const wire of statements) results.push(await this.intake.take(wire, caller.index));
    this.holdings.note(
      caller.index,
      results.flatMap(({ id, accepted }) => (accepted ? [id] : [])),
    );
    return { results };
  }

  @Route(PEER_API.quorumRead)
  bearing(@Body() body: z.infer<typeof quorumReadBody>): ReturnType<SharedStatementService['serveQuorumRead']> {
    return this.shared.serveQuorumRead(body);
  }

  @Route(PEER_API.pull)
  async pull(
    @Caller() { index, isGone }: PeerCaller,
    @Body() { after, limit }: z.infer<typeof pullBody>,
  ): Promise<z.infer<typeof pullResponse>> {
    this.rhythm.notePullBy(index);
    // Everything recorded must be in the log first: it may include a ticket that a restored node must learn about.
    await this.logService.integrate();
    // The size is read first. Later appends are left to the next pull.
    const size = await this.logService.size();
    const page = after >= size ? [] : await this.shared.page(after, size, limit, isGone);
    const last = page.at(-1);
    const isMore =
      last !== undefined &&
      last.logIndex + 1 < size &&
      (await this.shared.page(last.logIndex + 1, size, 1, isGone)).length > 0;
    const next = isMore ? last.logIndex + 1 : size;
    const statements = page.map(({ wire }) => wire);
    return isMore
      ? { statements, next, end: false }
      : { statements, next, end: true, backups: await this.backupCounts.own(), ...(await this.copyReports.own()) };
  }
}

import { Controller, HttpCode, Post } from '@nestjs/common';
import { quorumReadBody, offerBody, type pullResponse, pullBody, pushBody } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Database } from '../../platform/database/index.js';
import { Access, BodyLimit, Caller, ZodBody } from '../../platform/http/index.js';
import { LogService } from '../log/log.service.js';
import type { PeerCaller } from '../peers/peer-auth.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { BackupCountService } from './backup-count.service.js';
import { IdleRhythmService } from './idle-rhythm.service.js';
import { SharedStatementService } from './shared-statement.service.js';
import { type IntakeResult, StatementIntakeService } from './statement-intake.service.js';

/** Fits an escaped batch of 1 MiB, or one claim with parcels for fifty guardians. */
const PUSH_BYTES = 3 * 1024 * 1024;

/** Peer endpoints for replication and quorum reads. */
@Controller('peer/v1')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class ReplicationController {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly intake: StatementIntakeService,
    private readonly shared: SharedStatementService,
    private readonly logService: LogService,
    private readonly backupCounts: BackupCountService,
    private readonly rhythm: IdleRhythmService,
  ) {}

  @Post('offer')
  @HttpCode(200)
  async offer(@ZodBody(offerBody) { ids }: z.infer<typeof offerBody>): Promise<{ wanted: string[] }> {
    const known = await this.statements.findKnown(this.db, ids);
    return { wanted: ids.filter((id) => !known.has(id)) };
  }

  @Post('push')
  @HttpCode(200)
  @BodyLimit(PUSH_BYTES)
  async push(
    @Caller() caller: PeerCaller,
    @ZodBody(pushBody) { statements }: z.infer<typeof pushBody>,
  ): Promise<{ results: IntakeResult[] }> {
    const results: IntakeResult[] = [];
    // Sequential, because a statement may refer to the one before it.
    for (const wire of statements) results.push(await this.intake.take(wire, caller.index));
    return { results };
  }

  @Post('bearing')
  @HttpCode(200)
  bearing(
    @ZodBody(quorumReadBody) body: z.infer<typeof quorumReadBody>,
  ): ReturnType<SharedStatementService['serveQuorumRead']> {
    return this.shared.serveQuorumRead(body);
  }

  @Post('pull')
  @HttpCode(200)
  async pull(
    @Caller() { index, isGone }: PeerCaller,
    @ZodBody(pullBody) { after, limit }: z.infer<typeof pullBody>,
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
      : { statements, next, end: true, backups: await this.backupCounts.own() };
  }
}

// The enrolment flow of one node over a real database.
import { Global, Module } from '@nestjs/common';
import type { DeliveryBody, SealedBackup, StageRequest } from '@wardkeep/protocol/internal';
import type { TestFederation } from '@wardkeep/testing';
import type { Database, SqlValue } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { BackupsModule } from '../backups.module.js';
import { RetirementService } from '../retention/retirement.service.js';
import { type BackupRow, BackupRepository } from '../storage/backup.repository.js';
import { StatementService } from '../../statements/statement.service.js';
import { FakeClock } from '../../../testing/fake-clock.js';
import { heldPayload } from '../../../testing/held-payload.js';
import { foundNode, startNodeUnderTest } from '../../../testing/node-under-test.js';
import { CheckUpService } from './check-up.service.js';
import { CommitService } from './commit.service.js';
import { NOW, othersOf } from './enrolment.fixture.js';
import { OwnerChannels } from './owner-channels.js';
import { StagingService } from './staging.service.js';

const NO_CHANNELS: OwnerChannels = {
  subscribe: () => Promise.resolve(),
  sendCode: () => Promise.resolve('off'),
  listReachable: () => Promise.resolve([]),
};

/** Replaces `NotificationsModule` in a node that reaches no owner. */
@Global()
@Module({ providers: [{ provide: OwnerChannels, useValue: NO_CHANNELS }], exports: [OwnerChannels] })
export class NoOwnerChannelsModule {}

/** The node, what is played around it, and the services that suites call. */
export type EnrolmentNode = Awaited<ReturnType<typeof startEnrolmentNode>>;

/** Builds guardian 1 of a federation over an empty database, and starts it. */
export async function buildNode(db: Database, federation: TestFederation): Promise<EnrolmentNode> {
  await foundNode(db, federation);
  return startEnrolmentNode(db, federation);
}

/** Starts the node of a database, as after a restart. */
export async function startEnrolmentNode(db: Database, federation: TestFederation) {
  const clock = new FakeClock(NOW);
  const node = await startNodeUnderTest(db, clock, { imports: [BackupsModule, NoOwnerChannelsModule] });
  const { get } = node;
  return {
    ...node,
    db,
    federation,
    clock,
    /** Indexes of the guardians that are only keys. */
    others: othersOf(federation),
    staging: {
      stage: ({ payload, ...head }: StageRequest): Promise<string> =>
        get(StagingService).stage(head, heldPayload(payload)),
    },
    commits: get(CommitService),
    deliveries: {
      take: ({ payload, ...head }: DeliveryBody, from: number): Promise<string> =>
        get(CommitService).takeDelivery(head, payload, from),
    },
    checkUps: get(CheckUpService),
    statements: get(StatementService),
    retirement: get(RetirementService),
    outbox: get(OutboxService),
    find: ({ manifest }: SealedBackup): Promise<BackupRow | null> => get(BackupRepository).find(db, manifest.id),
    count: async (table: string, where = '1 = 1', params: readonly SqlValue[] = []): Promise<number> => {
      const [row] = await db.query(`SELECT COUNT(*) AS n FROM ${table} WHERE ${where}`, params, { n: 'integer' });
      return row?.n ?? 0;
    },
  };
}

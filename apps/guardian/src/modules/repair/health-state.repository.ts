// Scrub, anti-entropy and repair state, as JSON settings that survive restarts and are shared between processes.
import { Injectable } from '@nestjs/common';
import { afterRestoreResponse, replicationView, scrubView } from '@wardkeep/operator';
import { repairSignalBody } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

const time = z.int();

const unknownPeer = replicationView.shape.unknown.element;
/** Stored comparisons can give the cause `outdated` for a peer that refused the request with NOT_FOUND. */
const storedCause = unknownPeer.shape.cause.or(z.literal('outdated').transform(() => 'refused' as const));

const SCHEMAS = {
  scrub: scrubView.extend({
    /** Sequence number of this scrub. */
    run: z.int(),
    /** The last run that an operator requested; 0 for none. */
    requestedRun: z.int(),
    phase: z.enum(['versions', 'evidence', 'repair']),
    /** The last id that was checked in this phase. */
    after: z.string(),
  }),
  comparison: z.object({
    configId: z.string(),
    /** The last scrub that had finished when the comparison began. */
    afterRun: z.int(),
    /** Whether some peer's statements are still to be fetched. */
    isPartial: z.boolean(),
    view: replicationView.extend({ unknown: z.array(unknownPeer.extend({ cause: storedCause })) }),
  }),
  'statement-cursors': z.object({
    /** The cursors are reset when this changes. */
    pass: z.string(),
    /** Number of shared statements up to a sequence number. A lower count later means that rows were lost. */
    own: z.object({ seq: z.int(), count: z.int() }),
    /** By guardian index: the position in that peer's log below which every statement has been tried. */
    peers: z.record(z.string(), z.object({ generation: z.int(), logIndex: z.int() })),
  }),
  repair: z.object({
    configId: z.string(),
    need: z
      .object({
        since: time,
        notifiedAt: time.nullable(),
        consentAt: time.nullable(),
        digest: z.string(),
        lacking: replicationView.shape.lacking,
      })
      .nullable(),
    previous: z.object({ at: time, digest: z.string().nullable() }).nullable(),
  }),
  'lost-renewals': afterRestoreResponse.shape.lostRenewals.extend({ agreeing: z.array(z.int()).default([]) }),
  'repair-problem': z.string().nullable(),
  /** By guardian index. */
  'repair-signals': z.record(z.string(), repairSignalBody),
};
type Name = keyof typeof SCHEMAS;
export type Stored<N extends Name> = z.infer<(typeof SCHEMAS)[N]>;

/** Typed access to the settings `health/…`. */
@Injectable()
export class HealthStateRepository {
  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
  ) {}

  async find<N extends Name>(name: N, reader: Reads = this.db): Promise<Stored<N> | null> {
    const text = await this.settings.find(`health/${name}`, reader);
    return text === null ? null : (SCHEMAS[name].parse(JSON.parse(text)) as Stored<N>);
  }

  save<N extends Name>(tx: Tx, name: N, value: Stored<N>): Promise<void> {
    return this.settings.save(tx, `health/${name}`, JSON.stringify(value));
  }
}

import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { type CopiesReport, copiesReport } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { ignoreStorageFault } from '../../platform/database/storage-fault.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

/** An unchanged report is stored this often, for restarts and the guardian's other processes. */
const STORE_EVERY_MS = 3 * 3_600_000;

const Heard = z.object({ report: copiesReport.nullable(), heardAt: z.int() });
type Heard = z.infer<typeof Heard>;

const settingOf = (index: number) => `health/copies-of/${String(index)}` as const;

/** Exchanges the guardians' reports on their copies, which travel on the last page of each pull. */
@Injectable()
export class CopyReportService {
  readonly #heard = new Map<number, Heard>();
  readonly #stored = new Map<number, Heard>();
  readonly #listeners: (() => void)[] = [];
  #report: (() => Promise<CopiesReport>) | undefined;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Registers the source of this node's report, which belongs to a higher layer. */
  reportWith(report: () => Promise<CopiesReport>): void {
    this.#report = report;
  }

  onChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** A failure leaves the report out, because the pull that carries it may also carry a veto. */
  async own(): Promise<{ copies?: CopiesReport }> {
    try {
      return this.#report === undefined ? {} : { copies: await this.#report() };
    } catch (error) {
      this.log.error({ err: error }, 'cannot report the copies of this node');
      return {};
    }
  }

  /** @param received - Untrusted. A missing or malformed report withdraws the peer's last one. */
  async note(peer: number, received: unknown): Promise<void> {
    const parsed = copiesReport.optional().safeParse(received);
    const heard = { report: parsed.data ?? null, heardAt: this.clock.now() };
    this.#heard.set(peer, heard);
    const stored = this.#stored.get(peer);
    const isSame = stored !== undefined && isDeepStrictEqual(stored.report, heard.report);
    if (isSame && Math.abs(heard.heardAt - stored.heardAt) < STORE_EVERY_MS) return;
    if (!parsed.success) this.log.warn({ peer, issue: parsed.error.issues[0] }, 'peer sent an invalid copy report');
    try {
      await this.db.write((tx) => this.settings.save(tx, settingOf(peer), JSON.stringify(heard)));
      this.#stored.set(peer, heard);
    } catch (error) {
      ignoreStorageFault(error);
    }
    if (!isSame) for (const listener of this.#listeners) listener();
  }

  /** The reports that some peers gave within `maxAgeMs`, by index. */
  async list(peers: readonly number[], maxAgeMs: number): Promise<Map<number, CopiesReport>> {
    const texts = peers.length === 0 ? [] : await this.settings.findEach(peers.map(settingOf));
    const reports = new Map<number, CopiesReport>();
    for (const [at, peer] of peers.entries()) {
      const [last] = [this.#heard.get(peer), Heard.nullable().parse(JSON.parse(texts[at] ?? 'null'))]
        .flatMap((each) => each ?? [])
        .filter(({ heardAt }) => Math.abs(this.clock.now() - heardAt) <= maxAgeMs)
        .sort((a, b) => b.heardAt - a.heardAt);
      if (last !== undefined && last.report !== null) reports.set(peer, last.report);
    }
    return reports;
  }
}

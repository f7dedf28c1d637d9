import { Inject, Injectable } from '@nestjs/common';
import type {
  KeyChangeChoice,
  KeySourceRequest,
  KeySourceResponse,
  KeySourceView,
  KeyVerification,
} from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { KeySource, NodeSeal } from '../../platform/keystore/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';

/** Seals the node and changes its key source. That is a file, so audit entries follow a change, not atomically. */
@Injectable()
export class SealService {
  constructor(
    private readonly source: KeySource,
    private readonly node: NodeSeal,
    private readonly database: Database,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Wipes the keys first, so that a full disk or an unavailable database cannot keep them in memory. Later failures are
   * only logged. The seal status shows whether the node stays sealed across a restart, and `UnsealService` retries
   * until it does.
   */
  async seal(operator: OperatorCaller): Promise<void> {
    this.node.seal();
    const notes = [
      () => this.node.sealOthers(),
      () => this.source.markSealed(true),
      () => this.#record(operator, 'node.seal', ''),
    ];
    for (const note of notes) {
      await note().catch((error: unknown) => {
        this.log.error({ err: error }, 'node is sealed, but cannot record that');
      });
    }
  }

  describe(): Promise<KeySourceView> {
    return this.source.describe();
  }

  /** @throws ProblemError as `KeySource.change`. */
  async change(operator: OperatorCaller, { present, next }: KeySourceRequest): Promise<KeySourceResponse> {
    const unsealKeys = await this.source.change(present, next);
    await this.#record(operator, 'key-source.change', next.kind);
    return { ...(await this.source.describe()), unsealKeys: [...unsealKeys] };
  }

  /** @throws ProblemError as `KeySource.verify`. */
  async verify(operator: OperatorCaller, request: KeyVerification): Promise<KeySourceView> {
    await this.source.verify(request);
    const view = await this.source.describe();
    if (view.change === null) await this.#record(operator, 'key-source.use', view.kind);
    return view;
  }

  /** @throws ProblemError as `KeySource.cancel`. */
  async cancel(operator: OperatorCaller, { nonce }: KeyChangeChoice): Promise<KeySourceView> {
    await this.source.cancel(nonce);
    await this.#record(operator, 'key-source.cancel', '');
    return this.source.describe();
  }

  async #record(operator: OperatorCaller, action: string, subject: string): Promise<void> {
    await this.database.write((tx) => this.audit.record(tx, operator, action, subject));
  }
}

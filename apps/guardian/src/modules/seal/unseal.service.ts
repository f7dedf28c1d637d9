import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { SecretBytes } from '@wardkeep/crypto/internal';
import type { SealStatus, UnsealRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { KeySource, NodeSeal } from '../../platform/keystore/index.js';
import type { RootKey } from '../../platform/keystore/root-key.js';
import { findDigest, readSecret, sizeOf, type WrappedKey } from '../../platform/keystore/wrapped-key.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { problem } from '../../platform/problem/index.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { SealedCardService } from './sealed-card.service.js';

/** An incomplete set of unseal keys is wiped this long after the first one arrived. */
const FORGOTTEN_AFTER_MS = 30 * 60_000;
/** Maximum queued unseal requests. Requests from the console are always accepted. */
const MAX_WAITING = 50;

/**
 * Unseals the node. Unseal keys are collected one at a time until the threshold is reached. Wrong and repeated keys are
 * ignored, and get the same response: the numbers of keys given and needed.
 */
@Injectable()
export class UnsealService implements OnApplicationBootstrap {
  /** The unseal keys collected so far, by digest. */
  readonly #given = new Map<string, SecretBytes>();
  readonly #forgetting: RepeatingTask;
  readonly #marking: RepeatingTask;
  readonly #queue = new SerialQueue();
  #waiting = 0;

  constructor(
    private readonly source: KeySource,
    private readonly node: NodeSeal,
    private readonly card: SealedCardService,
    private readonly database: Database,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#forgetting = taskRegistry.create({
      work: async () => this.#forget(),
      everyMs: null,
      onFailure: (error) => this.log.error({ err: error }, 'cannot wipe the collected unseal keys'),
    });
    this.#marking = taskRegistry.create({
      work: async () => {
        if (this.node.isSealed) await this.source.markSealed(true);
      },
      everyMs: null,
      onFailure: (error) =>
        this.log.error({ err: error }, 'cannot record the seal: node would unseal at its next start'),
    });
    taskRegistry.onShutdown('close', () => this.#forget());
  }

  /** Retries recording the seal, for example after a full disk; otherwise the node would unseal at its next start. */
  onApplicationBootstrap(): void {
    this.#marking.poke();
  }

  /** @returns The progress of unsealing; `opening` is null once the node is unsealed. */
  async status(): Promise<SealStatus> {
    if (!this.node.isSealed) return { opening: null };
    const current = await this.source.current();
    const needed = current.kind === 'file' ? 0 : sizeOf(current).needed;
    const nodeName = await this.card.name();
    const opensAtStart = await this.source.opensAtStart();
    return { opening: { kind: current.kind, needed, given: this.#given.size, nodeName, opensAtStart } };
  }

  /**
   * Accepts a passphrase or one unseal key, and unseals the node if that is enough.
   *
   * @param operator - Set for requests from the console.
   * @throws ProblemError `UNSEAL_REFUSED` for a wrong passphrase, `UNSEAL_KEY_MALFORMED`, `FORBIDDEN` if only the
   *   console can unseal the node, `OVERLOADED`.
   */
  async take({ secret }: UnsealRequest, operator: OperatorCaller | undefined): Promise<SealStatus> {
    if (operator === undefined && this.#waiting >= MAX_WAITING) {
      throw problem('OVERLOADED', 'too many unseal requests: use the console', { retryAfter: 5 });
    }
    this.#waiting += 1;
    try {
      await this.#queue.run(() => this.#take(secret, operator));
    } finally {
      this.#waiting -= 1;
    }
    return this.status();
  }

  async #take(typed: string | undefined, operator: OperatorCaller | undefined): Promise<void> {
    // Another request may have unsealed it in the meantime.
    if (!this.node.isSealed) return;
    const current = await this.source.current();
    if (current.kind === 'file') {
      if (operator === undefined) throw problem('FORBIDDEN', 'this node can only be unsealed at its console');
      await this.#open(await this.source.open(), operator);
    } else if (current.kind === 'passphrase') {
      await this.#open(await this.source.open([typed ?? '']), { name: current.kind, via: 'admin' });
    } else {
      const secrets = this.#collect(current, readSecret(current.kind, typed ?? ''));
      if (secrets.length >= sizeOf(current).needed)
        await this.#open(await this.source.openWith(secrets), { name: current.kind, via: 'admin' });
    }
  }

  #collect(key: WrappedKey, secret: SecretBytes): readonly SecretBytes[] {
    const digest = findDigest(key, secret);
    if (digest !== null) this.#given.set(digest, secret);
    if (this.#given.size > 0) this.#forgetting.poke(FORGOTTEN_AFTER_MS);
    return [...this.#given.values()];
  }

  async #open(root: RootKey, by: Pick<OperatorCaller, 'name' | 'via'>): Promise<void> {
    await this.node.open(root);
    this.#forget();
    await this.source.markSealed(false);
    await this.database.write((tx) => this.audit.record(tx, by, 'node.unseal', ''));
  }

  #forget(): void {
    for (const secret of this.#given.values()) secret.wipe();
    this.#given.clear();
  }
}

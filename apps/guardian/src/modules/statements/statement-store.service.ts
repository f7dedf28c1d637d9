import { Injectable } from '@nestjs/common';
import { conflictKey, type ParsedStatement, type SignedBy } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { together, type Tx } from '../../platform/database/index.js';
import { EquivocationRepository } from './equivocation.repository.js';
import { isFromPeer, type StatementOrigin } from './statement-handler.js';
import { refsOf } from './statement-refs.js';
import { type NewStatement, StatementRepository } from './statement.repository.js';

/**
 * How soon statements are pushed to peers: `at-once` if a client is waiting, `soon` if not, and `relayed` if they came
 * from a peer, which pushes them to the others itself. `bulk` is for peers' checks in a reshare, of which each batch has up to n².
 */
export type Priority = 'at-once' | 'soon' | 'relayed' | 'bulk';

/** A statement to be recorded, with its metadata. */
export interface StatementEntry {
  /** For a guardian's statement, `by` identifies the signer and is stored with it. */
  readonly statement: ParsedStatement & { readonly by?: SignedBy };
  readonly shared: boolean;
  readonly urgent?: boolean;
  readonly origin: StatementOrigin;
  /** Unsigned attachments, as JSON. */
  readonly attachments?: string;
  /** Lower bound on when other guardians can have accepted it. Set for statements that may have arrived here late. */
  readonly notBefore?: number | undefined;
}

interface Recorded {
  readonly newIds: ReadonlySet<string>;
  /** By id of a new statement: the ids of other statements with the same conflict key. */
  readonly conflicts: ReadonlyMap<string, readonly string[]>;
}

/** The grow-only set of statements that this node has accepted (docs/protocol/replication.md). */
@Injectable()
export class StatementStoreService {
  readonly #listeners: ((statement: ParsedStatement) => void)[] = [];
  readonly #sequencers: ((priority: Priority) => void)[] = [];

  constructor(
    private readonly clock: Clock,
    private readonly statements: StatementRepository,
    private readonly equivocations: EquivocationRepository,
  ) {}

  /** Registers a sequencer, which is called before all other listeners when new statements are durable. */
  onRecorded(sequencer: (priority: Priority) => void): void {
    this.#sequencers.push(sequencer);
  }

  /** Registers a listener that is called with each new statement once it is durable. */
  onNew(listener: (statement: ParsedStatement) => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Records statements inside a transaction. Duplicates are skipped; conflicting ones are stored and noted as
   * equivocation. Only `StatementService` calls it.
   *
   * @param entries - Verified statements, in log order.
   */
  async record(tx: Tx, entries: readonly StatementEntry[]): Promise<Recorded> {
    const now = this.clock.now();
    const keys = new Map<string, string>();
    const rows = entries.map(({ statement, shared, origin, attachments, notBefore = now }): NewStatement => {
      const { body, id, text, by } = statement;
      const { claimId, manifestId, backupId } = refsOf(statement);
      const key = conflictKey(body);
      if (key !== null) keys.set(id, key);
      return {
        id,
        type: body.type,
        conflict_key: key,
        signer_key: body.signer.key,
        signer_index: by?.index ?? null,
        config_id: by?.configId ?? null,
        generation: by?.generation ?? null,
        claim_id: claimId,
        manifest_id: manifestId,
        backup_id: backupId,
        text,
        attachments: attachments ?? null,
        shared: shared ? 1 : 0,
        origin,
        received_at: now,
        not_before: Math.min(now, Math.max(notBefore, body.issuedAt)),
      };
    });
    const [newIds, keyed] = await together([
      this.statements.insertNew(tx, rows),
      keys.size === 0 ? [] : this.statements.listConflicting(tx, [...keys.values()]),
    ]);
    const added = entries.filter(({ statement }) => newIds.has(statement.id));
    const conflicts = await this.noteConflicts(tx, added, keys, keyed, now);
    if (added.length > 0) {
      tx.afterCommit(() => {
        for (const sequencer of this.#sequencers) sequencer(priorityOf(added));
        for (const { statement } of added) for (const listener of this.#listeners) listener(statement);
      });
    }
    return { newIds, conflicts };
  }

  private async noteConflicts(
    tx: Tx,
    added: readonly StatementEntry[],
    keys: ReadonlyMap<string, string>,
    keyed: readonly { readonly id: string; readonly conflict_key: string }[],
    now: number,
  ): Promise<Map<string, string[]>> {
    const conflicts = new Map<string, string[]>();
    for (const { statement } of added) {
      const others = keyed.filter((row) => row.conflict_key === keys.get(statement.id) && row.id !== statement.id);
      const [first] = others;
      if (first === undefined) continue;
      conflicts.set(
        statement.id,
        others.map((row) => row.id),
      );
      const row = { conflict_key: first.conflict_key, first_id: first.id, second_id: statement.id };
      await this.equivocations.note(tx, { ...row, signer_key: statement.body.signer.key, seen_at: now });
    }
    return conflicts;
  }
}

function priorityOf(entries: readonly StatementEntry[]): Priority {
  // The sender pushes it to the others too. Relaying at once would make every peer offer it to every other.
  const firsthand = entries.filter(({ origin }) => !isFromPeer(origin));
  if (firsthand.length === 0)
    return entries.every(({ statement }) => statement.body.type === 'reshare-check') ? 'bulk' : 'relayed';
  return firsthand.some(({ urgent }) => urgent === true) ? 'at-once' : 'soon';
}

import { Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  type PeerStatement,
  type ParsedStatement,
  type StatementType,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, together, type Tx } from '../../platform/database/index.js';
import { ProblemError } from '../../platform/problem/index.js';
import type { Acceptance, Accepted, StatementOrigin } from './statement-handler.js';
import { StatementBoundsService } from './statement-bounds.service.js';
import { statementProblem } from './statement-problems.js';
import { StatementRegistryService } from './statement-registry.service.js';
import { StatementRepository } from './statement.repository.js';
import { type StatementEntry, StatementStoreService } from './statement-store.service.js';

/** Every peer sends a statement again within seconds, in a push or in its response to a pull. */
const RECENT_STATEMENTS = 64;

interface AcceptOptions {
  readonly alongside?: ((tx: Tx) => Promise<void>) | undefined;
  readonly notBefore?: number | undefined;
}

/** A statement that its caller has signed or verified. */
export interface VerifiedEntry extends Omit<StatementEntry, 'shared' | 'urgent'> {
  /** Whether peers get it; by default as its type declares. */
  readonly shared?: boolean;
  /** Stores it without calling its handler. test/repository/intake.spec.ts lists each use with its reason. */
  readonly skipEffects?: true;
}

/** The only intake of statements, this node's own included. Every route ends in `storeAndApply`. */
@Injectable()
export class StatementService {
  /** Ids by envelope, which spare the parsing of a duplicate. The database still says whether it is one. */
  readonly #recentIds = lruCache<string, ParsedStatement['id']>(RECENT_STATEMENTS);

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly store: StatementStoreService,
    private readonly statements: StatementRepository,
    private readonly registry: StatementRegistryService,
    private readonly bounds: StatementBoundsService,
  ) {
    store.onNew(({ text, id }) => this.#recentIds.set(text, id));
  }

  /**
   * Accepts a statement. Idempotent: a duplicate succeeds without being applied again.
   *
   * @param notBefore - For a statement that may have reached this node late; see `StatementEntry`.
   * @throws ProtocolError or ProblemError if it is rejected. Nothing is stored then.
   */
  async accept(wire: PeerStatement, origin: StatementOrigin, notBefore?: number): Promise<Acceptance> {
    const id = this.#recentIds.get(wire.text);
    if (id !== undefined && (await this.statements.has(this.db, id))) return { id, outcome: 'known' };
    return this.acceptUnknown(parseEnvelope(wire.text), wire, origin, notBefore);
  }

  /** As {@link accept}, for a statement without attachments that the caller has already parsed. */
  acceptEnvelope(parsed: ParsedStatement, origin: StatementOrigin): Promise<Acceptance> {
    return this.acceptUnknown(parsed, { text: parsed.text }, origin);
  }

  /** Accepts a statement from `FederationService.sign`. `alongside` adds writes to the same transaction. */
  async publish(
    statement: ParsedStatement,
    attachments?: PeerStatement['parcels'],
    alongside?: (tx: Tx) => Promise<void>,
  ): Promise<Acceptance> {
    const wire = { text: statement.text, ...(attachments === undefined ? {} : { parcels: attachments }) };
    return this.acceptParsed(statement, wire, 'self', { alongside });
  }

  /**
   * Stores statements in the caller's transaction, in log order, and applies each new one through its type's handler. A
   * type without a handler has no effects and stays local.
   *
   * @returns The ids of the new ones.
   */
  take(tx: Tx, ...entries: readonly VerifiedEntry[]): Promise<ReadonlySet<string>> {
    return this.storeAndApply(tx, entries, this.clock.now());
  }

  private async storeAndApply(
    tx: Tx,
    entries: readonly VerifiedEntry[],
    receivedAt: number,
    requireBounds?: () => Promise<void>,
  ): Promise<ReadonlySet<string>> {
    const typed = entries.map((entry) => {
      const { handler, shared = false, urgent = false } = this.registry.find(entry.statement.body.type) ?? {};
      return { handler, shared, urgent, ...entry };
    });
    // The bounds are counted first, and their error rolls the insertion back.
    const [, { newIds, conflicts }] = await together([requireBounds?.(), this.store.record(tx, typed)]);
    for (const { statement, origin, handler, skipEffects } of typed) {
      if (!newIds.has(statement.id) || skipEffects === true) continue;
      await handler?.apply(tx, statement as Accepted<StatementType>, {
        origin,
        receivedAt,
        conflicts: conflicts.get(statement.id) ?? [],
      });
    }
    return newIds;
  }

  private async acceptUnknown(
    parsed: ParsedStatement,
    wire: PeerStatement,
    origin: StatementOrigin,
    notBefore?: number,
  ): Promise<Acceptance> {
    const isKnown = (): Promise<boolean> => this.statements.has(this.db, parsed.id);
    try {
      if (!(await isKnown())) return await this.acceptParsed(parsed, wire, origin, { notBefore });
    } catch (error) {
      // A peer's copy may have arrived meanwhile, and then counts against the statement's own bounds.
      if (!(error instanceof ProblemError) || !(await isKnown())) throw error;
    }
    return { id: parsed.id, outcome: 'known' };
  }

  private async acceptParsed(
    parsed: ParsedStatement,
    wire: PeerStatement,
    origin: StatementOrigin,
    { alongside, notBefore }: AcceptOptions,
  ): Promise<Acceptance> {
    const registered = this.registry.find(parsed.body.type);
    if (registered === null) {
      throw statementProblem('STATEMENT_NOT_ACCEPTED', `a statement of type ${parsed.body.type} is not accepted here`);
    }
    const context = { origin, wire, receivedAt: this.clock.now() };
    // Bounds come first, because counting is cheaper than verifying a signature and flooding costs the sender nothing.
    await this.bounds.require(this.db, parsed, registered, origin);
    const statement = await registered.handler.verify(parsed, context);
    const attachments = wire.parcels === undefined ? {} : { attachments: JSON.stringify(wire.parcels) };
    const isNew = await this.db.write(async (tx) => {
      const entry = { statement, origin, notBefore, ...attachments };
      const requireBounds = () => this.bounds.require(tx, parsed, registered, origin);
      if ((await this.storeAndApply(tx, [entry], context.receivedAt, requireBounds)).size === 0) return false;
      await alongside?.(tx);
      return true;
    });
    return { id: parsed.id, outcome: isNew ? 'new' : 'known' };
  }
}

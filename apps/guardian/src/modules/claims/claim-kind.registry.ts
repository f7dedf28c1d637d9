import { Injectable } from '@nestjs/common';
import type { VoteRequest } from '@wardkeep/operator';
import type {
  Body,
  ClaimantDetails,
  ClaimKind,
  HeirsRecord,
  StatementType,
  WillsRecord,
} from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../../platform/database/index.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import type { StatementRow } from '../statements/statement.repository.js';
import type { ClaimRow } from './claim.repository.js';
import type { ClaimContext, ClaimSnapshot } from './status/claim-snapshot.js';

/**
 * The behaviour that differs between kinds of claim. `recovery` and `inheritance` each register one definition; the
 * rest of this module is the same for every kind.
 */
export interface ClaimKindDefinition {
  readonly kind: ClaimKind;
  /** Whether a guardian must admit the claim before its identity is checked and it awaits votes. */
  readonly needsAdmission: boolean;
  /** Whether the claim may give several names. They are then indexed in `claim_names`. */
  readonly indexesNames: boolean;
  /** Further statement types to load into {@link KnownFacts.kindStatements}. */
  readonly statementTypes: readonly StatementType[];
  /** Further statement types that carry sealed personal details. */
  readonly detailCarriers: readonly DetailCarrier[];

  /** The lookup tags of the names that a claim covers, if not just the claim's own. */
  listTags?(reader: Reads, context: ClaimContext): Promise<Uint8Array[]>;
  readHeirs?(reader: Reads, context: ClaimContext, rows: readonly BackupRow[]): Promise<HeirsRecord>;
  readWills?(reader: Reads, context: ClaimContext): Promise<WillsRecord>;
  /** Validates and returns further fields for this guardian's approval. */
  approvalFields?(claim: ClaimRow, request: ApprovalRequest): Promise<Partial<VoteFields>>;
  /** Runs before a claim's status is stored. Returns true if it recorded statements, to force a new evaluation. */
  beforeStatusUpdate?(tx: Tx, snapshot: ClaimSnapshot): Promise<boolean>;
  /** Runs after a claim's status is stored, in the same transaction. */
  afterStatusUpdate?(tx: Tx, snapshot: ClaimSnapshot): Promise<void>;
}

/** A departed guardian may open details only to transfer them to its successors, until it erases its keys. */
export type DetailsPurpose = 'own' | 'transfer';

/** A statement type whose parcels hold personal details. */
export interface DetailCarrier {
  readonly type: StatementType;
  /** Returns null if this guardian cannot open its parcel. */
  open(statement: Pick<StatementRow, 'id' | 'text'>, purpose: DetailsPurpose): Promise<ClaimantDetails | null>;
  /** Returns the signed digests of the names. Only types that define it are restored from peers' claim records. */
  digestsOf?(text: string): readonly string[];
}

export type ApprovalRequest = Extract<VoteRequest, { readonly decision: 'approve' }>;
export type VoteFields = Pick<Body<'vote'>, 'decision' | 'method' | 'documents' | 'reason' | 'death'>;

/** Definitions register in their constructors, so the registry is complete before any lifecycle hook runs. */
@Injectable()
export class ClaimKindRegistry {
  readonly #definitions = new Map<ClaimKind, ClaimKindDefinition>();

  register(definition: ClaimKindDefinition): void {
    this.#definitions.set(definition.kind, definition);
  }

  get(kind: ClaimKind): ClaimKindDefinition {
    const definition = this.#definitions.get(kind);
    if (definition === undefined) throw new Error(`no definition is registered for ${kind} claims`);
    return definition;
  }

  list(): readonly ClaimKindDefinition[] {
    return [...this.#definitions.values()];
  }

  listDetailCarriers(): readonly DetailCarrier[] {
    return this.list().flatMap(({ detailCarriers }) => detailCarriers);
  }
}

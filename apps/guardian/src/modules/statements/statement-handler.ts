import { DiscoveryService } from '@nestjs/core';
import type { AdminEvent } from '@wardkeep/operator';
import type {
  GuardianStatement,
  GuardianStatementType,
  ParsedStatement,
  PeerStatement,
  StatementType,
  VerifiedStatement,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../platform/database/index.js';

/** A peer by index: `peer` if the statement entered the federation there, `relay` if it came from another node. */
export type PeerOrigin = `${'peer' | 'relay'}/${number}`;
/** The source of a statement: this node, a client, a client with an admission code, the console, or a peer. */
export type StatementOrigin = 'self' | 'client' | 'admitted' | 'console' | PeerOrigin;

export const isFromPeer = (origin: string): boolean => /^(peer|relay)\//.test(origin);

export interface AcceptContext {
  readonly origin: StatementOrigin;
  readonly wire: PeerStatement;
  /** Arrival time by this node's clock, in milliseconds since the Unix epoch. */
  readonly receivedAt: number;
}

export interface ApplyContext extends Omit<AcceptContext, 'wire'> {
  /** Ids of conflicting statements by the same signer. All of them stay stored. */
  readonly conflicts: readonly string[];
}

/** A verified statement. A guardian's statement also identifies its signer. */
export type Accepted<T extends StatementType> = T extends GuardianStatementType
  ? GuardianStatement<T>
  : VerifiedStatement<T>;

/** A limit on the statements of one type that a node accepts from one signer key about one subject. */
export interface StatementBound {
  /** The subject. `claimed backup` is one backup under one claim; `signer` counts all statements of the type. */
  readonly per: 'claim' | 'claimed backup' | 'version' | 'backup' | 'signer';
  readonly max: number;
  /** Counts only recent statements, so that a rejected one is accepted later. */
  readonly withinSeconds?: number;
  /** Counts only statements that no other statement references as its claim. */
  readonly unreferenced?: boolean;
  /** Counts only replicated statements, and so no policy that came with a version. */
  readonly sharedOnly?: boolean;
}

/** Declares how a statement type is replicated, bounded and reported to the admin app. */
export interface StatementTraits<T extends StatementType = StatementType> {
  readonly type: T;
  /** Whether it is replicated to peers. */
  readonly shared: boolean;
  /** Whether it is pushed immediately instead of with the next batch. */
  readonly urgent: boolean;
  /** The admin view that it invalidates. `cases` also invalidates the claim that the statement names. */
  readonly event: AdminEvent['kind'];
  /**
   * Set for statements about a backup, which a guardian that receives its parcel late must also get. The value says
   * whether the statement affects every claim on the backup, or only the claim that it names.
   */
  readonly backupScope?: 'to every claim' | 'to its claim';
  /**
   * The record that it belongs to, if decisions read it. Guardians that missed it then get it by record transfer
   * (docs/protocol/replication.md).
   */
  readonly record?: 'backup' | 'claim';
  /** Set if others depend on it. Its arrival retries the parked statements about the same claim or backup. */
  readonly awaitedOn?: 'claim' | 'backup';
  /** Whether it is delivered again with its backup's parcel, so that it need not be parked. */
  readonly comesWithParcel?: boolean;
  /** Limits beyond that of two conflicting statements. Empty only if that suffices or the handler has its own. */
  readonly bounds: readonly StatementBound[];
}

/**
 * Verifies and applies one statement type. To add a type, implement this in a provider of any module and decorate it
 * with {@link HandlesStatement}:
 * `@HandlesStatement({ type: 'vouch', shared: true, urgent: true, event: 'cases', bounds: [{ per: 'claim', max: 8 }] })`
 */
export interface StatementHandler<T extends StatementType> {
  /**
   * Verifies signatures and content against this node's state. May read the database, but never writes.
   *
   * @throws ProtocolError or ProblemError to reject the statement. Nothing is stored then.
   */
  verify(statement: ParsedStatement<T>, context: AcceptContext): Promise<Accepted<T>>;
  /** Applies a new statement inside the transaction that records it. Not called for duplicates. */
  apply(tx: Tx, statement: Accepted<T>, context: ApplyContext): Promise<void>;
}

/** Registers a provider as the only handler of a statement type. */
export const HandlesStatement = DiscoveryService.createDecorator<StatementTraits>();

export interface Acceptance {
  readonly id: string;
  readonly outcome: 'new' | 'known';
}

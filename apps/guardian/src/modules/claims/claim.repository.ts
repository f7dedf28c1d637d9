import { Injectable } from '@nestjs/common';
import type { CasesQuery } from '@wardkeep/operator';
import { CLAIM_STATUSES, type ClaimState, type ClaimStatus, PATHS } from '@wardkeep/protocol/internal';
import { columnsOf, countRows, kysely, precompile, selectRows, TABLES } from '../../platform/database/index.js';
import type { Ask, Changes, Database, NewRow, Reads, RowOf, Tx } from '../../platform/database/index.js';
import { claimIds, LIVE, queries } from './claim-queries.js';

const IDENTITY_STATUSES = ['pending', 'matches', 'differs'] as const;

const CLAIM = {
  ...TABLES.claims.columns,
  kind: ['recovery', 'inheritance'],
  path: PATHS,
  status: CLAIM_STATUSES,
  identity_status: IDENTITY_STATUSES,
} as const;
export type ClaimRow = RowOf<typeof CLAIM>;

const ARRIVAL = { claim_id: 'text', received_at: 'integer' } as const;

interface CheckedIdentity {
  /** Encrypted at rest; null if this node cannot decrypt its parcel. */
  readonly sealed: Uint8Array | null;
  readonly epoch: number | null;
  readonly status: 'matches' | 'differs';
  readonly lookupTag: Uint8Array | null;
}

const MAX_RIVALS = 100;
const MAX_DUE = 500;
/** Outlasts the transaction that derives the real expiry of a reopened claim. */
const REOPENED_MS = 60_000;
const selectClaim = precompile((claimId: string) => selectRows('claims').where('claim_id', '=', claimId));
const updateClaim = (claimId: string) => kysely.updateTable('claims').where('claim_id', '=', claimId);
const moveClaim = precompile((claimId: string, from: ClaimStatus, changes: Changes<'claims'>) =>
  updateClaim(claimId).set(changes).where('status', '=', from),
);

@Injectable()
export class ClaimRepository {
  find(reader: Reads, claimId: string): Promise<ClaimRow | null> {
    return reader.first(selectClaim(claimId), CLAIM);
  }

  /** Newest first. Claimants choose the opening time, so many claims may share one; the id breaks ties. */
  list(
    database: Database,
    statuses: readonly ClaimStatus[],
    { before = Number.MAX_SAFE_INTEGER, beforeId, limit }: Pick<CasesQuery, 'before' | 'beforeId' | 'limit'>,
  ): Promise<ClaimRow[]> {
    const older = [{ openedAt: { lt: before } }, { openedAt: before, claimId: { lt: beforeId ?? '' } }];
    const where = { status: { in: [...statuses] }, OR: older };
    const ask: Ask = ({ claim }) =>
      claim.findMany({ where, orderBy: [{ openedAt: 'desc' }, { claimId: 'desc' }], take: limit });
    return database.read('claims', ask, CLAIM);
  }

  /** Live claims that a guardian has voted on, and neither voted nor vouched on with this key. */
  async listToVouchOn(
    reader: Reads,
    guardian: number,
    signingKey: string,
    { decision, limit }: { readonly decision: 'reject' | null; readonly limit: number },
  ): Promise<string[]> {
    const rows = await reader.all(queries.toVouchOn(guardian, signingKey, decision).limit(limit));
    return rows.map((row) => row.claim_id);
  }

  listByLookupTag(reader: Reads, lookupTag: Uint8Array): Promise<ClaimRow[]> {
    return reader.all(selectRows('claims').where('lookup_tag', '=', lookupTag).orderBy('opened_at'), CLAIM);
  }

  /** Other live claims on the person that a claim names, under any of its names. */
  listRivals(reader: Reads, claimId: string): Promise<ClaimRow[]> {
    return reader.all(queries.rivals(claimId).limit(MAX_RIVALS), CLAIM);
  }

  /** Inheritance claims that name an identity, except rejected and expired ones without an override. */
  listDeathClaims(reader: Reads, lookupTag: Uint8Array, now: number): Promise<ClaimRow[]> {
    return reader.all(queries.deathClaims(lookupTag, now), CLAIM);
  }

  /** That person's recoveries that a quorum approved, also those that have ended, newest first. */
  listApprovedRecoveries(reader: Reads, claimId: string): Promise<ClaimRow[]> {
    return reader.all(queries.approvedRecoveries(claimId).limit(MAX_RIVALS), CLAIM);
  }

  /**
   * Claims on an identity that have a vote: approved ones first, then other live ones, each by number of voters. A claimant
   * cannot push the relevant claim off the list by opening more.
   */
  listVotedOn(reader: Reads, lookupTag: Uint8Array, limit: number): Promise<ClaimRow[]> {
    return reader.all(queries.votedOn(lookupTag, limit), CLAIM);
  }

  /**
   * Counts an origin's claims against its quota: open claims that this node cannot decrypt, and all other live ones. A
   * withdrawn claim counts until it would have expired, so that opening and withdrawing claims fills the log no faster than
   * only opening them.
   */
  async shareOf(reader: Reads, origin: string, now: number): Promise<{ others: number; unreadable: number }> {
    const count = countRows('claims').where('origin', '=', origin);
    const live = await reader.scalar(
      count.where('status', 'in', LIVE).where('identity_status', 'in', ['pending', 'matches']),
    );
    const withdrawn = await reader.scalar(count.where('status', '=', 'withdrawn').where('expires_at', '>=', now));
    const unreadable = await reader.scalar(count.where('status', '=', 'open').where('identity_status', '=', 'differs'));
    return { others: live + withdrawn, unreadable };
  }

  /** An origin's first open claim that this node cannot decrypt, by order of arrival rather than by its stated time. */
  async findUnreadable(reader: Reads, origin: string): Promise<RowOf<typeof ARRIVAL> | null> {
    return reader.first(queries.unreadable(origin), ARRIVAL);
  }

  /**
   * Closed claims whose personal data is due for erasure, oldest first. A claim is kept while an heir's claim continues it.
   *
   * @param before - Cut-off times for claims that ended without a release and with one. A released claim may still wait for
   * other backups.
   */
  async listErasable(
    reader: Reads,
    before: { readonly ended: number; readonly released: number; readonly now: number },
    limit: number,
  ): Promise<string[]> {
    const rows = await reader.all(queries.erasable(before.ended, before.released, before.now).limit(limit));
    return rows.map((row) => row.claim_id);
  }

  /** @returns Whether it had not been erased yet. */
  async erase(tx: Tx, claimId: string, erasedAt: number): Promise<boolean> {
    const changes = { identity_sealed: null, identity_epoch: null, erased_at: erasedAt };
    return (await tx.run(updateClaim(claimId).set(changes).where('erased_at', 'is', null))) === 1;
  }

  /** Claims on an identity before their expiry, except rejected heirs' claims. One with an unchecked identity could be on any. */
  async listUnended(reader: Reads, lookupTag: Uint8Array, kind: ClaimRow['kind'], now: number): Promise<string[]> {
    const query = kind === 'recovery' ? queries.recoveries : queries.naming;
    return (await reader.all(query(lookupTag, now))).map((row) => row.claim_id);
  }

  async listAllUnended(reader: Reads, now: number): Promise<string[]> {
    return (await reader.all(queries.unended(now))).map((row) => row.claim_id);
  }

  /** Live claims that may have expired. */
  async listDue(reader: Reads, now: number): Promise<string[]> {
    const query = claimIds.where('status', 'in', LIVE).where('expires_at', '<', now);
    return (await reader.all(query.limit(MAX_DUE))).map((row) => row.claim_id);
  }

  /** Released recoveries that expired between two times. */
  async listExpiredRecoveries(reader: Reads, from: number, before: number): Promise<string[]> {
    const released = claimIds.where('status', '=', 'released').where('kind', '=', 'recovery');
    const query = released.where('expires_at', '>=', from).where('expires_at', '<', before);
    return (await reader.all(query)).map((row) => row.claim_id);
  }

  /** Admitted claims that still lack a quorum of approvals, and expire before a time. */
  async listUndecided(reader: Reads, before: number): Promise<string[]> {
    const query = claimIds.where('status', '=', 'open').where('expires_at', '<=', before);
    return (await reader.all(query.where('admitted_at', 'is not', null).limit(MAX_DUE))).map((row) => row.claim_id);
  }

  /**
   * The oldest claim with an unchecked identity, taking origins in turn. Each check may cost an Argon2id call, so an origin
   * that submits a thousand backdated claims must delay only its own.
   *
   * @param last - Origin of the previous claim; empty at first.
   */
  async findPending(reader: Reads, last: string, kindsWithoutAdmission: readonly string[]): Promise<ClaimRow | null> {
    // A claim that needs admission is not checked before it has one.
    const pending = kysely
      .selectFrom('claims')
      .where('identity_status', '=', 'pending')
      .where((eb) => eb.or([eb('kind', 'in', kindsWithoutAdmission), eb('admitted_at', 'is not', null)]));
    const origins = (await reader.all(pending.select('origin').distinct())).map((row) => row.origin).sort();
    const origin = origins.find((each) => each > last) ?? origins[0];
    if (origin === undefined) return null;
    return reader.first(pending.select(columnsOf(CLAIM)).where('origin', '=', origin).orderBy('opened_at'), CLAIM);
  }

  /** Claims whose identity is encrypted under the storage key of an earlier epoch. */
  listSealedBefore(reader: Reads, epoch: number, limit: number): Promise<ClaimRow[]> {
    return reader.all(selectRows('claims').where('identity_epoch', '<', epoch).orderBy('claim_id').limit(limit), CLAIM);
  }

  async insert(tx: Tx, row: NewRow<'claims'>): Promise<void> {
    await tx.run(kysely.insertInto('claims').values(row));
  }

  async setAdmitted(tx: Tx, claimId: string): Promise<void> {
    await tx.run(updateClaim(claimId).set({ origin: 'admitted' }));
  }

  /** Records when a guardian first admitted a claim. */
  async admit(tx: Tx, claimId: string, admittedAt: number): Promise<void> {
    await tx.run(updateClaim(claimId).set({ admitted_at: admittedAt }));
  }

  /** Moves the opening time back, never forward. */
  async backdate(tx: Tx, claimId: string, openedAt: number): Promise<void> {
    await tx.run(updateClaim(claimId).set({ opened_at: openedAt }).where('opened_at', '>', openedAt));
  }

  /** Reopens an expired claim for evaluation, unless its personal data was erased. A released one keeps its status. */
  async reopen(tx: Tx, claimId: string, now: number): Promise<void> {
    const kept = updateClaim(claimId).where('erased_at', 'is', null);
    await tx.run(kept.set({ status: 'open', closed_at: null }).where('status', '=', 'expired'));
    const released = kept.where('status', '=', 'released').where('expires_at', '<', now);
    await tx.run(released.set({ expires_at: now + REOPENED_MS }));
  }

  /** Queues another identity check if this node could not decrypt the identity before. */
  async recheckIdentity(tx: Tx, claimId: string): Promise<void> {
    const query = updateClaim(claimId).set({ identity_status: 'pending' }).where('identity_status', '=', 'differs');
    await tx.run(query.where('identity_epoch', 'is', null).where('erased_at', 'is', null));
  }

  /**
   * Approved claims whose state can change without a new statement on them. Vetoed ones are included: an override takes effect with
   * time, and can both void the veto and complete the heirs' certificate. Returns all of them: each took a quorum's approval.
   */
  async listAwaiting(reader: Reads, now: number): Promise<string[]> {
    const query = claimIds
      .where('expires_at', '>=', now)
      .where((eb) =>
        eb.or([
          eb('status', 'in', ['approved', 'released']),
          eb('status', '=', 'vetoed').and('approved_at', 'is not', null),
        ]),
      );
    return (await reader.all(query)).map((row) => row.claim_id);
  }

  /** @returns Whether there is such a claim. */
  async assign(tx: Tx, claimId: string, operator: string | null): Promise<boolean> {
    return (await tx.run(updateClaim(claimId).set({ assigned_to: operator }))) === 1;
  }

  /** @returns Whether the check was still pending. */
  async settleIdentity(tx: Tx, claimId: string, found: CheckedIdentity): Promise<boolean> {
    const { sealed, epoch, status, lookupTag } = found;
    const changes = { identity_sealed: sealed, identity_epoch: epoch, identity_status: status, lookup_tag: lookupTag };
    return (await tx.run(updateClaim(claimId).set(changes).where('identity_status', '=', 'pending'))) === 1;
  }

  /** Stores a re-encrypted identity, unless it has changed since it was read. */
  async resealIdentity(tx: Tx, claim: ClaimRow, sealed: Uint8Array, epoch: number): Promise<boolean> {
    const query = updateClaim(claim.claim_id).set({ identity_sealed: sealed, identity_epoch: epoch });
    return (await tx.run(query.where((eb) => eb.and({ identity_epoch: claim.identity_epoch })))) === 1;
  }

  /** Drops identities that are encrypted under an epoch's storage key. */
  async dropIdentities(tx: Tx, epoch: number): Promise<void> {
    const changes = { identity_sealed: null, identity_epoch: null };
    await tx.run(kysely.updateTable('claims').set(changes).where('identity_epoch', '=', epoch));
  }

  /** @returns Whether the claim still had the status `from`. */
  async move(
    tx: Tx,
    claimId: string,
    from: ClaimStatus,
    { status, approvedAt, expiresAt }: Pick<ClaimState, 'status' | 'approvedAt' | 'expiresAt'>,
    closedAt: number | null,
  ): Promise<boolean> {
    const changes = { status, approved_at: approvedAt, expires_at: expiresAt, closed_at: closedAt };
    return (await tx.run(moveClaim(claimId, from, changes))) === 1;
  }

  async dropLookupTags(tx: Tx): Promise<void> {
    await tx.run(kysely.updateTable('claims').set({ lookup_tag: null }));
  }
}

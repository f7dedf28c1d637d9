import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  ballotsOf,
  deriveClaim,
  earliest,
  isItemReleased,
  isOpenTo,
  lineageOf,
  parseGuardianIndex,
  type ClaimRecord,
  deriveOwners,
  isFinalClaimStatus,
  mayLackStatements,
  memoryOf,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, together, MemoizedReads } from '../../../platform/database/index.js';
import type { BackupRow } from '../../backups/storage/backup-rows.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { claimProblem } from '../claim-problems.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { ClaimFactsService } from './claim-facts.service.js';
import {
  type ClaimSnapshot,
  type KnownFacts,
  type ClaimContext,
  hasApprovals,
  withEndOfAllPages,
} from './claim-snapshot.js';
import { releaseRecordOf } from '../../backups/storage/item-records.js';
import { OwnerRecordService } from './owner-record.service.js';
import { isWill } from '../../backups/storage/stored-backup.js';

/** Claims that are derived together, so that they read and parse the records of an identity once. */
interface Batch {
  readonly claimIds: readonly string[];
  readonly identities: Map<string, StoredIdentity>;
}

interface StoredIdentity extends Awaited<ReturnType<OwnerRecordService['read']>> {
  readonly owners: ReturnType<typeof deriveOwners>;
  /** The time for which `owners` was derived. */
  readonly now: number;
  /** Ids of the claims and backups whose records are incomplete. */
  readonly locked: ReadonlySet<string>;
}

interface NamedBackup {
  readonly row: BackupRow;
  readonly isVetoed: boolean;
  readonly isReleased: boolean;
}

type OwnRecord = Awaited<ReturnType<ClaimStatusService['readRecord']>>;
type Records = OwnRecord & { readonly identity: StoredIdentity };

/**
 * Loads a claim's records and calls the protocol's `deriveClaim`. It needs only a few small reads, so it can run inside
 * the transaction that acts on the result.
 */
@Injectable()
export class ClaimStatusService {
  /** The records behind each snapshot that has all owners. */
  readonly #records = new WeakMap<ClaimSnapshot, Records>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly owners: OwnerRecordService,
    private readonly names: ClaimNameRepository,
    private readonly pending: PendingRecordService,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  /**
   * @param reader - The database, or the transaction that acts on the result.
   * @param focus - As {@link ClaimContext.focus}.
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async get(reader: Reads, claimId: string, focus?: string): Promise<ClaimSnapshot> {
    const [claim, facts] = await together([this.getClaim(claimId, reader), this.facts.of(reader, claimId)]);
    return this.snapshotOf(reader, claim, facts, focus);
  }

  /** The claim without a take-over that this transaction has stored, so that its handler can decide again. */
  async getBefore(tx: Reads, claimId: string, takeOverId: string): Promise<ClaimSnapshot> {
    const after = await this.get(tx, claimId);
    const records = this.#records.get(after);
    if (records === undefined) throw new Error('a snapshot without a focus has no records');
    const { identity } = records;
    const items = identity.items.map((item) => ({
      ...item,
      takeOvers: item.takeOvers.filter(({ id }) => id !== takeOverId),
    }));
    const owners = deriveOwners(items, { kind: records.record.kind, claimIds: [] }, identity.now);
    return snapshotFrom(after, { ...records, identity: { ...identity, items, owners } });
  }

  /** The whole claim once this node has recorded a release. `before` must come from the same transaction. */
  async afterRelease(tx: Reads, before: ClaimSnapshot, manifestId: string): Promise<ClaimSnapshot> {
    const records = this.#records.get(before);
    if (records === undefined) return this.get(tx, before.claim.claim_id);
    const { record } = records;
    const release = { claimId: record.claimId, manifestId, by: 'self', notBefore: this.clock.now() } as const;
    return snapshotFrom(before, { ...records, record: { ...record, releases: [...record.releases, release] } });
  }

  /**
   * Like {@link get}, but looks up no backup until the claim is approved, so that neither the response nor its timing
   * reveals whether one exists.
   *
   * @param from - As {@link ClaimContext.from}.
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async getForClaimant(claimId: string, from?: number): Promise<ClaimSnapshot> {
    const [claim, facts] = await together([this.getClaim(claimId), this.facts.of(this.db, claimId)]);
    const membership = await this.federation.current();
    const context = { membership, claim, facts, ballots: ballotsOf(facts.votes, facts.vouches, membership), from };
    // The stored approval may have been revoked or voided since, so the votes must still show it.
    if (claim.approved_at !== null && hasApprovals(context)) return this.#derive(this.db, context);
    const bare = await this.#derive(this.db, { ...context, claim: { ...claim, lookup_tag: null }, from: undefined });
    return bare.state.approvedAt === null ? { ...bare, claim } : this.#derive(this.db, context);
  }

  /**
   * Returns only the stored row, which is enough to check who signed a request.
   *
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async getClaim(claimId: string, reader: Reads = this.db): Promise<ClaimRow> {
    const claim = await this.claims.find(reader, claimId);
    if (claim === null) throw claimProblem('CLAIM_NOT_FOUND', 'this guardian knows no claim with this id');
    return claim;
  }

  /** Like {@link get}, for a row, and optionally its facts, that the caller has already read. */
  async snapshotOf(reader: Reads, claim: ClaimRow, known?: KnownFacts, focus?: string): Promise<ClaimSnapshot> {
    const membership = await this.federation.current();
    const facts = known ?? (await this.facts.of(reader, claim.claim_id));
    return this.#derive(reader, {
      membership,
      claim,
      facts,
      ballots: ballotsOf(facts.votes, facts.vouches, membership),
      focus,
      // Anyone can open a claim. Until a guardian admits it, it warns nobody and opens nothing, so it may cost only a page.
      from: facts.admittedAt === null ? 0 : undefined,
    });
  }

  /** Like {@link snapshotOf} for several claims. Recovery claims on one identity take as many queries as one does. */
  async snapshotsOf(reader: Reads, claims: readonly ClaimRow[], focus?: string): Promise<ClaimSnapshot[]> {
    const membership = await this.federation.current();
    const claimIds = claims.map((claim) => claim.claim_id);
    const factsOf = await this.facts.ofEach(reader, claimIds);
    const shared = new MemoizedReads(reader);
    const batch: Batch = { claimIds, identities: new Map() };
    const snapshots = [];
    for (const claim of claims) {
      const facts = factsOf(claim.claim_id);
      const ballots = ballotsOf(facts.votes, facts.vouches, membership);
      snapshots.push(await this.#derive(shared, { membership, claim, facts, ballots, focus }, batch));
    }
    return snapshots;
  }

  /**
   * Lists the backups under all of a claim's names that have a path for it. Owners are warned, and can veto, before
   * guardians have agreed on the names of a deceased.
   */
  async listNamed({ claim, facts, membership, ...owners }: ClaimContext): Promise<NamedBackup[]> {
    const { kind, opened_at: openedAt } = claim;
    const names = this.kinds.get(kind).indexesNames ? await this.names.list(this.db, claim.claim_id) : [claim];
    const tags = names.flatMap(({ lookup_tag: tag }) => (tag === null ? [] : [tag]));
    const filter = this.owners.selectFor(this.db, tags, owners);
    const rows = await this.owners.listVersions(this.db, tags, filter);
    const vetoes = await this.owners.placeVetoes(this.db, facts.vetoes, rows);
    const stored = await this.owners.read(this.db, rows, kind, vetoes.length > 0 ? tags : [], filter);
    const items = this.owners.deriveFor({ kind, claimIds: [claim.claim_id] }, stored.items);
    const self = this.federation.findSelf(membership.current)?.index ?? null;
    const releases = facts.releases.map((row) => releaseRecordOf(row, self));
    const named = rows.flatMap((row) => {
      const item = items.get(row.backup_id);
      const version = item?.versions.find(({ manifestId }) => manifestId === row.manifest_id);
      if (item === undefined || version === undefined || !isOpenTo({ kind, openedAt }, { item, version }, membership))
        return [];
      const isReleased = isItemReleased(item, releases, membership);
      return [[row.backup_id, { row, isReleased, isVetoed: item.filterEffective(vetoes).length > 0 }] as const];
    });
    return [...new Map(named).values()];
  }

  /** Loads a claim's own record, with the names and versions that it covers. */
  async readRecord(reader: Reads, context: ClaimContext) {
    const { claim, facts, ballots, membership } = context;
    const kind = this.kinds.get(claim.kind);
    const tags = claim.lookup_tag === null ? [] : ((await kind.listTags?.(reader, context)) ?? [claim.lookup_tag]);
    const filter = this.owners.selectFor(reader, tags, context);
    const rows = await this.owners.listVersions(reader, tags, filter);
    const own = this.federation.findSelf(membership.current);
    const self = own === null ? null : parseGuardianIndex(own.index);
    const record: ClaimRecord = {
      claimId: claim.claim_id,
      kind: claim.kind,
      openedAt: claim.opened_at,
      admittedAt: facts.admittedAt,
      stored: { status: claim.status, expiresAt: claim.expires_at },
      votes: facts.votes,
      ballots,
      backupMatches: facts.backupMatches,
      isWithdrawn: facts.isWithdrawn,
      pausedAt: earliest(...facts.pauses.map(({ knownAt }) => knownAt)) ?? undefined,
      vetoes: await this.owners.placeVetoes(reader, facts.vetoes, rows),
      releases: facts.releases.map((row) => releaseRecordOf(row, self)),
      covers: new Set(rows.map((row) => row.manifest_id)),
      heirs: rows.length === 0 ? undefined : await kind.readHeirs?.(reader, context, rows),
      wills: rows.some(isWill) ? await kind.readWills?.(reader, context) : undefined,
    };
    return { record, tags, rows, self, filter };
  }

  async #readIdentity(
    reader: Reads,
    { record, tags, rows, filter }: OwnRecord,
    batch?: Batch,
  ): Promise<StoredIdentity> {
    const { claimIds, identities }: Batch = batch ?? { claimIds: [record.claimId], identities: new Map() };
    // A batch is only shown, and erased backups change nothing that is shown of an ended claim.
    const isPast =
      batch !== undefined && isFinalClaimStatus(record.stored.status) && record.stored.expiresAt < this.clock.now();
    const openedAt = Math.min(...lineageOf(record).map((each) => each.openedAt));
    const hasNewVersion = !isPast && rows.some((row) => (row.committed_at ?? 0) >= openedAt);
    // Erased backups matter only for their releases, vetoes and signs of life, so most recoveries skip them.
    const formerTags =
      hasNewVersion || record.vetoes.length > 0 || (record.heirs ?? record.wills) !== undefined ? tags : [];
    const key = [record.kind, ...formerTags.map(encodeBase64url), ...record.covers].join();
    const known = identities.get(key);
    if (known !== undefined) return known;
    const subjects = [
      ...claimIds.map((id) => ({ kind: 'claim', id }) as const),
      ...backupIdsOf(rows).map((id) => ({ kind: 'backup', id }) as const),
    ];
    const [stored, locked] = await together([
      this.owners.read(reader, rows, record.kind, formerTags, filter),
      rows.length === 0 ? new Set<string>() : this.pending.findLocked(reader, subjects),
    ]);
    const now = this.clock.now();
    const owners = deriveOwners(stored.items, { kind: record.kind, claimIds: [] }, now);
    const identity = { locked, owners, now, ...stored };
    identities.set(key, identity);
    return identity;
  }

  async #derive(reader: Reads, context: ClaimContext, batch?: Batch): Promise<ClaimSnapshot> {
    const read = await this.readRecord(reader, context);
    const records = { identity: await this.#readIdentity(reader, read, batch), ...read };
    const snapshot = snapshotFrom(context, records);
    if (read.filter?.wasUsed !== true) this.#records.set(snapshot, records);
    return snapshot;
  }
}

function snapshotFrom(context: ClaimContext, { record, rows, self, identity, filter }: Records): ClaimSnapshot {
  const { membership, claim, facts, ballots, focus, from } = context;
  const { damaged, locked, now } = identity;
  const { versions, wills, state, ballot, tally } = deriveClaim(
    damaged.length === 0
      ? record
      : { ...record, damaged, covers: new Set([...record.covers].filter((id) => !damaged.includes(id))) },
    identity,
    { membership, self, now },
  );
  const withRows = <V extends { manifestId: string; lacksPolicy: boolean }>(derived: readonly V[]) => {
    const byId = new Map(derived.map((version) => [version.manifestId, version]));
    return rows.flatMap((row) => {
      const version = byId.get(row.manifest_id);
      const isLocked =
        locked.has(row.backup_id) || locked.has(record.claimId) || mayLackStatements(memoryOf(membership));
      return version === undefined ? [] : [{ row, isIncomplete: version.lacksPolicy || isLocked, ...version }];
    });
  };
  const items = { backups: withRows(versions), wills: withRows(wills) };
  const isPage = focus === undefined && filter?.wasUsed === true;
  const page = { from, nextFrom: filter?.nextFrom ?? null, state: isPage ? withEndOfAllPages(state, claim) : state };
  return { membership, claim, facts, ballots, focus, ballot, tally, damaged, ...page, ...items };
}

const backupIdsOf = (rows: readonly BackupRow[]): string[] => [...new Set(rows.map((row) => row.backup_id))];

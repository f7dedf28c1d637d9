import { Injectable } from '@nestjs/common';
import {
  type Commit,
  hasHoldLapsed,
  isCommittedNowhere,
  isKeptAfterRestore,
  mayBeVoid,
  memoryOf,
  parseEnvelopeOf,
  receiptsStanding,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads } from '../../../platform/database/index.js';
import { RateLimitService } from '../../../platform/http/index.js';
import { ProblemError } from '../../../platform/problem/index.js';
import { type InviteRow, InvitesRepository } from '../../federation/invites/invites.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { peersNotAsked } from '../../replication/quorum-read.service.js';
import { HoldingsService } from '../retention/holdings.service.js';
import { RetirementService } from '../retention/retirement.service.js';
import { backupProblem } from '../storage/backup-problems.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { type UncommittedRow, VersionInviteRepository } from '../storage/version-invite.repository.js';

/** A device waits for the peers' responses, and a silent peer must not keep it from hearing this node's. */
const BRIEFLY = { timeoutMs: 1500 };

/** A use of an invite that has enrolled nobody yet. */
export interface Hold {
  readonly invite: InviteRow;
  readonly ownerKey: string;
  readonly versions: readonly UncommittedRow[];
  /** When the last of them was staged. */
  readonly stagedAt: number;
  /** Whether this node knows the key only by this use. */
  readonly hasAdmittedKey: boolean;
  /** Whether it has added a slip's quota to a key that this node knew before. */
  readonly hasAddedQuota: boolean;
}

/** A dropped version leaves a row for good, so one use must not stage a quota's worth again and again. */
const returnOf = ({ inviteId }: InviteRow) => [{ bucket: 'invite-return', payer: inviteId }];

export const isUsedUp = (error: unknown): boolean => error instanceof ProblemError && error.code === 'INVITE_USED_UP';

export const inviteHeld = (): ProblemError =>
  backupProblem('INVITE_HELD', 'unfinished enrolments hold the last uses of this invite: try again in five minutes');

/** Gives the uses of enrolments that were never committed to owners who need them (docs/protocol/membership.md#uses). */
@Injectable()
export class InviteHoldService {
  /** By token key. Requests that arrive together share one, so that they end no more enrolments than they need. */
  readonly #reclaiming = new Map<string, Promise<void>>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
    private readonly invites: InvitesRepository,
    private readonly rows: VersionInviteRepository,
    private readonly owners: OwnerRepository,
    private readonly holdings: HoldingsService,
    private readonly retirement: RetirementService,
    private readonly rates: RateLimitService,
  ) {}

  /** The holds whose uses may come back. By owner key, so that all guardians end the same enrolment first. */
  async list(tokenKey: string): Promise<Hold[]> {
    const invite = await this.invites.findByToken(this.db, tokenKey);
    return invite === null || !this.rates.canTakeAll(returnOf(invite)) ? [] : this.listOf(this.db, invite);
  }

  /**
   * Runs a step that needs a use of an invite. If none is left, it frees one whose hold has lapsed and runs the step again.
   *
   * @param verify - Throws unless the caller holds the invite's token. It runs only before a use is freed.
   * @throws ProblemError INVITE_HELD in place of INVITE_USED_UP, if a use may yet come back.
   */
  async withUse<T>(tokenKey: string | undefined, verify: () => Promise<unknown>, step: () => Promise<T>): Promise<T> {
    for (let mayReclaim = true; ; mayReclaim = false) {
      try {
        return await step();
      } catch (error) {
        if (tokenKey === undefined || !isUsedUp(error)) throw error;
        const holds = await this.list(tokenKey);
        if (!mayReclaim) throw holds.length === 0 ? error : inviteHeld();
        const lapsed = holds.filter(({ stagedAt }) => hasHoldLapsed(stagedAt, this.clock.now()));
        if (lapsed.length === 0) continue;
        await verify();
        const reclaiming =
          this.#reclaiming.get(tokenKey) ?? this.reclaimOne(lapsed).finally(() => this.#reclaiming.delete(tokenKey));
        this.#reclaiming.set(tokenKey, reclaiming);
        await reclaiming;
      }
    }
  }

  /**
   * Checks a client's commit of a version that holds a use here, if its signers may have dropped it.
   *
   * @throws ProblemError BACKUP_SUPERSEDED, PEERS_NOT_ASKED.
   */
  async requireStanding({ body, holders }: Commit, config: SealedConfig): Promise<void> {
    const { manifestId } = body;
    const receipts = body.receipts.map((text) => parseEnvelopeOf(text, 'receipt').body);
    if (!mayBeVoid(receipts, this.clock.now()) || !(await this.isHeld(manifestId))) return;
    const ask = async (options?: typeof BRIEFLY) => {
      const held = await this.holdings.ask(holders, [manifestId], config, options);
      const hasDropped = new Map([...held].map(([index, { dropped }]) => [index, dropped.includes(manifestId)]));
      return receiptsStanding(holders, hasDropped, config.size);
    };
    const unmark = this.holdings.mark('committed', [manifestId]);
    const first = await ask(BRIEFLY);
    const standing = first === 'unknown' ? await ask() : first;
    if (standing === 'standing') return;
    unmark();
    throw standing === 'void'
      ? backupProblem('BACKUP_SUPERSEDED', 'guardians have dropped this unfinished enrolment: enrol again')
      : peersNotAsked('too few guardians have confirmed that they still hold this version');
  }

  /** Also if another key has spent the slip since, because that is just when a signer has dropped this version. */
  private async isHeld(manifestId: string): Promise<boolean> {
    const inviteId = (await this.rows.find(this.db, manifestId))?.invite_id ?? null;
    const rows = inviteId === null ? [] : await this.rows.listUncommitted(this.db, inviteId, false);
    return rows.some((row) => row.manifest_id === manifestId);
  }

  private async listOf(reader: Reads, invite: InviteRow): Promise<Hold[]> {
    const isSlip = invite.identityDigest !== null;
    const rows = await this.rows.listUncommitted(reader, invite.inviteId, isSlip);
    const holds: Hold[] = [];
    for (const ownerKey of new Set(rows.map((row) => row.owner_key))) {
      const versions = rows.filter((row) => row.owner_key === ownerKey);
      const owner = await this.owners.find(reader, ownerKey);
      const bytes = versions.reduce((sum, row) => sum + (row.status === 'staged' ? row.stored_bytes : 0), 0);
      const hasAddedQuota = owner?.invite_id !== invite.inviteId;
      // A key stays charged for a backup that another key has taken over.
      const hasAdmittedKey = !hasAddedQuota && owner.used_bytes === bytes;
      const stagedAt = Math.max(...versions.map((row) => row.staged_at));
      if (isSlip || hasAdmittedKey) holds.push({ invite, ownerKey, versions, stagedAt, hasAdmittedKey, hasAddedQuota });
    }
    return holds;
  }

  /** Reports the versions as dropped, and really drops them and frees the use only if no guardian has begun to commit one by then. */
  private async reclaimOne(lapsed: readonly Hold[]): Promise<void> {
    const membership = await this.federation.current();
    if (isKeptAfterRestore(memoryOf(membership), this.clock.now())) return;
    const hold = await this.findUncommitted(lapsed, membership.current);
    if (hold === undefined) return;
    const unmark = this.holdings.mark('dropped', idsOf(hold));
    try {
      if ((await this.findUncommitted([hold], membership.current)) !== undefined) await this.drop(hold);
    } finally {
      unmark();
    }
  }

  /** Peers refuse a request from a node whose clock is wrong, so their responses also confirm that the hold has lapsed. */
  private async findUncommitted(holds: readonly Hold[], config: SealedConfig): Promise<Hold | undefined> {
    const indexes = config.guardians.map(({ index }) => index);
    const held = await this.holdings.ask(indexes, holds.flatMap(idsOf), config, BRIEFLY);
    return holds.find((hold) => idsOf(hold).every((id) => isCommittedNowhere(id, held, config.size)));
  }

  /** Changes nothing if the key has staged or committed a version since the hold was read. */
  private drop(hold: Hold): Promise<void> {
    const { invite, ownerKey } = hold;
    return this.db.write(async (tx) => {
      await this.freeze.requireNotFrozen(tx);
      const latest = (await this.listOf(tx, invite)).find((each) => each.ownerKey === ownerKey);
      if (latest?.versions.length !== hold.versions.length || latest.stagedAt !== hold.stagedAt) return;
      for (const id of idsOf(hold)) {
        await this.retirement.retire(tx, id, 'staged', 'superseded', this.clock.now());
        await this.rows.drop(tx, id);
      }
      if (latest.hasAdmittedKey) await this.owners.drop(tx, ownerKey);
      if (latest.hasAddedQuota) await this.owners.lowerQuota(tx, ownerKey, invite.quotaBytes);
      await this.invites.returnUse(tx, invite.inviteId);
      this.rates.takeAll(returnOf(invite));
    });
  }
}

const idsOf = ({ versions }: Hold): string[] => versions.map((row) => row.manifest_id);

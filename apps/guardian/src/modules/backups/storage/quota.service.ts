import { Injectable } from '@nestjs/common';
import { type FederationPolicies, hasGuardian, invite as inviteStatement, LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Reads, Row, Tx } from '../../../platform/database/index.js';
import { FirstCopiesService } from '../../federation/invites/first-copies.service.js';
import { type InviteRow, InvitesRepository } from '../../federation/invites/invites.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { backupProblem } from './backup-problems.js';
import { OwnerRepository } from './owner.repository.js';
import { RetainedVersionRepository } from './retained-version.repository.js';

/** Quota of an owner key without an invite, as a multiple of the maximum payload size. */
const OPEN_QUOTA_PAYLOADS = 4;
const MAX_QUOTA_BYTES = inviteStatement.shape.quotaBytes.maxValue ?? Infinity;

/** The identity of a version that its owner stages. */
export interface StagedName {
  /** Whether the presented slip, which has this digest, names it. */
  isOnSlip(identityDigest: string): boolean;
  /** Whether the owner key already holds a version under it. */
  readonly isHeld: boolean;
}

export interface QuotaRequest {
  readonly ownerKey: string;
  readonly bytes: number;
  /** Public key of an enrolment token that the owner has proved to hold, base64url. */
  readonly tokenKey: string | undefined;
  /** Whether the key already owns a backup here, or other guardians' receipts replace the token. */
  readonly isKnownOwner: boolean;
  /** The key's quota at the delivering guardian, where an invite may have granted more than the default. */
  readonly quotaElsewhere?: number | undefined;
  /** Absent for a delivered version, whose holders have checked it. */
  readonly name?: StagedName | undefined;
  readonly policies: FederationPolicies;
  readonly now: number;
}

/** Admits owner keys and enforces quotas. A new key needs one use of an invite, open enrolment or peers' receipts. */
@Injectable()
export class QuotaService {
  constructor(
    private readonly owners: OwnerRepository,
    private readonly invites: InvitesRepository,
    private readonly retained: RetainedVersionRepository,
    private readonly firstCopies: FirstCopiesService,
    private readonly clock: Clock,
    private readonly federation: FederationService,
  ) {}

  /**
   * A cheap precheck for {@link reserve} that writes nothing and verifies no signature.
   *
   * @param isTakeOver - Whether the key is not the backup's first. Staging verifies that it owns the backup.
   * @throws ProblemError as {@link reserve}, and COPIES_NEEDED for a new owner.
   */
  async require(reader: Reads, request: QuotaRequest, isTakeOver: boolean): Promise<void> {
    const { ownerKey, bytes, policies } = request;
    const owner = await this.owners.find(reader, ownerKey);
    if (owner === null && !request.isKnownOwner && !isTakeOver) await this.requireCopies();
    const quota = owner === null ? await this.initialQuotaOf(reader, request) : owner.quota_bytes;
    // An oversized payload is left to verification, which has its own error code for it.
    const needed = (owner?.used_bytes ?? 0) + Math.min(bytes, policies.payloadBytes);
    const fitsIn = (quotaBytes: number) => this.fits(reader, ownerKey, needed, quotaBytes);
    if (await fitsIn(quota)) return;
    const invite = await this.findPresented(reader, request);
    if (invite === null || !(await fitsIn(quotaWith(invite, quota)))) throw exceeded();
    const problem = findLapse(invite, request.now);
    if (problem !== null) throw isSlip(invite) && invite.used > 0 ? exceeded() : problem;
    if (invite.used < invite.uses) return;
    // A concurrent request from the same key may have just raised the quota with the last use.
    if (!(await fitsIn((await this.owners.find(reader, ownerKey))?.quota_bytes ?? 0)))
      throw isSlip(invite) ? exceeded() : usedUp(invite);
  }

  /**
   * @returns The number of uses that are left.
   * @throws ProblemError INVITE_UNKNOWN, INVITE_REVOKED, INVITE_EXPIRED, INVITE_USED_UP or COPIES_NEEDED unless it admits a new owner key.
   */
  async requireOpenInvite(reader: Reads, tokenKey: string): Promise<number> {
    const invite = await this.findInvite(reader, tokenKey, this.clock.now());
    if (invite.used >= invite.uses) throw usedUp(invite);
    await this.requireCopies();
    return invite.uses - invite.used;
  }

  private async requireCopies(): Promise<void> {
    const awaited = await this.firstCopies.findAwaited();
    if (awaited === null) return;
    const detail = `new owners are admitted once ${awaited.more} more of the guardians have made a copy of their node`;
    throw backupProblem('COPIES_NEEDED', detail);
  }

  /** Retained versions have their own allowance, which grows with the quota. Only what exceeds it uses the quota. */
  private async findAllowanceUsed(reader: Reads, ownerKey: string, quota: number): Promise<number> {
    return Math.min(
      await this.retained.sumFreedBytes(reader, ownerKey, this.clock.now()),
      LIMITS.retainedQuotas * quota,
    );
  }

  /** Whether an owner key may use `needed` bytes in all. */
  async fits(reader: Reads, ownerKey: string, needed: number, quota: number): Promise<boolean> {
    return needed <= quota || needed <= quota + (await this.findAllowanceUsed(reader, ownerKey, quota));
  }

  /** @returns Whether the bytes fit. Otherwise nothing changes. */
  private async addBytes(tx: Tx, ownerKey: string, bytes: number): Promise<boolean> {
    if (await this.owners.addBytes(tx, ownerKey, bytes)) return true;
    const quota = (await this.owners.find(tx, ownerKey))?.quota_bytes ?? 0;
    return this.owners.addBytes(tx, ownerKey, bytes, await this.findAllowanceUsed(tx, ownerKey, quota));
  }

  private async initialQuotaOf(reader: Reads, request: QuotaRequest): Promise<number> {
    const { ownerKey, tokenKey, isKnownOwner, policies, now } = request;
    if (tokenKey === undefined || isKnownOwner) return this.openQuota(policies, isKnownOwner);
    const invite = await this.findInvite(reader, tokenKey, now);
    // A concurrent request from the same key may have just taken the last use.
    if (invite.used >= invite.uses && !(await this.owners.isKnown(reader, ownerKey))) throw usedUp(invite);
    return invite.quotaBytes;
  }

  /**
   * Reserves quota for an owner key, admitting the key first if it is new. A larger invite raises the quota, and a further
   * slip adds its own.
   *
   * @returns The invite of which this took a use, if any.
   * @throws ProblemError QUOTA_EXCEEDED, INVITE_REQUIRED, INVITE_UNKNOWN, INVITE_REVOKED, INVITE_EXPIRED,
   *   INVITE_USED_UP, INVITE_OTHER_NAME.
   */
  async reserve(tx: Tx, request: QuotaRequest): Promise<InviteRow | null> {
    const { ownerKey, bytes, name } = request;
    const owner = await this.owners.find(tx, ownerKey);
    if (owner === null) return this.admit(tx, request);
    const needsInvite = owner.needs_slip === 1 && name?.isHeld === false;
    const taken = await (needsInvite ? this.useInvite(tx, request) : this.takeIfUseful(tx, request, owner.quota_bytes));
    const quota = Math.max(quotaWith(taken, owner.quota_bytes), request.quotaElsewhere ?? 0);
    if (quota > owner.quota_bytes) await this.owners.raiseQuota(tx, ownerKey, quota);
    if (taken !== null && !isSlip(taken)) await this.owners.free(tx, ownerKey);
    if (await this.addBytes(tx, ownerKey, bytes)) return taken;
    throw exceeded();
  }

  /**
   * Takes a larger invite or her own slip at once, not when the quota is full, so that all guardians do before it expires.
   * Devices present their last invite for ever, so an unusable one is no error.
   */
  private async takeIfUseful(tx: Tx, request: QuotaRequest, quota: number): Promise<InviteRow | null> {
    const invite = await this.findPresented(tx, request);
    if (invite === null || findLapse(invite, request.now) !== null || !admitsName(invite, request)) return null;
    const isUseful = invite.used < invite.uses && (isSlip(invite) || invite.quotaBytes > quota);
    return isUseful && (await this.invites.takeUse(tx, invite.inviteId)) ? invite : null;
  }

  private async findPresented(reader: Reads, { tokenKey }: QuotaRequest): Promise<InviteRow | null> {
    return tokenKey === undefined ? null : this.findByToken(reader, tokenKey);
  }

  /** The slips of a guardian who has left count as revoked: nobody can see or cancel them, and a thief may have their tokens. */
  private async findByToken(reader: Reads, tokenKey: string): Promise<InviteRow | null> {
    const invite = await this.invites.findByToken(reader, tokenKey);
    if (invite === null || !isSlip(invite)) return invite;
    const { current } = await this.federation.current();
    return hasGuardian(current, invite.issuerIndex)
      ? invite
      : { ...invite, revokedAt: invite.revokedAt ?? this.clock.now() };
  }

  private async admit(tx: Tx, request: QuotaRequest): Promise<InviteRow | null> {
    const { ownerKey, bytes, tokenKey, isKnownOwner, policies, now } = request;
    const insert = async (granted: Pick<Row<'owners'>, 'invite_id' | 'quota_bytes' | 'needs_slip'>): Promise<void> => {
      if (bytes > granted.quota_bytes) throw exceeded();
      await this.owners.insert(tx, { owner_key: ownerKey, ...granted, used_bytes: bytes, created_at: now });
    };
    // A key installed by a released claim needs no invite, and its device may present one that is used up.
    if (tokenKey === undefined || isKnownOwner) {
      const open = this.openQuota(policies, isKnownOwner);
      const taken = await this.takeIfUseful(tx, request, open);
      const quota = Math.max(quotaWith(taken, open), request.quotaElsewhere ?? 0);
      await insert({ invite_id: null, quota_bytes: quota, needs_slip: isKnownOwner ? null : 0 });
      return taken;
    }
    const taken = await this.useInvite(tx, request);
    await insert({ invite_id: taken.inviteId, quota_bytes: taken.quotaBytes, needs_slip: isSlip(taken) ? 1 : 0 });
    return taken;
  }

  private openQuota({ openEnrolment, payloadBytes }: FederationPolicies, isKnownOwner: boolean): number {
    if (!openEnrolment && !isKnownOwner)
      throw backupProblem('INVITE_REQUIRED', 'a first backup needs the enrolment token of an invite');
    return OPEN_QUOTA_PAYLOADS * payloadBytes;
  }

  private async useInvite(tx: Tx, request: QuotaRequest): Promise<InviteRow> {
    if (request.tokenKey === undefined) throw otherName();
    const found = await this.findPresented(tx, request);
    if (found === null) throw unknown();
    if (!admitsName(found, request)) throw otherName();
    const problem = findLapse(found, request.now);
    if (problem !== null) throw problem;
    if (await this.invites.takeUse(tx, found.inviteId)) return found;
    throw usedUp(found);
  }

  private async findInvite(reader: Reads, tokenKey: string, now: number): Promise<InviteRow> {
    const found = await this.findByToken(reader, tokenKey);
    if (found === null) throw unknown();
    const problem = findLapse(found, now);
    if (problem !== null) throw problem;
    return found;
  }
}

function findLapse({ revokedAt, expiresAt }: InviteRow, now: number): Error | null {
  if (revokedAt !== null) return backupProblem('INVITE_REVOKED', 'invite was revoked');
  return expiresAt <= now ? backupProblem('INVITE_EXPIRED', 'invite has expired') : null;
}

const isSlip = ({ identityDigest }: InviteRow): boolean => identityDigest !== null;

const admitsName = ({ identityDigest }: InviteRow, { name }: QuotaRequest): boolean =>
  identityDigest === null || name?.isOnSlip(identityDigest) === true;

/** People who share a phone share its key, so each slip brings its own quota. */
function quotaWith(invite: InviteRow | null, quota: number): number {
  if (invite === null) return quota;
  return Math.max(quota, isSlip(invite) ? Math.min(quota + invite.quotaBytes, MAX_QUOTA_BYTES) : invite.quotaBytes);
}

const unknown = () => backupProblem('INVITE_UNKNOWN', 'no invite has this token');
const otherName = () =>
  backupProblem(
    'INVITE_OTHER_NAME',
    'a slip admits only the name and date of birth on it, so this identity needs its own slip',
  );
const exceeded = () => backupProblem('QUOTA_EXCEEDED', 'payload exceeds the quota of this owner key');
const usedUp = (invite: InviteRow) =>
  backupProblem(
    'INVITE_USED_UP',
    isSlip(invite) ? 'this slip has been used' : `all ${String(invite.uses)} uses of this invite are taken`,
  );

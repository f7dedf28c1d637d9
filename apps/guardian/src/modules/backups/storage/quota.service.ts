import { Injectable } from '@nestjs/common';
import { type FederationPolicies, LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { FirstCopiesService } from '../../federation/invites/first-copies.service.js';
import { type InviteRow, InvitesRepository } from '../../federation/invites/invites.repository.js';
import { backupProblem } from './backup-problems.js';
import { OwnerRepository } from './owner.repository.js';
import { RetainedVersionRepository } from './retained-version.repository.js';

/** Quota of an owner key without an invite, as a multiple of the maximum payload size. */
const OPEN_QUOTA_PAYLOADS = 4;

interface QuotaRequest {
  readonly ownerKey: string;
  readonly bytes: number;
  /** Public key of an enrolment token that the owner has proved to hold, base64url. */
  readonly tokenKey: string | undefined;
  /** Whether the key already owns a backup here, or other guardians' receipts replace the token. */
  readonly isKnownOwner: boolean;
  /** The key's quota at the delivering guardian, where an invite may have granted more than the default. */
  readonly quotaElsewhere?: number | undefined;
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
    if (invite === null || !(await fitsIn(invite.quotaBytes))) throw exceeded();
    const problem = findLapse(invite, request.now);
    if (problem !== null) throw problem;
    if (invite.used < invite.uses) return;
    // A concurrent request from the same key may have just raised the quota with the last use.
    if (!(await fitsIn((await this.owners.find(reader, ownerKey))?.quota_bytes ?? 0))) throw usedUp(invite);
  }

  /** @throws ProblemError INVITE_UNKNOWN, INVITE_REVOKED, INVITE_EXPIRED, INVITE_USED_UP or COPIES_NEEDED unless it admits a new owner key. */
  async requireOpenInvite(reader: Reads, tokenKey: string): Promise<void> {
    const invite = await this.findInvite(reader, tokenKey, this.clock.now());
    if (invite.used >= invite.uses) throw usedUp(invite);
    await this.requireCopies();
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
   * Reserves quota for an owner key, admitting the key first if it is new. A larger invite raises the quota.
   *
   * @throws ProblemError QUOTA_EXCEEDED, INVITE_REQUIRED, INVITE_UNKNOWN, INVITE_REVOKED, INVITE_EXPIRED,
   *   INVITE_USED_UP.
   */
  async reserve(tx: Tx, request: QuotaRequest): Promise<void> {
    const { ownerKey, bytes } = request;
    const owner = await this.owners.find(tx, ownerKey);
    if (owner !== null) {
      const quota = await this.raised(tx, request, owner.quota_bytes);
      if (quota > owner.quota_bytes) await this.owners.raiseQuota(tx, ownerKey, quota);
      if (await this.addBytes(tx, ownerKey, bytes)) return;
      throw exceeded();
    }
    const granted = await this.admit(tx, request);
    if (bytes > granted.quota_bytes) throw exceeded();
    await this.owners.insert(tx, { owner_key: ownerKey, ...granted, used_bytes: bytes, created_at: request.now });
  }

  /**
   * Takes a larger invite at once, not when the quota is full, so that all guardians do before it expires. Devices
   * present their last invite for ever, so an unusable one is no error.
   */
  private async raised(tx: Tx, request: QuotaRequest, quota: number): Promise<number> {
    const invite = await this.findPresented(tx, request);
    const isLarger = invite !== null && invite.quotaBytes > quota && findLapse(invite, request.now) === null;
    if (isLarger && (await this.invites.takeUse(tx, invite.inviteId))) return invite.quotaBytes;
    return Math.max(quota, request.quotaElsewhere ?? 0);
  }

  private async findPresented(reader: Reads, { tokenKey }: QuotaRequest): Promise<InviteRow | null> {
    return tokenKey === undefined ? null : this.invites.findByToken(reader, tokenKey);
  }

  private async admit(tx: Tx, request: QuotaRequest): Promise<{ invite_id: string | null; quota_bytes: number }> {
    const { tokenKey, policies, now } = request;
    // A key installed by a released claim needs no invite, and its device may present one that is used up.
    if (tokenKey === undefined || request.isKnownOwner) {
      const quota = await this.raised(tx, request, this.openQuota(policies, request.isKnownOwner));
      return { invite_id: null, quota_bytes: quota };
    }
    const { inviteId, quotaBytes } = await this.useInvite(tx, tokenKey, now);
    return { invite_id: inviteId, quota_bytes: quotaBytes };
  }

  private openQuota({ openEnrolment, payloadBytes }: FederationPolicies, isKnownOwner: boolean): number {
    if (!openEnrolment && !isKnownOwner)
      throw backupProblem('INVITE_REQUIRED', 'a first backup needs the enrolment token of an invite');
    return OPEN_QUOTA_PAYLOADS * payloadBytes;
  }

  private async useInvite(tx: Tx, tokenKey: string, now: number): Promise<InviteRow> {
    const found = await this.findInvite(tx, tokenKey, now);
    if (await this.invites.takeUse(tx, found.inviteId)) return found;
    throw usedUp(found);
  }

  private async findInvite(reader: Reads, tokenKey: string, now: number): Promise<InviteRow> {
    const found = await this.invites.findByToken(reader, tokenKey);
    if (found === null) throw backupProblem('INVITE_UNKNOWN', 'no invite has this token');
    const problem = findLapse(found, now);
    if (problem !== null) throw problem;
    return found;
  }
}

function findLapse({ revokedAt, expiresAt }: InviteRow, now: number): Error | null {
  if (revokedAt !== null) return backupProblem('INVITE_REVOKED', 'invite was revoked');
  return expiresAt <= now ? backupProblem('INVITE_EXPIRED', 'invite has expired') : null;
}

const exceeded = () => backupProblem('QUOTA_EXCEEDED', 'payload exceeds the quota of this owner key');
const usedUp = ({ uses }: InviteRow) =>
  backupProblem('INVITE_USED_UP', `all ${String(uses)} uses of this invite are taken`);

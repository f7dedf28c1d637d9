import { Injectable } from '@nestjs/common';
import type { FederationPolicies } from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { type InviteRow, InvitesRepository } from '../../federation/invites/invites.repository.js';
import { backupProblem } from './backup-problems.js';
import { OwnerRepository } from './owner.repository.js';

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
  ) {}

  /**
   * A cheap precheck for {@link reserve} that writes nothing and verifies no signature.
   *
   * @throws ProblemError as {@link reserve}.
   */
  async require(reader: Reads, request: QuotaRequest): Promise<void> {
    const { ownerKey, bytes, policies } = request;
    const owner = await this.owners.find(reader, ownerKey);
    const capacity = owner === null ? await this.initialQuotaOf(reader, request) : owner.quota_bytes - owner.used_bytes;
    // An oversized payload is left to verification, which has its own error code for it.
    if (Math.min(bytes, policies.payloadBytes) > capacity) throw exceeded();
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
   * Reserves quota for an owner key, admitting the key first if it is new.
   *
   * @throws ProblemError QUOTA_EXCEEDED, INVITE_REQUIRED, INVITE_UNKNOWN, INVITE_REVOKED, INVITE_EXPIRED,
   *   INVITE_USED_UP.
   */
  async reserve(tx: Tx, request: QuotaRequest): Promise<void> {
    const { ownerKey, bytes } = request;
    if (await this.owners.isKnown(tx, ownerKey)) {
      if (await this.owners.addBytes(tx, ownerKey, bytes)) return;
      throw exceeded();
    }
    const granted = await this.admit(tx, request);
    if (bytes > granted.quota_bytes) throw exceeded();
    await this.owners.insert(tx, { owner_key: ownerKey, ...granted, used_bytes: bytes, created_at: request.now });
  }

  /**
   * Reserves quota for an owner's statement. It is never refunded, because the statement stays in the log. A key
   * installed by a claim has no quota until it stores a payload.
   *
   * @throws ProblemError QUOTA_EXCEEDED
   */
  async reserveForStatement(tx: Tx, ownerKey: string, bytes: number): Promise<void> {
    if (!(await this.owners.isKnown(tx, ownerKey))) return;
    if (!(await this.owners.addBytes(tx, ownerKey, bytes)))
      throw backupProblem('QUOTA_EXCEEDED', 'statement exceeds the quota of this owner key');
  }

  private async admit(tx: Tx, request: QuotaRequest): Promise<{ invite_id: string | null; quota_bytes: number }> {
    const { tokenKey, policies, now } = request;
    // A key installed by a released claim needs no invite, and its device may present one that is used up.
    if (tokenKey === undefined || request.isKnownOwner) {
      const quota = Math.max(this.openQuota(policies, request.isKnownOwner), request.quotaElsewhere ?? 0);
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
    if (found.revokedAt !== null) throw backupProblem('INVITE_REVOKED', 'invite was revoked');
    if (found.expiresAt <= now) throw backupProblem('INVITE_EXPIRED', 'invite has expired');
    return found;
  }
}

const exceeded = () => backupProblem('QUOTA_EXCEEDED', 'payload exceeds the quota of this owner key');
const usedUp = ({ uses }: InviteRow) =>
  backupProblem('INVITE_USED_UP', `all ${String(uses)} uses of this invite are taken`);

import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import { isSlipFor, MAX_REPORTED_INVITES, reportedInvites, type ReportedInvites } from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { InvitesRepository } from '../../federation/invites/invites.repository.js';
import type { NewBackup } from './backup-content.service.js';
import type { VersionRow } from './backup-rows.js';
import { OwnerRepository } from './owner.repository.js';
import { type QuotaRequest, QuotaService } from './quota.service.js';
import { type InviteColumns, VersionInviteRepository } from './version-invite.repository.js';

/** Checks a version's name against its owner's slips, and remembers who invited it (docs/protocol/membership.md#slips). */
@Injectable()
export class VersionInviteService {
  constructor(
    private readonly quotas: QuotaService,
    private readonly owners: OwnerRepository,
    private readonly invites: InvitesRepository,
    private readonly rows: VersionInviteRepository,
  ) {}

  /**
   * Admits a version that its owner stages, and reserves its quota.
   *
   * @throws ProblemError as `QuotaService.reserve`.
   */
  async admit(tx: Tx, backup: NewBackup, request: QuotaRequest, slipNonce: string | undefined): Promise<void> {
    const { manifest, parcel } = backup.enrolment;
    const held = await this.rows.listOfKey(tx, request.ownerKey);
    const underName = held.filter((row) => equalBytes(row.lookup_tag, backup.lookupTag));
    const name = {
      isOnSlip: (digest: string) => isSlipFor(digest, parcel.lookupId, slipNonce),
      isHeld: underName.length > 0,
    };
    const taken = await this.quotas.reserve(tx, { ...request, name });
    const presented: InviteColumns[] =
      taken === null
        ? []
        : [
            {
              invite_id: taken.inviteId,
              issuer_index: taken.issuerIndex,
              is_slip: Number(taken.identityDigest !== null),
            },
          ];
    const isOwn = (row: (typeof held)[number]): boolean => row.backup_id === manifest.body.header.backupId;
    // A slip that was replaced as lost must not displace the one that she got for it.
    const unrevoked = underName.filter((row) => row.revoked_at === null);
    const chosen =
      [presented, unrevoked.filter(isOwn), unrevoked, underName.filter(isOwn), underName]
        .flatMap(inOrder)
        .find(isSlip) ?? [held.filter(isOwn), presented, held].flatMap(inOrder).find(isOpenInvite);
    if (typeof chosen?.invite_id !== 'string') return;
    const { invite_id, issuer_index } = chosen;
    await this.rows.insert(tx, { manifest_id: manifest.id, invite_id, issuer_index, is_slip: Number(isSlip(chosen)) });
  }

  /** What this node tells a guardian that was not there. */
  async report(reader: Reads, backupId: string): Promise<ReportedInvites> {
    const rows = await this.rows.listOfBackup(reader, backupId, MAX_REPORTED_INVITES);
    const versions = rows.map((row) => ({
      manifestId: row.manifest_id,
      inviteId: row.invite_id,
      issuerIndex: row.issuer_index,
      isSlip: isSlip(row),
    }));
    const needsSlip = rows[0]?.needs_slip ?? null;
    return {
      // Leaves out versions without an invite, and a damaged row, which must not spoil the whole report.
      versions: versions.flatMap((each) => reportedInvites.shape.versions.element.safeParse(each).data ?? []),
      needsSlip: needsSlip === null ? null : needsSlip === 1,
    };
  }

  /**
   * Stores what t guardians have reported on a backup's versions.
   *
   * @param ownerKey - The key in force according to q of them.
   */
  async adopt(tx: Tx, held: readonly VersionRow[], ownerKey: string | null, invited: ReportedInvites): Promise<void> {
    for (const { manifestId, inviteId, issuerIndex, isSlip } of invited.versions) {
      if (held.every((row) => row.manifest_id !== manifestId)) continue;
      const invite = { invite_id: inviteId, issuer_index: issuerIndex, is_slip: Number(isSlip) };
      await this.rows.insert(tx, { manifest_id: manifestId, ...invite });
      // A slip has one use, which this node may have missed.
      if (isSlip) await this.invites.takeUse(tx, inviteId);
    }
    if (ownerKey === null || invited.needsSlip === null) return;
    if (invited.needsSlip) await this.owners.restrict(tx, ownerKey);
    else await this.owners.free(tx, ownerKey);
  }
}

const isSlip = (row: InviteColumns): boolean => row.is_slip === 1;
const isOpenInvite = (row: InviteColumns): boolean => row.invite_id !== null && !isSlip(row);

/** A fixed order, so that all guardians choose the same invite. */
const inOrder = (rows: readonly InviteColumns[]): InviteColumns[] =>
  rows.toSorted((a, b) => ((a.invite_id ?? '') < (b.invite_id ?? '') ? -1 : 1));

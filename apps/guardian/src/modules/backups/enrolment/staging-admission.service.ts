import { Injectable } from '@nestjs/common';
import {
  type Body,
  firstVersionDecision,
  LIMITS,
  parseEnvelopeOf,
  occupiesVersionSlot,
  stagingCutoffs,
  type GuardianIndex,
  Membership,
  suiteOfManifest,
  freedSlotCutoff,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, together, type Tx } from '../../../platform/database/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { OwnerRightsService } from '../policies/owner-rights.service.js';
import { requireNewer, requireNewerPolicy, requireSmallStep } from '../policies/sequence-numbers.js';
import type { NewBackup } from '../storage/backup-content.service.js';
import { backupProblem, upgradeNeeded } from '../storage/backup-problems.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { isAbandoned } from '../storage/backup-rows.js';
import { QuotaService } from '../storage/quota.service.js';
import { RetainedVersionRepository } from '../storage/retained-version.repository.js';
import { VersionInviteService } from '../storage/version-invite.service.js';
import { WindingDownService } from '../../federation/winding-down/winding-down.service.js';
import { FederationService } from '../../membership/federation.service.js';
import type { StatementOrigin } from '../../statements/statement-handler.js';
import { findBody, isIntact } from '../storage/stored-backup.js';

/** A version is either submitted by its owner or delivered by a peer with a commit. */
export type StagingRights =
  | {
      readonly kind: 'owner';
      readonly tokenKey: string | undefined;
      readonly slipNonce: string | undefined;
      readonly holders: readonly GuardianIndex[];
    }
  | {
      readonly kind: 'delivered';
      readonly origin: StatementOrigin;
      readonly holders: readonly GuardianIndex[];
      readonly quotaBytes: number | undefined;
    };

type LiveVersions = Awaited<ReturnType<BackupRepository['listLive']>>;

/** An abandoned version admits nobody, because it may have given its use of an invite back. */
const isKnown = (versions: readonly VersionRow[]): boolean => !versions.every(isAbandoned);

/** Decides whether a new version may be stored. */
@Injectable()
export class StagingAdmissionService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly rights: OwnerRightsService,
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly windingDown: WindingDownService,
    private readonly quotas: QuotaService,
    private readonly statements: StatementRepository,
    private readonly retained: RetainedVersionRepository,
    private readonly invites: VersionInviteService,
  ) {}

  /** Cheap checks before an unauthenticated caller's payload is read. The transaction repeats them on verified data. */
  async precheck(
    manifest: Body<'manifest'>,
    versions: readonly VersionRow[],
    tokenKey: string | undefined,
  ): Promise<void> {
    const { policies } = await this.federation.current();
    const { ownerKey, origin } = manifest.header;
    const bytes = manifest.payload.length;
    const request = { ownerKey, bytes, tokenKey, isKnownOwner: isKnown(versions), policies, now: this.clock.now() };
    await together([
      this.windingDown.requireEnrolmentOpen(async () => versions.some(({ status }) => status === 'committed')),
      this.quotas.require(this.db, request, ownerKey !== origin.ownerKey),
    ]);
  }

  /**
   * Checks a verified version against the stored ones, and reserves its quota.
   *
   * @param versions - The backup's stored versions, newest first.
   * @throws ProblemError VERSION_TAKEN, VERSION_STALE, VERSION_TOO_HIGH, POLICY_STALE, POLICY_TOO_HIGH,
   *   BACKUPS_TOO_MANY, VERSIONS_TOO_MANY, OWNER_KEY_REPLACED, OWNER_KEY_OVERRIDDEN, OWNER_NOT_SHOWN, UPGRADE_NEEDED, and as
   *   `QuotaService.reserve`.
   */
  async admit(
    tx: Tx,
    backup: NewBackup & { readonly membership: Membership },
    versions: readonly VersionRow[],
    rights: StagingRights,
    now: number,
  ): Promise<void> {
    const byOwner = rights.kind === 'owner';
    const { ownerKey, backupId } = backup.enrolment.manifest.body.header;
    const { policies } = backup.membership;
    const quota = { ownerKey, bytes: backup.storedBytes, isKnownOwner: isKnown(versions) || !byOwner, policies, now };
    await together([
      byOwner
        ? this.rights.requireUnreported(tx, { ownerKey, backupId, lookupTag: backup.lookupTag })
        : Promise.resolve(),
      this.requireFewBackups(tx, backup, now),
      this.requireSuccessor(tx, backup, versions, rights, now),
      byOwner
        ? this.invites.admit(tx, backup, { ...quota, tokenKey: rights.tokenKey }, rights.slipNonce)
        : this.quotas.reserve(tx, { ...quota, tokenKey: undefined, quotaElsewhere: rights.quotaBytes }),
    ]);
  }

  /** Checks that the version may be the first one here, or may follow the stored ones. */
  private async requireSuccessor(
    tx: Tx,
    backup: NewBackup & { readonly membership: Membership },
    versions: readonly VersionRow[],
    rights: StagingRights,
    now: number,
  ): Promise<void> {
    const { manifest, policy } = backup.enrolment;
    const { header } = manifest.body;
    if (versions.length === 0) {
      requireAllowed(firstVersionDecision(header, rights.holders, backup.membership.size), backupProblem);
      return;
    }
    await this.rights.require(tx, versions, header.ownerKey, now);
    const live = await this.backups.listLive(tx, header.backupId);
    // A delivered version is committed already, and may only be late.
    if (rights.kind === 'owner' && header.suite === 'wardkeep-1') this.requireSuite1(live);
    const committed = rights.kind === 'owner' ? await this.listOtherCommits(tx, header.backupId, manifest.id) : [];
    requireNewer([...versions, ...committed], header.backupVersion);
    requireSmallStep(versions, policy.body.number);
    // A delivered version comes with its enrolment policy, which may be older than the stored one.
    if (rights.kind === 'owner') requireNewerPolicy(versions, policy);
    this.requireFewVersions(live, backup, now);
  }

  /** A restored or new guardian can have a commit without its version. A lower number would hide behind that commit. */
  private async listOtherCommits(tx: Tx, backupId: string, manifestId: string) {
    const rows = await this.statements.list(tx, { backup_id: backupId }, 'commit');
    return rows.filter(isIntact).flatMap(({ text }) => {
      const body = findBody(text);
      return body?.type === 'commit' && body.manifestId !== manifestId ? [{ backup_version: body.backupVersion }] : [];
    });
  }

  /** A suite 1 version would expose the secrets of a suite 2 backup. */
  private requireSuite1(live: LiveVersions): void {
    const committed = live.filter((row) => row.committed_at !== null);
    if (committed.some(({ manifest }) => suiteOfManifest(manifest) === 'wardkeep-2')) throw upgradeNeeded();
  }

  /**
   * Checked for every version, because a later one can change the identity. Only the caller's own backups count:
   * otherwise the remaining capacity would reveal whether a person is enrolled.
   */
  private async requireFewBackups(tx: Tx, { lookupTag, enrolment }: NewBackup, now: number): Promise<void> {
    const { header } = enrolment.manifest.body;
    const held = await this.retained.listHeld(tx, lookupTag, header.ownerKey);
    const counted = held.filter((row) => occupiesVersionSlot(row.delete_at, now));
    const backupIds = new Set(counted.map((row) => row.backup_id));
    // A take-over undoes deletions, so a key can hold more backups than it could enrol. It must be able to renew them.
    if (!backupIds.has(header.backupId) && backupIds.size >= LIMITS.backupsPerIdentity) {
      const max = String(LIMITS.backupsPerIdentity);
      throw backupProblem('BACKUPS_TOO_MANY', `an owner key may have at most ${max} backups under one identity`);
    }
  }

  /** Counted per owner key, so that a stolen key cannot use up the capacity of the key that a recovery installs. */
  private requireFewVersions(live: LiveVersions, { enrolment }: NewBackup, now: number): void {
    const { ownerKey } = enrolment.manifest.body.header;
    if (live.length < LIMITS.versionsPerBackup) return;
    const counted = live.filter(({ manifest, delete_at: deleteAt, ...row }) => {
      // An abandoned renewal is kept while any guardian is away, and must not stop the owner from renewing meanwhile.
      if (row.committed_at === null && row.staged_at <= stagingCutoffs(now).withReceipt) return false;
      const { header } = parseEnvelopeOf(manifest, 'manifest').body;
      // Counted against the key that enrolled the version, not the current owner key.
      return header.ownerKey === ownerKey && occupiesVersionSlot(deleteAt, now);
    });
    if (counted.length < LIMITS.versionsPerBackup) return;
    const freedAt = counted.flatMap((row) => {
      if (row.committed_at === null) return [now + row.staged_at - stagingCutoffs(now).withReceipt];
      return row.delete_at === null ? [] : [now + row.delete_at - freedSlotCutoff(now)];
    });
    const max = String(LIMITS.versionsPerBackup);
    throw backupProblem('VERSIONS_TOO_MANY', `a backup may have at most ${max} live versions on a node`, {
      retryAt: freedAt.toSorted((a, b) => a - b)[counted.length - LIMITS.versionsPerBackup],
    });
  }
}

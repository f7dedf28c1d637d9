import { Injectable } from '@nestjs/common';
import type { CheckUpResponse, Membership, PendingForHeirs, RecoveredItem } from '@wardkeep/protocol/internal';
import type { BackupRow } from '../storage/backup.repository.js';

/** A claim as shown to the owner in a check-up. */
export type OwnerClaim = CheckUpResponse['claims'][number];
export type OwnerClaims = Pick<CheckUpResponse, 'claims' | 'otherReleases'>;
/** A backup that an owner key lost to a released claim. */
export type OwnerTakeOver = CheckUpResponse['takeOvers'][number];

/** A backup on which guardians have overridden the key that holds it. */
export type OverriddenItem = NonNullable<CheckUpResponse['overridden']>[number];

/** A backup's closed versions, and how far their erasure has got. */
export type ClosedBackup = NonNullable<CheckUpResponse['closed']>[number];

/** A report to the guardians that the owner has died. */
export type OwnerDeath = CheckUpResponse['deaths'][number];

/** The item whose policies the owner asks for, and the X-Wing key to seal their plans' keys to. */
export interface WantedPolicies {
  readonly backupId: string;
  readonly kemKey: string | null;
}

/** One owner key's items under one name. */
export type KeyName = NonNullable<CheckUpResponse['names']>[number];

/** Ids of items that a key no longer holds. Only the device says that it ever held the `missing` ones. */
export type LostItems = Readonly<Record<'missing' | 'takenOver', readonly string[]>>;

interface ClaimSource {
  /** Groups one key's items by name. */
  findNames(rows: readonly BackupRow[], lost: LostItems): Promise<KeyName[]>;
  /** The items that their key has taken over, and that still need her choice or a renewal. */
  findRecovered(rows: readonly BackupRow[], wanted: WantedPolicies | null): Promise<RecoveredItem[]>;
  /** The claims on these backups. */
  findOn(rows: readonly BackupRow[]): Promise<OwnerClaims>;
  /** Includes overrides whose delay is running, or whose claim has ended. */
  findOverridden(rows: readonly BackupRow[]): Promise<OverriddenItem[]>;
  /** Those of these backups that have closed versions. */
  findClosed(rows: readonly BackupRow[]): Promise<ClosedBackup[]>;
  /** The death notices that concern these backups. */
  findDeaths(rows: readonly BackupRow[]): Promise<OwnerDeath[]>;
  /** The backups that a key lost to a claim, each once. */
  findTakeOvers(ownerKey: string, missing: readonly string[]): Promise<OwnerTakeOver[]>;
  /** By manifest id, the standing policy of each version whose row holds another. */
  findPolicies(rows: readonly BackupRow[]): Promise<ReadonlyMap<string, string>>;
  /** The changes for a version's heirs that are not in force yet; undefined if heirs have no path of their own. */
  findPending(row: BackupRow, membership: Membership): Promise<PendingForHeirs | undefined>;
}

/** Lets a higher layer supply the claims for a check-up, so that backups do not depend on claims. */
@Injectable()
export class OwnerClaimsRegistry {
  private readonly sources: Partial<ClaimSource>[] = [];

  /** Each method of {@link ClaimSource} is implemented by at most one source. */
  register(source: Partial<ClaimSource>): void {
    this.sources.push(source);
  }

  async find(rows: readonly BackupRow[]): Promise<OwnerClaims> {
    return this.#sourceOf('findOn').findOn?.(rows) ?? { claims: [] };
  }

  async findNames(rows: readonly BackupRow[], lost: LostItems): Promise<KeyName[]> {
    return this.#sourceOf('findNames').findNames?.(rows, lost) ?? [];
  }

  async findOverridden(rows: readonly BackupRow[]): Promise<OverriddenItem[]> {
    return this.#sourceOf('findOverridden').findOverridden?.(rows) ?? [];
  }

  async findClosed(rows: readonly BackupRow[]): Promise<ClosedBackup[]> {
    return this.#sourceOf('findClosed').findClosed?.(rows) ?? [];
  }

  async findDeaths(rows: readonly BackupRow[]): Promise<OwnerDeath[]> {
    return rows.length === 0 ? [] : (this.#sourceOf('findDeaths').findDeaths?.(rows) ?? []);
  }

  async findTakeOvers(ownerKey: string, missing: readonly string[]): Promise<OwnerTakeOver[]> {
    return this.#sourceOf('findTakeOvers').findTakeOvers?.(ownerKey, missing) ?? [];
  }

  async findPolicies(rows: readonly BackupRow[]): Promise<ReadonlyMap<string, string>> {
    return this.#sourceOf('findPolicies').findPolicies?.(rows) ?? new Map();
  }

  async findPending(row: BackupRow, membership: Membership): Promise<PendingForHeirs | undefined> {
    return this.#sourceOf('findPending').findPending?.(row, membership);
  }

  async findRecovered(rows: readonly BackupRow[], wanted: WantedPolicies | null): Promise<RecoveredItem[]> {
    return this.#sourceOf('findRecovered').findRecovered?.(rows, wanted) ?? [];
  }

  #sourceOf(method: keyof ClaimSource): Partial<ClaimSource> {
    return this.sources.find((source) => method in source) ?? {};
  }
}

import { Injectable } from '@nestjs/common';
import {
  findLastDay,
  type HeirsBackup,
  isHeirOf,
  type KnownRelease,
  mayFollowReleases,
  releasesIn,
  type ReleaseStep,
} from '@wardkeep/protocol/internal';
import { Database, together } from '../../../platform/database/index.js';
import { RELEASE_TYPES } from '../../backups/storage/item-records.js';
import { ClaimRepository, type ClaimRow } from '../../claims/claim.repository.js';
import type { BackupSnapshot, ClaimSnapshot } from '../../claims/status/claim-snapshot.js';
import { inheritanceFactsOf, laterChecksOf } from '../../inheritance/inheritance-facts.js';
import { FederationService } from '../../membership/federation.service.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';

export interface ItemRelease extends KnownRelease {
  readonly backupId: string;
  /** The claim that received it; null if this node lacks it. */
  readonly claim: ClaimRow | null;
}

/** The versions of which guardians have confirmed the holder of a session key as an heir. */
export function versionsOfHeir(snapshot: ClaimSnapshot, sessionKey: string): BackupSnapshot[] {
  const { claim, facts, ballots, backups } = snapshot;
  const { matches, joins } = inheritanceFactsOf(facts);
  const personId =
    sessionKey === claim.session_key ? claim.claim_id : joins.find((join) => join.signer_key === sessionKey)?.id;
  const decided = { claimId: claim.claim_id, ballots, matches, laterChecks: laterChecksOf(snapshot) };
  return personId === undefined ? [] : backups.filter((backup) => isHeirOf(backup, decided, personId));
}

/** Finds who has received the items of an inheritance claim, under any claim (docs/protocol/estate.md). */
@Injectable()
export class EstateReleasesService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly claims: ClaimRepository,
  ) {}

  /** The releases of all versions of these items, oldest first. The owner's recoveries in her lifetime are left out. */
  async list({ claim, ballots, membership }: ClaimSnapshot, items: readonly BackupSnapshot[]): Promise<ItemRelease[]> {
    const itemOf = new Map(
      items.flatMap(({ backupId, record }) =>
        [...record.commits, ...record.versions].map(({ manifestId }) => [manifestId, backupId] as const),
      ),
    );
    if (itemOf.size === 0) return [];
    const rows = await this.statements.list(this.db, { manifest_id: [...itemOf.keys()] }, RELEASE_TYPES);
    const releases = releasesIn(rows.map(stepOf), membership, this.federation.self(membership).index);
    const claimIds = [...new Set(releases.map(({ claimId }) => claimId))];
    const claims = await together(claimIds.map((claimId) => this.claims.find(this.db, claimId)));
    const claimOf = (claimId: string) => claims[claimIds.indexOf(claimId)] ?? null;
    const lastDay = findLastDay({ claimId: claim.claim_id, ballots });
    return releases
      .map((each) => ({ ...each, backupId: itemOf.get(each.manifestId) ?? '', claim: claimOf(each.claimId) }))
      .filter((each) => each.claim?.kind === 'inheritance' || (lastDay !== null && each.at >= lastDay));
  }

  /** Adds to a status when each of the reader's items first went to another claim. */
  async addTo(progress: readonly HeirsBackup[], snapshot: ClaimSnapshot, sessionKey: string): Promise<HeirsBackup[]> {
    const shown = snapshot.backups.filter((each) => progress.some(({ backupId }) => backupId === each.backupId));
    const own = versionsOfHeir({ ...snapshot, backups: shown }, sessionKey);
    const followed = own.filter((each) => mayFollowReleases(each, snapshot.state));
    const releases = await this.list(snapshot, followed);
    const toOthers = releases.filter(({ claimId, isComplete }) => isComplete && claimId !== snapshot.claim.claim_id);
    return progress.map((item) => {
      const first = toOthers.find(({ backupId }) => backupId === item.backupId);
      return first === undefined ? item : { ...item, releasedToOtherAt: first.at };
    });
  }
}

function stepOf(row: StatementRow): ReleaseStep {
  const about = { claimId: row.claim_id ?? '', manifestId: row.manifest_id ?? '' };
  if (row.type !== 'release') return { ...about, by: null, at: row.received_at };
  const { by, body } = acceptedOf(row, 'release');
  // The signed time is the same on every node, but a wrong clock must not put it in the future.
  return { ...about, by, at: Math.min(body.issuedAt, row.received_at) };
}

// Parses stored rows into the inputs of the protocol's `deriveOwners` and `deriveClaim`.
import {
  parseGuardianIndex,
  type ItemRecord,
  type OwnerAct,
  type ReleaseRecord,
  type VersionRecord,
  type AnyBody,
  isProtocolError,
  isTakeOver,
  droppedRenewals,
  type Membership,
} from '@wardkeep/protocol/internal';
import type { BackupRow } from './backup-rows.js';
import { commitFactsOf } from './commit-facts.js';
import { notBeforeOf } from '../../statements/accepted-statements.js';
import type { StatementRow } from '../../statements/statement.repository.js';
import { findBody, findHeader, isIntact } from './stored-backup.js';

export const RELEASE_TYPES = ['release', 'release-request'] as const;

/** The rows of one backup. */
interface ItemRows {
  readonly backupId: string;
  readonly ownerKey: string;
  readonly versions: readonly BackupRow[];
  readonly renamedAfter: number;
  readonly statements: readonly StatementRow[];
  readonly overrides: ItemRecord['overrides'];
  readonly otherNames?: ItemRecord['otherNames'];
  readonly history?: ItemRecord['history'];
  /** From {@link findDropped}. */
  readonly dropped?: ItemRecord['dropped'];
}

/** A damaged text leaves the columns, so that a veto or a deletion still counts. */
export const ownerActOf = (row: StatementRow): OwnerAct => actOf(row, findBody(row.text));

function actOf(row: StatementRow, body: AnyBody | null): OwnerAct {
  const { backup_id: backupId, signer_key: by, received_at: receivedAt } = row;
  const notBefore = body === null ? (row.not_before ?? 0) : notBeforeOf(row);
  return { id: row.id, backupId: backupId ?? '', by, issuedAt: body?.issuedAt ?? receivedAt, notBefore, receivedAt };
}

/** Whether the versions or conditions of a backup cannot be known, because of this statement. */
export const isUnreadable = (row: StatementRow): boolean =>
  row.type === 'policy' ? !isIntact(row) : row.type === 'commit' && !isCommit(row.text);

/** A commit can parse although a receipt inside it does not. */
function isCommit(text: string): boolean {
  try {
    commitFactsOf(text);
    return true;
  } catch (error) {
    if (isProtocolError(error)) return false;
    throw error;
  }
}

export function itemRecordOf({
  backupId,
  ownerKey,
  renamedAfter,
  versions,
  statements,
  overrides,
  otherNames,
  history,
  dropped,
}: ItemRows): ItemRecord {
  const acts: ActLists = { commits: [], policies: [], deletions: [], takeOvers: [], otherActs: [], matches: [] };
  for (const row of statements) if (!isUnreadable(row)) addAct(acts, row);
  return {
    backupId,
    ownerKey,
    renamedAfter,
    otherNames,
    history,
    dropped,
    versions: versions.map((row) => versionRecordOf(row, statements)),
    overrides,
    ...acts,
  };
}

/** The renewals that guardians have dropped, according to a backup's statements. */
export function findDropped(statements: readonly StatementRow[], membership: Membership): ItemRecord['dropped'] {
  const votes = statements.flatMap((row) => {
    const { type, manifest_id: manifestId, config_id: configId, signer_index: index } = row;
    if (type !== 'renewal-lost' || manifestId === null || configId === null || index === null) return [];
    const { issuedAt, receivedAt } = ownerActOf(row);
    return [{ manifestId, by: { configId, index }, at: Math.min(issuedAt, receivedAt) }];
  });
  return votes.length === 0 ? undefined : droppedRenewals(votes, membership);
}

type ActLists = {
  [List in 'commits' | 'policies' | 'deletions' | 'takeOvers' | 'otherActs' | 'matches']: NonNullable<
    ItemRecord[List]
  >[number][];
};

function addAct(lists: ActLists, row: StatementRow): void {
  const body = findBody(row.text);
  const act = actOf(row, body);
  if (row.type === 'deletion') lists.deletions.push(act);
  else if (['check-in', 'veto', 'erasure-request'].includes(row.type)) lists.otherActs.push(act);
  else if (body?.type === 'commit')
    lists.commits.push({
      manifestId: body.manifestId,
      backupVersion: body.backupVersion,
      isUnattended: body.isUnattended === true,
      ...act,
      ...commitFactsOf(row.text),
    });
  // Only policy changes are shared. An unshared policy came with a version.
  else if (body?.type === 'policy')
    lists.policies.push({ ...act, id: row.id, body, isChange: row.shared === 1 && body.needsCommit !== true });
  else if (body?.type === 'backup-match')
    lists.matches.push({
      claimId: body.claimId,
      lostAt: body.lostAt,
      issuedAt: body.issuedAt,
      by: { index: row.signer_index ?? 0 },
    });
  else if (isTakeOver(body))
    lists.takeOvers.push({
      isUnopened: body.type === 'will-owner-key',
      isByName: body.type === 'owner-key' && body.isByName === true,
      claimId: body.claimId,
      manifestId: body.manifestId,
      ...act,
      by: body.newOwnerKey,
    });
}

function versionRecordOf(row: BackupRow, statements: readonly StatementRow[]): VersionRecord {
  const header = findHeader(row);
  // Without a readable receipt, the commit names the version's policy.
  const receipt = row.receipt === null ? null : findBody(row.receipt);
  const commit = statements.find(({ type, manifest_id: id }) => type === 'commit' && id === row.manifest_id);
  return {
    manifestId: row.manifest_id,
    backupVersion: row.backup_version,
    madeBy: header?.ownerKey ?? commit?.signer_key ?? '',
    committedAt: row.committed_at ?? 0,
    paths: header?.paths ?? {},
    source: receipt?.type === 'receipt' ? { policyId: receipt.policyId } : { copiedAt: row.staged_at },
  };
}

/** @param self - This guardian's index. */
export function releaseRecordOf(row: StatementRow, self: number | null): ReleaseRecord {
  const { config_id: configId, signer_index: index } = row;
  const about = { claimId: row.claim_id ?? '', manifestId: row.manifest_id ?? '', notBefore: notBeforeOf(row) };
  if (configId === null || index === null) return { by: 'claimant', ...about };
  return { by: index === self ? 'self' : { configId, index: parseGuardianIndex(index) }, ...about };
}

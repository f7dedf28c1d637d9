import { memoize } from '@wardkeep/crypto/internal';
import {
  type CommitFacts,
  committedPartId,
  parseEnvelopeOf,
  readCommit,
  type StatementId,
  type BackupVersion,
  backupIdField,
  statementIdField,
  type VerifiedEnrolment,
} from '@wardkeep/protocol/internal';
import type { StatementRow } from '../../statements/statement.repository.js';
import type { VersionRow } from './backup-rows.js';
import type { EpochPartRow } from './epoch-part.repository.js';

const MAX_COMMITS = 1000;
const factsOf = memoize((text) => {
  const { body } = parseEnvelopeOf(text, 'commit');
  return { ...readCommit(body), backupVersion: body.backupVersion, manifestId: body.manifestId };
}, MAX_COMMITS);

/** Parses a commit. Memoized, because each of its receipts has to be parsed. */
export const commitFactsOf: (text: string) => CommitFacts = factsOf;

/** A stored commit. This node need not hold its version. */
export interface KnownCommit extends CommitFacts {
  readonly manifestId: string;
  readonly backupVersion: number;
  readonly ownerKey: string;
  readonly receivedAt: number;
}

/** The commits among a backup's statements. Each supersedes the versions before it, even if its own was lost or erased. */
export function listCommits(stored: readonly StatementRow[]): KnownCommit[] {
  return stored
    .filter(({ type }) => type === 'commit')
    .map(({ text, signer_key: ownerKey, received_at: receivedAt }) => ({ ...factsOf(text), ownerKey, receivedAt }));
}

/**
 * Reads the policy id and the times from a version's commit. A guardian that joined later has no receipt to read them
 * from.
 *
 * @param stored - The backup's statements, including its commits.
 * @returns Null if the version has no commit.
 */
export function findCommitFacts(stored: readonly StatementRow[], manifestId: string): CommitFacts | null {
  const commit = stored.find((row) => row.type === 'commit' && row.manifest_id === manifestId);
  return commit === undefined ? null : factsOf(commit.text);
}

/**
 * The id of the policy that a version was staged with. Only the receipt records it: later policies overwrite the
 * version's row, and a stolen owner key can sign any policy number.
 *
 * @param receipt - This node's receipt for the version.
 */
export function stagedPolicyOf(receipt: string): StatementId {
  return parseEnvelopeOf(receipt, 'receipt').body.policyId;
}

/**
 * Whether this node staged the epoch part that a commit names.
 *
 * @param receipt - This node's receipt. A copied version has none, and was verified against its commit.
 */
export function isStagedAsCommitted(receipt: string | null, commit: string): boolean {
  if (receipt === null) return true;
  return (
    parseEnvelopeOf(receipt, 'receipt').body.epochPartId === committedPartId(parseEnvelopeOf(commit, 'commit').body)
  );
}

/** The expected values for a receipt or commit. `part` is the version's part in that statement's epoch. */
export function versionOf(row: VersionRow, part: EpochPartRow): BackupVersion {
  return {
    backupId: backupIdField.parse(row.backup_id),
    backupVersion: row.backup_version,
    manifestId: statementIdField.parse(row.manifest_id),
    epochPartId: statementIdField.parse(part.epoch_part_id),
  };
}

/** Like {@link versionOf}, with the owner key, for a version that is not stored yet. */
export function expectedOf({ manifest, epochPart }: Pick<VerifiedEnrolment, 'manifest' | 'epochPart'>) {
  const { backupId, backupVersion, ownerKey } = manifest.body.header;
  return { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id, ownerKey };
}

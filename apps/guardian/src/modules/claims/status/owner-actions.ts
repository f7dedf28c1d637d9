// The owner's statements about a backup, excluding those that an override has voided.
import { memoize } from '@wardkeep/crypto/internal';
import {
  deletionCovers,
  isVoidedByOverride,
  parseEnvelopeOf,
  vetoHolds,
  type KnownPolicy,
  type OverriddenKey,
} from '@wardkeep/protocol/internal';
import type { OverrideRow } from '../../backups/policies/owner-key-override.repository.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { findCommitFacts, stagedPolicyOf } from '../../backups/storage/commit-facts.js';
import { notBeforeOf } from '../../statements/accepted-statements.js';
import type { StatementRow } from '../../statements/statement.repository.js';

/** More than the statement bounds allow for the backups of one identity. */
const MAX_STATEMENTS = 10_000;
const readPolicy = memoize((text) => parseEnvelopeOf(text, 'policy').body, MAX_STATEMENTS);
const readDeletion = memoize((text) => parseEnvelopeOf(text, 'deletion').body, MAX_STATEMENTS);
const readReceipt = memoize((receipt) => ({ policyId: stagedPolicyOf(receipt) }), MAX_STATEMENTS);

export interface StoredPolicy extends KnownPolicy {
  readonly id: string;
}

/** The effect of owner-signed statements on a claim. Times are in Unix milliseconds. */
export interface OwnerActions {
  /** Whether the current owner key has vetoed the claim. */
  readonly vetoed: boolean;
  /** Whether any of the given vetoes is in force. They may belong to another claim. */
  readonly isVetoed: (vetoes: readonly StatementRow[]) => boolean;
  /** Policies signed by owner keys that still have rights, and the one enrolled with the version. */
  readonly policies: readonly StoredPolicy[];
  /** Whether this node lacks the policy enrolled with the version, and so does not know the owner's conditions. */
  readonly lacksPolicy: boolean;
  /** When the current owner key deleted the version, or null. */
  readonly deletedAt: number | null;
  /** When an override of the current owner key takes effect, or null. */
  readonly overriddenAt: number | null;
  /** Whether a statement signed by an owner key still counts. */
  readonly stands: (statement: StatementRow) => boolean;
}

/** Indexes overrides by owner key. */
export const overriddenKeysOf = (overrides: readonly OverrideRow[]): ReadonlyMap<string, OverriddenKey> =>
  new Map(
    overrides.map(({ owner_key: key, effective_at: effectiveAt, since }) => [key, { effectiveAt, since }] as const),
  );

/** From a backup's commits, policies, deletions and vetoes, and its keys' overrides for this kind of claim. */
export function ownerActionsOf(
  row: BackupRow,
  statements: readonly StatementRow[],
  overrides: readonly OverrideRow[],
  now: number,
): OwnerActions {
  const { owner_key: ownerKey, receipt, committed_at: committedAt } = row;
  const overridden = overriddenKeysOf(overrides);
  // A statement counts unless it was certainly accepted after the override's `since`.
  const stands = (statement: StatementRow): boolean =>
    !isVoidedByOverride(overridden.get(statement.signer_key) ?? null, notBeforeOf(statement), now);
  const mayBeVoid = ({ signer_key: key, received_at: latest }: StatementRow): boolean =>
    isVoidedByOverride(overridden.get(key) ?? null, latest, now);
  // Do not pick the lowest-numbered policy: a thief of the key could have signed that later.
  const commit = findCommitFacts(statements, row.manifest_id);
  const staged = receipt === null ? commit?.policyId : readReceipt(receipt).policyId;
  const ofType = (type: string): readonly StatementRow[] => statements.filter((each) => each.type === type);
  const deletions = ofType('deletion')
    .filter((deletion) => deletion.signer_key === ownerKey && stands(deletion))
    .map(({ text, received_at: receivedAt }) => ({ issuedAt: readDeletion(text).issuedAt, receivedAt }))
    .filter((deletion) => deletionCovers(deletion, commit ?? { deletableFrom: 0 }, committedAt ?? 0))
    // The arrival time of a deletion from before this node joined is unknown, so assume the earliest possible one.
    .map(({ issuedAt, receivedAt }) =>
      receipt === null && receivedAt <= row.staged_at ? Math.min(issuedAt, receivedAt) : receivedAt,
    );
  const override = overridden.get(ownerKey) ?? null;
  const isVetoed = (vetoes: readonly StatementRow[]): boolean =>
    vetoHolds({
      vetoes: vetoes.map((veto) => ({ by: veto.signer_key, takenAt: notBeforeOf(veto) })),
      ownerKey,
      override,
      now,
    });
  return {
    vetoed: isVetoed(ofType('veto')),
    isVetoed,
    policies: ofType('policy')
      .filter((policy) => policy.id === staged || stands(policy))
      .map((policy) => ({
        id: policy.id,
        body: readPolicy(policy.text),
        // A policy that a thief may have signed adds its conditions, but never ends those of earlier policies.
        receivedAt: policy.id !== staged && mayBeVoid(policy) ? Infinity : policy.received_at,
      })),
    lacksPolicy: !ofType('policy').some(({ id }) => id === staged),
    deletedAt: deletions.length === 0 ? null : Math.min(...deletions),
    overriddenAt: override?.effectiveAt ?? null,
    stands,
  };
}

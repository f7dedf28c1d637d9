/** Owners' vetoes, and q guardians' override of a compromised owner key (docs/protocol/recovery.md). */
import { ProtocolError } from '../../errors.js';
import type { GuardianIndex } from '../../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../../membership/guardian-statement.js';
import type { Membership, SignedBy } from '../../membership/membership.js';
import type { ParsedStatement, VerifiedStatement } from '../../statements/envelope.js';
import type { FederationId } from '../../statements/fields.js';
import { verifyParsed } from '../../statements/verify.js';

declare const verifiedVeto: unique symbol;
/** An owner's veto of one claim on one backup. Only {@link verifyVeto} creates one. */
type Veto = VerifiedStatement<'veto'> & { readonly [verifiedVeto]: true };

/**
 * @param expected - federation, claim, backup, and the owner key in force on that backup
 * @throws ProtocolError as `verifyParsed`, and WRONG_SUBJECT
 */
export function verifyVeto(
  statement: ParsedStatement<'veto'>,
  expected: {
    readonly federationId: FederationId;
    readonly claimId: string;
    readonly backupId: string;
    readonly ownerKey: string;
  },
): Veto {
  const veto = verifyParsed(statement, { federationId: expected.federationId, signerKey: expected.ownerKey });
  if (veto.body.claimId !== expected.claimId || veto.body.backupId !== expected.backupId) {
    throw new ProtocolError('WRONG_SUBJECT', 'veto is for another claim or backup');
  }
  return veto as Veto;
}

/** The effect of an override on an owner key. Times are milliseconds since 1970. */
export interface OverriddenKey {
  /** Time at which the key loses its rights. */
  readonly effectiveAt: number;
  /** Statements accepted up to this time remain valid; null if none do. */
  readonly since: number | null;
}

/**
 * Once its delay is over, an override voids the statements of the owner key (promises 3 and 7). A recovery's override
 * voids all of them. The heirs' override names a date, and voids only those accepted after it.
 * Times are milliseconds since 1970.
 *
 * @param override - the key's override; null without one
 * @param takenAt - when this node accepted the statement
 */
export function isVoidedByOverride(override: OverriddenKey | null, takenAt: number, now: number): boolean {
  if (override === null || now < override.effectiveAt) return false;
  return override.since === null || takenAt > override.since;
}

declare const verifiedOverride: unique symbol;
/** One guardian's declaration that an owner key is compromised. Only {@link verifyOverride} creates one. */
export interface Override {
  readonly [verifiedOverride]: true;
  readonly guardian: GuardianIndex;
  readonly claimId: string;
  readonly backupId: string;
  readonly ownerKey: string;
  readonly by: SignedBy;
  readonly statement: GuardianStatement<'override'>;
}

/** @throws ProtocolError as `verifyGuardianStatement` */
export function verifyOverride(text: string, membership: Membership): Override {
  return overrideOf(verifyGuardianStatement(text, 'override', membership));
}

export function overrideOf(statement: GuardianStatement<'override'>): Override {
  const { claimId, backupId, ownerKey } = statement.body;
  const { by } = statement;
  return { guardian: by.index, claimId, backupId, ownerKey, by, statement } as unknown as Override;
}

/**
 * Whether q distinct guardians of one config, all of which approve the claim, have overridden the owner key on the
 * backup.
 *
 * @param overrides - verified; duplicates are ignored
 * @param approvers - guardians with an effective approval of the claim
 */
export function hasOverrideQuorum(
  overrides: readonly Override[],
  about: { readonly claimId: string; readonly backupId: string; readonly ownerKey: string },
  approvers: ReadonlySet<GuardianIndex>,
  membership: Membership,
): boolean {
  const counted = overrides.filter(({ claimId, backupId, ownerKey, guardian }) => {
    const sameSubject = claimId === about.claimId && backupId === about.backupId && ownerKey === about.ownerKey;
    return sameSubject && approvers.has(guardian);
  });
  return membership
    .byConfig(counted)
    .some(({ config, signed }) => config.size.hasApprovalQuorum(signed.map(({ guardian }) => guardian)));
}

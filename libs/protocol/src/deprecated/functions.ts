/** Functions of earlier releases that nothing in Wardkeep uses any more. */
import { findQuorumCertificate, type QuorumCertificate } from '../decision/votes/certificate.js';
import { verifyParsedClaim } from '../claims/claim.js';
import type { Vote } from '../decision/votes/vote.js';
import { ProtocolError } from '../errors.js';
import { verifyFoundingConfig, type SealedConfig } from '../membership/config.js';
import type { FederationSize } from '../membership/federation-size.js';
import { isVoidedByOverride, type OverriddenKey } from '../decision/votes/veto.js';
import { conflictKey } from '../statements/conflict.js';
import { isSignedBy, parseEnvelopeOf, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import type { FederationId, SigningKeyText, StatementId } from '../statements/fields.js';
import type { StatementType } from '../statements/registry.js';
import { verifyParsed } from '../statements/verify.js';
import { toMembership } from './config-form.js';

/** @deprecated Use `verifyParsed(parseEnvelopeOf(text, type), expected)`. */
export function verifyStatement<T extends StatementType>(
  text: string,
  type: T,
  expected: Parameters<typeof verifyParsed>[1],
): VerifiedStatement<T> {
  return verifyParsed(parseEnvelopeOf(text, type), expected);
}

/** @deprecated Use `verifyParsedClaim(parseEnvelopeOf(text, 'claim'), membership)`. */
export function verifyClaim(text: string, config: SealedConfig): ReturnType<typeof verifyParsedClaim> {
  return verifyParsedClaim(parseEnvelopeOf(text, 'claim'), toMembership(config));
}

/**
 * @returns the founding config, if the chain has no other
 * @throws ProtocolError EPOCH_UNSUPPORTED for a longer chain: a later config is proven by a commit certificate, which a list of configs lacks
 * @deprecated Use `verifyMembership`.
 */
export function verifyConfigChain(configs: readonly string[], federationId: FederationId): SealedConfig {
  const [first] = configs;
  if (first === undefined)
    throw new ProtocolError('CONFIG_CHAIN_BROKEN', 'config chain must begin with the founding config');
  const founding = verifyFoundingConfig(first, federationId);
  if (configs.length > 1)
    throw new ProtocolError(
      'EPOCH_UNSUPPORTED',
      'a chain of several configs can only be checked with verifyMembership',
    );
  return founding;
}

/** @deprecated Use `findQuorumCertificate`, which returns null instead of throwing QUORUM_NOT_REACHED. */
export function assembleQuorumCertificate(
  votes: readonly Vote[],
  claimId: string,
  size: FederationSize,
  approvalsNeeded = 0,
): QuorumCertificate {
  const found = findQuorumCertificate(votes, claimId, size, approvalsNeeded);
  if (found !== null) return found;
  const needed = String(size.effectiveApprovals(approvalsNeeded));
  throw new ProtocolError('QUORUM_NOT_REACHED', `claim needs the approvals of ${needed} distinct guardians`);
}

declare const proven: unique symbol;

interface Equivocation {
  readonly [proven]: true;
  readonly conflictKey: string;
  readonly signerKey: SigningKeyText;
  readonly ids: readonly [StatementId, StatementId];
}

/** @deprecated Compare the `conflictKey` of two verified statements. */
export type EquivocationEvidence = Equivocation;

/**
 * @throws ProtocolError EQUIVOCATION_UNPROVEN, SIGNATURE_INVALID
 * @deprecated Compare the `conflictKey` of two verified statements.
 */
export function verifyEquivocation(a: ParsedStatement, b: ParsedStatement): Equivocation {
  const key = conflictKey(a.body);
  if (key === null || key !== conflictKey(b.body) || a.id === b.id || a.body.federationId !== b.body.federationId)
    throw new ProtocolError('EQUIVOCATION_UNPROVEN', 'statements do not conflict');
  const signerKey = a.body.signer.key;
  if (!isSignedBy(a, signerKey) || !isSignedBy(b, signerKey))
    throw new ProtocolError('SIGNATURE_INVALID', 'a statement is not signed by the key that it names');
  return { conflictKey: key, signerKey, ids: [a.id, b.id].sort() } as unknown as Equivocation;
}

/** Input to {@link vetoHolds}. Times are milliseconds since 1970. */
interface VetoInput {
  /** The owner keys that vetoed the claim on this backup, and when this node accepted each veto. */
  readonly vetoes: readonly { readonly by: string; readonly takenAt: number }[];
  /** Owner key in force on this backup. */
  readonly ownerKey: string;
  /** The override of that key; null without one. */
  readonly override: OverriddenKey | null;
  readonly now: number;
}

/** @deprecated Counts only the key in force, unlike guardians. Read the status from `claimStatus` or `checkUp`. */
export function vetoHolds({ vetoes, ownerKey, override, now }: VetoInput): boolean {
  return vetoes.some(({ by, takenAt }) => by === ownerKey && !isVoidedByOverride(override, takenAt, now));
}

/** @deprecated See `vetoHolds`. */
export type VetoFacts = VetoInput;

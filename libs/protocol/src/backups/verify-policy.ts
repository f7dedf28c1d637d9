/** Verifies an owner's policy against its backup. */
import {
  areNamedParcels,
  hasParcelForEach,
  verifyClaimParcels,
  type ClaimParcel,
} from '../encryption/attached-parcels.js';
import { asksNamed } from '../decision/conditions/heirs-terms.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import { requireEpochStarted } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { suiteOf } from '../membership/suite.js';
import type { InheritancePolicy, PathHeader } from '../statements/backups.js';
import { statementOf, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import { samePaths, type BackupId, type PerPath } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { verifyParsed } from '../statements/verify.js';

/** Upper bound on a sealed, padded key. It keeps an owner from storing other data in the parcels. */
const SEALED_KEY_CHARACTERS = { 'wardkeep-1': 160, 'wardkeep-2': 1600 } as const;

declare const sound: unique symbol;
/** A policy signed by the owner key in force, for exactly the backup's paths. Only {@link verifyPolicy} creates one. */
export interface VerifiedPolicy extends VerifiedStatement<'policy'> {
  readonly [sound]: true;
}

/** The backup that a policy must belong to. */
interface ExpectedPolicy {
  readonly backupId: BackupId;
  /** Owner key in force, base64url. */
  readonly ownerKey: string;
  readonly paths: PerPath<Pick<PathHeader, 'unlock'>>;
}

/**
 * Verifies a policy's signature, paths, attached parcels and inheritance conditions.
 *
 * @throws ProtocolError as `verifyParsed`, and WRONG_SUBJECT, POLICY_INVALID
 */
export function verifyPolicy(
  policy: string | ParsedStatement<'policy'>,
  parcels: readonly ClaimParcel[],
  membership: Membership,
  expected: ExpectedPolicy,
): VerifiedPolicy {
  const statement = verifySigned(statementOf(policy, 'policy'), membership, expected);
  if (!samePaths(statement.body.paths, expected.paths)) throw invalid('policy must name the paths of the backup');
  requirePlanForEach(statement.body, configOf(statement, membership));
  verifyClaimParcels(statement, parcels);
  if (!areKeys(parcels, configOf(statement, membership)))
    throw invalid('parcels of a policy must contain only the key of its plan');
  requireConditions(statement, membership, expected.paths.inheritance?.unlock);
  return statement as VerifiedPolicy;
}

/**
 * Verifies a policy received from another guardian. It may belong to a version with other paths, and its parcels may
 * have been erased.
 *
 * @param offered - the sets of parcels that guardians sent with it
 * @returns the first set that matches the policy's digests; null if none does
 * @throws ProtocolError as {@link verifyPolicy}
 */
export function verifyStoredPolicy(
  policy: ParsedStatement<'policy'>,
  offered: readonly (readonly ClaimParcel[])[],
  membership: Membership,
  expected: Omit<ExpectedPolicy, 'paths'>,
): readonly ClaimParcel[] | null {
  const statement = verifySigned(policy, membership, expected);
  requirePlanForEach(statement.body, configOf(statement, membership));
  requireConditions(statement, membership, undefined);
  return (
    offered.find(
      (parcels) => areKeys(parcels, configOf(statement, membership)) && areNamedParcels(statement, parcels),
    ) ?? null
  );
}

function verifySigned(
  policy: ParsedStatement<'policy'>,
  membership: Membership,
  { backupId, ownerKey }: Omit<ExpectedPolicy, 'paths'>,
): VerifiedStatement<'policy'> {
  // Any epoch: a policy outlives the epoch it was signed in.
  const statement = verifyParsed(policy, { federationId: membership.federationId, signerKey: ownerKey });
  requireEpochStarted(statement.body, membership);
  if (statement.body.backupId !== backupId) throw new ProtocolError('WRONG_SUBJECT', 'policy is for another backup');
  return statement;
}

const configOf = ({ body }: ParsedStatement<'policy'>, membership: Membership): SealedConfig =>
  membership.findEpoch(body.epoch) ?? membership.current;

const areKeys = (parcels: readonly ClaimParcel[], config: SealedConfig): boolean =>
  parcels.every(({ sealed }) => sealed.length <= SEALED_KEY_CHARACTERS[suiteOf(config)]);

function requireConditions(
  policy: ParsedStatement<'policy'>,
  membership: Membership,
  unlock: PathHeader['unlock'] | undefined,
): void {
  const { paths, issuedAt } = policy.body;
  if (paths.inheritance !== undefined)
    requireValidInheritancePolicy(paths.inheritance, configOf(policy, membership), { issuedAt, unlock });
}

/**
 * Checks that an inheritance policy can be satisfied and leaves the owner enough time to object.
 *
 * @param about - the signing time in milliseconds since 1970, and the path's unlock method
 * @throws ProtocolError POLICY_INVALID, with the field and bound in the message
 */
export function requireValidInheritancePolicy(
  asked: InheritancePolicy,
  config: SealedConfig,
  { issuedAt, unlock }: { readonly issuedAt: number; readonly unlock: PathHeader['unlock'] | undefined },
): void {
  const isOpen = unlock === 'quorum';
  requireSatisfiable(asked, config, isOpen);
  if (config.policies.trial !== true) requireFloors(asked, issuedAt, isOpen);
}

/** Whether guardians below the version floor would reject a policy. */
export const needsVersionFloor = ({ isChoice, isUnattended, paths }: Body<'policy'>): boolean =>
  isChoice === true || isUnattended === true || paths.inheritance?.namesNobody === true;

/** A guardian that cannot read the plan would have to rely on the others. */
function requirePlanForEach(body: Body<'policy'>, config: SealedConfig): void {
  if (!(body.plan === null ? body.parcelDigests.length === 0 : hasParcelForEach(body, config)))
    throw invalid('the key of a plan must be sealed to every guardian, and nothing else');
}

function requireSatisfiable(asked: InheritancePolicy, { size, guardians }: SealedConfig, isOpen: boolean): void {
  const { executors, together, papers, approvals = 0 } = asked;
  if (isOpen && !asksNamed(asked)) throw invalid('a path that opens without a phrase must name executors');
  if (asked.namesNobody && executors.length > 0) throw invalid('a policy that names nobody must list no executors');
  if (new Set(executors.map(({ digest }) => digest)).size !== executors.length)
    throw invalid('executors must be distinct');
  if (new Set(papers).size !== papers.length) throw invalid('papers must be distinct');
  const maxTogether = Math.max(1, executors.length);
  if (together > maxTogether) throw invalid(`together must be at most ${maxTogether}, got ${together}`);
  const voters = executors.flatMap(({ guardianIndex }) => guardianIndex ?? []);
  if (new Set(voters).size !== voters.length || voters.some((voter) => !guardians.some(({ index }) => index === voter)))
    throw invalid('each guardianIndex must refer to a different existing guardian');
  const left = size.guardians - voters.length;
  if (Math.max(approvals, size.approvalThreshold) > left)
    throw invalid(`only ${left} guardians could approve, since the others are executors`);
}

function requireFloors(asked: InheritancePolicy, issuedAt: number, isOpen: boolean): void {
  const { waitingSeconds, silenceSeconds, notBefore } = asked;
  const floor = isOpen ? LIMITS.shortestQuorumWaitingSeconds : LIMITS.shortestWaitingSeconds;
  if (waitingSeconds !== undefined && waitingSeconds < floor)
    throw invalid(`waitingSeconds must be at least ${floor}, got ${waitingSeconds}`);
  if (silenceSeconds !== 0 && silenceSeconds < LIMITS.shortestSilenceSeconds)
    throw invalid(`silenceSeconds must be 0 or at least ${LIMITS.shortestSilenceSeconds}`);
  if (notBefore !== null && notBefore > issuedAt + LIMITS.notBeforeSeconds * 1000)
    throw invalid('notBefore must be at most ten years ahead');
}

const invalid = (message: string): ProtocolError => new ProtocolError('POLICY_INVALID', message);

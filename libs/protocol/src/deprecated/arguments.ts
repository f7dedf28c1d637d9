/** Today's functions, which also accept the arguments that they had in the early format. */
/* eslint-disable @typescript-eslint/prefer-function-type -- only a call signature can be deprecated apart from its function */
import * as limit from '../release/guess-limit.js';
import * as ticket from '../release/ticket.js';
import * as rules from '../decision/votes/claim-rules.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import { FederationSize } from '../membership/federation-size.js';
import type { GuardianStatementType } from '../membership/guardian-statement.js';
import type { Membership, SignedBy } from '../membership/membership.js';
import type { Path } from '../statements/fields.js';
import { isConfig, requireFounding, toMembership, withMembership } from './config-form.js';
import * as veto from '../decision/votes/veto.js';
import * as policies from '../decision/conditions/policy-in-force.js';
import * as receipt from '../backups/receipts.js';
import * as enrolment from '../backups/verify-enrolment.js';
import * as policy from '../backups/verify-policy.js';
import * as windingDown from '../membership/winding-down.js';
import * as guardian from '../membership/guardian-statement.js';

type Either = Membership | SealedConfig;
type Signer = guardian.ExpectedSigner | number | undefined;
const signerOf = (signer: Signer) => (typeof signer === 'number' ? { index: signer } : signer);

interface EarlyGuardianStatement {
  /** @deprecated Pass a `Membership`, and the index as a member of the last argument. */
  <T extends GuardianStatementType>(
    text: string,
    type: T,
    config: SealedConfig,
    index?: number,
  ): guardian.GuardianStatement<T>;
}
export const verifyGuardianStatement = ((text: string, type: GuardianStatementType, among: Either, signer: Signer) =>
  guardian.verifyGuardianStatement(text, type, toMembership(among), signerOf(signer))) as EarlyGuardianStatement &
  typeof guardian.verifyGuardianStatement;

type ReceiptVersion = Parameters<typeof receipt.verifyReceipt>[2];
interface EarlyReceipt {
  /** @deprecated Pass a `Membership`, and the index as a member of the last argument. */
  (
    text: string,
    config: SealedConfig,
    version: ReceiptVersion,
    index?: number,
  ): ReturnType<typeof receipt.verifyReceipt>;
}
export const verifyReceipt: EarlyReceipt & typeof receipt.verifyReceipt = (
  text: string,
  among: Either,
  version: ReceiptVersion,
  signer?: Signer,
) => receipt.verifyReceipt(text, toMembership(among), version, signerOf(signer));

type EarlyRequest = Omit<enrolment.EnrolmentRequest, 'policyParcels'>;
type EarlyGuardian = Omit<enrolment.EnrollingGuardian, 'membership'> & {
  readonly config: SealedConfig;
  readonly membership?: never;
};
interface EarlyEnrolment {
  /**
   * @deprecated Pass a guardian with a `Membership`, and `policyParcels`: without them a policy that has a plan is
   *   rejected.
   */
  (request: EarlyRequest, guardianContext: EarlyGuardian, ownerKey?: string): Promise<enrolment.VerifiedEnrolment>;
}
export const verifyEnrolment: EarlyEnrolment & typeof enrolment.verifyEnrolment = async (
  request: EarlyRequest,
  guardianContext: EarlyGuardian | enrolment.EnrollingGuardian,
  ...rest: [ownerKey?: string]
) =>
  enrolment.verifyEnrolment(
    { policyParcels: [], ...request },
    withMembership(guardianContext) as enrolment.EnrollingGuardian,
    ...rest,
  );

type PolicyArguments = Parameters<typeof policy.verifyPolicy>;
type EarlyPolicyArguments = [policy: PolicyArguments[0], config: SealedConfig, expected: PolicyArguments[3]];
interface EarlyPolicy {
  /** @deprecated Pass the parcels and a `Membership`: without parcels a policy that has a plan is rejected. */
  (...args: EarlyPolicyArguments): policy.VerifiedPolicy;
}
export const verifyPolicy: EarlyPolicy & typeof policy.verifyPolicy = (
  ...args: EarlyPolicyArguments | PolicyArguments
) => {
  if (args.length !== 3) return policy.verifyPolicy(...args);
  const [text, config, expected] = args;
  // The early form took any value for a path, but today's checks of an inheritance policy depend on its unlock.
  const { inheritance } = expected.paths;
  if (inheritance !== undefined && typeof inheritance.unlock !== 'string')
    throw new ProtocolError(
      'POLICY_INVALID',
      'the expected inheritance path must have its unlock: pass the paths of the manifest',
    );
  return policy.verifyPolicy(text, [], toMembership(config), expected);
};

type InForceArguments = Parameters<typeof policies.policyInForce>;
type EarlyInForceArguments = [policies: InForceArguments[0], path: Path, config: SealedConfig, claimOpenedAt: number];
const hasPath = (args: EarlyInForceArguments | InForceArguments): args is EarlyInForceArguments =>
  typeof args[1] === 'string';
interface EarlyPolicyInForce {
  /** @deprecated Leave out the path and pass a `Membership`. For the inheritance path use `heirsTermsOn`. */
  (...args: EarlyInForceArguments): policies.PolicyInForce;
}
export const policyInForce: EarlyPolicyInForce & typeof policies.policyInForce = (
  ...args: EarlyInForceArguments | InForceArguments
) => {
  if (!hasPath(args)) return policies.policyInForce(...args);
  const [known, path, config, claimOpenedAt] = args;
  if (path !== 'recovery')
    throw new ProtocolError('POLICY_INVALID', 'policyInForce reads only the recovery path: use heirsTermsOn');
  return policies.policyInForce(known, toMembership(config), claimOpenedAt);
};

interface EarlyWindingDown {
  /** @deprecated Pass the keys of `collectWindingDown` and a `Membership`. */
  (texts: Iterable<string>, config: SealedConfig): boolean;
}
export const isWindingDown: EarlyWindingDown & typeof windingDown.isWindingDown = (
  declared: Iterable<string> | Iterable<number>,
  among: Either,
) => {
  const membership = toMembership(among);
  const indexes = isConfig(among)
    ? windingDown.collectWindingDown(declared as Iterable<string>, membership).keys()
    : (declared as Iterable<number>);
  return windingDown.isWindingDown(indexes, membership);
};

/** A size says nothing of configs, so it may count only statements of one founding config. */
function requireOneConfig(signed: readonly { readonly by: SignedBy }[]): void {
  for (const { by } of signed) requireFounding(by.epoch);
  if (new Set(signed.map(({ by }) => by.configId)).size > 1)
    throw new ProtocolError('WRONG_CONFIG', 'statements of several configs cannot be counted together');
}

type OverrideArguments = Parameters<typeof veto.hasOverrideQuorum>;
interface EarlyOverrideQuorum {
  /** @deprecated Pass a `Membership` instead of the size. */
  (
    overrides: OverrideArguments[0],
    about: OverrideArguments[1],
    approvers: OverrideArguments[2],
    size: FederationSize,
  ): boolean;
}
export const hasOverrideQuorum: EarlyOverrideQuorum & typeof veto.hasOverrideQuorum = (
  overrides,
  about,
  approvers,
  among: FederationSize | Membership,
) => {
  if (!(among instanceof FederationSize)) return veto.hasOverrideQuorum(overrides, about, approvers, among);
  requireOneConfig(overrides);
  const counted = overrides.filter(
    (each) =>
      each.claimId === about.claimId &&
      each.backupId === about.backupId &&
      each.ownerKey === about.ownerKey &&
      approvers.has(each.guardian),
  );
  return among.hasApprovalQuorum(counted.map((each) => each.guardian));
};

type Unlocks = Parameters<typeof limit.limitInForce>[1];
interface EarlyLimit {
  /** @deprecated Pass a `Membership` instead of the size. */
  (guessLimit: number, unlocks: Unlocks, size: FederationSize): number;
}
export const limitInForce: EarlyLimit & typeof limit.limitInForce = (
  guessLimit,
  unlocks,
  among: FederationSize | Membership,
) => {
  if (!(among instanceof FederationSize)) return limit.limitInForce(guessLimit, unlocks, among);
  requireOneConfig(unlocks);
  const isAgreed = (wanted: number): boolean =>
    among.hasApprovalQuorum(unlocks.filter((each) => each.limit >= wanted).map((each) => each.guardian));
  const agreed = Math.max(0, ...unlocks.map((each) => each.limit).filter(isAgreed));
  return Math.max(guessLimit, Math.min(LIMITS.guessLimitMaximum, agreed));
};

interface EarlyOverrideTime {
  /** @deprecated Pass the kind of the claim. Without it the claim is a recovery, the only kind of the early format. */
  (knownAt: number): number;
}
export const overrideEffectiveAt: EarlyOverrideTime & typeof rules.overrideEffectiveAt = (
  knownAt: number,
  kind: rules.ClaimKind = 'recovery',
) => rules.overrideEffectiveAt(knownAt, kind);

/** The early counter had no `elsewhere`. It has no safe default, and without it the limit would be NaN and never lock. */
export const decideTicket: typeof ticket.decideTicket = (counter, ...rest) => {
  if (!Number.isInteger(counter.elsewhere))
    throw new ProtocolError(
      'LIMIT_INVALID',
      'counter needs elsewhere: the guesses spent on other versions of the backup',
    );
  return ticket.decideTicket(counter, ...rest);
};
/* eslint-enable @typescript-eslint/prefer-function-type */

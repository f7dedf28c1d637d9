/** Builds and signs a backup's policy on the owner's device. */
import { hkdfSha512, SecretBytes, utf8, type Rng, type SigningKey, inSteps } from '@wardkeep/crypto/internal';
import { asksNamed } from '../decision/conditions/heirs-terms.js';
import type { ClaimParcel } from '../encryption/attached-parcels.js';
import type { Membership } from '../membership/membership.js';
import type { Suite } from '../membership/suite.js';
import type { InheritancePolicy } from '../statements/backups.js';
import { commonFields, signStatement, type ParsedStatement } from '../statements/envelope.js';
import { publicKeyText, type BackupId } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { sealPlan, type Plan } from './plan.js';

export interface PolicyToSign {
  /** Greater than that of every earlier policy of this backup. */
  readonly number: number;
  readonly paths: Body<'policy'>['paths'];
  /** Omit it to give guardians no contact details or instructions. */
  readonly plan?: Plan | undefined;
  /** Set only if the owner was asked which conditions are hers. */
  readonly isChoice?: boolean | undefined;
  /** Set if it must count only once its version is committed. */
  readonly needsCommit?: boolean | undefined;
  /** Set if a program signs it while the owner may be absent. */
  readonly isUnattended?: boolean | undefined;
}

/** The default inheritance policy: anyone with the phrase may claim, under the federation's own rules. */
export const DEFAULT_INHERITANCE: InheritancePolicy = Object.freeze({
  executors: [],
  together: 1,
  standIn: true,
  papers: [],
  notBefore: null,
  silenceSeconds: 0,
});

/** Gives conditions other executors. Emptying a list names nobody, because it would otherwise admit those just removed. */
export function withExecutors(before: InheritancePolicy, executors: InheritancePolicy['executors']): InheritancePolicy {
  const { namesNobody: _, ...others } = before;
  const isEmptied = executors.length === 0 && asksNamed(before);
  return isEmptied ? { ...others, executors, namesNobody: true, together: 1 } : { ...others, executors };
}

/** A signed policy with its attached parcels, which hold the plan's content key. */
export interface BuiltPolicy {
  readonly policy: ParsedStatement<'policy'>;
  /** One for each guardian, or none without a plan. */
  readonly parcels: readonly ClaimParcel[];
}

interface PolicyInput {
  /** The plan is sealed to the guardians of the config in force. */
  readonly membership: Membership;
  readonly ownerKey: SigningKey;
  readonly backupId: BackupId;
  /** The backup's suite, which selects the plan key. Defaults to suite 1. */
  readonly suite?: Suite;
  /** Set if the backup is locked by a name, which also selects the plan key. */
  readonly lock?: 'name' | undefined;
  readonly policy: PolicyToSign;
  /** Milliseconds since 1970. */
  readonly issuedAt: number;
  /** The 32-byte key that encrypts the plan; random if omitted. */
  readonly contentKey?: SecretBytes | undefined;
}

/**
 * Encrypts the plan and signs the policy.
 *
 * @throws ProtocolError POLICY_INVALID if the plan is too long; STATEMENT_MALFORMED
 */
export async function buildPolicy(input: PolicyInput, rng: Rng): Promise<BuiltPolicy> {
  const { membership, ownerKey, backupId, issuedAt } = input;
  const { number, paths, plan, isChoice, needsCommit, isUnattended } = input.policy;
  const { current: config } = membership;
  const key = publicKeyText(ownerKey);
  const planKey = planKeyOf(ownerKey, backupId, input.suite, input.lock);
  const context = { config, backupId, number, ownerKey: key };
  const sealed =
    plan === undefined
      ? { plan: null, parcels: [], parcelDigests: [] }
      : await sealPlan(context, plan, planKey, rng, input.contentKey);
  planKey.wipe();
  const policy = await inSteps(() =>
    signStatement<'policy'>(
      {
        type: 'policy',
        ...commonFields(config, 'owner', ownerKey, issuedAt),
        backupId,
        number,
        ...(isChoice === true && { isChoice }),
        ...(needsCommit === true && { needsCommit }),
        ...(isUnattended === true && { isUnattended }),
        paths,
        plan: sealed.plan,
        parcelDigests: sealed.parcelDigests,
      },
      ownerKey,
    ),
  );
  return { policy, parcels: sealed.parcels };
}

/**
 * Derives the plan key from the owner key's seed (HKDF-SHA-512). It opens the plans that this owner key signed for the
 * backup.
 *
 * Versions that are locked by a name have their own. With the salt in another version's manifest, the usual key tests the phrase
 * for heirs, and t guardians can open such a bundle without guessing (promise 9).
 *
 * @returns 32 bytes; the caller wipes them
 */
export function planKeyOf(
  ownerKey: SigningKey,
  backupId: string,
  suite: Suite = 'wardkeep-1',
  lock?: 'name',
): SecretBytes {
  const seed = ownerKey.seed();
  // The plan key. Suite 2 has its own, because a quantum computer can read the one in a suite 1 bundle.
  const label = suite === 'wardkeep-2' ? 'wardkeep/2/plan-key' : 'wardkeep/1/plan-key';
  // The plan key of a version that is locked by a name.
  const byName = suite === 'wardkeep-2' ? 'wardkeep/2/name-plan-key' : 'wardkeep/1/name-plan-key';
  const key = hkdfSha512(seed.reveal(), utf8(backupId), utf8(lock === 'name' ? byName : label), 32);
  seed.wipe();
  return SecretBytes.from(key);
}

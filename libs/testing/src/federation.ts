/** Founding-epoch federations whose private keys the test holds. */
import type { Rng } from '@wardkeep/crypto/internal';
import {
  cosignConfig,
  membershipOf,
  proposeConfig,
  verifyCard,
  verifyFoundingConfig,
  withKemKeys,
  type FederationPolicies,
  type Membership,
  type SealedConfig,
  type Suite,
} from '@wardkeep/protocol/internal';
import { buildGuardian, type TestGuardian } from './guardian.js';
import { seededRng } from './rng.js';

/** A federation in one epoch whose private keys a test holds. */
export interface TestFederation {
  /** It has the guardians' X-Wing keys, so whatever is sealed with it has the config's suite. */
  readonly membership: Membership;
  /** The config in force: `membership.current`. */
  readonly config: SealedConfig;
  /** The current guardians. Indexes are not positions in this list; use {@link guardianAt}. */
  readonly guardians: readonly TestGuardian[];
  readonly rng: Rng;
  /** Time at which it was sealed, in milliseconds since 1970. */
  readonly now: number;
  /** The federation in the previous epoch, with that epoch's keys; null in the first. */
  readonly former: TestFederation | null;
}

/** Options for {@link buildFederation}. */
export interface FederationChoices {
  readonly guardians?: number;
  readonly recoverThreshold?: number;
  readonly approvalThreshold?: number;
  readonly policies?: Partial<FederationPolicies>;
  readonly name?: string;
  /** Defaults to suite 2. Suite 1 is for tests of federations and backups that were stored with it. */
  readonly suite?: Suite;
  /** Equal seeds give equal federations. */
  readonly seed?: string;
  readonly now?: number;
}

const DEFAULT_POLICIES: FederationPolicies = {
  openEnrolment: true,
  recoveryDelaySeconds: 0,
  inheritanceWaitingSeconds: 60,
  payloadBytes: 1024 * 1024,
};

/**
 * Builds a sealed federation of epoch 1.
 *
 * @param choices - 5 guardians with default thresholds when left out
 */
export function buildFederation(choices: FederationChoices = {}): TestFederation {
  const n = choices.guardians ?? 5;
  const recoverThreshold = choices.recoverThreshold ?? majorityOf(n);
  const now = choices.now ?? Date.UTC(2030, 0, 1);
  const rng = seededRng(choices.seed ?? 'federation');
  const guardians = Array.from({ length: n }, (_, at) => buildGuardian(at + 1, rng, now, { suite: choices.suite }));
  const [first, ...others] = guardians;
  if (first === undefined) throw new RangeError('a federation needs guardians');
  const proposal = {
    name: choices.name ?? 'Valley mint',
    cards: guardians.map(({ card }) => verifyCard(card.text)),
    recoverThreshold,
    approvalThreshold: choices.approvalThreshold ?? recoverThreshold,
    policies: { ...DEFAULT_POLICIES, ...choices.policies },
    issuedAt: now,
  };
  const signed = others.reduce(
    (config, { signing }) => cosignConfig(config, signing),
    proposeConfig(proposal, first.signing),
  );
  const membership = withKemKeys(
    membershipOf(verifyFoundingConfig(signed.statement.text)),
    guardians.map(({ kemKeys }) => kemKeys),
  );
  return { membership, config: membership.current, guardians, rng, now, former: null };
}

/** The default t and q for a number of guardians. */
export function majorityOf(guardians: number): number {
  return Math.floor(guardians / 2) + 1;
}

/** Returns the current guardian with the given index. */
export function guardianAt(federation: TestFederation, index: number): TestGuardian {
  const found = federation.guardians.find((guardian) => guardian.index === index);
  if (found === undefined) throw new RangeError(`no guardian ${String(index)}`);
  return found;
}

/**
 * Rules for proposing and signing a successor config (docs/protocol/reshare.md). Verifiers of a chain do not apply
 * these rules, because a committed config must stay valid.
 */
import { canonicalize } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import type { ProposedConfig } from '../membership/config.js';
import { hasGuardian, type Membership } from '../membership/membership.js';
import type { TermsContent } from '../membership/terms.js';
import { ALLOWED, rejection, type Verdict } from '../verdict.js';

/** Every release generates keys for this many epochs after the current one. */
const EPOCHS_AHEAD = 64;
/** Numbers that a proposer may skip, for proposals that have not reached this node yet. */
const EPOCHS_SKIPPED = 16;
const MAX_INDEX = 255;

/** The members of a `ReshareRecord` that decide which epoch numbers are taken. */
interface Proposed {
  readonly proposal: { readonly successor: { readonly epoch: number } };
  readonly standing: { readonly agreeing: readonly number[] };
}

export interface SuccessorEpochs {
  /** The number to propose. */
  readonly next: number;
  /** The highest number for which a guardian generates keys or signs. */
  readonly highest: number;
}

/**
 * Finds the lowest epoch number that no proposal has, above those that a guardian has agreed to. A proposal that only its
 * proposer signed takes just its own number, and the range moves on with it, so one guardian cannot exhaust the numbers.
 *
 * @param current - the current epoch
 * @param proposed - all reshares that were proposed in it
 * @param own - this guardian's index
 */
export function successorEpochs(current: number, proposed: readonly Proposed[], own: number): SuccessorEpochs {
  const highestFrom = (next: number): number => Math.max(current + EPOCHS_AHEAD, next + EPOCHS_SKIPPED);
  const ascending = proposed
    .map(({ proposal, standing }) => ({ epoch: proposal.successor.epoch, signers: standing.agreeing }))
    .toSorted((a, b) => a.epoch - b.epoch);
  let next = current + 1;
  for (const { epoch, signers } of ascending) {
    const isSupported = signers.length > 1 || signers.includes(own);
    if (epoch <= (isSupported ? highestFrom(next) : next)) next = epoch + 1;
  }
  return { next, highest: highestFrom(next) };
}

const usedIndexes = ({ chain }: Membership): ReadonlySet<number> =>
  new Set(chain.flatMap(({ config }) => config.guardians.map(({ index }) => index)));

/**
 * Gives newcomers the lowest indexes that no guardian has ever had.
 *
 * @throws ProtocolError PROPOSAL_INVALID if too few are left
 */
export function indexNewcomers<T>(newcomers: readonly T[], membership: Membership): (T & { index: number })[] {
  const used = usedIndexes(membership);
  let index = 0;
  return newcomers.map((newcomer) => {
    do index++;
    while (used.has(index));
    if (index > MAX_INDEX)
      throw new ProtocolError('PROPOSAL_INVALID', `a federation can have ${MAX_INDEX} guardians in its whole life`);
    return { ...newcomer, index };
  });
}

/**
 * Decides whether a guardian may sign a successor. Operators review its guardians and thresholds, so it must change
 * nothing else.
 */
export function successorDecision(
  successor: Pick<ProposedConfig, 'epoch' | 'name' | 'policies' | 'guardians'>,
  membership: Membership,
  { highest }: SuccessorEpochs,
): Verdict<'PROPOSAL_INVALID'> {
  const invalid = (detail: string) => rejection('PROPOSAL_INVALID', `${detail}: abort it and propose another`);
  if (successor.epoch > highest) return invalid('this reshare skips too many epochs');
  // The reverse only adds minimum waits.
  if (successor.policies.trial === true && membership.current.policies.trial !== true)
    return invalid('this reshare would make the federation a trial, without minimum waiting periods');
  if (termsOf(successor) !== termsOf({ name: membership.name, policies: membership.signedPolicies }))
    return invalid('this reshare does not keep the name and policies that are in force');
  const used = usedIndexes(membership);
  const joining = successor.guardians.filter(({ index }) => !hasGuardian(membership.current, index));
  if (joining.some(({ index }) => used.has(index)))
    return invalid("this reshare gives a former guardian's index to a new one");
  // New indexes count on from the highest, so skipping would use them up.
  if (joining.some(({ index }) => index > Math.max(...used) + joining.length))
    return invalid('this reshare skips guardian indexes');
  return ALLOWED;
}

const termsOf = ({ name, policies }: TermsContent): string => canonicalize([name, { ...policies, trial: null }]);

/** Terms: q guardians amend a federation's name and policies within one epoch (docs/protocol/membership.md). */
import { canonicalize } from '@wardkeep/crypto/internal';
import { LIMITS } from '../limits.js';
import { parseGuardianIndex, type GuardianIndex } from './federation-size.js';
import { verifyGuardianStatement, type ExpectedSigner, type GuardianStatement } from './guardian-statement.js';
import type { Membership } from './membership.js';
import type { Terms } from './verified-facts.js';
import { listShortWaits, type FederationPolicies } from '../statements/membership.js';
import { ALLOWED, rejection, type Verdict } from '../verdict.js';

/** One guardian's verified vote for terms. */
export type TermsVote = GuardianStatement<'federation-terms'>;

/**
 * Verifies one guardian's vote for terms in the current config.
 *
 * @param expected - `superseded` accepts superseded generations, for the proof of terms already in force
 * @throws ProtocolError as `verifyGuardianStatement`
 */
export function verifyTermsVote(
  text: string,
  membership: Membership,
  expected: Pick<ExpectedSigner, 'superseded'> = {},
): TermsVote {
  const configId = membership.current.id;
  return verifyGuardianStatement(text, 'federation-terms', membership, { ...expected, configId });
}

/**
 * Finds the terms in force: the highest number under which q distinct guardians signed the same content.
 *
 * If two contents under one number both have q votes, 2q − n guardians have equivocated and neither applies. An
 * equivocator's vote still counts for each content; otherwise it alone could undo stricter terms.
 *
 * @param votes - verified; duplicates are ignored
 * @returns null if the config's own name and policies apply
 */
export function findTerms(votes: readonly TermsVote[], membership: Membership): Terms | null {
  const counted = votes.filter(({ by }) => by.configId === membership.current.id);
  const numbers = [...new Set(counted.map(({ body }) => body.number))].sort((a, b) => b - a);
  for (const number of numbers) {
    const ofNumber = counted.filter(({ body }) => body.number === number);
    const agreed = groupByContent(ofNumber).filter((group) => membership.size.hasApprovalQuorum(group.keys()));
    const [votesOfAgreed, rival] = agreed.map((group) => [...group.values()]);
    const [first] = votesOfAgreed ?? [];
    if (votesOfAgreed === undefined || first === undefined || rival !== undefined) continue;
    const { configId, name, policies } = first.body;
    const proof = votesOfAgreed.map(({ text }) => text);
    return { configId, number, name, policies, proof } as unknown as Terms;
  }
  return null;
}

/** Groups votes by content, with one vote per guardian in each group. */
function groupByContent(votes: readonly TermsVote[]): ReadonlyMap<GuardianIndex, TermsVote>[] {
  const groups = new Map<string, Map<GuardianIndex, TermsVote>>();
  for (const vote of votes) {
    const content = canonicalize([vote.body.name, vote.body.policies]);
    groups.set(content, (groups.get(content) ?? new Map<GuardianIndex, TermsVote>()).set(vote.by.index, vote));
  }
  return [...groups.values()];
}

/** The content of terms, without their number. */
export interface TermsContent {
  readonly name: string;
  readonly policies: FederationPolicies;
}

/** Terms that some guardians have signed, numbered above the terms in force. */
export interface TermsProposal extends TermsContent {
  readonly number: number;
  /** Signers, in order of signing. */
  readonly signedBy: readonly GuardianIndex[];
  /** Time of the first signature, in milliseconds since 1970. */
  readonly proposedAt: number;
  /** Whether q signatures are still possible. A guardian signs only one proposal per number. */
  readonly isPossible: boolean;
}

const ofCurrent = (votes: readonly TermsVote[], membership: Membership): TermsVote[] =>
  votes.filter(({ by }) => by.configId === membership.current.id);

/** Lists the proposals numbered above the terms in force, ascending, from verified votes. Ignores duplicates. */
export function listTermsProposals(votes: readonly TermsVote[], membership: Membership): TermsProposal[] {
  const inForce = membership.terms?.number ?? 0;
  const open = ofCurrent(votes, membership)
    .filter(({ body }) => body.number > inForce)
    .toSorted((a, b) => a.body.number - b.body.number || a.body.issuedAt - b.body.issuedAt);
  return [...new Set(open.map(({ body }) => body.number))].flatMap((number) => {
    const ofNumber = open.filter(({ body }) => body.number === number);
    const signers = new Set<number>(ofNumber.map(({ by }) => by.index));
    const others = membership.current.guardians.filter(({ index }) => !signers.has(index));
    const free = others.map(({ index }) => parseGuardianIndex(index));
    return groupByContent(ofNumber).flatMap((group): TermsProposal[] => {
      const [first] = [...group.values()];
      if (first === undefined) return [];
      const { name, policies, issuedAt } = first.body;
      const signedBy = [...group.keys()];
      // A proposal that has q signatures but is not in force has a rival with q too, and neither applies.
      const isPossible =
        !membership.size.hasApprovalQuorum(signedBy) && membership.size.hasApprovalQuorum([...signedBy, ...free]);
      return [{ number, name, policies, signedBy, proposedAt: issuedAt, isPossible }];
    });
  });
}

/** The lowest unused number for new terms. The highest plus one would let a single guardian exhaust the numbers. */
export function nextTermsNumber(votes: readonly TermsVote[], membership: Membership): number {
  const taken = new Set(ofCurrent(votes, membership).map(({ body }) => body.number));
  let number = (membership.terms?.number ?? 0) + 1;
  while (taken.has(number)) number++;
  return number;
}

export const DELAY_TOO_SHORT = `outside a trial, a recovery or an inheritance must wait at least seven days (${LIMITS.recoveryDelaySeconds} seconds)`;

type TermsRejectionCode = 'TERMS_OUTDATED' | 'TERMS_RIVAL_SIGNED' | 'TERMS_DELAY_TOO_SHORT';

/**
 * Decides whether a guardian may sign terms. It must not sign two under one number (equivocation), nor any that are
 * outdated, nor a wait that would not be enforced.
 *
 * @param own - this guardian's earlier votes
 * @returns if allowed, `isSigned` says whether it has already signed exactly these terms
 */
export function termsDecision(
  { number, name, policies }: TermsContent & { readonly number: number },
  own: readonly TermsVote[],
  membership: Membership,
): Verdict<TermsRejectionCode, { readonly isSigned: boolean }> {
  const inForce = membership.terms?.number ?? 0;
  if (number <= inForce) {
    return rejection('TERMS_OUTDATED', `terms must be numbered above ${inForce}, got ${number}`);
  }
  if (listShortWaits({ ...membership.policies, ...policies }).length > 0)
    return rejection('TERMS_DELAY_TOO_SHORT', DELAY_TOO_SHORT);
  const contentOf = (terms: TermsContent): string => canonicalize([terms.name, terms.policies]);
  const content = contentOf({ name, policies });
  const signed = ofCurrent(own, membership).find(({ body }) => body.number === number);
  if (signed !== undefined && contentOf(signed.body) !== content) {
    return rejection('TERMS_RIVAL_SIGNED', `this guardian has signed other terms under number ${number}`);
  }
  return { ...ALLOWED, isSigned: signed !== undefined };
}

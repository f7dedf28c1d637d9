/** How changes of terms and of guardians bear on a claim. Times are milliseconds since 1970. */
import { LIMITS } from '../../limits.js';
import type { ChainedConfig, FormerPolicies, Membership } from '../../membership/membership.js';
import { findTerms, type TermsVote } from '../../membership/terms.js';
import { parseEnvelope } from '../../statements/envelope.js';
import { decisionDeadline, isFinalClaimStatus } from '../status/claim-state.js';
import { claimRules } from '../votes/claim-rules.js';
import type { ClaimRecord } from './records.js';
import { latest } from '../../times.js';

const starts = new WeakMap<ChainedConfig, number | null>();

/** The median time of a config's commit certificate, which is the same on every node; null for the founding config. */
export function startOf(chained: ChainedConfig): number | null {
  const known = starts.get(chained);
  if (known !== undefined) return known;
  const times = (chained.certificate?.proof ?? []).map((text) => parseEnvelope(text).body.issuedAt);
  const start = times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? null;
  starts.set(chained, start);
  return start;
}

/** When a guardian took office; null for a founder or for no guardian. */
export function findJoinedAt({ chain }: Membership, guardian: number | null): number | null {
  const first = chain.find(({ config }) => config.guardians.some(({ index }) => index === guardian));
  return first === undefined ? null : startOf(first);
}

/**
 * Lists the policies of earlier configs and terms, each with the time at which it was replaced.
 *
 * @param votes - verified, of any config, with the times at which they were accepted
 */
export function formerPoliciesOf(
  membership: Membership,
  votes: readonly { readonly vote: TermsVote; readonly knownAt: number }[],
): FormerPolicies[] {
  const periods = membership.chain.flatMap((chained) => {
    const { id, policies } = chained.config;
    const own = votes.filter(({ vote }) => vote.by.configId === id).toSorted((a, b) => a.knownAt - b.knownAt);
    const then = membership.asOf(id);
    const found = [{ policies, from: startOf(chained), number: 0 }];
    for (const [at, { vote, knownAt }] of own.entries()) {
      const { number } = vote.body;
      const rivals = own.slice(0, at + 1).flatMap((each) => (each.vote.body.number === number ? [each.vote] : []));
      const terms = found.some((each) => each.number >= number) ? null : findTerms(rivals, then);
      if (terms !== null) found.push({ policies: terms.policies, from: knownAt, number });
    }
    return found;
  });
  return periods.flatMap(({ policies }, at) => {
    const until = periods[at + 1]?.from ?? null;
    return until === null ? [] : [{ policies, until }];
  });
}

/** The longest default waits since a claim opened. A shorter one is delayed like an owner's looser policy (promise 1). */
export function defaultsSince(membership: Membership, openedAt: number): Pick<Membership, 'policies' | 'current'> {
  const { policies, current, own } = membership;
  const longest = (wait: 'recoveryDelaySeconds' | 'inheritanceWaitingSeconds', delaySeconds: number): number => {
    const recent = (own.formerPolicies ?? []).filter(({ until }) => until + delaySeconds * 1000 > openedAt);
    return Math.max(policies[wait], ...recent.map((former) => former.policies[wait]));
  };
  const recoveryDelaySeconds = longest('recoveryDelaySeconds', LIMITS.ownerChangeSeconds);
  const inheritanceWaitingSeconds = longest('inheritanceWaitingSeconds', LIMITS.looserInheritanceSeconds);
  return { current, policies: { ...policies, recoveryDelaySeconds, inheritanceWaitingSeconds } };
}

/** The last reshare for theft, if it voided an approval among these votes. */
export function findVoidingTheft(
  votes: ClaimRecord['votes'],
  { chain }: Membership,
): Membership['chain'][number] | null {
  const theft = chain.findLast(({ config }) => config.statement.body.afterTheft);
  if (theft === undefined) return null;
  return votes.some(({ vote }) => vote.decision === 'approve' && vote.by.epoch < theft.config.epoch) ? theft : null;
}

/** When a reshare for theft voided a live claim's approvals; null if none did. */
export function approvalsVoidedAt({ votes, stored }: ClaimRecord, membership: Membership): number | null {
  const theft = findVoidingTheft(votes, membership);
  const voidedAt = theft && startOf(theft);
  if (voidedAt === null) return null;
  const hadEnded = isFinalClaimStatus(stored.status) && stored.expiresAt < voidedAt;
  return hadEnded ? null : voidedAt;
}

/** The deadline for a claim's certificates. Its time starts again when its approvals are voided (promise 7). */
export function deadlineOf(claim: ClaimRecord, membership: Membership): number {
  const deadline = latest(decisionDeadline(claim), claim.lastsUntil);
  const voidedAt = approvalsVoidedAt(claim, membership);
  if (voidedAt === null) return deadline;
  return Math.max(deadline, voidedAt + claimRules(claim.kind).undecidedSeconds * 1000);
}

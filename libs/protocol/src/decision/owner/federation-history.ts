/** How changes of terms and of guardians bear on a claim. Times are milliseconds since 1970. */
import { LIMITS } from '../../limits.js';
import type { ChainedConfig, FormerPolicies, Membership } from '../../membership/membership.js';
import { findForgottenAt } from '../../membership/forgotten.js';
import { afterStandstills, memoryOf } from '../../membership/memory.js';
import { findTerms, type TermsVote } from '../../membership/terms.js';
import { parseEnvelope } from '../../statements/envelope.js';
import { decisionDeadline, isFinalClaimStatus } from '../status/claim-state.js';
import { claimRules } from '../votes/claim-rules.js';
import { countsIn, findLastLowering, findLastTheft, type Cutoff, type VoidingCause } from '../votes/cutoff.js';
import type { ClaimRecord } from './records.js';
import { addSeconds, latest } from '../../times.js';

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

/** An event after which guardians have to sign again. */
export interface Voiding {
  readonly cause: VoidingCause;
  readonly since: Cutoff;
  /** When it took effect on this node. */
  readonly at: number;
}

/** The last event of each cause, if it has cut off an approval among these votes. Oldest first. */
export function voidingsOf(votes: ClaimRecord['votes'], membership: Membership): Voiding[] {
  const ofReshare = (cause: VoidingCause, chained: ChainedConfig | undefined): Voiding[] => {
    const at = chained === undefined ? null : startOf(chained);
    return chained === undefined || at === null ? [] : [{ cause, since: { epoch: chained.config.epoch, at: 0 }, at }];
  };
  const ofRestart = (forgottenAt: number): Voiding => {
    const at = memoryOf(membership).restarts.find((each) => each >= forgottenAt) ?? forgottenAt;
    return { cause: 'restart', since: { epoch: 1, at: forgottenAt }, at };
  };
  const forgottenAt = findForgottenAt(membership);
  const events = [
    ...ofReshare('lower-quorum', findLastLowering(membership.chain)),
    ...ofReshare('theft', findLastTheft(membership.chain)),
    ...(forgottenAt === null ? [] : [ofRestart(forgottenAt)]),
  ];
  return events
    .filter((event) => votes.some(({ vote }) => vote.decision === 'approve' && !countsIn(event, vote.statement)))
    .sort((a, b) => a.at - b.at);
}

/** When a live claim's approvals were last cut off; null if they never were. */
export function approvalsVoidedAt({ votes, stored }: ClaimRecord, membership: Membership): number | null {
  const endedAt = isFinalClaimStatus(stored.status) ? stored.expiresAt : Infinity;
  return voidingsOf(votes, membership).findLast(({ at }) => at <= endedAt)?.at ?? null;
}

/** The deadline for a claim's certificates. Its time starts again when guardians have to sign again (promise 7). */
export function deadlineOf(claim: ClaimRecord, membership: Membership, now: number): number {
  const { undecidedSeconds } = claimRules(claim.kind);
  const end = latest(decisionDeadline(claim), addSeconds(approvalsVoidedAt(claim, membership), undecidedSeconds));
  const start = latest(claim.openedAt, addSeconds(end, -undecidedSeconds));
  return latest(afterStandstills(start, end, memoryOf(membership), now), claim.lastsUntil);
}

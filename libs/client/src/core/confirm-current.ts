/** Confirms that a membership is current, with freshness proofs from q guardians. */
import { CryptoError, encodeBase64url, inSteps } from '@wardkeep/crypto/internal';
import {
  assembleCurrentConfig,
  collectWindingDown,
  ProtocolError,
  verifyFreshnessProof,
  type FreshnessProof,
  type FederationResponse,
  type Membership,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { ClockReadings } from './clock-correction.js';
import { collect } from './collect.js';
import type { ClientContext } from './context.js';
import { TooFewGuardiansError } from './errors.js';
import { federationOf, type JoinedFederation } from './federation.js';
import { learnAnnouncements } from './announcements.js';
import type { GuardianApi } from './guardian-api.js';
import { mergeMemberships, verifiedMembershipInSteps } from './merge-memberships.js';
import type { Outcome } from './outcome.js';

/** Bounded, because a guardian can announce new URLs indefinitely. */
const MAX_ADDRESS_ROUNDS = 3;
/** Epochs last days, so further transitions are left to the next call. */
const MAX_EPOCH_TRANSITIONS = 3;

/**
 * Collects freshness proofs over one nonce from q guardians. Each guardian is also asked for its membership and URL
 * announcements, so a single node cannot hide a later epoch or a changed address: both are followed.
 *
 * @param known - verified announcements by signing key; updated in place
 * @param sources - other nodes to ask for addresses if too few guardians respond
 * @throws TooFewGuardiansError with fewer than q proofs
 * @throws FederationSplitError if two valid memberships conflict
 */
export async function confirmCurrent(
  context: ClientContext,
  given: Membership,
  known: Map<string, UrlAnnouncement>,
  sources: readonly GuardianApi[] = [],
): Promise<JoinedFederation> {
  const knowledge = new FederationKnowledge(given, known);
  for (let transitions = 0; ; transitions++) {
    const { membership } = knowledge;
    const outcomes = await collectFreshnessProofs(context, knowledge, sources);
    if (knowledge.membership.current.id !== membership.current.id && transitions < MAX_EPOCH_TRANSITIONS) continue;
    if (outcomes !== null) {
      const proofs = outcomes.filter(({ kind }) => kind === 'ok').length;
      throw new TooFewGuardiansError('check-currency', membership.size.approvalThreshold, proofs, outcomes);
    }
    const windingDown = [...collectWindingDown(knowledge.declared, knowledge.membership).values()].map(
      ({ text }) => text,
    );
    return federationOf(context, knowledge.membership, known, { windingDown, homeVotes: [...knowledge.homeVotes] });
  }
}

/** Accumulates the memberships, announcements, wind-down declarations and votes for a home that guardians return. */
class FederationKnowledge {
  readonly declared = new Set<string>();
  readonly homeVotes = new Set<string>();
  #learned = false;

  constructor(
    public membership: Membership,
    readonly known: Map<string, UrlAnnouncement>,
  ) {}

  /** True if a new address or membership was learned since the last call. */
  hasLearned(): boolean {
    const learned = this.#learned;
    this.#learned = false;
    return learned;
  }

  /** Ignores anything that fails verification. */
  async merge(response: FederationResponse): Promise<void> {
    const { membership, announcements, windingDown = [], home = [], formerHomes = [] } = response;
    try {
      const reported = await verifiedMembershipInSteps(membership, this.membership.federationId);
      const joined = mergeMemberships(this.membership, reported);
      if (joined.current.id !== this.membership.current.id) this.#learned = true;
      this.membership = joined;
    } catch (error) {
      if (!(error instanceof ProtocolError || error instanceof CryptoError)) throw error;
    }
    await inSteps(() => {
      if (learnAnnouncements(this.known, announcements, this.membership)) this.#learned = true;
    });
    for (const text of windingDown) this.declared.add(text);
    for (const text of [...home, ...formerHomes]) this.homeVotes.add(text);
  }
}

/** @returns null once q guardians have confirmed the config; their outcomes if too few did or the epoch has ended */
async function collectFreshnessProofs(
  context: ClientContext,
  knowledge: FederationKnowledge,
  sources: readonly GuardianApi[],
): Promise<readonly Outcome<FreshnessProof>[] | null> {
  const { current } = knowledge.membership;
  const nonce = encodeBase64url(context.rng.bytes(32));
  const [readings, askedAt] = [new ClockReadings(context, current), context.clock.now()];
  const need = current.size.approvalThreshold;
  const proofs = new Map<number, FreshnessProof>();
  const outcomes = new Map<number, Outcome<FreshnessProof>>();
  const isOver = (): boolean => knowledge.membership.current.id !== current.id;
  for (let round = 1; proofs.size < need; round++) {
    const { guardians, former } = federationOf(context, knowledge.membership, knowledge.known);
    await collect(
      context,
      guardians.filter(({ index }) => !proofs.has(index)),
      async (guardian, options) => {
        const [proof, response] = await Promise.allSettled([
          guardian.currency({ nonce }, options),
          guardian.federation(options),
        ]);
        if (response.status === 'fulfilled') await knowledge.merge(response.value);
        if (proof.status === 'rejected') throw proof.reason;
        const verified = await inSteps(() =>
          verifyFreshnessProof(proof.value.currency, knowledge.membership, nonce, guardian.index),
        );
        readings.add(verified, askedAt);
        return verified;
      },
      {
        step: 'check-currency',
        isEnough: (ok) => ok.length >= need - proofs.size || isOver(),
        onOutcome: (outcome) => void outcomes.set(outcome.index, outcome),
      },
    );
    for (const outcome of outcomes.values()) if (outcome.kind === 'ok') proofs.set(outcome.index, outcome.value);
    if (isOver()) break;
    if (proofs.size < need && round === 1) await askSources(context, knowledge, [...sources, ...former]);
    if (isOver() || (proofs.size < need && (!knowledge.hasLearned() || round === MAX_ADDRESS_ROUNDS))) break;
  }
  if (isOver() || proofs.size < need) return [...outcomes.values()];
  assembleCurrentConfig([...proofs.values()], current, nonce);
  readings.apply();
  return null;
}

async function askSources(
  context: ClientContext,
  knowledge: FederationKnowledge,
  sources: readonly GuardianApi[],
): Promise<void> {
  const { ok } = await collect(context, sources, (node, options) => node.federation(options), {
    step: 'find-federation',
  });
  for (const { value } of ok) await knowledge.merge(value);
}

/** Queries the status of a joined claim. */
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, verificationWords } from '@wardkeep/protocol/internal';
import {
  withProgress,
  InputError,
  openFederation,
  readState,
  hasEpochMismatch,
  type ClientContext,
  type JoinedFederation,
} from '../core/index.js';
import { summarizeClaim, type ClaimSummary } from '../claimant/claim/claim-summary.js';
import { watchStatus } from '../claimant/claim/watch.js';
import { queryClaim } from '../claimant/claim/query-claim.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { reportedCorrection } from '../core/clock-correction.js';
import { beginOperation } from '../core/spare-time.js';
import { confirmClaimActs } from '../owner/acts/send-act.js';

/** Result of {@link joinStatus}. A joined heir sees the progress but receives no secrets. */
export interface JoinStatusReport extends ClaimSummary {
  /** Six verification words to read aloud to each guardian. They differ from the claim's words. */
  readonly words: readonly string[];
}

/**
 * Asks the guardians for the status of a claim that this device joined.
 *
 * @example
 * ```ts
 * const { status, joins } = await joinStatus(context);
 * console.log(`claim is ${status}; ${joins.length} joined`);
 * ```
 * @param claimId - defaults to the most recently joined claim
 * @throws InputError NOT_CLAIMED
 * @throws TooFewGuardiansError if no guardian responds; RefusedError if they agree on a rejection
 */
export async function joinStatus(context: ClientContext, claimId?: string): Promise<JoinStatusReport> {
  context = await beginOperation(context);
  const { joins } = await readState(context);
  const stored = joins.findLast((each) => claimId === undefined || each.claimId === claimId);
  if (stored === undefined) throw new InputError('NOT_CLAIMED', 'this device has joined no such claim');
  const session = { signing: signingKeyPairFromSeed(stored.signingSeed.reveal()) };
  const ask = async (federation: JoinedFederation) => {
    const asking = { federation, claimId: stored.claimId, session };
    return { asking, queried: await withProgress(context, 'query-claim', () => queryClaim(context, asking)) };
  };
  const federation = await openFederation(context, stored.federationId);
  const askedAt = context.clock.now();
  const { asking, queried } = await acrossEpochs(context, federation, ask, ({ queried: { outcomes } }) =>
    hasEpochMismatch(outcomes),
  );
  // A guardian answers only the key of a join that it holds.
  if (queried.responses.size >= asking.federation.config.size.approvalThreshold)
    await confirmClaimActs(context, stored.claimId, ['join']);
  const report = { ...summarizeClaim(asking, queried), ...reportedCorrection(context, federation) };
  watchStatus(context, report, { askedAt, queried });
  return { ...report, words: verificationWords(parseEnvelopeOf(stored.join, 'join').id) };
}

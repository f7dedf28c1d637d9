/** Compares a phrase with the guesses that this device has stored, without spending one. */
import { blind, encodeBase64url } from '@wardkeep/crypto/internal';
import { isWordless, wipeStretched } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import { hasEpochMismatch, quorumError, withProgress, type ClientContext, type StoredAttempt } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { textsToTry } from '../secrets/secret-phrase.js';
import { loadClaim } from './claim/claim-session.js';
import { hasBlind } from './claim/erased-secrets.js';
import { queryClaim } from './claim/query-claim.js';
import { stretchText } from './recovery/guess.js';

/** Input to {@link recallGuess}. */
export interface RecallGuessInput {
  readonly claimId: string;
  /** The memorable information or executor phrase, as typed. */
  readonly memorable: string;
}

/** What this device already knows about a phrase and one backup. */
export interface RecalledGuess {
  readonly manifestId: string;
  /** `ticketing`: the guess was interrupted, and resuming it costs nothing more. `other`: another phrase is right. */
  readonly status: StoredAttempt['status'] | 'other';
}

/**
 * Tells what this device has learned about a phrase from its earlier guesses. The phrase stays on the device, and no
 * guess is spent.
 *
 * @example
 * ```ts
 * const known = await recallGuess(context, { claimId, memorable });
 * const hasFailedBefore = known.some(({ status }) => status === 'wrong');
 * ```
 * @returns one entry for each backup about which something is known
 * @throws InputError NOT_CLAIMED; ProtocolError as `normalizeMemorable`; TooFewGuardiansError
 */
export async function recallGuess(context: ClientContext, input: RecallGuessInput): Promise<readonly RecalledGuess[]> {
  context = await beginOperation(context);
  const claim = await loadClaim(context, input.claimId);
  const attempts = claim.stored.attempts.filter(hasBlind);
  if (attempts.length === 0) return [];
  // The salts are in the manifests, which the device does not store.
  const { backups, responses, outcomes } = await acrossEpochs(
    context,
    claim.federation,
    (federation) => withProgress(context, 'query-claim', () => queryClaim(context, { ...claim, federation })),
    (queried) => hasEpochMismatch(queried.outcomes),
  );
  // With fewer responses a backup may be left out, and a failed phrase would look new.
  const { size } = claim.federation.config;
  if (!size.hasApprovalQuorum(responses.keys())) throw quorumError('query-claim', size.approvalThreshold, outcomes);
  const known: RecalledGuess[] = [];
  for (const { manifest } of backups) {
    const made = attempts.filter(({ manifestId }) => manifestId === manifest.id);
    const header = made[0] && manifest.body.header.paths[made[0].path];
    if (header === undefined || isWordless(header.unlock)) continue;
    let same: StoredAttempt | undefined;
    for (const text of textsToTry(header.unlock, input.memorable)) {
      const stretched = await withProgress(context, 'derive-keys', () => stretchText(text, header));
      same = made.find((each) => encodeBase64url(blind(stretched.input.reveal(), each.blind).alpha) === each.alpha);
      wipeStretched(stretched);
      if (same !== undefined && same.status !== 'wrong') break;
    }
    const status = same?.status ?? (made.some((each) => each.status === 'right') ? 'other' : null);
    if (status !== null) known.push({ manifestId: manifest.id, status });
  }
  return known;
}

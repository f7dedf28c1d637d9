/** The evaluation phase: runs the threshold OPRF and checks the guess. */
import { decodeBase64url, encodeBase64url, type SecretBytes, inSteps } from '@wardkeep/crypto/internal';
import {
  derivePathKeys,
  finishEvaluation,
  verifyGuardianEvaluation,
  type PathKeys,
  type ProvenEvaluation,
} from '@wardkeep/protocol/internal';
import {
  collect,
  requireManifestMac,
  quorumError,
  WrongMemorableError,
  type ClientContext,
  type Outcome,
} from '../../core/index.js';
import { respondersFirst, type CountedGuess } from './collect-tickets.js';
import { attemptOf, guessesLeftOf, storeGuess } from './guess.js';

/** A guess whose derived claim key matches the manifest. */
export interface CorrectGuess extends CountedGuess {
  readonly keys: PathKeys;
  readonly rwd: SecretBytes;
  readonly outcomes: readonly Outcome<ProvenEvaluation>[];
}

/**
 * Collects proven evaluations from t guardians, and checks the guess locally before signing anything with the derived
 * keys.
 *
 * @throws WrongMemorableError, TooFewGuardiansError, RefusedError
 * @throws InputError BACKUP_DAMAGED if the claim key matches but the manifest's MAC does not
 */
export async function evaluateGuess(context: ClientContext, counted: CountedGuess): Promise<CorrectGuess> {
  const { guess, attempt } = counted;
  const { config } = guess.claim.federation;
  const outcomes = await evaluate(context, counted);
  const evaluations = outcomes.flatMap((outcome) => (outcome.kind === 'ok' ? [outcome.value] : []));
  const rwd = await inSteps(() =>
    finishEvaluation(evaluations, guess.stretched.input.reveal(), guess.blind, config.size),
  );
  const keys = derivePathKeys(guess.stretched, rwd.reveal(), decodeBase64url(guess.header.salt), guess.path);
  if (encodeBase64url(keys.claimKey.publicKey) !== guess.header.claimKey) {
    rwd.wipe();
    keys.manifestKey.wipe();
    await storeGuess(context, guess, attempt, 'wrong');
    throw new WrongMemorableError(guessesLeftOf(guess.backup, attempt));
  }
  requireManifestMac(guess.backup.manifest, guess.path, keys);
  await storeGuess(context, guess, attempt, 'right');
  return { ...counted, keys, rwd, outcomes };
}

async function evaluate(context: ClientContext, counted: CountedGuess): Promise<readonly Outcome<ProvenEvaluation>[]> {
  const { guess, attempt, request, tickets } = counted;
  const { membership, config } = guess.claim.federation;
  const { recoverThreshold: need } = config.size;
  const fields = attemptOf(guess, attempt);
  const body = {
    request,
    alpha: encodeBase64url(guess.alpha),
    tickets: tickets.slice(0, config.size.approvalThreshold).map((ticket) => ticket.statement.text),
  };
  const { outcomes, enough } = await collect<ProvenEvaluation>(
    context,
    respondersFirst(
      guess,
      tickets.map((ticket) => ticket.guardian),
    ),
    async (guardian, options) => {
      const { evaluation } = await guardian.evaluate(body, options);
      const { alpha, commitments } = guess;
      const expected = { membership, index: guardian.index, attempt: fields, alpha, commitments: commitments.oprf };
      return inSteps(() => verifyGuardianEvaluation(evaluation, expected));
    },
    { step: 'evaluate', need, firstWave: need },
  );
  if (!enough) throw quorumError('evaluate', need, outcomes);
  return outcomes;
}

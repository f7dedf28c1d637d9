/** Blinds and stores a guess, so that a crash never costs a second one. */
import {
  blind,
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  type PointBytes,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  firstAttempt,
  guessesLeft,
  normalizeMemorable,
  stretchMemorable,
  wipeStretched,
  type AttemptFields,
  type Path,
  type PathCommitments,
  type PathHeader,
  type StretchedMemorable,
} from '@wardkeep/protocol/internal';
import { readState, WrongMemorableError, type StoredAttempt, type ClientContext, median } from '../../core/index.js';
import { changeClaim, type OpenedClaim } from '../claim/claim-session.js';
import { hasBlind } from '../claim/erased-secrets.js';
import type { AgreedBackup } from '../claim/query-claim.js';

/** A blinded guess at the memorable information of one path. */
export interface Guess {
  readonly claim: OpenedClaim;
  readonly backup: AgreedBackup;
  readonly path: Path;
  readonly header: PathHeader;
  readonly commitments: PathCommitments;
  readonly stretched: StretchedMemorable;
  readonly alpha: PointBytes;
  readonly blind: SecretBytes;
  /** The attempt number to request first. */
  readonly attempt: number;
}

/** Normalises a text and runs a path's Argon2id on it. The caller wipes the result. */
export function stretchText(text: string, { salt, kdf }: PathHeader): Promise<StretchedMemorable> {
  const memorable = normalizeMemorable(text);
  return stretchMemorable(memorable, decodeBase64url(salt), kdf).finally(() => memorable.wipe());
}

/**
 * Blinds the memorable information, or reuses a stored guess with the same input. The same α gets the same tickets
 * again, so a crash never costs a guess.
 *
 * @param target - the backup, the path and the Argon2id output
 * @throws WrongMemorableError if this guess is already known to be wrong; it is not counted again
 */
export function prepareGuess(
  context: ClientContext,
  claim: OpenedClaim,
  target: Pick<Guess, 'backup' | 'path' | 'header' | 'commitments' | 'stretched'>,
): Guess {
  const { backup, path, stretched } = target;
  const input = stretched.input.reveal();
  const reported = new Map([...backup.views].map(([index, view]) => [index, view.lastAttempt]));
  const next = firstAttempt(reported, claim.federation.config.size);
  const began = claim.stored.attempts
    .filter(hasBlind)
    .filter((each) => each.manifestId === backup.manifest.id && each.path === path);
  for (const each of began) {
    const again = blind(input, each.blind);
    if (!equalBytes(again.alpha, decodeBase64url(each.alpha))) continue;
    if (each.status === 'wrong') throw new WrongMemorableError(guessesLeftOf(backup, Math.max(each.attempt, next - 1)));
    return { ...target, claim, alpha: again.alpha, blind: again.blind, attempt: each.attempt };
  }
  const fresh = blind(input, context.rng);
  return { ...target, claim, alpha: fresh.alpha, blind: fresh.blind, attempt: next };
}

/** Stores a guess's number, α and blind. Called before any ticket is requested, and again with the result. */
export async function storeGuess(
  context: ClientContext,
  guess: Guess,
  attempt: number,
  status: StoredAttempt['status'],
): Promise<void> {
  const { manifest } = guess.backup;
  const alpha = encodeBase64url(guess.alpha);
  const at = context.clock.now();
  const entry = { manifestId: manifest.id, path: guess.path, attempt, alpha, blind: guess.blind, status, at };
  await changeClaim(context, guess.claim.claimId, (claim) => ({
    ...claim,
    attempts: [...claim.attempts.filter((old) => old.alpha !== alpha), entry],
  }));
}

/**
 * Finds the stored guesses that are certainly of another text than a correct one. It costs one Argon2id call for each
 * other backup that was guessed at.
 *
 * @param listed - the backups that guardians list; the salts of all others are unknown
 * @returns their α
 */
export async function findOtherGuesses(
  context: ClientContext,
  correct: Guess,
  typed: string,
  listed: readonly AgreedBackup[],
): Promise<ReadonlySet<string>> {
  const stored = (await readState(context)).claims.flatMap(({ attempts }) => attempts);
  const others: StoredAttempt[] = [];
  for (const { manifest } of listed) {
    const made = stored.filter(hasBlind).filter((each) => each.manifestId === manifest.id);
    const header = manifest.body.header.paths[correct.path];
    if (manifest.id === correct.backup.manifest.id) others.push(...made.filter(({ status }) => status === 'wrong'));
    else if (made.length > 0 && header !== undefined) {
      const stretched = await stretchText(typed, header);
      others.push(
        ...made.filter((each) => encodeBase64url(blind(stretched.input.reveal(), each.blind).alpha) !== each.alpha),
      );
      wipeStretched(stretched);
    }
  }
  return new Set(others.map(({ alpha }) => alpha));
}

/** The fields of the attempt request for a guess. */
export function attemptOf(guess: Guess, attempt: number): AttemptFields {
  const { claim, backup, path, alpha } = guess;
  return {
    configId: claim.federation.config.id,
    manifestId: backup.manifest.id,
    path,
    attempt,
    claimId: claim.claimId,
    alphaDigest: alphaDigestOf(alpha),
  };
}

/** Guesses remaining after the given attempt, by the median of the guardians' limits, which include credit for correct guesses. */
export function guessesLeftOf(backup: AgreedBackup, attempt: number): number {
  return guessesLeft(median([...backup.views.values()].map(({ limit }) => limit)), attempt);
}

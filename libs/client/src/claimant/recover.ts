/** Recovers the secrets of a backup with an approved claim. */
import {
  claimRules,
  isLockedByName,
  isWordless,
  normalizeMemorableText,
  parseEnvelopeOf,
  wipeStretched,
  type BackupSecret,
  type ManifestHeader,
  type SeedDoubt,
  type StatementId,
} from '@wardkeep/protocol/internal';
import {
  ClaimClosedError,
  culpritsOf,
  withProgress,
  InputError,
  readState,
  RefusedError,
  WrongMemorableError,
  type ClientContext,
  type Outcome,
} from '../core/index.js';
import { createCallQueue } from '../core/one-at-a-time.js';
import { awaitedIn } from '../core/awaited-guardians.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { beginOperation } from '../core/spare-time.js';
import { loadClaim, type OpenedClaim } from './claim/claim-session.js';
import { isRecovery } from './claim/erased-secrets.js';
import { isCausedByDamage, unavailableError } from './claim/unavailable.js';
import { toClaimError } from './recovery/claim-error.js';
import { collectParts, type OpenedBackup } from './recovery/collect-parts.js';
import { collectTickets } from './recovery/collect-tickets.js';
import { stretchEarly } from './recovery/early-stretch.js';
import { evaluateGuess, type CorrectGuess } from './recovery/evaluate-guess.js';
import { blameFor, makeGuess } from './recovery/make-guess.js';
import { doubtIn, earlierIn } from './claim/doubt.js';
import { deletionOf } from './claim/select-backup.js';
import { disputeIn } from './claim/dispute.js';
import type { AgreedBackup } from './claim/query-claim.js';
import { queryWanted } from './recovery/query-wanted.js';
import { settleOwnership, type Ownership, type ReviewConditions } from './recovery/take-over.js';
import { chooseBackup } from './recovery/choose-backup.js';

/** Input to {@link recover}. */
export interface RecoverInput {
  /**
   * The memorable information or executor phrase, as typed. A path that needs neither ignores it, but an owner's backup with a
   * `doubt` opens only without it: she would take its seed for the one that her words protect.
   */
  readonly memorable?: string;
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string;
  /**
   * A manifest id or backup id. Defaults to the newest backup of the identity that is not vetoed and needs words just if they are given, and once the claim
   * has opened one, of the same owner key. Anyone can enrol under a name, so let the user choose if the `items` of
   * `claimStatus` were made by several keys. She must also choose among the versions that an override brings back.
   */
  readonly backup?: string;
  /** The step after recovery; see {@link Ownership}. Defaults to `rotate`. */
  readonly afterwards?: 'rotate' | 'install' | 'nothing';
  /** The user confirms that she made this version. Without it, a void one that replaced another is only opened. */
  readonly isOwnVersion?: boolean;
  /** The `id` that the user has picked from `ownership.conditions`. Conditions that a thief may have changed need it. */
  readonly conditions?: string | undefined;
  /** Called as soon as the secrets are decrypted, so that the caller can save them before the take-over starts. With a `doubt`, adopt no seed. */
  readonly onSecrets?: (secrets: readonly BackupSecret[], doubt?: SeedDoubt) => void | Promise<void>;
}

/** A guardian whose response was invalid, and the failed check. */
interface Culprit {
  readonly index: number;
  readonly reason: string;
}

/** Result of {@link recover}. */
export interface Recovered {
  readonly manifestId: StatementId;
  readonly backupId: string;
  readonly backupVersion: number;
  /** The owner's name for the backup. */
  readonly label?: string;
  /** The owner key that made this version. */
  readonly madeBy?: string;
  /** Set if it is locked by a name, so that it opened without words. */
  readonly lock?: 'name';
  readonly secrets: readonly BackupSecret[];
  /** Time at which the owner made this version, in milliseconds since 1970. */
  readonly createdAt: number;
  /** When the former owner key deleted it. A take-over has cancelled that deletion: tell the user. */
  readonly deletedAt?: number;
  /** Set if an override covers that deletion. A thief may have signed it, or the owner herself. */
  readonly isDeletionVoid?: true;
  /** Set if someone else may have chosen its seeds. Adopt none of them: lead the user to move their funds to a new seed. */
  readonly doubt?: SeedDoubt;
  /** Set if it replaced a version from before the phone was lost. Tell the user that guardians can bring that one back. */
  readonly hasEarlier?: true;
  readonly culprits: readonly Culprit[];
  readonly ownership: Ownership;
}

/**
 * Recovers the secrets of a backup. This spends one guess, which q guardians count, and needs the parts of t guardians.
 * Progress is stored before each request, so calling again after a crash resumes. The operation follows an epoch
 * transition. A generated phrase that is typed with numbering or punctuation can cost a second guess, but never the last.
 *
 * By default the device then becomes the owner and rotates the backup. A failure in that step is reported in
 * `ownership` and does not fail the recovery. Call `finishRecovery` once the user has saved the secrets.
 * The lost device keeps its rights over her other backups: `restoreBackups` opens those too.
 *
 * A backup with a `doubt` is taken over but never rotated. Have her `enrol` a new seed and move her funds, then call `answerDoubt`.
 *
 * @example
 * ```ts
 * try {
 *   const { secrets } = await recover(context, { memorable, onSecrets: saveToWallet });
 *   for (const { bytes } of secrets) bytes.wipe();
 * } catch (error) {
 *   if (!(error instanceof WrongMemorableError)) throw error;
 *   console.log(`${error.guessesLeft} guesses left`);
 * }
 * ```
 * @returns the secrets, which the caller wipes
 * @throws WrongMemorableError, PathLockedError
 * @throws NotApprovedError if approvals or matches are missing, or the delay has not ended; ClaimClosedError
 * @throws InputError NOT_CLAIMED, BACKUP_NOT_FOUND, BACKUP_DAMAGED, MEMORABLE_MISSING, SEED_DOUBTED; if guardians know why a backup
 *   cannot be opened, the error's `unavailable` has the reason, as in `claimStatus`
 * @throws SeveralVersionsError if only the owner can choose the version; no guess is spent
 * @throws TooFewGuardiansError; RefusedError if guardians agree on a rejection
 */
export function recover(context: ClientContext, input: RecoverInput): Promise<Recovered> {
  return recoverReviewed(context, input);
}

/** Two recoveries at once would spend two guesses on one attempt, and could give one claim two new owner keys. */
const oneAtATime = createCallQueue();

/** As {@link recover}, with a pause between the take-over and the rotation. */
export const recoverReviewed: typeof openAndTakeOver = (context, input, review) =>
  oneAtATime(context, () => openAndTakeOver(context, input, review));

async function openAndTakeOver(
  context: ClientContext,
  input: RecoverInput & { readonly mayTakeOver?: (secrets: readonly BackupSecret[], of: ManifestHeader) => boolean },
  review?: ReviewConditions,
): Promise<Recovered> {
  context = await beginOperation(context);
  const memorable = input.memorable ?? null;
  // Unusable text fails before any request.
  if (memorable !== null) normalizeMemorableText(memorable);
  const loaded = await loadClaim(context, input.claimId);
  try {
    const { opened, correct, listed, outcomes, doubt } = await acrossEpochs(
      context,
      loaded.federation,
      async (federation) => {
        // Reload after an epoch transition, to reuse the guess that the previous round stored.
        const claim = federation === loaded.federation ? loaded : await loadClaim(context, loaded.claimId);
        return openInEpoch(context, { ...claim, federation }, input.backup, memorable);
      },
    );
    const { secrets, createdAt, planKey, executorPhrase, label = secrets[0]?.label ?? '' } = opened.bundle;
    await input.onSecrets?.(secrets, doubt);
    const { id: manifestId, body } = correct.guess.backup.manifest;
    const { backupId, backupVersion, ownerKey: madeBy } = body.header;
    const culprits = outcomes.flatMap((each) => culpritsOf(each));
    // Heirs receive the secrets but do not become the owner.
    const { kind } = parseEnvelopeOf(loaded.stored.claim, 'claim').body;
    const isLeft = claimRules(kind).isForHeirs || input.mayTakeOver?.(secrets, body.header) === false;
    const afterwards = isLeft ? 'nothing' : (input.afterwards ?? 'rotate');
    const wanted = {
      afterwards,
      label,
      review,
      isOwnVersion: input.isOwnVersion === true,
      conditions: input.conditions,
      releases: opened.releases,
      listed,
      secrets,
      memorable: isWordless(correct.guess.header.unlock) ? null : memorable,
      doubt,
      planKey,
      executorPhrase,
    };
    const ownership = await settleOwnership(context, correct, wanted);
    planKey.wipe();
    executorPhrase?.wipe();
    const { size } = correct.guess.claim.federation.config;
    return {
      manifestId,
      backupId,
      backupVersion,
      label,
      madeBy,
      ...(isLockedByName(body.header) && { lock: 'name' }),
      secrets,
      createdAt,
      ...deletionOf(correct.guess.backup, size),
      ...earlierIn(correct.guess.backup, size),
      ...(doubt && { doubt }),
      culprits,
      ownership,
    };
  } catch (error) {
    throw error instanceof RefusedError ? toClaimError(error) : error;
  }
}

interface OpenedInEpoch {
  readonly opened: OpenedBackup;
  readonly correct: CorrectGuess;
  readonly listed: readonly AgreedBackup[];
  readonly doubt: SeedDoubt | undefined;
  readonly outcomes: readonly (readonly Outcome<unknown>[])[];
}

/**
 * Runs query, ticket, evaluation and release with the guardians of one config (docs/protocol/release.md). After an
 * epoch transition it restarts from the query with the same α and attempt number, so the guess is counted once.
 */
async function openInEpoch(
  context: ClientContext,
  claim: OpenedClaim,
  wanted: string | undefined,
  memorable: string | null,
): Promise<OpenedInEpoch> {
  const querying = withProgress(context, 'query-claim', () => queryWanted(context, claim, wanted, memorable !== null));
  const early = stretchEarly(context, claim, wanted, memorable);
  const { guess, hasOtherText, doubt } = await querying
    .then(async ({ queried }) => {
      const backup = chooseBackup(claim, queried, wanted, memorable !== null);
      const found = await findDoubt(context, claim, backup);
      if (found !== undefined && memorable !== null && isRecovery(claim.stored))
        throw new InputError(
          'SEED_DOUBTED',
          'this backup has no words, and someone else may have chosen its seeds: open it without words, and only move its funds',
        );
      return { ...(await makeGuess(context, claim, backup, memorable, early)), doubt: found };
    })
    .finally(() => early?.discard());
  const { queried, listed } = await querying;
  try {
    const counted = await withProgress(context, 'ticket', () => collectTickets(context, guess));
    const correct = await withProgress(context, 'evaluate', () => evaluateGuess(context, counted));
    const opened = await withProgress(context, 'release', () => collectParts(context, correct));
    return {
      opened,
      correct,
      listed,
      doubt,
      outcomes: [queried.outcomes, counted.ticketOutcomes, correct.outcomes, opened.outcomes],
    };
  } catch (error) {
    if (error instanceof RefusedError && error.code === 'DELAY_NOT_OVER')
      throw toClaimError(error, awaitedIn(queried.responses, claim.federation).awaitedGuardians);
    // The last guess is left to the user.
    if (hasOtherText && error instanceof WrongMemorableError && error.guessesLeft > 1) {
      const { stored } = await loadClaim(context, claim.claimId);
      return await openInEpoch(context, { ...claim, stored }, guess.backup.manifest.id, memorable);
    }
    if (error instanceof RefusedError && error.code === 'CLAIM_VETOED')
      throw new ClaimClosedError(
        'vetoed',
        disputeIn(guess.backup.views.values(), claim.federation.config.size).dispute,
      );
    throw isCausedByDamage(error) ? unavailableError('damaged', { cause: error }) : blameFor(guess.header, error);
  } finally {
    wipeStretched(guess.stretched);
  }
}

/** A backup that an earlier claim has brought to this device with a doubt keeps it. */
async function findDoubt(context: ClientContext, claim: OpenedClaim, version: AgreedBackup) {
  const { backupId } = version.manifest.body.header;
  const held = (await readState(context)).backups.find((each) => each.backupId === backupId);
  return held?.doubt ?? doubtIn(claim.stored, version, claim.federation.config.size).doubt;
}

/** Submits signed statements to the guardians. */
import type { SubmitStatementsRequest, FederationSize } from '@wardkeep/protocol/internal';
import { acrossEpochs, isEpochMismatch } from './across-epochs.js';
import { collect, type Collected } from './collect.js';
import { type ClientContext, withProgress } from './context.js';
import type { JoinedFederation } from './federation.js';
import { RefusedError } from './guardian-errors.js';
import { asPending, isProvenNotDone } from './not-done.js';
import { hasEpochMismatch } from './outcome.js';
import { type GuardianOutcome, quorumError, summarizeOutcomes } from './rejections.js';
import { seemsToHang } from './spare-time.js';

type SubmittedEntry = SubmitStatementsRequest['statements'][number];
type SubmittedStatement = Exclude<SubmittedEntry, string> | { readonly text: string; readonly parcels?: undefined };

interface SubmitOptions {
  /** Number of guardians that must accept. A function, because the config may change during the call. */
  readonly need: (size: FederationSize) => number;
  /** Number of guardians that the next step needs to have it. They get a second longer, unless it takes one who seems to hang. */
  readonly wanted?: ((size: FederationSize) => number) | undefined;
  /** Called before the error is thrown, if the guardians' refusals prove that the statement takes no effect. */
  readonly onNotDone?: (() => void) | undefined;
}

/** Covers a node's own wait for a hanging peer. */
const GRACE_MS = 1000;

/**
 * Sends signed statements to every guardian. Guardians replicate statements, so one that is offline gets them later.
 * After an epoch transition the statements are resent to the new guardians, because owner and claimant signatures are
 * valid in every epoch. Every response names the current epoch, even a rejection by a departed guardian.
 *
 * @param submitted - one statement with its parcels, or several in dependency order, of which the last must be accepted
 * @returns the statement id from each guardian that accepted, the outcomes of the others, and `isVoid` if t
 *   guardians call the statement void or too few accepted it as valid
 * @throws RefusedError if guardians agree on a rejection; TooFewGuardiansError. Both have `isPending` without such proof
 */
export async function submitStatements(
  context: ClientContext,
  federation: JoinedFederation,
  submitted: SubmittedStatement | readonly SubmittedEntry[],
  options: SubmitOptions,
): Promise<Collected<string> & { readonly isVoid: boolean }> {
  const statements =
    'text' in submitted ? [submitted.parcels === undefined ? submitted.text : submitted] : [...submitted];
  let hasSeenLaterEpoch = false;
  let isNotDone = false;
  const submitTo = async ({ guardians, config }: JoinedFederation) => {
    hasSeenLaterEpoch = false;
    isNotDone = false;
    const need = options.need(config.size);
    const wanted = options.wanted?.(config.size);
    const longer = wanted !== undefined &&
      wanted <= guardians.filter((each) => !seemsToHang(context, each)).length && {
        isEnough: ({ length }: readonly unknown[]) => length >= wanted,
        graceMs: GRACE_MS,
      };
    const voiding = new Set<number>();
    const collected = await collect<string>(
      context,
      guardians,
      async (guardian, callOptions) => {
        const { results, epoch } = await guardian.carry({ statements }, callOptions);
        if (epoch > config.epoch) hasSeenLaterEpoch = true;
        const last = results.at(-1);
        if (last?.isVoid === true) voiding.add(guardian.index);
        if (last?.accepted === true) return last.id;
        const code = last?.code ?? 'STATEMENT_NOT_ACCEPTED';
        throw new RefusedError(guardian.index, code, 422, 'statement was not accepted', {
          retryAfter: last?.retryAfter,
        });
      },
      { step: 'carry', need, hearsOthers: true, ...longer },
    );
    isNotDone = isProvenNotDone(collected.outcomes, config.size);
    if (collected.ok.length < need) throw quorumError('carry', need, collected.outcomes);
    const valid = collected.ok.filter(({ index }) => !voiding.has(index));
    return { ...collected, enough: true, isVoid: voiding.size >= config.size.recoverThreshold || valid.length < need };
  };
  return acrossEpochs(
    context,
    federation,
    submitTo,
    ({ outcomes }) => hasSeenLaterEpoch || hasEpochMismatch(outcomes),
    (error) => hasSeenLaterEpoch || isEpochMismatch(error),
  ).catch((error: unknown) => {
    if (!isNotDone) throw asPending(error);
    options.onNotDone?.();
    throw error;
  });
}

/** Submits one statement as a progress step, and requires q guardians to accept it. */
export async function submitToQuorum(
  context: ClientContext,
  federation: JoinedFederation,
  statement: SubmittedStatement,
  onNotDone?: () => void,
): Promise<readonly GuardianOutcome[]> {
  const submit = () =>
    submitStatements(context, federation, statement, { need: (size) => size.approvalThreshold, onNotDone });
  const { outcomes, isVoid } = await withProgress(context, 'carry', submit);
  return summarizeOutcomes(outcomes).map((each) => (isVoid ? { ...each, isVoid } : each));
}

/** Opens all backups of an inheritance with one phrase, and stops at the first that it does not open. */
import { isWordless } from '@wardkeep/protocol/internal';
import type { ClaimedBackupStatus } from '../claimant/claim-status.js';
import type { RecalledGuess } from '../claimant/recall-guess.js';
import { WrongMemorableError } from '../core/errors.js';

/** A releasable backup, from `claimStatus`. */
export type InheritedItem = Pick<ClaimedBackupStatus, 'manifestId' | 'unlock' | 'guessesLeft' | 'doubt'>;

/** Input to {@link openItems}. */
export interface OpenItemsInput {
  /** Those that need input must all have the same `unlock`, so that a phrase is never tried as memorable information. */
  readonly items: readonly InheritedItem[];
  /** The result of `recallGuess` for the typed phrase. */
  readonly known: readonly RecalledGuess[];
  /** Calls `recover` for one item with the typed phrase, and keeps the secrets. */
  readonly open: (item: InheritedItem) => Promise<void>;
}

/** Result of {@link openItems}. Items are named by manifest id. */
export interface OpenedItems {
  readonly opened: readonly string[];
  /** The opened items whose seeds someone else may know. Tell the heirs to move those funds at once. */
  readonly doubted: readonly string[];
  /** Items that the phrase does not open. */
  readonly wrong: readonly string[];
  /** The wrong guess that guardians counted in this call, if any. */
  readonly counted: Pick<InheritedItem, 'manifestId' | 'guessesLeft'> | null;
  /** Items that the phrase may still open. If the user agrees to risk a guess, call again with only these. */
  readonly untried: readonly string[];
  /** Items that failed for another reason than the phrase. */
  readonly failed: readonly { readonly manifestId: string; readonly error: unknown }[];
}

const needsWords = ({ unlock }: InheritedItem): boolean => unlock === null || !isWordless(unlock);

/**
 * Opens every item that costs no guess, then tries the phrase on the others until one fails. Items can have different
 * phrases, so a phrase that has failed anywhere, in this call or an earlier one, goes no further without the user's
 * consent. A phrase that has just opened one item is not risked on another item's last guess either.
 *
 * @example
 * ```ts
 * const { claimId, backups } = await claimStatus(context);
 * const { opened, untried } = await openItems({
 *   items: backups.filter(({ status }) => status === 'releasable'),
 *   known: await recallGuess(context, { claimId, memorable }),
 *   open: async ({ manifestId }) => {
 *     const { secrets } = await recover(context, { claimId, backup: manifestId, memorable });
 *     await saveToWallet(secrets);
 *   },
 * });
 * ```
 */
export async function openItems({ items, known, open }: OpenItemsInput): Promise<OpenedItems> {
  const statusOf = (item: InheritedItem): RecalledGuess['status'] | 'new' =>
    !needsWords(item) ? 'right' : (known.find((each) => each.manifestId === item.manifestId)?.status ?? 'new');
  const having = (status: ReturnType<typeof statusOf>) => items.filter((item) => statusOf(item) === status);
  // Spreading the risk keeps any one item from locking.
  const fresh = having('new')
    .filter(({ guessesLeft }) => guessesLeft > 0)
    .sort((a, b) => b.guessesLeft - a.guessesLeft);
  const opened: string[] = [];
  const untried: string[] = [];
  const wrong = [...having('wrong'), ...having('other')].map(({ manifestId }) => manifestId);
  const failed: OpenedItems['failed'][number][] = [];
  let counted: OpenedItems['counted'] = null;
  let isStopped = having('wrong').length > 0;
  let hasOpened = false;
  for (const item of [...having('right'), ...having('ticketing'), ...fresh]) {
    const { manifestId } = item;
    const status = statusOf(item);
    if (status === 'new' && (isStopped || (hasOpened && item.guessesLeft === 1))) {
      untried.push(manifestId);
      continue;
    }
    try {
      await open(item);
      opened.push(manifestId);
      hasOpened ||= needsWords(item);
    } catch (error) {
      if (error instanceof WrongMemorableError) {
        wrong.push(manifestId);
        counted = { manifestId, guessesLeft: error.guessesLeft };
      } else failed.push({ manifestId, error });
      // An interrupted guess may have been counted too.
      isStopped ||= status !== 'right';
    }
  }
  const doubted = items.flatMap(({ manifestId, doubt }) => (doubt && opened.includes(manifestId) ? manifestId : []));
  return { opened, doubted, wrong, counted, untried, failed };
}

/** Chooses the text with which a recovery tries a version. */
import {
  claimedPath,
  identityInputOf,
  isWordless,
  normalizeIdentity,
  parseEnvelopeOf,
  QUORUM_PHRASE,
  wipeStretched,
  type PathHeader,
} from '@wardkeep/protocol/internal';
import { InputError, withProgress, WrongMemorableError, type ClientContext } from '../../core/index.js';
import { textsToTry } from '../../secrets/secret-phrase.js';
import type { OpenedClaim } from '../claim/claim-session.js';
import type { AgreedBackup } from '../claim/query-claim.js';
import type { EarlyStretch } from './early-stretch.js';
import { prepareGuess, stretchText, type Guess } from './guess.js';

/** Guardians do not say under which of an heirs' claim's names a backup is. Trying each is free, since the path has no guess limit. */
function textsFor({ stored: { sent, openedAt } }: OpenedClaim, unlock: PathHeader['unlock'], typed: string | null) {
  if (unlock === 'quorum') return [QUORUM_PHRASE];
  if (unlock === 'name') {
    const names = sent === undefined ? [] : [sent.identity, ...(sent.otherNames ?? [])];
    if (names.length === 0)
      throw new InputError('NOT_CLAIMED', 'this claim was stored without its name: open a new one');
    return names.map((name) => normalizeIdentity(identityInputOf(name), openedAt).canonical);
  }
  if (typed === null)
    throw new InputError('MEMORABLE_MISSING', 'this backup needs memorable information or the phrase for heirs');
  return textsToTry(unlock, typed);
}

/**
 * Blinds the first text that is not known to be wrong.
 *
 * @throws WrongMemorableError if all are; BACKUP_DAMAGED instead on a path for which nothing was typed
 */
export async function makeGuess(
  context: ClientContext,
  claim: OpenedClaim,
  backup: AgreedBackup,
  typed: string | null,
  early: EarlyStretch | null,
): Promise<{ guess: Guess; hasOtherText: boolean }> {
  const { paths } = backup.manifest.body.header;
  const path = claimedPath(parseEnvelopeOf(claim.stored.claim, 'claim').body.kind, paths);
  const header = path === null ? undefined : paths[path];
  const commitments = path === null ? undefined : backup.epochPart.paths.get(path);
  if (path === null || header === undefined || commitments === undefined) {
    throw new InputError('BACKUP_NOT_FOUND', 'the backup cannot be recovered on this path');
  }
  let wrong: unknown;
  const texts = textsFor(claim, header.unlock, typed);
  for (const [at, text] of texts.entries()) {
    const stretch = () => early?.take(backup, text) ?? stretchText(text, header);
    const stretched = await withProgress(context, 'derive-keys', stretch);
    try {
      const guess = prepareGuess(context, claim, { backup, path, header, commitments, stretched });
      return { guess, hasOtherText: at + 1 < texts.length };
    } catch (error) {
      wipeStretched(stretched);
      if (!(error instanceof WrongMemorableError)) throw error;
      wrong = error;
    }
  }
  throw blameFor(header, wrong);
}

/** A path without words that does not open was sealed wrongly. The user must not be told that her words are wrong. */
export const blameFor = ({ unlock }: PathHeader, error: unknown): unknown =>
  isWordless(unlock) && error instanceof WrongMemorableError
    ? new InputError('BACKUP_DAMAGED', 'the backup needs no words, but does not open: it was not sealed correctly')
    : error;

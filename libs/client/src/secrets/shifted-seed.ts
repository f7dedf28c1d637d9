/** Recognises a seed that was stored with its label as word 1, and its last word as the passphrase. */
import type { BackupSecret } from '@wardkeep/protocol/internal';
import { loadListsFor } from './check-text.js';
import { checkBareSeed, isSeed, wordsOf } from './seed-phrase.js';

const wordsIn = ({ bytes }: BackupSecret): string[] => wordsOf(new TextDecoder().decode(bytes.reveal()));

/** Also true for one in 16 real passphrases that begin with a seed word, so advise the other reading and change nothing. */
export async function mayHoldShiftedSeed(secrets: readonly BackupSecret[]): Promise<boolean> {
  const shifted = secrets.flatMap((seed, at) => {
    const next = secrets[at + 1];
    if (!['bip39', 'seed'].includes(seed.kind) || next?.kind !== 'bip39-passphrase') return [];
    return [{ kept: wordsIn(seed).slice(1).join(' '), last: wordsIn(next)[0] }];
  });
  for (const { kept, last } of shifted) {
    if (last !== undefined && isSeed(checkBareSeed(`${kept} ${last}`, await loadListsFor(kept)))) return true;
  }
  return false;
}

/**
 * Records which of its owner's changes a new version has (docs/adr/devices.md).
 *
 * Anna has a seed and a will with one phrase, so both have the number 0. She renews the will with a new phrase, which
 * gets 1, and the seed is now behind. When she renews the seed, the phrase that she types matches the will, so the seed gets 1 too.
 */
import { SecretBytes } from '@wardkeep/crypto/internal';
import { normalizeMemorable, type BackupId } from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type DeviceState, type StoredBackup } from '../../core/index.js';
import { canonicalPhrase } from '../../secrets/secret-phrase.js';
import { getOwnerKey } from '../owner-key.js';
import { matchPhrase, type SecretPhraseMatch } from '../test-secret-phrase.js';
import { hasMemorable, hasPhrase } from '../version-locks.js';
import { firstPhraseOf, highestOf, numberOf, setNumbers, type Lineage } from './change-numbers.js';
import { mayHaveSameOwner } from './same-person.js';
import { storedIdentityOf } from './stored-identity.js';

interface NewVersion {
  readonly identity: Parameters<typeof storedIdentityOf>[1];
  readonly memorable?: string | null | undefined;
  readonly isNewMemorable?: boolean | undefined;
  readonly inheritance?: { readonly phrase: string | SecretBytes | null } | null | undefined;
}

interface Items {
  /** The version that is replaced. */
  readonly known: StoredBackup | undefined;
  /** Her other items. */
  readonly others: readonly StoredBackup[];
}

/** @param backupId - null for a new item */
export async function lineageOf(
  context: ClientContext,
  version: NewVersion,
  backupId: BackupId | null,
): Promise<Lineage> {
  const state = await readState(context);
  const known = state.backups.find((item) => item.backupId === backupId);
  const names = { identity: storedIdentityOf(state, version.identity), newIdentity: known?.identity };
  const others = state.backups.filter(
    (item) => item !== known && item.endsAt === undefined && mayHaveSameOwner(item, names, context.clock.now()),
  );
  const memorable = typeof version.memorable !== 'string' ? 0 : memorableNumber(version, { known, others });
  const given = version.inheritance?.phrase ?? null;
  const ofPhrase = given === null ? {} : await phraseLineage(context, state, given, { known, others });
  return memorable === 0 ? ofPhrase : { ...ofPhrase, changeNumbers: { ...ofPhrase.changeNumbers, memorable } };
}

/**
 * The device must not be able to compare two texts (promise 9). So it presumes that a new backup, and one that was behind
 * and gets another text, has the text that she chose last.
 */
function memorableNumber({ isNewMemorable }: NewVersion, { known, others }: Items): number {
  const highest = highestOf(others, 'memorable');
  if (known === undefined || !hasMemorable(known)) return highest;
  const own = numberOf(known, 'memorable');
  if (isNewMemorable !== true) return own;
  return own < highest ? highest : own + 1;
}

async function phraseLineage(
  context: ClientContext,
  state: DeviceState,
  given: string | SecretBytes,
  items: Items,
): Promise<Lineage> {
  const known = items.known && hasPhrase(items.known) ? items.known : undefined;
  const others = items.others.filter(hasPhrase);
  if (others.length === 0 && known?.formerHeirs === undefined) return {};
  const results = await matchAll(state, given, [...(known ? [known] : []), ...others]);
  const having = (result: SecretPhraseMatch) => [...results.keys()].filter((item) => results.get(item) === result);
  const [matching, fresh] = [having('match'), highestOf(state.backups, 'phrase') + 1];
  const isKept = known !== undefined && results.get(known) !== 'mismatch';
  const formerHeirs = isKept && known.formerHeirs !== undefined ? { formerHeirs: known.formerHeirs } : {};
  const [newest] = matching.toSorted((a, b) => numberOf(b, 'phrase') - numberOf(a, 'phrase'));
  if (newest === undefined)
    return { ...formerHeirs, changeNumbers: { phrase: fresh, ...(known && { firstPhrase: firstPhraseOf(known) }) } };
  const phrase = numberOf(newest, 'phrase');
  if (phrase > 0) return { ...formerHeirs, changeNumbers: { phrase, firstPhrase: newest.changeNumbers?.firstPhrase } };
  if (having('mismatch').every((item) => numberOf(item, 'phrase') > 0)) return formerHeirs;
  // Items without a number, such as recovered ones, have turned out to differ. The phrase that she uses now counts as the newer.
  await setNumbers(context, matching, { phrase: fresh });
  return { ...formerHeirs, changeNumbers: { phrase: fresh } };
}

/** Tests one item at a time, because each test takes Argon2id's memory. */
async function matchAll(
  state: DeviceState,
  given: string | SecretBytes,
  items: readonly StoredBackup[],
): Promise<Map<StoredBackup, SecretPhraseMatch>> {
  const phrase =
    typeof given === 'string' ? normalizeMemorable(canonicalPhrase(given)) : SecretBytes.from(given.reveal());
  const results = new Map<StoredBackup, SecretPhraseMatch>();
  try {
    for (const item of items) results.set(item, await matchPhrase(item, getOwnerKey(state, item), phrase));
    return results;
  } finally {
    phrase.wipe();
  }
}

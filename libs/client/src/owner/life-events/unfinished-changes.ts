/** Finds the changes that have reached only some of an owner's items (docs/adr/devices.md). */
import { cryptoReady } from '@wardkeep/crypto/internal';
import {
  identityInputOf,
  parseEnvelopeOf,
  type BackupId,
  type FederationId,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type DeviceState, type StoredBackup } from '../../core/index.js';
import { withPendingPolicy } from '../acts/pending-acts.js';
import { mailOf } from '../confirm-mail.js';
import { isInUse } from '../doubted.js';
import { getOwnerKey, hasSideKey } from '../owner-key.js';
import { readPlan } from '../read-policy.js';
import { hasMemorable, hasPhrase } from '../version-locks.js';
import { firstPhraseOf, highestOf, numberOf } from './change-numbers.js';
import { haveSameOwner, isAmong, mayBeSamePerson, mayHaveSameOwner } from './same-person.js';

/** A change that one of her items still lacks. */
export interface UnfinishedChange {
  /**
   * - `heir`: it still names an heir whom she has removed from another item. Call `removeBeneficiary`.
   * - `memorable`: another backup has got new memorable information. `renew` this one with it and `isNewMemorable`.
   * - `phrase`: another item for the same heirs has a newer secret phrase. `renew` this one with that phrase.
   * - `known-phrase`: an heir whom she has removed may know its phrase. `renew` it with a new one.
   * - `mail`: another item has a different warning address. Ask which she wants, and call `changeContactForOwner`.
   */
  readonly subject: 'heir' | 'memorable' | 'phrase' | 'known-phrase' | 'mail';
  readonly federationId: FederationId;
  readonly backupId: BackupId;
  /** The item that has the change, or for `mail` the newest conditions. Missing for `known-phrase`. */
  readonly changedId?: BackupId;
}

interface Item extends StoredBackup {
  readonly address: string | null;
  /** When its policy was signed. */
  readonly signedAt: number;
  readonly hasSideKey: boolean;
  readonly heirs: readonly IdentityInput[];
  /** The heirs once a pending change is confirmed. */
  readonly nextHeirs: readonly IdentityInput[];
}

/**
 * Lists what her items still lack of an heir's removal, a new secret phrase, new memorable information or a new warning address. Each entry
 * stands until the item has the change, or until `keepUnchanged`. Makes no request.
 *
 * @example
 * ```ts
 * for (const { subject, backupId } of await listUnfinishedChanges(context)) console.log(backupId, 'lacks', subject);
 * ```
 */
export async function listUnfinishedChanges(context: ClientContext): Promise<readonly UnfinishedChange[]> {
  await cryptoReady();
  return unfinishedChangesIn(await readState(context), context.clock.now());
}

/** @param goneIds - items that a check-up has found taken over or deleted, and that neither need nor lead a change */
export async function unfinishedChangesIn(
  state: DeviceState,
  now: number,
  goneIds: readonly string[] = [],
): Promise<UnfinishedChange[]> {
  const kept = state.backups.filter(
    (item) =>
      isInUse(item) && !goneIds.includes(item.backupId) && state.owners.some(({ key }) => key === item.ownerKey),
  );
  const items = await Promise.all(kept.map((stored) => readItem(state, stored)));
  return items.flatMap((item) => {
    const { federationId, backupId } = item;
    const hers = items.filter((other) => mayHaveSameOwner(item, other, now));
    const lacks = (subject: UnfinishedChange['subject'], changed: Item | undefined): UnfinishedChange[] =>
      changed === undefined ? [] : [{ subject, federationId, backupId, changedId: changed.backupId }];
    const phrase = lacks('phrase', findNewer(item, sharingPhrase(item, hers, now), 'phrase'));
    const isKnown = phrase.length === 0 && isPhraseKnownToFormerHeir(item, now);
    return [
      ...lacks('heir', findRemoval(item, hers, now)),
      ...phrase,
      ...(isKnown ? [{ subject: 'known-phrase', federationId, backupId } as const] : []),
      ...lacks('memorable', hasMemorable(item) ? findNewer(item, hers, 'memorable') : undefined),
      ...lacks('mail', findOtherAddress(item, hers, now)),
    ];
  });
}

async function readItem(state: DeviceState, stored: StoredBackup): Promise<Item> {
  const address = (await mailOf(state, stored))?.address ?? null;
  const heirsOf = async (backup: StoredBackup) =>
    ((await readPlan(backup, getOwnerKey(state, stored)))?.executors ?? []).map(({ identity }) =>
      identityInputOf(identity),
    );
  const [heirs, next] = [await heirsOf(stored), withPendingPolicy(state, stored)];
  return {
    ...stored,
    address,
    signedAt: parseEnvelopeOf(stored.policy, 'policy').body.issuedAt,
    hasSideKey: hasSideKey(state, stored),
    heirs,
    nextHeirs: next === stored ? heirs : await heirsOf(next),
  };
}

/** An item from which she has removed one of this item's heirs, and to which she has not added him again. */
function findRemoval({ removedElsewhere = [], nextHeirs }: Item, hers: readonly Item[], now: number): Item | undefined {
  const left = removedElsewhere.map(identityInputOf).filter((former) => isAmong(nextHeirs, former, now));
  const wasChanged = (other: Item): boolean =>
    parseEnvelopeOf(other.policy, 'policy').body.number > 1 || other.nextHeirs !== other.heirs;
  return hers.find((other) => wasChanged(other) && left.some((former) => !isAmong(other.nextHeirs, former, now)));
}

function findNewer(item: Item, group: readonly Item[], subject: 'memorable' | 'phrase'): Item | undefined {
  const highest = highestOf(group, subject);
  return numberOf(item, subject) < highest ? group.find((each) => numberOf(each, subject) === highest) : undefined;
}

/** Items for other heirs have other phrases on purpose. So do items that name nobody, unless they once shared one. */
function sharingPhrase(item: Item, hers: readonly Item[], now: number): Item[] {
  const isForSameHeirs = (other: Item): boolean =>
    other.heirs.length === item.heirs.length &&
    other.heirs.every((heir) => isAmong(item.heirs, heir, now)) &&
    (item.heirs.length > 0 || firstPhraseOf(other) === firstPhraseOf(item));
  return hasPhrase(item)
    ? hers.filter((other) => other.federationId === item.federationId && hasPhrase(other) && isForSameHeirs(other))
    : [];
}

/** While nobody is named, the phrase alone opens nothing. */
const isPhraseKnownToFormerHeir = ({ formerHeirs = [], heirs }: Item, now: number): boolean =>
  heirs.length > 0 &&
  formerHeirs.map(identityInputOf).some((former) => heirs.every((heir) => !mayBeSamePerson(former, heir, now)));

/** An item without any address has its own warning. One that may be a spouse's is left alone. */
function findOtherAddress(item: Item, hers: readonly Item[], now: number): Item | undefined {
  const isShared = ({ address, keptMail }: Item): boolean => address !== null && address !== keptMail;
  const [newest] = hers
    .filter((other) => isShared(other) && haveSameOwner(item, other, now))
    .sort((a, b) => Number(a.hasSideKey) - Number(b.hasSideKey) || b.signedAt - a.signedAt);
  return isShared(item) && newest?.address !== item.address ? newest : undefined;
}

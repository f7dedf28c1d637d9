/** Tells one person's items from the others on a device, which may be a spouse's or under a former name. */
import { memoize } from '@wardkeep/crypto/internal';
import {
  identityInputOf,
  isProtocolError,
  mayShareMeeting,
  normalizeIdentity,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../../core/index.js';

/** The names of a stored backup, or of its overview. */
export type ItemNames = Pick<StoredBackup, 'identity' | 'newIdentity'>;

type Name = IdentityInput | ItemNames['identity'] | null;

/** Each of her items is compared with each other, and they nearly all have one name. */
const normalizeOnce = memoize((key) => normalizeIdentity(...(JSON.parse(key) as [IdentityInput, number])), 16);
const canonicalOf = (name: NonNullable<Name>, now: number): string =>
  normalizeOnce(JSON.stringify([identityInputOf(name), now])).canonical;

/** Compares identities as guardians do. False if either is unknown or invalid. */
export function isSamePerson(a: Name, b: Name, now: number): boolean {
  if (!a || !b) return false;
  try {
    return canonicalOf(a, now) === canonicalOf(b, now);
  } catch (error) {
    if (isProtocolError(error)) return false;
    throw error;
  }
}

/** Whether a list names a person, as {@link isSamePerson} compares them. */
export const isAmong = (people: readonly Name[], person: Name, now: number): boolean =>
  people.some((each) => isSamePerson(each, person, now));

/** Whether an edited entry may still mean the same heir: under another spelling or surname. A son may have his father's whole name. */
export const mayBeSamePerson = (a: IdentityInput, b: IdentityInput, now: number): boolean =>
  isSamePerson({ ...a, surname: b.surname }, b, now) || mayShareMeeting(a, b, now);

/**
 * The name of an earlier item that a new item's probably misspells: either the name or the date of birth is the same, but not
 * both. A spouse who shares the device differs in both.
 */
export function findMisspeltName(
  items: readonly ItemNames[],
  typed: IdentityInput,
  now: number,
): IdentityInput | undefined {
  const known = items.flatMap(({ identity, newIdentity }) => [newIdentity, identity].flatMap((name) => name ?? []));
  if (isAmong(known, typed, now)) return undefined;
  return known.map(identityInputOf).find((name) => {
    const withTypedDate = { ...name, dateOfBirth: typed.dateOfBirth };
    return isSamePerson(withTypedDate, name, now) || isSamePerson(withTypedDate, typed, now);
  });
}

/** Whether two items belong to one person, even halfway through a change of name. */
export const haveSameOwner = (a: ItemNames, b: ItemNames, now: number): boolean =>
  [a.identity, a.newIdentity].some((name) => isAmong([b.identity, b.newIdentity], name, now));

/** False only if the device knows that two items belong to different people. */
export const mayHaveSameOwner = (a: ItemNames, b: ItemNames, now: number): boolean =>
  !a.identity || !b.identity || haveSameOwner(a, b, now);

/** One person's items, newest first. */
export const itemsOfPerson = <Item extends ItemNames & { readonly committedAt: number }>(
  items: readonly Item[],
  identity: Name,
  now: number,
): Item[] =>
  items
    .filter((item) => haveSameOwner(item, { identity: identity ?? undefined }, now))
    .sort((a, b) => b.committedAt - a.committedAt);

/** A change of name that the owner has started, and not yet ended. */
export interface NameChange<Item = Pick<StoredBackup, 'federationId' | 'backupId' | 'label'>> {
  /** The new name. */
  readonly identity: IdentityInput;
  /** Only a claim under the new name finds these, so earlier kits and letters do not. */
  readonly renewed: readonly Item[];
  /** Only a claim under the former name finds these. */
  readonly remaining: readonly Item[];
}

/** Groups items by their new name. */
export function nameChangesOf<Item extends ItemNames>(items: readonly Item[], now: number): NameChange<Item>[] {
  return items.flatMap((item) => {
    const { newIdentity } = item;
    const group = items.filter((other) => isSamePerson(other.newIdentity, newIdentity, now));
    if (newIdentity === undefined || group[0] !== item) return [];
    const renewed = group.filter(({ identity }) => isSamePerson(identity, newIdentity, now));
    return {
      identity: identityInputOf(newIdentity),
      renewed,
      remaining: group.filter((each) => !renewed.includes(each)),
    };
  });
}

/** Verifies URL announcements and derives guardians' addresses from them. */
import { memoize } from '@wardkeep/crypto/internal';
import {
  type Membership,
  type UrlAnnouncement,
  verifyUrlAnnouncement,
  parseEnvelopeOf,
  newestAnnouncement,
} from '@wardkeep/protocol/internal';
import { announcerKeys } from './merge-memberships.js';
/** URLs by guardian index. If a guardian's newest key has no announcement yet, that of an older key is used. */
export function guardianUrlsOf(
  membership: Membership,
  announcements: ReadonlyMap<string, UrlAnnouncement>,
): ReadonlyMap<number, readonly string[]> {
  const announced = [...currentAnnouncements(membership, announcements)].toSorted(([a], [b]) => a - b);
  return new Map(announced.map(([index, { body }]) => [index, body.urls]));
}

/** Contact text by guardian index, from the announcement or else from the card. */
export function contactsOf(
  membership: Membership,
  announcements: ReadonlyMap<string, UrlAnnouncement>,
): ReadonlyMap<number, string> {
  const announced = currentAnnouncements(membership, announcements);
  return new Map(
    membership.current.guardians.map(({ index, contact }) => [index, announced.get(index)?.body.contact ?? contact]),
  );
}

/** The effective announcement of each guardian that has one. */
function currentAnnouncements(
  membership: Membership,
  announcements: ReadonlyMap<string, UrlAnnouncement>,
): ReadonlyMap<number, UrlAnnouncement> {
  const found = new Map<number, UrlAnnouncement>();
  for (const [key, index] of announcerKeys(membership)) {
    const announcement = announcements.get(key);
    if (announcement !== undefined && !found.has(index)) found.set(index, announcement);
  }
  return found;
}

const verifiedAnnouncement = memoize(
  (text) => verifyUrlAnnouncement(text, parseEnvelopeOf(text, 'url-announcement').body.signer.key),
  512,
);

/**
 * Merges announcements into `known`, keeping the newest per key. Invalid announcements and those of other keys are
 * ignored.
 *
 * @param known - verified announcements by signing key; updated in place
 * @param texts - untrusted announcements
 * @returns true if `known` changed
 */
export function learnAnnouncements(
  known: Map<string, UrlAnnouncement>,
  texts: readonly string[],
  membership: Membership,
): boolean {
  const keys = [...announcerKeys(membership).keys()];
  let learned = false;
  for (const text of texts) {
    // A substring check first, so that a node cannot make the device verify signatures of unrelated keys.
    const announcement = keys.some((key) => text.includes(key)) ? findAnnouncement(text) : null;
    if (announcement === null || !keys.includes(announcement.body.signer.key)) continue;
    const { key } = announcement.body.signer;
    const old = known.get(key);
    const newest = old === undefined ? announcement : newestAnnouncement(old, announcement);
    if (newest.id === old?.id) continue;
    known.set(key, newest);
    learned = true;
  }
  return learned;
}

function findAnnouncement(text: string): UrlAnnouncement | null {
  try {
    return verifiedAnnouncement(text);
  } catch {
    return null;
  }
}

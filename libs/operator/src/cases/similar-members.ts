/** Finds the members whom a claim may mean, when its name has no backup. */
import type { CanonicalIdentity, IdentityInput } from '@wardkeep/protocol/internal';
import type { CaseView } from '../api/cases.js';
import type { SimilarMember } from '../api/member-list.js';

type Searched = Pick<CaseView, 'status' | 'identityStatus' | 'identity' | 'holdsBackup'>;

/** The identity of a live claim that has found nothing. Null for any other claim, and until the node has searched. */
export function findUnfoundIdentity({ status, identityStatus, identity, holdsBackup }: Searched): IdentityInput | null {
  const isLive = status === 'open' || status === 'approved';
  return isLive && identityStatus === 'matches' && !holdsBackup ? identity : null;
}

export interface Likeness {
  /** Higher for a closer one. */
  readonly score: number;
  readonly differs: SimilarMember['differs'];
}

/** Papers give this day to people whose birthday nobody recorded, so sharing it says little. */
const UNKNOWN_DAY = '-01-01';

/**
 * Two identities are similar if they have, in any spelling:
 *
 * | Names | Dates of birth |
 * | --- | --- |
 * | The same words, or at least two of which the longer name has all | Any |
 * | A word in common | The same, a slip of the pen apart, or 1 January within a year of the other |
 * | Nothing in common | The same, unless it is 1 January |
 *
 * @returns null unless they are similar
 */
export function findLikeness(claimed: CanonicalIdentity, enrolled: CanonicalIdentity): Likeness | null {
  const [a, b] = [partsOf(claimed), partsOf(enrolled)];
  const shared = [...a.sounds].filter((sound) => b.sounds.has(sound)).length;
  const [shorter, longer] = [Math.min(a.sounds.size, b.sounds.size), Math.max(a.sounds.size, b.sounds.size)];
  const isSameName = shared === longer || (shared === shorter && shared >= 2);
  const isSameDate = a.date === b.date;
  const isNearDate = isSameDate || isNear(a.date, b.date);
  const isSameBirthday = isSameDate && !a.date.endsWith(UNKNOWN_DAY);
  if (!isSameName && !(shared > 0 && isNearDate) && !isSameBirthday) return null;
  return {
    score: (2 * shared) / shorter + shared / longer + Number(isNearDate) + Number(isSameBirthday),
    differs: [...(a.name === b.name ? [] : ['name' as const]), ...(isSameDate ? [] : ['birth-date' as const])],
  };
}

function partsOf(identity: CanonicalIdentity) {
  const [, name = '', date = ''] = identity.split('|');
  return { name, date, sounds: new Set(name.split(' ').map(soundOf)) };
}

/** Clerks differ mostly in vowels, in H and in doubled letters: Mohammed and Muhamad are both MMD. */
function soundOf(word: string): string {
  const single = word.replace(/(.)\1+/gu, '$1');
  const sound = single.replace(/^[AEIOUY]/, '*').replace(/[AEIOUYH]/g, '');
  // Too many short names would be alike.
  return sound.length < 3 ? single : sound;
}

function isNear(first: string, second: string): boolean {
  const [a, b] = [first.split('-').map(Number), second.split('-').map(Number)];
  const years = Math.abs((a[0] ?? 0) - (b[0] ?? 0));
  if (first.endsWith(UNKNOWN_DAY) || second.endsWith(UNKNOWN_DAY)) return years <= 1;
  const isSwapped = years === 0 && a[1] === b[2] && a[2] === b[1];
  return isSwapped || a.filter((part, at) => part === b[at]).length === 2;
}

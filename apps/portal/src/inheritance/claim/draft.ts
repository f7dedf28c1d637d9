import type { OpenClaimInput } from '@wardkeep/client/internal';
import type { ClaimOverview } from '@wardkeep/client/browser';
import {
  encodeClaimContact,
  normalizeIdentity,
  parseClaimContact,
  parseMailAddress,
  type IdentityInput,
  type StatementId,
  withOtherSpellings,
} from '@wardkeep/protocol/internal';
import { NOBODY } from '../../backups/enrolment/person.js';
import type { ScannedPaper } from '../../links/scanned-paper.js';
import { fullName } from '../../shell/full-name.js';

/** A name other than the one in the deceased's latest documents. */
export type OtherName = Pick<IdentityInput, 'surname' | 'givenNames'>;

export const MAX_OTHER_NAMES = 2;

/** The person who opens or joins a claim. */
export interface Claimant {
  readonly identity: IdentityInput;
  readonly email: string;
  readonly phone: string;
}

export interface HeirsDraft {
  readonly dead: IdentityInput;
  /** True if a letter or kit supplied `dead`, so that nobody has to type it. */
  readonly isFromPaper: boolean;
  readonly otherNames: readonly OtherName[];
  readonly self: Claimant;
}

export const NO_DRAFT: HeirsDraft = Object.freeze({
  dead: NOBODY.identity,
  isFromPaper: false,
  otherNames: [],
  self: { identity: NOBODY.identity, email: '', phone: '' },
});

const isNamed = ({ surname, givenNames }: OtherName): boolean => `${surname}${givenNames}`.trim() !== '';

/** Fills in the names that a letter or kit carries. What the claimant typed about themselves is kept. */
export function withPaper(draft: HeirsDraft, paper: Pick<ScannedPaper, 'owner' | 'beneficiary'> | null): HeirsDraft {
  if (!paper?.owner) return { ...draft, isFromPaper: false };
  const { owner, beneficiary } = paper;
  const { self } = draft;
  const isSame = fullName(owner) === fullName(draft.dead) && owner.dateOfBirth === draft.dead.dateOfBirth;
  return {
    dead: owner,
    isFromPaper: true,
    otherNames: isSame ? draft.otherNames : [],
    self: isNamed(self.identity) ? self : { ...self, identity: { ...self.identity, ...beneficiary } },
  };
}

/** Combines each non-empty other name with the date of birth. A surname alone keeps the given names. */
function identitiesOf({ dead, otherNames }: Pick<HeirsDraft, 'dead' | 'otherNames'>): readonly IdentityInput[] {
  return otherNames
    .filter(isNamed)
    .map((name) => ({ ...dead, ...name, givenNames: name.givenNames.trim() || dead.givenNames }));
}

/** The spellings that fill the claim's free places. */
export function addedSpellings(draft: Pick<HeirsDraft, 'dead' | 'otherNames'>): readonly IdentityInput[] {
  const given = identitiesOf(draft);
  return withOtherSpellings(draft.dead, given, Date.now()).slice(given.length);
}

/** Validates the other names as guardians will. @throws ProtocolError as `normalizeIdentity` */
export function checkOtherNames(draft: Pick<HeirsDraft, 'dead' | 'otherNames'>, now: number): void {
  for (const identity of identitiesOf(draft)) normalizeIdentity(identity, now);
}

/** The contact text of a claim or join. Nodes find the address and the language of their emails in it. */
export function contactOf({ email, phone }: Claimant, language: string): string {
  const parts = [parseMailAddress(email) ?? '', phone.trim()].filter((part) => part !== '');
  return encodeClaimContact(parts.join(', '), language);
}

/** @param continues - id of a claim that was opened on a lost device */
export function claimOf(
  draft: HeirsDraft,
  language: string,
  continues: StatementId | null = null,
): Pick<OpenClaimInput, 'identity' | 'heir' | 'contact'> {
  const { dead, self } = draft;
  const heir = {
    identity: self.identity,
    otherNames: [...identitiesOf(draft), ...addedSpellings(draft)],
    ...(continues !== null && { continues }),
  };
  return { identity: dead, heir, contact: contactOf(self, language) };
}

export function draftOf({ sent }: Pick<ClaimOverview, 'sent'>): HeirsDraft {
  if (!sent?.heir) return NO_DRAFT;
  const { identity, heir, contact } = sent;
  // Added spellings would repeat the mistake that is being corrected.
  const added = addedSpellings({ dead: identity, otherNames: [] }).map(fullName);
  const otherNames = heir.otherNames
    .filter((name) => !added.includes(fullName(name)))
    .map(({ surname, givenNames }) => ({ surname, givenNames }));
  const { text, mail } = parseClaimContact(contact);
  const email = mail ?? '';
  const phone = text.replace(email, '').replace(/^[\s,]+|[\s,]+$/g, '');
  return { dead: identity, isFromPaper: false, otherNames, self: { identity: heir.identity, email, phone } };
}

import type { MemberView, TypedMember } from '@wardkeep/operator';
import type { IdentityInput } from '@wardkeep/protocol/internal';

export const nameOf = ({ givenNames, surname }: Pick<IdentityInput, 'givenNames' | 'surname'>): string =>
  `${givenNames} ${surname}`.trim();

/** Whether she has yet to use a slip for her present name. */
export const needsSlip = (member: MemberView): boolean => !member.isProtected || member.formerIdentity !== undefined;

export const typedMemberOf = (identity: IdentityInput, phone: string | null): TypedMember => ({
  ...identity,
  ...(phone !== null && { phone }),
});

const folded = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** Whether each word of a search is in her name, her date of birth or her number, which may be typed as it is dialled. */
export function fitsSearch({ identity, formerIdentity, phone }: MemberView, search: string): boolean {
  const text = folded(
    [nameOf(identity), formerIdentity && nameOf(formerIdentity), identity.dateOfBirth, phone].join(' '),
  );
  return folded(search)
    .split(/\s+/)
    .every((word) => text.includes(word.replace(/^0+/, '')));
}

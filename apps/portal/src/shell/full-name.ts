import type { IdentityInput } from '@wardkeep/protocol/internal';

export const fullName = ({ givenNames, surname }: Pick<IdentityInput, 'givenNames' | 'surname'>): string =>
  `${givenNames} ${surname}`.trim();

import type { IdentityInput } from '@wardkeep/protocol/internal';

export interface Person {
  readonly identity: IdentityInput;
  readonly contact: string;
}

export const NOBODY: Person = Object.freeze({
  identity: Object.freeze({ surname: '', givenNames: '', dateOfBirth: '' }),
  contact: '',
});

/** The owner's details, none of them secret. */
export interface OwnerDraft extends Person {
  readonly mail: string;
}

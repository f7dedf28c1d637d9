import type { IdentityInput } from '@wardkeep/protocol/internal';

export interface Person {
  readonly identity: IdentityInput;
  readonly contact: string;
}

export const NOBODY: Person = Object.freeze({
  identity: Object.freeze({ surname: '', givenNames: '', dateOfBirth: '' }),
  contact: '',
});

/** How guardians warn an owner, as her plan has it. Either text may be empty. */
export interface Reach {
  /** Her numbers, as `+254712345678`. Some stored plans have free text. */
  readonly contact: string;
  readonly mail: string;
}

/** The owner as she is enrolled. */
export type Owner = Person & Reach;

/** What an owner has entered about herself, none of it secret. */
export interface OwnerDraft {
  readonly identity: IdentityInput;
  /** Her entry under “Phone or email”. Until she makes one, the field shows what is known of her. */
  readonly reach?: string;
  readonly hasNeither?: boolean;
  /** Set if the name is from a slip, which admits no other. `phone` is empty if the slip has no number. */
  readonly slip?: { readonly phone: string };
}

/** Schemas and clean-up for identities and free text as users enter them. */
import * as z from 'zod';
import { plainDate } from '../../input/digits.js';
import { withoutMrzSpaces } from './mrz-name.js';
import type { IdentityInput } from './normalize-identity.js';
import { CYRILLIC_LANGUAGES } from './transliteration/cyrillic.js';

const CONTROLS = /[\p{Cc}\p{Cs}\u2028\u2029\u202A-\u202E\u2066-\u2069]/u;

/** Untrusted text that operators read in a terminal, so without control or bidirectional override characters. */
export function typedText(maximum: number) {
  return z
    .string()
    .max(maximum)
    .refine((text) => !CONTROLS.test(text), { error: 'must have no control characters' });
}

/** Makes pasted text fit {@link typedText} by replacing control characters and direction marks with spaces. */
export function plainText(text: string): string {
  return text.replace(new RegExp(CONTROLS, 'gu'), ' ').trim();
}

/** An identity as entered, before normalisation. */
export const typedIdentity = z.strictObject({
  surname: typedText(200),
  givenNames: typedText(200),
  dateOfBirth: typedText(10),
  cyrillicLanguage: z.enum(CYRILLIC_LANGUAGES).optional(),
});

/** Applies {@link plainText} to an identity's names, and writes its date in ASCII, which every release reads. */
export function plainIdentity(identity: IdentityInput): IdentityInput {
  return {
    ...identity,
    surname: plainText(identity.surname),
    givenNames: plainText(identity.givenNames),
    dateOfBirth: plainDate(identity.dateOfBirth),
  };
}

/**
 * Converts a stored or received {@link typedIdentity} for `normalizeIdentity`. Not for new input: a stored identity can
 * have spaces in its machine-readable line, and its lookup id was derived without them.
 */
export function identityInputOf(typed: z.infer<typeof typedIdentity>): IdentityInput {
  const { cyrillicLanguage, dateOfBirth } = typed;
  const names = { surname: withoutMrzSpaces(typed.surname), givenNames: withoutMrzSpaces(typed.givenNames) };
  return cyrillicLanguage === undefined ? { ...names, dateOfBirth } : { ...names, dateOfBirth, cyrillicLanguage };
}

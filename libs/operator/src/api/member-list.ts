/** Admin API schemas for the people whom a guardian has invited by name. */
import * as z from 'zod';
import { base64urlOf, type ReadonlyView, timestampField, typedIdentity } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

export const MEMBER_LIST = Object.freeze({
  /** Rows in one request, so that it fits the default size of a body. Send a longer list in parts. */
  rowsPerRequest: 100,
  /** Members on one guardian's list. A reshare hands all their slips over to the new guardians. */
  most: 2000,
  /** A slip may lie in a drawer until the next yearly meeting. */
  slipDays: 366,
  /** Similar members in a case. */
  similar: 5,
});

export const memberIdParam = base64urlOf(16);

/** A row as it was typed. The node checks the content of each row by itself, so that a bad one loses no other. */
const typedMember = z.strictObject({
  surname: z.string(),
  givenNames: z.string(),
  /** `YYYY-MM-DD`, with `XX` for an unknown day or month. */
  dateOfBirth: z.string(),
  cyrillicLanguage: typedIdentity.shape.cyrillicLanguage,
  /** With its country code, as `+254712345678`. */
  phone: z.string().optional(),
});
export type TypedMember = z.infer<typeof typedMember>;

const newMember = typedMember.extend({
  /** Says that she is another person than the members who have her name and date of birth. It needs a `phone` that none of them has. */
  isNamesake: z.boolean().optional(),
});
export type NewMember = z.infer<typeof newMember>;

/** POST /admin/v1/member-list. It makes no slip, so it is quick, and it can be repeated. */
export const newMembers = z.strictObject({ members: z.array(newMember).min(1).max(MEMBER_LIST.rowsPerRequest) });
export type NewMembers = z.infer<typeof newMembers>;

/** PUT /admin/v1/member-list/:memberId: all that is known of the member. A missing `phone` removes her number. Her open slip is revoked if she loses her name or her number. */
export const memberChange = typedMember;

const person = z.object({
  surname: z.string(),
  givenNames: z.string(),
  dateOfBirth: z.string(),
  cyrillicLanguage: typedIdentity.shape.cyrillicLanguage,
});

export const memberView = z.object({
  memberId: idText,
  identity: person,
  /** The number that this guardian noted, as `+254712345678`. */
  phone: z.string().nullable(),
  addedAt: timestampField,
  /** The newest slip for her present name; null if there is none yet. */
  slip: z.object({ status: z.enum(['open', 'used', 'expired', 'revoked']), expiresAt: timestampField }).nullable(),
  /** Whether a key that presented her slip, or its successor, has a committed backup under her name that she has not closed. */
  isProtected: z.boolean(),
  /** Whether such a backup names an heir, or has a phrase for heirs. */
  hasHeir: z.boolean(),
  /** Whether such a backup has a phone number, or an email address while this guardian sends mail. */
  canBeWarned: z.boolean(),
  /** Set if such a backup has a number or an address, but not the number on this list. Someone else may have used her slip. */
  hasOtherContact: z.literal(true).optional(),
  /** Set while her backups are only under a name that she had before. She then has to present her new slip. */
  formerIdentity: person.optional(),
  /** What she was listed as before a correction or a change of name. A new row with one of these is taken for her. */
  earlierIdentities: z.array(person).optional(),
});
export type MemberView = ReadonlyView<z.infer<typeof memberView>>;

/** GET /admin/v1/member-list: every member, in the order in which they were added. */
export const memberListResponse = z.object({ members: z.array(memberView) });
export type MemberListResponse = ReadonlyView<z.infer<typeof memberListResponse>>;

const addedRow = z.discriminatedUnion('outcome', [
  /** `known`: the list has or had her name and date of birth, and takes her number if it had none. */
  z.object({
    outcome: z.enum(['added', 'known']),
    memberId: idText,
    /** Set if the list keeps another number for her. If the row is another person, send it again with `isNamesake`. */
    hasOtherNumber: z.literal(true).optional(),
  }),
  /** `code` is an error code, such as `IDENTITY_DATE_INVALID`, `PHONE_INVALID` or `MEMBER_LIST_FULL`. */
  z.object({ outcome: z.literal('refused'), code: z.string(), detail: z.string() }),
]);
export type AddedRow = ReadonlyView<z.infer<typeof addedRow>>;

/** The outcome of each row, in the order of the request. */
export const addedMembers = z.object({ rows: z.array(addedRow) });
export type AddedMembers = ReadonlyView<z.infer<typeof addedMembers>>;

/** POST /admin/v1/member-list/:memberId/slip. A new slip takes the node up to a second, so ask for one at a time. */
export const slipRequest = z.strictObject({
  /** Revokes her slips, which someone else may have found, and makes another. Backups made with them no longer count as hers. Otherwise her open slip is returned again. */
  isLost: z.boolean().default(false),
});
export type SlipRequest = z.infer<typeof slipRequest>;

export const slipView = z.object({
  /** Convert it to upper case for a QR code. */
  code: z.string(),
  /** Opens the app at its home, with the slip. */
  link: z.string(),
  expiresAt: timestampField,
});
export type SlipView = ReadonlyView<z.infer<typeof slipView>>;

/** A protected member who may be the person of a claim that finds no backup. Never read it to the claimant. */
export const similarMember = z.object({
  memberId: idText,
  /** The identity under which she has a backup. */
  identity: person,
  /** What differs from the claimed identity. */
  differs: z.array(z.enum(['name', 'birth-date'])),
});
export type SimilarMember = ReadonlyView<z.infer<typeof similarMember>>;

// What a guardian keeps about a member, and the reader of a typed row.
import type { TypedMember } from '@wardkeep/operator';
import {
  type CanonicalIdentity,
  identityInputOf,
  inviteIdField,
  normalizeIdentity,
  plainIdentity,
  ProtocolError,
  typedIdentity,
} from '@wardkeep/protocol/internal';
import { parsePhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { z } from 'zod';
import { fromInput } from '../../platform/problem/index.js';
import { memberProblem } from './member-problems.js';

/** The plaintext of `members.sealed`. */
export const memberDetails = z.object({
  identity: typedIdentity,
  phone: z.string().nullable(),
  /** Oldest first. Each keeps the name that it admits, and its token so that it can be printed again. */
  slips: z.array(z.object({ inviteId: inviteIdField, token: z.string(), identity: typedIdentity })),
  /** What she was listed as before, oldest first. */
  earlier: z.array(typedIdentity).optional(),
});
export type MemberDetails = z.infer<typeof memberDetails>;
export type Slip = MemberDetails['slips'][number];
export type Person = Pick<MemberDetails, 'identity' | 'phone'>;

export interface Member extends MemberDetails {
  readonly memberId: string;
  readonly addedAt: number;
}

/** Stored dates were checked when they were typed, so a clock that has gone back must not reject them. */
const ANY_TIME = Date.UTC(9999, 0);

export const canonicalOf = (identity: Person['identity']): CanonicalIdentity =>
  normalizeIdentity(identityInputOf(identity), ANY_TIME).canonical;

/** Whether a slip admits the member under her present name. */
export const isForPresentName = ({ identity }: Person, slip: Pick<Slip, 'identity'>): boolean =>
  JSON.stringify(identity) === JSON.stringify(slip.identity) || canonicalOf(identity) === canonicalOf(slip.identity);

/** The identities that she no longer has, each once. */
export function earlierIdentitiesOf(member: MemberDetails): Person['identity'][] {
  const all = [...(member.earlier ?? []), ...member.slips.map(({ identity }) => identity)];
  const others = all.filter((identity) => !isForPresentName(member, { identity }));
  return [...new Map(others.map((identity) => [canonicalOf(identity), identity])).values()];
}

/** @throws ProblemError PHONE_INVALID, or with a code of `normalizeIdentity`. No message quotes the row. */
export async function parsePerson({ phone: typedPhone = '', ...typed }: TypedMember, now: number): Promise<Person> {
  const identity = await fromInput(() => {
    const plain = plainIdentity(typed);
    normalizeIdentity(plain, now);
    const { data } = typedIdentity.safeParse(plain);
    if (data === undefined) throw new ProtocolError('IDENTITY_MALFORMED', 'a name must have at most 200 characters');
    return data;
  });
  if (typedPhone.trim() === '') return { identity, phone: null };
  const phone = parsePhoneNumber(typedPhone);
  if (phone === null) throw memberProblem('PHONE_INVALID', 'phone must be one valid number with its country code');
  return { identity, phone };
}

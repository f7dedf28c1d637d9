/** Sets the people of a pasted list beside the guardian's members. */
import { matchListedMembers, type MemberView } from '@wardkeep/operator';
import { type ListedPerson, personKey } from './read-list.js';

export interface ComparedPerson extends ListedPerson {
  /** Set if she is a member already. */
  readonly known: MemberView | undefined;
  /** Whether she is new, although a member or an earlier line has her name and date of birth. */
  readonly isNamesake: boolean;
  /** The number of the member whom she would be taken for, if hers differs. The guardian can then say that she is another person. */
  readonly numberOnList: string | null;
}

/** @param others - the lines that the guardian has marked as other people */
export function comparePeople(
  people: readonly ListedPerson[],
  members: readonly MemberView[],
  others: readonly number[],
  now: number,
): ComparedPerson[] {
  const byKey = new Map<string, MemberView[]>();
  const note = (member: MemberView, identity: MemberView['identity']): void => {
    const key = personKey(identity, now);
    byKey.set(key, [...(byKey.get(key) ?? []), member]);
  };
  for (const member of members) note(member, member.identity);
  for (const member of members) for (const identity of member.earlierIdentities ?? []) note(member, identity);
  const rows = people.map((person) => ({ ...person, namesakes: byKey.get(personKey(person.identity, now)) ?? [] }));
  const matches = matchListedMembers(rows);
  return rows.map(({ namesakes, ...person }, at) => {
    const listed = matches[at]?.phone ?? null;
    const numberOnList = person.phone === null || person.phone === listed ? null : listed;
    const known = numberOnList !== null && others.includes(person.line) ? undefined : matches[at];
    const isNamesake = known === undefined && (namesakes.length > 0 || person.hasNamesake === true);
    return { ...person, known, isNamesake, numberOnList };
  });
}

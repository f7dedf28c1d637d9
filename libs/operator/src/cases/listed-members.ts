/** Which rows of a pasted list are members already (docs/protocol/membership.md#the-member-list). */

interface Listed {
  readonly memberId: string;
  readonly phone: string | null;
}

interface PastedRow<Member extends Listed> {
  readonly phone: string | null;
  /** The members who have her name and date of birth, and then those who had them. */
  readonly namesakes: readonly Member[];
  /** Whether the guardian has said that she is none of the members with another number. */
  readonly isNamesake?: boolean | undefined;
}

/**
 * Numbers get corrected, so another number alone makes no other person. But one member is never two rows with different numbers.
 *
 * @returns for each row, the member that she is; undefined if she is new
 */
export function matchListedMembers<Member extends Listed>(rows: readonly PastedRow<Member>[]): (Member | undefined)[] {
  const numberInList = new Map<string, string>();
  for (const { phone, namesakes } of rows) {
    const same = namesakes.find((member) => member.phone === phone);
    if (same !== undefined && phone !== null) numberInList.set(same.memberId, phone);
  }
  return rows.map(({ phone, namesakes, isNamesake }) => {
    const same = namesakes.find((member) => member.phone === phone);
    if (same !== undefined || phone === null) return same ?? namesakes[0];
    if (isNamesake === true) return undefined;
    const left = namesakes.filter(({ memberId }) => !numberInList.has(memberId));
    const found =
      namesakes.find(({ memberId }) => numberInList.get(memberId) === phone) ??
      left.find((member) => member.phone === null) ??
      left[0];
    if (found !== undefined) numberInList.set(found.memberId, phone);
    return found;
  });
}

/** Writes the table of members as a file for a spreadsheet, which the reader of lists takes back. */
import type { MemberView } from '@wardkeep/operator';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import Papa from 'papaparse';

/** What the table says of a member besides who she is. */
export const STANDINGS = ['isProtected', 'hasHeir', 'canBeWarned'] as const;
type Standing = (typeof STANDINGS)[number];
const COLUMNS = ['givenNames', 'surname', 'birth', 'phone', 'slip', ...STANDINGS];

/** Without it, Excel reads UTF-8 in the computer's own code page. */
const BYTE_ORDER_MARK = '\uFEFF';

/** Papa Parse's own pattern misses a cell of several lines. */
const FORMULA = /^[=+@\t\r-]/;

/** The key of the text that says what became of a member's slip. */
export const slipKey = ({ slip }: MemberView): string => `memberList.slipStatus.${slip?.status ?? 'none'}`;

/** A warning that goes to another contact than the one on the list may not reach her. */
export const hasStanding = (member: MemberView, standing: Standing): boolean =>
  member[standing] && !(standing === 'canBeWarned' && member.hasOtherContact === true);

/** The key of the text that says whether a member has a standing. */
export function standingKey(member: MemberView, standing: Standing): string {
  if (hasStanding(member, standing)) return 'memberList.yes';
  return member[standing] ? 'memberList.otherContact' : 'memberList.no';
}

/**
 * A cell that begins like a formula gets an apostrophe, which keeps it text. So does every phone number, by its plus.
 *
 * @param t - gives the text of a message
 * @param locale - the browser's. Where a comma marks decimals, spreadsheets expect semicolons between cells.
 */
export function encodeMemberExport(members: readonly MemberView[], t: (key: string) => string, locale: string): string {
  const data = members.map((member) => [
    member.identity.givenNames,
    member.identity.surname,
    member.identity.dateOfBirth,
    member.phone === null ? '' : formatPhoneNumber(member.phone),
    t(slipKey(member)),
    ...STANDINGS.map((standing) => t(standingKey(member, standing))),
  ]);
  const fields = COLUMNS.map((column) => t(`memberList.columns.${column}`));
  const delimiter = (0.5).toLocaleString(locale).includes(',') ? ';' : ',';
  // Quoted, so that a spreadsheet that expects the other delimiter cannot start a cell inside a name.
  return `${BYTE_ORDER_MARK}${Papa.unparse({ fields, data }, { delimiter, quotes: true, escapeFormulae: FORMULA })}\r\n`;
}

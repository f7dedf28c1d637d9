/** Finds which columns of a list hold the name, the date of birth and the phone number. */
import { isDateCell } from './birth-date-cell.js';
import { isPhoneCell } from './phone-cell.js';
import { type Row, TOP_ROWS } from './table.js';

/** `names` is the whole name, or the given names beside a `surname`. Several columns of either kind are joined. */
export const COLUMN_ROLES = ['names', 'surname', 'birth', 'phone'] as const;
/** Null for a column that is not used. */
export type ColumnRole = (typeof COLUMN_ROLES)[number] | null;

export interface Layout {
  readonly header: Row | null;
  /** The rows above the header or, without one, the lone cells above the first row that has several. */
  readonly titles: readonly Row[];
  readonly body: readonly Row[];
  readonly roles: readonly ColumnRole[];
  /** False if the roles are only a proposal: two columns of text may be a name and a village. */
  readonly isCertain: boolean;
}

type Heading = NonNullable<ColumnRole> | 'whole' | 'name';

/** Matched against a whole heading, so that “Next of kin phone” and “Place of birth” are other columns. */
const HEADINGS: readonly (readonly [Heading, RegExp])[] = [
  ['whole', /^(?:(?:full|complete|official)names?|nombres?(?:completos?|apellidos?)|apellidos?nombres?|namesurname)$/],
  ['name', /^(?:names?|nombres?)$/],
  [
    'names',
    /^(?:(?:first|given|middle|other|second|fore|christian)names?|first|(?:primer|segundo)nombre|nombres?pila)$/,
  ],
  ['surname', /^(?:(?:sur|last|family)names?|last|(?:primer|segundo)?apellidos?(?:paterno|materno|[12])?)$/],
  ['birth', /^(?:dob|born|birth(?:date|day)?|datebirth|(?:fecha|f)?nac(?:imiento|ido)?)(?:[dmya]{6,8})?$/],
  [
    'phone',
    /^(?:(?:tele|cell|mobile|contact)?phone|tele?f?|tlf|tfno|telefono|mobile?|movil|cell?|celular|whatsapp)+1?$/,
  ],
];
const PERSON = /^(?:members?|socios?|socias?|miembros?|clients?|clientes?|persona?)$/;
const FILLER = /^(?:of|de|del|the|and|y|s|no|nr|nro|num|number|numero|n|contacto)$/;

function headingOf(cell: string): Heading | null {
  if (cell.length > 60) return null;
  const folded = cell.normalize('NFD').replace(/\p{M}|\(.*\)|[º°]/gu, '');
  const words = folded.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  if (words.length === 1 && PERSON.test(words.join(''))) return 'whole';
  const key = words.filter((word) => !FILLER.test(word) && !PERSON.test(word)).join('');
  return HEADINGS.find(([, pattern]) => pattern.test(key))?.[0] ?? null;
}

const headingsIn = ({ cells }: Row): number => cells.filter((cell) => headingOf(cell) !== null).length;
const filledIn = ({ cells }: Row): number => cells.filter(Boolean).length;

/** The row at the top with the most known headings. One is enough only in the first row that has several cells. */
function findHeader(rows: readonly Row[]): Row | null {
  const first = rows.find((row) => filledIn(row) > 1);
  return rows
    .slice(0, TOP_ROWS)
    .filter((row) => headingsIn(row) >= (row === first ? 1 : 2))
    .filter(({ cells }) => !cells.some((cell) => isDateCell(cell) || isPhoneCell(cell)))
    .reduce<Row | null>((best, row) => (best === null || headingsIn(row) > headingsIn(best) ? row : best), null);
}

/** A list may have the name both whole and in parts, and it must count once. */
function rolesOfHeader({ cells }: Row): { readonly roles: ColumnRole[]; readonly isCertain: boolean } {
  const headings = cells.map(headingOf);
  const count = (heading: Heading): number => headings.filter((each) => each === heading).length;
  const hasParts = count('surname') > 0 && count('names') + count('name') > 0;
  const whole = hasParts ? -1 : headings.indexOf('whole');
  const isNameDoubtful = count('name') > 0 && count('name') + count('names') > 1;
  const roles = headings.map((heading, at): ColumnRole => {
    if (heading === 'birth' || heading === 'phone') return headings.indexOf(heading) === at ? heading : null;
    if (whole >= 0) return at === whole ? 'names' : null;
    if (heading === 'name') return headings.indexOf(heading) === at ? 'names' : null;
    return heading === 'whole' ? null : heading;
  });
  // “Name” beside “Village” is whole, but “First name” alone lacks the rest, which may be under a heading that is not known.
  const isPartial = !hasParts && whole < 0 && count('names') + count('surname') > 0;
  const isWholeDoubtful = whole >= 0 && count('whole') + count('name') > 1;
  return { roles, isCertain: count('birth') <= 1 && !isNameDoubtful && !isPartial && !isWholeDoubtful };
}

function contentOf(cell: string): ColumnRole {
  if (isDateCell(cell)) return 'birth';
  if (isPhoneCell(cell)) return 'phone';
  return /\p{L}/u.test(cell) && !/[\d@]/.test(cell) ? 'names' : null;
}

/** What most of a column's first cells are. */
function contentOfColumn(body: readonly Row[], at: number): ColumnRole {
  const cells = body
    .map((row) => row.cells[at] ?? '')
    .filter(Boolean)
    .slice(0, 50);
  const contents = cells.map(contentOf);
  const isMost = (role: ColumnRole): boolean => contents.filter((each) => each === role).length * 2 >= cells.length;
  return cells.length === 0 ? null : ((['birth', 'phone', 'names'] as const).find(isMost) ?? null);
}

/** Takes the roles from the header, and proposes those that it lacks by what the other columns hold. */
export function findLayout(rows: readonly Row[]): Layout {
  const header = findHeader(rows);
  const firstWide = rows.findIndex((row) => filledIn(row) > 1);
  const top = header === null ? Math.min(Math.max(firstWide, 0), TOP_ROWS) : rows.indexOf(header);
  const isHeader = ({ cells }: Row): boolean => cells.join() === header?.cells.join();
  const body = rows.slice(top).filter((row) => !isHeader(row));
  const known = header === null ? { roles: [], isCertain: true } : rolesOfHeader(header);
  const width = header?.cells.length ?? Math.max(...body.map(({ cells }) => cells.length));
  const roles = Array.from({ length: width }, (_, at): ColumnRole => known.roles[at] ?? null);
  const contents = roles.map((role, at) => (role === null ? contentOfColumn(body, at) : null));
  let { isCertain } = known;
  for (const role of ['names', 'birth', 'phone'] as const) {
    if (roles.includes(role)) continue;
    const [first, second] = contents.flatMap((content, at) => (content === role ? at : []));
    if (first === undefined) continue;
    roles[first] = role;
    if (role === 'names' && header === null && second === first + 1) roles[second] = 'surname';
    // A heading that is not known may well say “Date joined” or “ID number”.
    isCertain &&= header === null && second === undefined;
  }
  return { header, titles: rows.slice(0, top), body, roles, isCertain };
}

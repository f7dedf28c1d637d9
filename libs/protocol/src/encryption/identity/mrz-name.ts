/** Parses names from the machine-readable zone (MRZ) of identity documents (ICAO Doc 9303). */
import { ProtocolError } from '../../errors.js';
import { readCanonicalIdentity, type CanonicalIdentity } from './canonical-identity.js';

/** Codes of issuing states and organizations: ISO 3166-1 alpha-3, and ICAO Doc 9303-3 section 5, parts B to E. */
export const ISSUING_STATES: ReadonlySet<string> = new Set(
  `ABW AFG AGO AIA ALA ALB AND ARE ARG ARM ASM ATA ATF ATG AUS AUT AZE BDI BEL BEN BES BFA BGD BGR BHR BHS BIH BLM BLR BLZ BMU
  BOL BRA BRB BRN BTN BVT BWA CAF CAN CCK CHE CHL CHN CIV CMR COD COG COK COL COM CPV CRI CUB CUW CXR CYM CYP CZE DEU DJI DMA
  DNK DOM DZA ECU EGY ERI ESH ESP EST ETH FIN FJI FLK FRA FRO FSM GAB GBR GEO GGY GHA GIB GIN GLP GMB GNB GNQ GRC GRD GRL GTM
  GUF GUM GUY HKG HMD HND HRV HTI HUN IDN IMN IND IOT IRL IRN IRQ ISL ISR ITA JAM JEY JOR JPN KAZ KEN KGZ KHM KIR KNA KOR KWT
  LAO LBN LBR LBY LCA LIE LKA LSO LTU LUX LVA MAC MAF MAR MCO MDA MDG MDV MEX MHL MKD MLI MLT MMR MNE MNG MNP MOZ MRT MSR MTQ
  MUS MWI MYS MYT NAM NCL NER NFK NGA NIC NIU NLD NOR NPL NRU NZL OMN PAK PAN PCN PER PHL PLW PNG POL PRI PRK PRT PRY PSE PYF
  QAT REU ROU RUS RWA SAU SDN SEN SGP SGS SHN SJM SLB SLE SLV SMR SOM SPM SRB SSD STP SUR SVK SVN SWE SWZ SXM SYC SYR TCA TCD
  TGO THA TJK TKL TKM TLS TON TTO TUN TUR TUV TWN TZA UGA UKR UMI URY USA UZB VAT VCT VEN VGB VIR VNM VUT WLF WSM YEM ZAF ZMB
  ZWE D<< EUE GBD GBN GBO GBP GBS IAO RKS UNA UNK UNO UTO XBA XCC XCE XCO XCT XDC XEC XES XIM XKX XMP XOM XPO XXA XXB XXC XXX`.split(
    /\s+/,
  ),
);

/** Length of the MRZ name field: ICAO Doc 9303-4 (passport), -6 (TD2) and -5 (TD1). */
export const MRZ_NAME_PLACES = Object.freeze({ passport: 39, smallDocument: 31, identityCard: 30 });

interface MrzName {
  /** The primary identifier, its words separated by spaces; empty where the line begins with fillers, as in `P<IND<<AHMADI`. */
  readonly surname: string;
  /** The secondary identifier; empty if the document has only one name. */
  readonly givenNames: string;
  /** Doc 9303-4 §4.2.3: a name that reaches the last place "must be treated as though truncation had occurred". */
  readonly mayBeTruncated: boolean;
}

/**
 * Parses the name from a whole MRZ, from its name line, or from the name field alone.
 *
 * The name line is the first line of a passport or visa (44 characters) or a TD2 document (36), and the third of a TD1
 * card (30).
 *
 * @param zone - case, spaces outside the name's words, and the number of trailing fillers in a passport's line are ignored
 * @throws ProtocolError MRZ_MALFORMED if there is no name, its start is ambiguous, or a space lies between its letters
 */
export function parseMrzName(zone: string): MrzName {
  const { line, spaces } = nameLineOf(zone);
  if (!/^[A-Z<]+$/.test(line)) {
    throw new ProtocolError('MRZ_MALFORMED', 'line with the name must have the characters A to Z and < only');
  }
  const { field, places } = findNameField(line);
  // Such a space is either a typed filler or a scanner's error, and the two readings are different people.
  if (spaces.some((at) => at > line.length - field.length && /^[A-Z]{2}$/.test(line.slice(at - 1, at + 1)))) {
    throw new ProtocolError('MRZ_MALFORMED', 'name in the line must have no spaces: type < between its words');
  }
  const names = field.replace(/(^|[^<])<+$/, '$1');
  const at = names.indexOf('<<');
  const [primary, secondary] = at === -1 ? [names, ''] : [names.slice(0, at), names.slice(at)];
  const [surname, givenNames] = [wordsOf(primary), wordsOf(secondary)];
  if (surname + givenNames === '') throw new ProtocolError('MRZ_MALFORMED', 'line must contain a name');
  return { surname, givenNames, mayBeTruncated: field.length === places && !field.endsWith('<') };
}

/**
 * Parses a name field into which the user has entered an MRZ line.
 *
 * @returns null if the field is not such a line; single fillers only separate words
 * @throws ProtocolError MRZ_MALFORMED as {@link parseMrzName}
 */
export function findMrzName(text: string): MrzName | null {
  return isMrzName(text) ? parseMrzName(text) : null;
}

function isMrzName(text: string): boolean {
  const { line } = nameLineOf(text);
  return /^[A-Z<]+$/.test(line) && line.includes('<<');
}

/** Removes the spaces from an MRZ line, and leaves any other name as it is. */
export const withoutMrzSpaces = (text: string): string => (isMrzName(text) ? text.replace(SPACE, '') : text);

const wordsOf = (part: string): string =>
  part
    .split('<')
    .filter((word) => word !== '')
    .join(' ');

/** Position of the name line, by the total length of the joined lines: passport, TD2 and TD1. */
const ZONES: ReadonlyMap<number, readonly [from: number, to: number]> = new Map([
  [88, [0, 44]],
  [72, [0, 36]],
  [90, [60, 90]],
]);

const SPACE = /[\p{White_Space}\p{Cf}]+/gu;

/** `spaces` are the positions in the line before which the text had white space. */
function nameLineOf(zone: string): { readonly line: string; readonly spaces: readonly number[] } {
  // OCR misreads two fillers as a guillemet.
  const pieces = zone
    .replace(/\p{Cf}+/gu, '')
    .replaceAll('«', '<<')
    .replaceAll('＜', '<')
    .toUpperCase()
    .split(SPACE);
  const text = pieces.join('');
  const [from, to] = ZONES.get(text.length) ?? [0, text.length];
  let at = -from;
  return { line: text.slice(from, to), spaces: pieces.map(({ length }) => (at += length)) };
}

/** Passport codes that no name starts with, so that a line with missing fillers can be distinguished from a name. */
const PASSPORT = /^P[<PDSMT]/;
const DOCUMENT = /^[PVIAC][A-Z<]/;

function findNameField(line: string): { readonly field: string; readonly places: number | null } {
  // Except on a TD1 card, five characters of document code and issuing state precede the name.
  const isStateKnown = ISSUING_STATES.has(line.slice(2, 5));
  if (DOCUMENT.test(line) && (isStateKnown || line.startsWith('P<'))) {
    if (line.length === 44) return { field: line.slice(5), places: MRZ_NAME_PLACES.passport };
    if (line.length === 36) return { field: line.slice(5), places: MRZ_NAME_PLACES.smallDocument };
    if (PASSPORT.test(line) && isStateKnown) return { field: line.slice(5), places: null };
    // Ambiguous: `I<MARTA<<…` may be a Moroccan card or the name I Marta. `P<QQQ…` is neither.
    if (line[1] === '<' && line.length !== MRZ_NAME_PLACES.identityCard) {
      throw new ProtocolError('MRZ_MALFORMED', 'line must be complete, with all its < fillers');
    }
  }
  const places = Object.values(MRZ_NAME_PLACES).find((each) => each === line.length) ?? null;
  return { field: line, places };
}

/**
 * Whether `shorter` may be `longer` as truncated by an MRZ: the same date of birth, fewer letters, and each word a
 * prefix of a different word of the full name.
 *
 * The two have different lookup ids. The result only prompts a guardian to enter the full name. It is no reason to
 * approve, since a parent's name may be a prefix of a child's.
 */
export function isTruncationOf(shorter: CanonicalIdentity, longer: CanonicalIdentity): boolean {
  const cut = readCanonicalIdentity(shorter);
  const full = readCanonicalIdentity(longer);
  if (cut.dateOfBirth !== full.dateOfBirth || shorter.length >= longer.length) return false;
  const unmatched = [...full.words];
  // Greedy matching is optimal if the longest prefixes go first.
  for (const word of cut.words.toSorted((a, b) => b.length - a.length)) {
    const at = unmatched.findIndex((candidate) => candidate.startsWith(word));
    if (at === -1) return false;
    unmatched.splice(at, 1);
  }
  return true;
}

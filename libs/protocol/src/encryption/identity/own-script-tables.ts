/** The tables for names that have no transliteration. Lookup ids depend on them, so entries may only admit more names. */

/** Letters and marks of Unicode 11, as hexadecimal ranges. They are listed so that no runtime's Unicode version matters. */
export const OWN_LETTERS: Readonly<Record<string, string>> = {
  latin: '41-5A',
  greek: '391-3A1 3A3-3A9',
  cyrillic: '400-481 483-52F',
  armenian: '531-556',
  hebrew: '5D0-5EA',
  arabic: '620-65F 66E-6D3 6D5 6EE-6EF 6FA-6FC 6FF 750-77F',
  syriac: '710-72F',
  thaana: '780-7B1',
  nko: '7CA-7F5',
  devanagari: '900-963 971-97F',
  bengali: '980-983 985-98C 98F-990 993-9A8 9AA-9B0 9B2 9B6-9B9 9BC-9C4 9C7-9C8 9CB-9CE 9D7 9DC-9DD 9DF-9E3 9F0-9F1',
  gurmukhi:
    'A01-A03 A05-A0A A0F-A10 A13-A28 A2A-A30 A32-A33 A35-A36 A38-A39 A3C A3E-A42 A47-A48 A4B-A4D A51 A59-A5C A5E A70-A75',
  gujarati: 'A81-A83 A85-A8D A8F-A91 A93-AA8 AAA-AB0 AB2-AB3 AB5-AB9 ABC-AC5 AC7-AC9 ACB-ACD AD0 AE0-AE3',
  odia: 'B01-B03 B05-B0C B0F-B10 B13-B28 B2A-B30 B32-B33 B35-B39 B3C-B44 B47-B48 B4B-B4D B56-B57 B5C-B5D B5F-B63 B71',
  tamil: 'B82-B83 B85-B8A B8E-B90 B92-B95 B99-B9A B9C B9E-B9F BA3-BA4 BA8-BAA BAE-BB9 BBE-BC2 BC6-BC8 BCA-BCD BD0 BD7',
  telugu: 'C00-C0C C0E-C10 C12-C28 C2A-C39 C3D-C44 C46-C48 C4A-C4D C55-C56 C58-C5A C60-C63',
  kannada: 'C80-C83 C85-C8C C8E-C90 C92-CA8 CAA-CB3 CB5-CB9 CBC-CC4 CC6-CC8 CCA-CCD CD5-CD6 CDE CE0-CE3',
  malayalam: 'D00-D03 D05-D0C D0E-D10 D12-D44 D46-D48 D4A-D4E D54-D57 D5F-D63 D7A-D7F',
  sinhala: 'D82-D83 D85-D96 D9A-DB1 DB3-DBB DBD DC0-DC6 DCA DCF-DD4 DD6 DD8-DDF DF2-DF3',
  thai: 'E01-E3A E40-E4E',
  lao: 'E81-E82 E84 E87-E88 E8A E8D E94-E97 E99-E9F EA1-EA3 EA5 EA7 EAA-EAB EAD-EB9 EBB-EBD EC0-EC4 EC6 EC8-ECD EDC-EDF',
  tibetan: 'F40-F47 F49-F6C F71-F84 F86-F97 F99-FBC',
  myanmar: '1000-103F 1050-108F 109A-109D',
  georgian: '10D0-10FA',
  ethiopic:
    '1200-1248 124A-124D 1250-1256 1258 125A-125D 1260-1288 128A-128D 1290-12B0 12B2-12B5 12B8-12BE 12C0 12C2-12C5 12C8-12D6 12D8-1310 1312-1315 1318-135A 135D-135F 1380-138F 2D80-2D96',
  cherokee: '13A0-13F5',
  canadian: '1401-166C 166F-167F',
  khmer: '1780-17D2',
  mongolian: '1820-1877',
  olchiki: '1C5A-1C7D',
  tifinagh: '2D30-2D67 2D6F',
  han: '3005 3041-3096 3099-309A 309D-309F 30A1-30FA 30FC-30FF 3400-4DB5 4E00-9FEF 20000-2A6D6',
  yi: 'A000-A48C',
  lisu: 'A4D0-A4FD',
  vai: 'A500-A60C',
  meetei: 'ABC0-ABEA ABEC-ABED',
  hangul: 'AC00-D7A3',
  rohingya: '10D00-10D27',
  chakma: '11100-11134',
  adlam: '1E900-1E921 1E944-1E94A',
};

/** Runs of letters that count as others: first code point, length, and the first of the replacements. */
export const OWN_SHIFTS: readonly (readonly [from: number, length: number, to: number])[] = [
  // Amharic has several series for each of h, s, a and ts, and clerks choose freely among them.
  [0x1210, 7, 0x1200],
  [0x1280, 7, 0x1200],
  [0x1220, 8, 0x1230],
  [0x12d0, 7, 0x12a0],
  [0x1340, 7, 0x1338],
  // Only newer runtimes give Georgian capitals.
  [0x1c90, 43, 0x10d0],
];

/** A pattern, and the replacement for every match. */
export type Rewrite = readonly [pattern: string, replacement: string];

/** Only the tables supply patterns, so nothing is evicted. `memoize` would add its library to the portal's main script. */
const compiled = new Map<string, RegExp>();

/** Compiles a pattern at its first use. The result is global, so use it with `replace` or `search`, never with `test`. */
export function compile(pattern: string): RegExp {
  const expression = compiled.get(pattern) ?? new RegExp(pattern, 'gu');
  compiled.set(pattern, expression);
  return expression;
}

export const rewrite = (text: string, rules: readonly Rewrite[]): string =>
  rules.reduce((result, [pattern, replacement]) => result.replace(compile(pattern), replacement), text);

const letterForLetter = (from: string, to: string): Rewrite[] => [...from].map((letter, at) => [letter, to.charAt(at)]);

/** Applied in order to capitals in NFD. Most undo two ways to type what looks the same; a space starts a new word. */
export const OWN_REWRITES: readonly Rewrite[] = [
  // Accents, optional vowel signs, the Devanagari nukta and variation selectors.
  ['[\u0300-\u036F\u0591-\u05C7\u0640\u064B-\u065F\u0670\u0730-\u074A\u093C]', ''],
  ['[\u180B-\u180D\uFE00-\uFE0F\u{E0100}-\u{E01EF}]', ''],
  // African and Azerbaijani letters, as typed on a keyboard that lacks them.
  ...letterForLetter('ƁƊƉƐƎƏƑƔƗƖƘƝŊƆɄƱƲƳ', 'BDDEEAFGIIKNNOUUVY'),
  // Kaf, yeh and heh of the Arabic, Persian, Kurdish and Urdu keyboards.
  ...letterForLetter('\u0643\u0649\u064A\u06BE\u06C1\u06D5', '\u06A9\u06CC\u06CC\u0647\u0647\u0647'),
  ...letterForLetter('ሃኣ\uFA11', 'ሀአ崎'),
  ['ԵՒ', 'ԵՎ'],
  // Devanagari: vowels built from two signs, the two nasal signs, and middle names that are often joined to the first.
  ['\u093E\u0947', '\u094B'],
  ['\u093E\u0948', '\u094C'],
  ['\u0905\u093E', '\u0906'],
  ['\u0905\u094B', '\u0913'],
  ['\u0901', '\u0902'],
  ['(बहादुर|प्रसाद|कुमार|देवी|माया)', ' $1'],
  // Bengali: a built vowel, khanda ta, and the visarga that ends an abbreviation as a full stop does.
  ['\u0985\u09BE', '\u0986'],
  ['\u09CE', '\u09A4\u09CD'],
  ['\u0983', ' '],
  // Malayalam chillu letters, which older keyboards type as a consonant and a virama.
  ['([\u0D7A-\u0D7F])', '$1\u0D4D'],
  ...letterForLetter('ൺൻർൽൾൿ', 'ണനരലളക'),
  // Thai and Lao: a doubled vowel, and a tone mark typed before its vowel.
  ['\u0E40\u0E40', '\u0E41'],
  ['\u0EC0\u0EC0', '\u0EC1'],
  ['([\u0E48-\u0E4C\u0EC8-\u0ECC])([\u0E31\u0E34-\u0E37\u0E4D\u0EB1\u0EB4-\u0EB7\u0EBB\u0ECD])', '$2$1'],
  // Khmer: two subscripts that look the same.
  ['\u17D2\u178A', '\u17D2\u178F'],
  // Burmese: zero for wa, u for nya, and the order of vowel signs.
  ['\u1040', '\u101D'],
  ['\u1025(?=\u1037?\u103A)', '\u1009'],
  ['([\u102F\u1030])([\u102D\u102E])', '$2$1'],
  ['\u1036\u102F', '\u102F\u1036'],
  // Burmese, Korean and Chinese names are written with or without spaces, so each syllable is a word.
  ['([^\u1039])(?=[\u1000-\u102A\u1075-\u1081])(?!.\u1037?[\u1039\u103A])', '$1 '],
  ['([\u1100-\u1112])', ' $1'],
  ['([\u3005\u3400-\u9FFF\u{20000}-\u{2A6D6}])', ' $1 '],
];

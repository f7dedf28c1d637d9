/** Reads numbers and dates as keyboards of any script type them. Passphrases and stored secrets never pass through here. */

const DIGIT = /\p{Nd}/u;

/** Replaces the decimal digits of every script with 0 to 9: `۱۹۸۴` and `१९८४` become `1984`. */
export function toAsciiDigits(text: string): string {
  return text.replace(/[^ -~\s]/gu, (character) => {
    // Unicode encodes each set of digits from zero to nine without a gap. Some sets directly follow another.
    const codePoint = character.codePointAt(0) ?? 0;
    let digits = 0;
    while (DIGIT.test(String.fromCodePoint(codePoint - digits))) digits += 1;
    return digits === 0 ? character : String((digits - 1) % 10);
  });
}

/** Gives a typed date ASCII digits and hyphens, and drops the invisible marks of right-to-left text. It checks nothing. */
export function plainDate(text: string): string {
  return toAsciiDigits(text)
    .replace(/\p{Cf}/gu, '')
    .replace(/\p{Pd}/gu, '-');
}

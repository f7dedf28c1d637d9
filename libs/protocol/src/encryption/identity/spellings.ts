/** Folds the alternative spellings that ICAO Doc 9303 allows for some letters. */

/**
 * Folds alternative spellings of a word of A–Z: AE and AA to A, OE to O, UE and UXX to U, NXX to N, DJ to D.
 * Idempotent.
 *
 * ICAO Doc 9303-3 section 6.A lets a state print Ä as AE or A, Å as AA or A, Ö as OE or O, Ü as UE, UXX or U, and Ñ as
 * N or NXX. Ø, Ő, Ű and Đ have one entry there, but are printed in two ways in practice. The machine-readable zone does
 * not show the original letter, so all input is folded: MÜLLER, MUELLER and MULLER are one name, and so are AARON and
 * ARON (docs/adr/claims.md).
 */
export function foldSpellings(letters: string): string {
  return letters
    .replace(/A[AE]+/g, 'A')
    .replace(/OE+/g, 'O')
    .replace(/U(?:E|XX)+/g, 'U')
    .replace(/N(?:XX)+/g, 'N')
    .replace(/DJ+/g, 'D');
}

/** Finds an admission code in what a guardian sent, such as all that `wardkeep case admission-code` printed. */

/** Twelve random bytes in base64url. A capital or digit after the first character tells them from a word of that length. */
const CODE = /^(?=.+[A-Z\d])[\w-]{16}$/;

/** Returns the trimmed text if it has no such code. Guardians ignore a code that they do not know. */
export const findAdmissionCode = (text: string): string =>
  text.split(/[^\w-]+/).find((word) => CODE.test(word)) ?? text.trim();

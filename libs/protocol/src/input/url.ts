/** Parses URLs that people type. */

/** Returns null if the text is no URL. Once optimised, Node.js 20's `URL.canParse` rejects valid hosts with letters such as ó. */
export function findUrl(text: string): URL | null {
  try {
    return new URL(text);
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** Parses URLs that people type. */

/** Returns null if the text is no URL. Safari 16 has no `URL.parse`. */
export function findUrl(text: string): URL | null {
  try {
    return new URL(text);
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

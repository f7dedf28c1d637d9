/** Runs on each engine and on Node.js, whose results must agree. */
import { normalizeIdentity, normalizeMemorableText, ProtocolError } from '@wardkeep/protocol/internal';

/** Null if the text is refused. */
function attempt(normalize: () => string): string | null {
  try {
    return normalize();
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/** Each text as memorable information, and as a name. */
export const normalForms = (texts: readonly string[]): (string | null)[][] =>
  texts.map((text) => [
    attempt(() => normalizeMemorableText(text)),
    attempt(
      () => normalizeIdentity({ surname: text, givenNames: 'Jo', dateOfBirth: '1980-01-02' }, Date.now()).canonical,
    ),
  ]);

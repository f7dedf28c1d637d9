/** C0 and C1 controls other than the line feed, line and paragraph separators, and bidirectional controls (UAX 9). */
const CONTROLS = /(?!\n)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/**
 * Makes text safe for a terminal by writing its control characters as `\u001b`. Line feeds stay. Compact JSON keeps its
 * value, because it can hold these characters only inside strings.
 */
export function escapeControls(text: string): string {
  return text.replace(CONTROLS, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

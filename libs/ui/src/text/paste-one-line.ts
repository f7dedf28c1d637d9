/** Pasting several lines into a masked field. */
import type { ClipboardEvent } from 'react';

/** Joins pasted lines with spaces, as a person would type them into a one-line field; null if there is no line break. */
export function joinPastedLines(text: string): string | null {
  const lines = text.split(/[\n\r\u0085\u2028\u2029]/);
  return lines.length === 1
    ? null
    : lines
        .map((line) => line.trim())
        .filter(Boolean)
        .join(' ');
}

/** Browsers differ in whether they keep, join or drop the lines of a paste, and a masked field hides what they did. */
export function pasteOneLine(event: ClipboardEvent<HTMLInputElement>): void {
  const line = joinPastedLines(event.clipboardData.getData('text/plain'));
  if (line === null) return;
  event.preventDefault();
  const field = event.currentTarget;
  field.setRangeText(line, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

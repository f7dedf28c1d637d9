import { escapeControls } from '@wardkeep/protocol/internal';
import type { Terminal } from './terminal.js';

/** Progress lines begin by erasing the current line. It is the only control sequence that the CLI writes. */
const REDRAWS = ['\r\u001B[2K', '\n\r\u001B[2K'];

/**
 * Wraps a terminal so that no text from a file, a node or another person can move the cursor, change colours or reorder
 * a line. Every command writes through it.
 */
export function safeTerminal(terminal: Terminal): Terminal {
  return {
    isInteractive: terminal.isInteractive,
    showsProgress: terminal.showsProgress,
    readStandardInput: (maxBytes) => terminal.readStandardInput(maxBytes),
    out: (text) => terminal.out(escapeControls(text)),
    err(text) {
      const redraw = REDRAWS.find((start) => terminal.showsProgress && text.startsWith(start)) ?? '';
      terminal.err(redraw + escapeControls(text.slice(redraw.length)));
    },
    ask: (question) => terminal.ask(escapeControls(question)),
    askHidden: (question) => terminal.askHidden(escapeControls(question)),
  };
}

/** Ends each line with a line feed. Breaks within a line become spaces, so that outside text cannot forge a line. */
export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line.replace(/[\t\n\r]+/g, ' ')}\n`).join('');
}

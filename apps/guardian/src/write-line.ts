import { escapeControls } from '@wardkeep/protocol/internal';

/** Writes one line of JSON, which is safe on a terminal. */
export function writeLine(stream: NodeJS.WriteStream, json: string): void {
  stream.write(`${escapeControls(json)}\n`);
}

import type { SecretBytes } from '@wardkeep/crypto/internal';
import { createInterface } from 'node:readline/promises';
import type { Readable } from 'node:stream';
import { CLI_ERROR_CODES, CliError } from '../command/cli-error.js';
import { codeOf, toFileError } from '../input/file-error.js';

/** A command's input and output. */
export interface Terminal {
  /** Results only. */
  out(text: string): void;
  /** Everything else: progress, questions, failures. */
  err(text: string): void;
  /** Whether the user can be prompted. */
  readonly isInteractive: boolean;
  /** Whether progress may be drawn. */
  readonly showsProgress: boolean;
  /** Reads standard input, stopping once it exceeds `maxBytes`. The caller wipes the buffer. */
  readStandardInput(maxBytes: number): Promise<Buffer>;
  ask(question: string): Promise<string>;
  /** Prompts without echoing the input. */
  askHidden(question: string): Promise<SecretBytes>;
}

export function systemTerminal(): Terminal {
  const { stdin, stdout, stderr } = process;
  stdout.on('error', onOutputError);
  // There is nowhere left to report the error.
  stderr.on('error', () => undefined);
  return {
    out: (text) => stdout.write(text),
    err: (text) => stderr.write(text),
    isInteractive: stdin.isTTY && stderr.isTTY,
    showsProgress: stderr.isTTY,
    readStandardInput: (maxBytes) => readUpTo(stdin, maxBytes),
    async ask(question) {
      const lines = createInterface({ input: stdin, output: stderr });
      try {
        return (await lines.question(question)).trim();
      } catch (cause) {
        throw new CliError('INTERRUPTED', 'interrupted', { cause });
      } finally {
        lines.close();
      }
    },
    askHidden,
  };
}

/** A closed pipe (`… | head -1`) is ignored. Any other write error, such as a full disk, fails the command. */
function onOutputError(error: Error): void {
  if (codeOf(error) === 'EPIPE') return;
  const { code, message } = toFileError(error, 'cannot write output') ?? new CliError('UNEXPECTED', error.message);
  process.stderr.write(`wardkeep: ${message}\n`);
  process.exit(CLI_ERROR_CODES[code]);
}

/** Uses raw mode, so that the terminal echoes nothing. */
async function askHidden(question: string): Promise<SecretBytes> {
  const { readHidden } = await import('./hidden-prompt.js');
  const { stdin, stderr } = process;
  stdin.setRawMode(true);
  stderr.write(question);
  stdin.resume();
  try {
    return await readHidden(stdin);
  } finally {
    stdin.setRawMode(false);
    stdin.pause();
    stderr.write('\n');
  }
}

/** Reads a stream until it ends or exceeds `maxBytes`. The caller detects an overflow by the result's length. */
export async function readUpTo(stream: Readable, maxBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > maxBytes) break;
  }
  const all = Buffer.concat(chunks);
  for (const chunk of chunks) chunk.fill(0);
  return all;
}

/** Reads a saved wallet, seed words and Fedimint invites. */
import { utf8 } from '@wardkeep/crypto/internal';
import {
  canonicalWallet,
  FEDIMINT_WALLET_TITLE,
  isProtocolError,
  mergeFedimintInvites,
  parseFedimintInvites,
  parseFedimintWallet,
  visibleLines,
  type FedimintWallet,
} from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { askSecret } from '../input/ask-secret.js';
import { readText } from '../input/text-input.js';
import type { Terminal } from '../terminal/terminal.js';

/** A backup checks only an invite's checksum, so it may hold one that Fedimint cannot decode. */
export const isReadable = (invite: string): boolean => mergeFedimintInvites([invite]).length > 0;

const INVITE_START = /\s+(?=fed11|fedimint)/i;

/** Splits a text before each invite, also if a mail program has broken its lines. */
const splitAtInvites = (text: string): string[] => visibleLines(text).join(' ').trim().split(INVITE_START);

function parseInvites(pieces: readonly string[]): string[] {
  const codes = parseFedimintInvites(pieces.map((piece) => piece.replace(/\s+/g, '')));
  if (!codes.every(isReadable)) throw new CliError('FILE_INVALID', 'an invite names no guardian or no federation');
  return codes;
}

/** Like {@link readText}, but `-` at a terminal is a hidden prompt. */
async function readOrAsk<T>(
  file: string,
  terminal: Terminal,
  what: string,
  question: string,
  parse: (text: string) => T,
) {
  const isAsked = file === '-' && terminal.isInteractive;
  const text = await (isAsked ? askSecret(terminal, question) : readText(file, terminal, what));
  try {
    return parse(text);
  } catch (cause) {
    throw isProtocolError(cause) ? new CliError('FILE_INVALID', cause.message, { cause }) : cause;
  }
}

/**
 * Reads a saved wallet, or its words, which may be numbered and followed by invites.
 *
 * @throws CliError FILE_UNREADABLE, FILE_INVALID
 */
export const readWallet = (file: string, terminal: Terminal): Promise<Omit<FedimintWallet, 'app'>> =>
  readOrAsk(file, terminal, 'wallet', 'Seed words (hidden): ', (text) => {
    if (text.includes(FEDIMINT_WALLET_TITLE)) return parseFedimintWallet(utf8(text));
    const [words = '', ...invites] = splitAtInvites(text);
    const mnemonic = words.replace(/\P{L}+/gu, ' ');
    return canonicalWallet({ mnemonic, invites: parseInvites(invites), app: 'unknown', walletNumber: 0 });
  });

/** @throws CliError FILE_UNREADABLE, FILE_INVALID */
export const readInvites = (file: string, terminal: Terminal): Promise<string[]> =>
  readOrAsk(file, terminal, 'invite', 'Invite of any Fedimint guardian (hidden): ', (text) =>
    parseInvites(splitAtInvites(text)),
  );

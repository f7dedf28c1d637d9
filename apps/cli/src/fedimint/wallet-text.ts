/** Parses a wallet or invites as people save, type and mail them. Errors give positions, and never quote the text. */
import { type InvitesInText, readSeedText, type SeedPhraseCheck, splitInvites } from '@wardkeep/client/internal';
import { ENGLISH_MNEMONICS, utf8 } from '@wardkeep/crypto/internal';
import {
  canonicalWallet,
  FEDIMINT_WALLET_TITLE,
  type FedimintWallet,
  findFedimintWallet,
  mergeFedimintInvites,
  parseFedimintInvites,
  parseFedimintWallet,
} from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';

const invalid = (message: string): CliError => new CliError('FILE_INVALID', message);

/** A backup checks only an invite's checksum, so it may hold one that Fedimint cannot decode. */
export const isReadable = (invite: string): boolean => mergeFedimintInvites([invite]).length > 0;

/** Returns the lines without invisible characters, unusual spaces, and the marks of a quoted mail. */
const plainLines = (text: string): string[] =>
  text
    .replace(/\p{Cf}/gu, '')
    .split(/\r\n|[\n\r\u0085\u2028\u2029]/)
    .map((line) => line.replace(/\s+/g, ' ').replace(/^[> ]+| $/g, ''));

/** An invite that has lost its beginning must not pass for a comment. A federation's id, which is hexadecimal, may. */
const hasFragment = (line: string): boolean => line.match(/[a-z\d]{40,}/gi)?.some((run) => /[g-z]/i.test(run)) ?? false;

function wholeInvites({ invites, rest, brokenLine }: InvitesInText): string[] {
  const line = brokenLine ?? rest.split('\n').findIndex(hasFragment) + 1;
  if (line > 0) throw invalid(`the code in line ${String(line)} is altered, cut short or not a fedimint invite`);
  return parseFedimintInvites(invites.map(({ code }) => code));
}

function readableInvites(found: InvitesInText): string[] {
  const codes = wholeInvites(found);
  if (!codes.every(isReadable)) throw invalid('an invite names no guardian or no federation');
  return codes;
}

/** @throws CliError FILE_INVALID if the text has no invite, or a damaged one */
export function parseInviteText(text: string): string[] {
  const codes = readableInvites(splitInvites(plainLines(text).join('\n')));
  if (codes.length === 0) throw invalid('the text has no fedimint invite, which begins with fed1 or fedimint');
  return codes;
}

function describeFault(seed: SeedPhraseCheck): string {
  const count = String(seed.words.length);
  if (seed.status === 'unknown-words') {
    const places = seed.unknown.map(({ place }) => place).join(', ');
    return `these seed words are not on the english bip-39 list: number ${places}; correct them, and remove any other text`;
  }
  const faults: Partial<Record<SeedPhraseCheck['status'], string>> = {
    empty: 'the text has no seed words',
    'wrong-count': `a seed has 12, 15, 18, 21 or 24 words, got ${count}`,
    'unclear-order':
      'the seed words may run down the columns or along the rows: type the number of each word before it',
    'unclear-start': 'it is unclear where the seed begins: remove any text before it, and number its words',
    stray: `the seed words must be numbered from 1 to ${count} or not at all, without other digits or symbols`,
    extra: `other text follows the first ${count} seed words: correct it or remove it`,
    'too-long': 'the text is too long for a seed: keep only the seed words and the invites',
  };
  return faults[seed.status] ?? 'a seed word is wrong or out of order: compare each with the original, and number them';
}

/** Undoes what a mail does to a saved wallet: a greeting before it, wrapped lines, and a signature after its comments. */
function parseMailedWallet(text: string): FedimintWallet {
  const found = splitInvites(text);
  const invites = wholeInvites(found);
  const lines = found.rest.split('\n');
  const title = lines.findIndex((line) => line.includes(FEDIMINT_WALLET_TITLE));
  // Joined lines leave empty ones behind, so that the parser's line numbers are those of the file.
  const unwrapped = lines.map(() => '');
  let current = title;
  for (const [at, line] of lines.entries()) {
    if (at < title) continue;
    const start = lines[current]?.startsWith('#') === true ? /^(?:App|Wallet number|Seed words|Invite):/ : /^#|:/;
    if (start.test(line)) current = at;
    unwrapped[current] = `${unwrapped[current] ?? ''} ${line}`;
  }
  return canonicalWallet({ ...parseFedimintWallet(utf8(unwrapped.join('\n'))), invites });
}

export interface TypedWallet extends Omit<FedimintWallet, 'app'> {
  /** Says why the words, which are a seed in the order typed, may be meant in another order. Finding money settles that. */
  readonly doubt?: string;
}

/**
 * Parses a saved wallet, or seed words as the portal reads them, with any invites.
 *
 * @throws CliError FILE_INVALID; ProtocolError FEDIMINT_WALLET_INVALID, FEDIMINT_WALLET_TOO_NEW
 */
export function parseWalletText(given: string): TypedWallet {
  const text = plainLines(given).join('\n');
  if (text.includes(FEDIMINT_WALLET_TITLE)) return findFedimintWallet(utf8(text)) ?? parseMailedWallet(text);
  // The portal reports such symbols, because they may be a passphrase. A Fedimint seed has none.
  const { seed, ...found } = readSeedText(text.replace(/[^\p{L}\p{M}\p{N}\s:：=]/gu, ' ').replace(/ +/g, ' '));
  const invites = readableInvites(found);
  const walletOf = (words: readonly string[]) =>
    canonicalWallet({ mnemonic: words.join(' '), invites, app: 'unknown', walletNumber: 0 });
  // An ambiguous seed also fits another format, but Fedimint knows only BIP-39.
  if (seed.status === 'valid' || seed.status === 'ambiguous') return walletOf(seed.words);
  const typed = found.rest.toLowerCase().match(/\p{L}+/gu) ?? [];
  if (!ENGLISH_MNEMONICS.isMnemonic(typed)) throw invalid(describeFault(seed));
  return { ...walletOf(typed), doubt: describeFault(seed) };
}

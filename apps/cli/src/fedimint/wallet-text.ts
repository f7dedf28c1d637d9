/** Parses a wallet or invites as people save, type and mail them. Errors give positions, and never quote the text. */
import {
  type InvitesInText,
  MIN_WORDS,
  readSeedText,
  type SeedPhraseCheck,
  splitInvites,
} from '@wardkeep/client/internal';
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

const SEED_LABEL = 'Seed words:';
const FIELD = /^(?:App|Wallet number|Seed words|Invite):/;
/** As a line or in JSON. Neither "wallet" nor "app" is a seed word. */
const WALLET_NUMBER = /\bwallet[ _]?number"? ?[:=]? ?"?(\d+)(?=[",}]|$)/im;
const APP = /^App:.*|"app": ?"[^"\n]*"/im;

const isComment = (line: string): boolean => line.startsWith('#');
const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];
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

export interface TypedWallet extends Omit<FedimintWallet, 'app'> {
  /** Says why the words, which are a seed in the order typed, may be meant in another order. Finding money settles that. */
  readonly doubt?: string;
  /** Set if the mail or comments around a saved wallet seem to hold another seed, which is not read. */
  readonly hasOtherSeed?: true;
}

/** Reads seed words as the portal does, and the invites beside them. */
function readSeed(text: string): Omit<TypedWallet, 'walletNumber'> {
  // The portal reports such symbols, because they may be a passphrase. A Fedimint seed has none.
  const { seed, ...found } = readSeedText(text.replace(/[^\p{L}\p{M}\p{N}\s:：=]/gu, ' ').replace(/ +/g, ' '));
  const invites = readableInvites(found);
  // An ambiguous seed also fits another format, but Fedimint knows only BIP-39.
  if (seed.status === 'valid' || seed.status === 'ambiguous') return { mnemonic: seed.words.join(' '), invites };
  const typed = wordsIn(found.rest);
  if (!ENGLISH_MNEMONICS.isMnemonic(typed)) throw invalid(describeFault(seed));
  return { mnemonic: typed.join(' '), invites, doubt: describeFault(seed) };
}

/** Notes whether text that was not read has a seed's worth of listed words in a row, other than the wallet's own. */
function besideText(wallet: TypedWallet, unread: readonly string[]): TypedWallet {
  const words = wordsIn(unread.join('\n')).join(' ').replaceAll(wallet.mnemonic, '-').split(' ');
  const marks = words.map((word) => (ENGLISH_MNEMONICS.words.includes(word) ? 'w' : ' ')).join('');
  return marks.includes('w'.repeat(MIN_WORDS)) ? { ...wallet, hasOtherSeed: true } : wallet;
}

/** Undoes what a mail does to a saved wallet: a subject and greeting before it, wrapped or joined lines, and a signature. */
function parseMailedWallet(given: string): TypedWallet {
  const isJoined = given.includes(`${FEDIMINT_WALLET_TITLE}1 App:`);
  const text = isJoined ? given.replace(/ (?=App:|Wallet number:|Seed words:|Invite:|# )/g, '\n') : given;
  const found = splitInvites(text);
  const invites = wholeInvites(found);
  const [whole, lines] = [text.split('\n'), found.rest.split('\n')];
  // A subject line may repeat the title.
  const title = lines.findIndex((line) => line.startsWith(FEDIMINT_WALLET_TITLE));
  // Each field or comment has the lines that continue it. They leave empty entries, so that errors give the file's line numbers.
  const entries = lines.map((): string[] => []);
  let current = title;
  for (const [at, line] of lines.entries()) {
    if (at < title) continue;
    const isInvite = whole[at]?.startsWith('Invite:') === true && !line.startsWith('Invite:');
    const start = entries[current]?.[0]?.startsWith('#') === true ? FIELD : /^#|:/;
    if (isInvite || start.test(line)) current = at;
    // The invite is read already, so what follows it is a comment.
    entries[current]?.push(isInvite ? `#${line}` : line);
  }
  const typed = entries.find(([first]) => first?.startsWith(SEED_LABEL));
  const words = typed?.join('\n').slice(SEED_LABEL.length) ?? '';
  // An app's words are in order, however a mail has wrapped them. Any others were typed in.
  const seed = typed === undefined || ENGLISH_MNEMONICS.isMnemonic(words.trim().split(/\s+/)) ? null : readSeed(words);
  const unwrapped = entries.map((each) => (each === typed && seed ? SEED_LABEL + seed.mnemonic : each.join(' ')));
  const wallet = canonicalWallet({ ...parseFedimintWallet(utf8(unwrapped.join('\n'))), invites });
  return besideText({ ...seed, ...wallet }, [...lines.slice(0, title), ...unwrapped.filter(isComment)]);
}

/** Reads a person's own note. If it gives a wallet number, it may also name the app, as a saved wallet does. */
function parseNote(text: string): TypedWallet {
  const [label, digits = '0'] = WALLET_NUMBER.exec(text) ?? [];
  const seed = readSeed(label === undefined ? text : text.replace(label, '').replace(APP, ''));
  return { ...seed, ...canonicalWallet({ ...seed, app: 'unknown', walletNumber: Number(digits) }) };
}

/**
 * Parses a saved wallet, or seed words as the portal reads them, with any invites.
 *
 * @throws CliError FILE_INVALID; ProtocolError FEDIMINT_WALLET_INVALID, FEDIMINT_WALLET_TOO_NEW
 */
export function parseWalletText(given: string): TypedWallet {
  const lines = plainLines(given);
  const text = lines.join('\n');
  if (!text.includes(FEDIMINT_WALLET_TITLE)) return parseNote(text);
  const saved = findFedimintWallet(utf8(text));
  return saved === null ? parseMailedWallet(text) : besideText(saved, lines.filter(isComment));
}

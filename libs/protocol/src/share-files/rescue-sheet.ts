/**
 * The rescue sheet: the paper that opens a guardian's copies (docs/protocol/share-files.md). Its text is an age identity file
 * whose comments say whose it is. A restore needs two codes from it, the key and the fingerprint, and each has a checksum.
 * People see the fingerprint as the “check code”, because they know a federation's twelve words as its fingerprint.
 */
import {
  AGE_IDENTITY_BYTES,
  CryptoError,
  decodeBech32m,
  encodeAgeIdentity,
  encodeBech32m,
  findAgeIdentity,
  isAgeRecipient,
  SecretBytes,
  sha256,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { ProtocolError } from '../errors.js';
import { toAsciiDigits } from '../input/digits.js';

/** The format version that this software writes. It reads all versions up to this one. */
export const RESCUE_SHEET_FORMAT = 1;
const FINGERPRINT_PREFIX = 'wkroot';
const FINGERPRINT_BYTES = 16;
/** Keeps the QR code small enough for a phone's camera. */
const MAX_NOTE_CHARACTERS = 300;
/** Enough for the sheets of the largest federation. */
const MAX_TEXT_CHARACTERS = 65_536;

/** A rescue sheet. The last three fields are notes for people, have no checksum, and are null if they were not typed. */
export interface RescueSheet {
  /** The age identity that opens the copies. The caller wipes it. */
  readonly identity: SecretBytes;
  /** The {@link rootKeyFingerprint} that a genuine copy has. */
  readonly fingerprint: string;
  readonly guardian: string | null;
  /** Where the copies are, without credentials. */
  readonly storage: string | null;
  /** The day in UTC, such as `2027-01-31`. */
  readonly madeOn: string | null;
}

/** One of the sheet's two codes: a prefix, then `length` characters of bech32. */
interface Code<T> {
  readonly name: string;
  readonly prefix: string;
  /** Matches the prefix in {@link lettersAndDigits}, however its `O` and `1` were read. */
  readonly typedPrefix: RegExp;
  readonly length: number;
  readonly find: (code: string) => T | null;
}

const KEY: Code<SecretBytes> = {
  name: 'key',
  prefix: 'AGE-SECRET-KEY-PQ-1',
  typedPrefix: /AGESECRETKEYPQ[1IL]/,
  length: 58,
  find: (code) => findAgeIdentity(code),
};
const FINGERPRINT: Code<string> = {
  name: 'check code',
  prefix: 'WKROOT1',
  typedPrefix: /WKR[O0]{2}T[1IL]/,
  length: 32,
  find: (code) => (isFingerprint(code) ? code : null),
};
/** Bech32 lacks these four characters, because they look like others. */
const LOOKALIKES: Readonly<Record<string, string>> = { O: '0', I: 'L', 1: 'L', B: '8' };
const NOTE = /^[#> \t]*(guardian|storage|made)[ \t]*:(.*)$/gim;

/** Identifies a root key without revealing it: `WKROOT1` and 32 characters. */
export function rootKeyFingerprint(rootKey: SecretBytes): string {
  const digest = sha256(utf8('wardkeep/v1/root-key-fingerprint'), rootKey.reveal());
  return encodeBech32m(FINGERPRINT_PREFIX, digest.subarray(0, FINGERPRINT_BYTES)).toUpperCase();
}

function isFingerprint(text: string): boolean {
  try {
    return text.startsWith(FINGERPRINT.prefix) && decodeBech32m(FINGERPRINT_PREFIX, text).length === FINGERPRINT_BYTES;
  } catch (error) {
    if (error instanceof CryptoError) return false;
    throw error;
  }
}

/** A root key's fingerprint in a request or a setting. */
export const rootFingerprintField = z.string().refine(isFingerprint, 'must be a fingerprint that begins with WKROOT1');
/** The public half of a sheet's key in a request or a setting. */
export const ageRecipientField = z.string().refine(isAgeRecipient, 'must be an age key that begins with age1pq1');

/**
 * Makes a sheet with a new key. Notes are reduced to one line of 300 characters.
 *
 * @param about - `now` is in milliseconds since 1970
 * @throws ProtocolError RESCUE_SHEET_INVALID if the fingerprint is malformed
 */
export function createRescueSheet(
  about: Pick<RescueSheet, 'fingerprint' | 'guardian' | 'storage'> & { readonly now: number },
  rng: Rng,
): RescueSheet {
  if (!isFingerprint(about.fingerprint)) throw mistyped(FINGERPRINT);
  return {
    identity: SecretBytes.random(rng, AGE_IDENTITY_BYTES),
    fingerprint: about.fingerprint,
    guardian: oneLine(about.guardian),
    storage: oneLine(about.storage),
    madeOn: new Date(about.now).toISOString().slice(0, 10),
  };
}

function oneLine(note: string | null): string | null {
  const line = (note ?? '').replace(/[\s\p{Cc}]+/gu, ' ').trim();
  return Array.from(line).slice(0, MAX_NOTE_CHARACTERS).join('').trim() || null;
}

/** The text of the sheet's QR code. Saved as a file, it works with `age -d -i`. */
export function encodeRescueSheet({ identity, fingerprint, guardian, storage, madeOn }: RescueSheet): string {
  const notes = { Guardian: guardian, Storage: storage, Made: madeOn, Fingerprint: fingerprint };
  const comments = Object.entries(notes).flatMap(([label, note]) => {
    const line = oneLine(note);
    return line === null ? [] : [`# ${label}: ${line}`];
  });
  const title = `# Wardkeep rescue sheet, format ${RESCUE_SHEET_FORMAT}`;
  return [title, ...comments, encodeAgeIdentity(identity), ''].join('\n');
}

/** The two codes to print for typing, each as its prefix and then groups of four characters. */
export function printedRescueSheet(sheet: RescueSheet): { key: string[]; fingerprint: string[] } {
  const grouped = (code: string, prefix: string): string[] => [
    prefix,
    ...(code.slice(prefix.length).match(/.{1,4}/g) ?? []),
  ];
  return {
    key: grouped(encodeAgeIdentity(sheet.identity), KEY.prefix),
    fingerprint: grouped(sheet.fingerprint, FINGERPRINT.prefix),
  };
}

/**
 * Reads one sheet, scanned or typed. Case, spacing, punctuation, the order of the codes and other text do not matter.
 *
 * @throws ProtocolError RESCUE_SHEET_INVALID, RESCUE_SHEET_NEWER
 */
export function parseRescueSheet(text: string): RescueSheet {
  const [identity, ...otherKeys] = readCodes(text, KEY);
  const [fingerprint, ...otherFingerprints] = readCodes(text, FINGERPRINT);
  if (otherKeys.length + otherFingerprints.length > 0) throw invalid('text holds several rescue sheets: give only one');
  const notes = [...text.matchAll(NOTE)];
  const note = (name: string): string | null =>
    oneLine(notes.find(([, label]) => label?.toLowerCase() === name)?.[2] ?? null);
  return { identity, fingerprint, guardian: note('guardian'), storage: note('storage'), madeOn: note('made') };
}

/**
 * Reads only the keys of one or more sheets, as {@link parseRescueSheet} does. A key opens a copy, but does not show who wrote it.
 *
 * @throws ProtocolError RESCUE_SHEET_INVALID, RESCUE_SHEET_NEWER
 */
export function parseRescueKeys(text: string): SecretBytes[] {
  return readCodes(text, KEY);
}

/** Returns each distinct code of a kind. */
function readCodes<T>(text: string, kind: Code<T>): [T, ...T[]] {
  const [, ...tails] = codesIn(text).split(kind.typedPrefix);
  const codes = tails.map((tail) => tail.slice(0, kind.length).replace(/./g, (typed) => LOOKALIKES[typed] ?? typed));
  const [first, ...others] = [...new Set(codes)].map((code) => {
    const value = kind.find(kind.prefix + code);
    if (value === null) throw mistyped(kind);
    return value;
  });
  if (first === undefined) throw invalid(`rescue sheet's ${kind.name} is missing: it begins with ${kind.prefix}`);
  return [first, ...others];
}

/** Leaves out the notes, where a name could resemble a code, and checks the format. */
function codesIn(text: string): string {
  if (text.length > MAX_TEXT_CHARACTERS)
    throw invalid(`rescue sheet must be at most ${MAX_TEXT_CHARACTERS} characters, got ${text.length}`);
  const rest = text.replace(NOTE, '');
  const format = Number(/rescue\s+sheet\W+format\s+(\d{1,6})/i.exec(toAsciiDigits(rest))?.[1] ?? RESCUE_SHEET_FORMAT);
  if (format > RESCUE_SHEET_FORMAT) {
    const limit = `only format ${RESCUE_SHEET_FORMAT} is supported`;
    throw new ProtocolError(
      'RESCUE_SHEET_NEWER',
      `rescue sheet has format ${format}, but ${limit}: update this software`,
    );
  }
  return lettersAndDigits(rest);
}

const lettersAndDigits = (text: string): string =>
  toAsciiDigits(text)
    .normalize('NFKD')
    .toUpperCase()
    .replace(/[^A-Z0-9]/g, '');

const invalid = (message: string): ProtocolError => new ProtocolError('RESCUE_SHEET_INVALID', message);
const mistyped = ({ name, prefix, length }: Code<unknown>): ProtocolError =>
  invalid(`rescue sheet's ${name} has a typing mistake: check the ${length} characters after ${prefix}`);

import { encodeBase64url, type Rng, sha256, utf8 } from '@wardkeep/crypto/internal';
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import type { Database, Reads, Tx } from '../database/index.js';
import { SettingsRepository } from '../settings/settings.repository.js';

export const SETUP_CODE_TTL_MS = 24 * 60 * 60_000;

const StoredSetupCode = z.object({
  hash: z.string(),
  expiresAt: z.int(),
  /** A `first-operator` code is void once the node has an account, however that was created. */
  scope: z.union([z.enum(['first-operator', 'any-operator']), z.object({ operator: z.string() })]),
});
export type StoredSetupCode = z.infer<typeof StoredSetupCode>;
type Scope = StoredSetupCode['scope'];

/** Crockford's base 32, which omits letters that resemble digits. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CHARACTERS = 16;

/** Generates an 80-bit setup code: four groups of four letters and digits. */
export function newSetupCode(rng: Rng): string {
  const letters = [...rng.bytes(CHARACTERS)].map((byte) => ALPHABET.charAt(byte % ALPHABET.length)).join('');
  return (letters.match(/.{4}/g) ?? []).join('-');
}

/** A code among the words with which a command printed it. */
const PRINTED = /(?<![\w-])[0-9A-Z]{4}(?:-[0-9A-Z]{4}){3}(?![\w-])/;

/** Hashes a setup code for storage, ignoring case, spaces and dashes. A fast hash suffices for 80 random bits. */
export function hashSetupCode(code: string): string {
  const plain = toAsciiDigits(PRINTED.exec(code)?.[0] ?? code)
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1');
  return encodeBase64url(sha256(utf8(`wardkeep/1/setup-code/${plain}`)));
}

/** A node has one code for each operator, and one that names none. */
export const setupCodeSetting = (scope: Scope): 'setup-code' | `setup-code/${string}` =>
  typeof scope === 'string' ? 'setup-code' : `setup-code/${scope.operator}`;

const store = (tx: Tx, code: StoredSetupCode): Promise<void> =>
  SettingsRepository.saveIn(tx, setupCodeSetting(code.scope), JSON.stringify(code));

/** A stored setup code can be only its hash. */
const isBareHash = (text: string): boolean => !text.startsWith('{');

/** Makes a code valid from `now`, in place of the previous one. */
export function saveSetupCode(tx: Tx, code: string, now: number, scope: Scope = 'first-operator'): Promise<void> {
  return store(tx, { hash: hashSetupCode(code), expiresAt: now + SETUP_CODE_TTL_MS, scope });
}

/** @returns The stored code, which may have expired. */
export async function findSetupCode(
  settings: SettingsRepository,
  scope: Scope = 'first-operator',
  reader?: Reads,
): Promise<StoredSetupCode | null> {
  const text = await settings.find(setupCodeSetting(scope), reader);
  return text === null || isBareHash(text) ? null : StoredSetupCode.parse(JSON.parse(text));
}

/** Starts the lifetime of a code that was stored without one. */
export async function dateSetupCode(database: Database, now: number): Promise<void> {
  const settings = new SettingsRepository(database);
  const hash = await settings.find('setup-code');
  if (hash === null || !isBareHash(hash)) return;
  await database.write(async (tx) => {
    if (await settings.remove(tx, 'setup-code', hash))
      await store(tx, { hash, expiresAt: now + SETUP_CODE_TTL_MS, scope: 'first-operator' });
  });
}

/** Carries the code that authorized a restore into the restored database, whose passkeys may be for another host name. */
export function keepSetupCode(tx: Tx, code: StoredSetupCode): Promise<void> {
  return store(tx, { ...code, scope: 'any-operator' });
}

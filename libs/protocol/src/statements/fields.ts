/** Field schemas of statements, and accessors for per-path fields. Every value has exactly one encoding. */
import { encodeBase64url, type SigningKey, KEM_KEY_BYTES } from '@wardkeep/crypto/internal';
import { LIMITS } from '../limits.js';
import * as z from 'zod';

/** Exactly `bytes` bytes in unpadded base64url (RFC 4648 §5), with zero trailing bits for a unique encoding. */
export function base64urlOf(bytes: number) {
  const full = Math.floor(bytes / 3) * 4;
  const rest = bytes % 3;
  const tail = rest === 0 ? '' : rest === 1 ? '[A-Za-z0-9_-][AQgw]' : '[A-Za-z0-9_-]{2}[AEIMQUYcgkosw048]';
  return z.string().regex(new RegExp(`^[A-Za-z0-9_-]{${full}}${tail}$`), {
    error: `must be ${bytes} bytes in base64url without padding`,
  });
}

/** At most `maximumBytes` bytes in unpadded base64url. */
export function base64urlUpTo(maximumBytes: number) {
  return z
    .string()
    .max(Math.ceil((maximumBytes * 4) / 3))
    .refine(isBase64url, { error: 'must be base64url without padding' });
}

/** Avoids a single regular expression, whose backtracking overflows the stack at a few megabytes. */
function isBase64url(text: string): boolean {
  if (/[^A-Za-z0-9_-]/.test(text)) return false;
  const rest = text.length % 4;
  return (
    rest === 0 ||
    (rest === 2 && /[AQgw]$/.test(text.slice(-1))) ||
    (rest === 3 && /[AEIMQUYcgkosw048]$/.test(text.slice(-1)))
  );
}

/** SHA-256 digest. */
export const digestField = base64urlOf(32);
/** Identifier of a statement: SHA-256 of its signing bytes. */
export const statementIdField = base64urlOf(32).brand<'StatementId'>();
export type StatementId = z.infer<typeof statementIdField>;
/** Identifier of a federation: the id of its founding config. */
export const federationIdField = base64urlOf(32).brand<'FederationId'>();
export type FederationId = z.infer<typeof federationIdField>;
/** Ed25519 public key (RFC 8032). */
export const signingKeyField = base64urlOf(32).brand<'SigningKeyText'>();
export type SigningKeyText = z.infer<typeof signingKeyField>;

/** The public half of a signing key, as statements carry it. */
export const publicKeyText = ({ publicKey }: SigningKey): SigningKeyText =>
  encodeBase64url(publicKey) as SigningKeyText;
/** X25519 public key (RFC 7748). */
export const sealingKeyField = base64urlOf(32).brand<'SealingKeyText'>();
export type SealingKeyText = z.infer<typeof sealingKeyField>;
/** X-Wing public key. */
export const kemKeyField = base64urlOf(KEM_KEY_BYTES);
/** Ed25519 signature. */
export const signatureField = base64urlOf(64);
/** Encoding of a ristretto255 point (RFC 9496); decoded and checked where it is used. */
export const pointField = base64urlOf(32);
/** Encoding of a ristretto255 scalar, little-endian. */
export const scalarField = base64urlOf(32);
/** Identifier of a backup: 16 bytes of a hash (`backupIdOf`). */
export const backupIdField = base64urlOf(16).brand<'BackupId'>();
export type BackupId = z.infer<typeof backupIdField>;
/** Identifier of an invite: 16 random bytes. */
export const inviteIdField = base64urlOf(16).brand<'InviteId'>();
export type InviteId = z.infer<typeof inviteIdField>;
/** 32 random bytes, used once. */
export const nonceField = base64urlOf(32);

/** Milliseconds since 1970-01-01 UTC. */
export const timestampField = z.int().min(0);
/** An epoch number, from 1. Each reshare starts a higher one. */
export const epochField = z.int().min(1);
/** The generation of a guardian's signing key within an epoch: 1, and higher after each restore. */
export const generationField = z.int().min(1);
/** A guardian's index, 1 to 255. */
export const indexField = z.int().min(1).max(255);
/** A backup's version number, from 1. */
export const backupVersionField = z.int().min(1).max(1_000_000);
/** Highest possible attempt number. */
export const MAX_ATTEMPTS = 1000;
/** An attempt number, from 1. */
export const attemptField = z.int().min(1).max(MAX_ATTEMPTS);

/** A backup's paths: independent ways to decrypt it, each with its own keys, shares and release conditions. */
export const PATHS = ['recovery', 'inheritance'] as const;
/** A path of a backup: `recovery` or `inheritance`. */
export const pathField = z.enum(PATHS);
export type Path = z.infer<typeof pathField>;

/** One value per path of the backup; at least one path. */
export function perPath<T extends z.ZodType>(value: T) {
  return z
    .strictObject({ recovery: value.optional(), inheritance: value.optional() })
    .refine((paths) => paths.recovery !== undefined || paths.inheritance !== undefined, {
      error: 'must name at least one path',
    });
}

/** One value per guardian index, as a list sorted by index without repeats. */
export function perGuardian<T extends z.ZodRawShape>(shape: T) {
  return inIndexOrder(z.strictObject({ index: indexField, ...shape }));
}

/** A list of entries that each have a guardian's `index`, in rising order. */
export function inIndexOrder<T extends z.ZodType>(entrySchema: T) {
  return z
    .array(entrySchema)
    .max(50)
    .refine(
      (entries) =>
        entries.every(
          (entry, at) => at === 0 || (entries[at - 1] as { index: number }).index < (entry as { index: number }).index,
        ),
      { error: 'must be sorted by index without repeats' },
    );
}

/** A short line of user-visible text: trimmed, NFC, and without invisible or bidirectional control characters. */
export function lineField(maximum: number) {
  return z
    .string()
    .min(1)
    .max(maximum)
    .refine((text) => text === text.trim() && text.normalize('NFC') === text && !hidesText(text), {
      error: 'must be one trimmed line without control, direction or invisible characters',
    });
}

const UNSEEN = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;
/** Allowed exceptions: joiners after a mark or in cursive scripts, and the joiners and selectors of emoji sequences. */
const SHAPING =
  /\p{Extended_Pictographic}\ufe0f(?:[\u200c\u200d](?=[\p{L}\p{M}\p{Extended_Pictographic}]))?|([\p{M}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Mongolian}\p{Extended_Pictographic}\p{Emoji_Modifier}])[\u200c\u200d](?=[\p{L}\p{M}\p{Extended_Pictographic}])/gu;

/** Whether a text has characters that hide or reorder part of it (UTS 39, UAX 9). */
export function hidesText(text: string): boolean {
  return UNSEEN.test(text.replace(SHAPING, ' $1'));
}

/** A node's URL: https, or http on loopback only. */
export const urlField = z
  .string()
  .max(200)
  .refine(isNodeUrl, { error: 'must be an https URL (http only on loopback) without query or fragment' });

/** A browser's web push endpoint (RFC 8030): https, or http on loopback only. */
export const pushEndpointField = z
  .string()
  .max(1000)
  .refine((text) => isNodeUrl(text.replace(/\?.*$/s, '')), { error: 'must be an https URL (http only on loopback)' });

/** Whether a text is a URL that a node may announce: https, or http on loopback, no credentials, query or fragment. */
export function isNodeUrl(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const url = new URL(text);
  if (url.username !== '' || url.password !== '' || url.search !== '' || url.hash !== '') return false;
  if (url.protocol === 'https:') return true;
  return url.protocol === 'http:' && ['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname);
}

/** A statement nested in another message, as canonical text. */
export const envelopeTextField = z.string().min(2).max(LIMITS.statementBytes);

/** One value per path, as in statements. A path that the backup lacks is omitted. */
export type PerPath<T> = Readonly<Partial<Record<Path, T | undefined>>>;

/** Lists the paths that are present with their values, `recovery` first. */
export function pathEntries<T>(paths: PerPath<T>): readonly (readonly [Path, T])[] {
  return PATHS.flatMap((path) => {
    const value = paths[path];
    return value === undefined ? [] : [[path, value] as const];
  });
}

/** The order in which emergency tools try paths. Words come first, because only they show who made a backup. */
export const wordsFirst = <T extends { readonly unlock: string }>(paths: readonly (readonly [Path, T])[]) =>
  paths.toSorted(([, a], [, b]) => Number(a.unlock === 'quorum') - Number(b.unlock === 'quorum'));

/** The inverse of {@link pathEntries}. */
export function perPathOf<T>(entries: Iterable<readonly [Path, T]>): { recovery?: T; inheritance?: T } {
  return Object.fromEntries(entries);
}

/** Whether two objects have the same paths. */
export function samePaths(a: PerPath<unknown>, b: PerPath<unknown>): boolean {
  return PATHS.every((path) => (a[path] === undefined) === (b[path] === undefined));
}

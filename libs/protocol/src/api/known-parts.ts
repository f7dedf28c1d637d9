/**
 * Leaves out of a response what the caller already has (docs/protocol/responses.md#known-parts).
 *
 * The node builds its whole response as ever, and only then replaces each part whose digest the request lists by a reference,
 * `{ $known: digest }`. The signature covers the reference, and so the part. A part is a long text, such as a statement, or an
 * outline: one of the response's lists or objects, with references for its long texts. So a list of any length that has not
 * changed costs one digest, and one that has changed costs only its outline and its new texts.
 */
import { canonicalizeSent, encodeBase64url, memoize, sha256, utf8 } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { digestField } from '../statements/fields.js';

/** Maximum number of digests in a request: the manifest, epoch part, policy and receipt of 64 backups, and a reserve. */
export const MAX_KNOWN_PARTS = 384;

/** A reference to anything shorter would save nothing, because its digest crosses the line twice. */
const MIN_PART_LENGTH = 128;

/** The member of a request that lists the digests of the parts which the caller has. */
export const knownPartsField = z.array(digestField).max(MAX_KNOWN_PARTS).optional();

/** Texts and outlines, by digest. */
export type KnownParts = ReadonlyMap<string, unknown>;

const hash = (part: unknown): string => encodeBase64url(sha256(utf8(canonicalizeSent([part]))));
/** Every guardian returns the same statements, and returns them again. */
const hashText = memoize((text) => ({ digest: hash(text) }), 256);

export const digestOfPart = (part: unknown): string => (typeof part === 'string' ? hashText(part).digest : hash(part));

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null;

function mapMembers(value: object, change: (member: unknown) => unknown): object {
  if (Array.isArray(value)) return value.map((member) => change(member));
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, change(member)]));
}

function withReferences(value: unknown, isReplaced: (digest: string, text: string) => boolean): unknown {
  if (isNested(value)) return mapMembers(value, (member) => withReferences(member, isReplaced));
  if (typeof value !== 'string' || value.length < MIN_PART_LENGTH) return value;
  const digest = digestOfPart(value);
  return isReplaced(digest, value) ? { $known: digest } : value;
}

/**
 * The node's side: replaces the parts that the request lists.
 *
 * @returns a body that is only to be sent. It has the route's type once the caller has restored it
 */
export function omitKnownParts<Body extends object>(response: Body, digests: readonly string[] = []): Body {
  if (digests.length === 0) return response;
  const known = new Set(digests);
  return mapMembers(response, (member) => {
    if (!isNested(member)) return member;
    const digest = digestOfPart(withReferences(member, () => true));
    return known.has(digest) ? { $known: digest } : withReferences(member, (each) => known.has(each));
  }) as Body;
}

/** The parts of a whole response that are worth keeping for the next request. */
export function partsOf(response: object): KnownParts {
  const parts = new Map<string, unknown>();
  for (const [name, member] of Object.entries(response)) {
    if (!isNested(member) || name === 'responseSignature') continue;
    const outline = withReferences(member, (digest, text) => parts.set(digest, text).has(digest));
    if (JSON.stringify(outline).length >= MIN_PART_LENGTH) parts.set(digestOfPart(outline), outline);
  }
  return parts;
}

/** The most that a node's lists may nest, with the outlines that they refer to. Honest ones need a quarter of it. */
const MAX_DEPTH = 32;

/**
 * The caller's side: the response that the node would have sent without `known`.
 *
 * @param limit - about the most characters that the result may have, because a few references can stand for very many
 * @returns null if the response refers to a part that was not listed, or is too large
 */
export function restoreKnownParts(response: unknown, parts: KnownParts, limit: number): unknown {
  let left = limit;
  const restore = (value: unknown, depth: number): unknown => {
    left -= typeof value === 'string' ? value.length + 2 : 2;
    if (depth > MAX_DEPTH) left = -1;
    if (left < 0 || !isNested(value)) return value;
    if (!('$known' in value)) return mapMembers(value, (member) => restore(member, depth + 1));
    const part = typeof value.$known === 'string' ? parts.get(value.$known) : undefined;
    if (part === undefined) left = -1;
    return restore(part, depth + 1);
  };
  const whole = restore(response, 0);
  return left < 0 ? null : whole;
}

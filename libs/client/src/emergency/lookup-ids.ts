/** Derives the id under which a federation stores a person's backups. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { earlyLookupIds } from '@wardkeep/protocol/internal/early-format';
import {
  lookupId,
  normalizeIdentity,
  type CanonicalIdentity,
  type IdentityInput,
  type LookupId,
  otherSpellings,
} from '@wardkeep/protocol/internal';

/** Caches lookup ids per federation, because each costs an Argon2id call. */
export interface LookupIds {
  /** For the name as typed, and for its other spellings. */
  readonly current: (federationId: string) => Promise<LookupId[]>;
  readonly early: ReturnType<typeof earlyLookupIds>;
}

/** The canonical forms of the name as typed, and of its other spellings. */
export const canonicalNamesOf = (identity: IdentityInput, now: number): CanonicalIdentity[] =>
  [identity, ...otherSpellings(identity, now)].map((name) => normalizeIdentity(name, now).canonical);

/** Each format has its own normaliser, which runs only when a file of that format is read. */
export function lookupIdsOf(identity: IdentityInput, now: number): LookupIds {
  const known = new Map<string, Promise<LookupId[]>>();
  const derive = async (federationId: string): Promise<LookupId[]> => {
    const ids: LookupId[] = [];
    for (const name of canonicalNamesOf(identity, now)) ids.push(await lookupId(name, decodeBase64url(federationId)));
    return ids;
  };
  const current = async (federationId: string): Promise<LookupId[]> => {
    const found = known.get(federationId) ?? derive(federationId);
    known.set(federationId, found);
    return found;
  };
  return { current, early: earlyLookupIds(identity, now) };
}

import { queryOptions } from '@tanstack/react-query';
import { PORTAL_PATH } from '@wardkeep/protocol/internal';

/** Digest of the portal served at `base`, or null if there is none. @throws TypeError if the request fails */
export async function servedDigest(base: string): Promise<string | null> {
  const response = await fetch(`${base}${PORTAL_PATH}`);
  const answer: unknown = response.ok ? await response.json() : null;
  const digest = typeof answer === 'object' && answer !== null && 'digest' in answer ? answer.digest : null;
  return typeof digest === 'string' && /^[0-9a-f]{64}$/.test(digest) ? digest : null;
}

/** The digest reported by this origin's node; null if no guardian served this page. */
export const portalDigestQuery = queryOptions({
  queryKey: ['portal-digest'],
  staleTime: Infinity,
  queryFn: () => servedDigest('.'),
});

import { type IdentityInput, normalizeIdentity, ProtocolError } from '@wardkeep/protocol/internal';

/** Returns the name and date as guardians will store them, or why they cannot. */
export function readIdentity(identity: IdentityInput, now: number) {
  try {
    return { normalized: normalizeIdentity(identity, now), error: null };
  } catch (error) {
    if (error instanceof ProtocolError) return { normalized: null, error };
    throw error;
  }
}

import type { ClaimOverview } from '@wardkeep/client/browser';
import type { OpenClaimInput } from '@wardkeep/client/internal';
import { type IdentityInput, MAX_OTHER_SPELLINGS, mayShareMeeting, otherSpellings } from '@wardkeep/protocol/internal';
import { portalClient } from '../device/client.js';

export const likelySpellings = (identity: IdentityInput, now: number): IdentityInput[] =>
  otherSpellings(identity, now).slice(0, MAX_OTHER_SPELLINGS);

/** This device's unfinished recoveries under other spellings of a recovery's name. */
export function claimsBeside(
  { sent, federationId, openedAt }: ClaimOverview,
  claims: readonly ClaimOverview[],
): ClaimOverview[] {
  if (sent?.heir !== null) return [];
  return claims.filter(
    (other) =>
      other.federationId === federationId &&
      other.isFinished !== true &&
      other.sent?.heir === null &&
      mayShareMeeting(sent.identity, other.sent.identity, openedAt),
  );
}

/** Opens a recovery under each spelling. One that every guardian refuses is not kept, so it is offered again. */
export async function openSpellings(
  spellings: readonly IdentityInput[],
  shared: Pick<OpenClaimInput, 'federationId' | 'contact'>,
): Promise<void> {
  for (const identity of spellings) await portalClient().openClaim({ ...shared, identity });
}

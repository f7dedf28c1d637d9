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

/** Opens a recovery under each spelling. One that no guardian accepts is forgotten, so that it is offered again. */
export async function openSpellings(
  spellings: readonly IdentityInput[],
  shared: Pick<OpenClaimInput, 'federationId' | 'contact'>,
): Promise<void> {
  const client = portalClient();
  const listIds = async () => (await client.overview()).claims.map(({ claimId }) => claimId);
  for (const identity of spellings) {
    const before = await listIds();
    try {
      await client.openClaim({ ...shared, identity });
    } catch (error) {
      // Another tab may have opened a claim meanwhile, so the name must fit too.
      for (const { claimId, sent } of (await client.overview()).claims) {
        const isThis = sent?.identity.surname === identity.surname && sent.identity.givenNames === identity.givenNames;
        if (isThis && !before.includes(claimId)) await client.dropClaim(claimId);
      }
      throw error;
    }
  }
}

import type { FederationView } from '@wardkeep/client/browser';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { appLink, encodeInvite, GUARDIANS_PARAMETER, INVITE_LIMITS } from '@wardkeep/protocol/internal';

const GIVEN_GUARDIANS = new RegExp(`[?&]${GUARDIANS_PARAMETER}=[^&]*`, 'g');

/** How to run the app while a federation has no home. */
export const OWN_COPY_COMMAND = 'npm run portal';

/** An invite without a token, with each guardian's current address. */
export const guardiansCode = ({ federationId, epoch, configId, guardians }: FederationView): string =>
  encodeInvite({
    federationId: decodeBase64url(federationId),
    epoch,
    configHash: decodeBase64url(configId),
    guardianUrls: [...new Set(guardians.flatMap(({ urls }) => urls.slice(0, 1)))].slice(0, INVITE_LIMITS.guardianUrls),
  });

/**
 * Links to a page of the app at a federation's home; null if it has none.
 *
 * @param fragment - a route or a code, without the `#`. Addresses that it carries give way to the current ones
 */
export function homeLink(federation: FederationView, fragment: string): string | null {
  if (federation.home === undefined) return null;
  const own = fragment.replace(GIVEN_GUARDIANS, '').replace(/^([^?&]*)&/, '$1?');
  return appLink(federation.home.url, own === '' ? '/' : own, guardiansCode(federation));
}

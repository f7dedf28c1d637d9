// Builds the links in mail to owners, heirs and claimants. A static home knows no guardian, so each link names some.
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  appLink,
  encodeInvite,
  isProtocolError,
  LINK_CHARACTERS,
  type SealedConfig,
} from '@wardkeep/protocol/internal';

/** Where one mail leads its reader. */
export interface MailLinks {
  /** Without a home, links open the sender's own page, which can only check up, veto and export keys. */
  readonly hasHome: boolean;
  /** The sender's address, without a final slash. */
  readonly ownUrl: string;
  /** @param route - A screen of the app, such as `/backups`. */
  to(route: string): string;
}

interface Places {
  readonly config: Pick<SealedConfig, 'federationId' | 'epoch' | 'id'>;
  readonly home: string | undefined;
  readonly ownUrl: string;
  /** One address of each current guardian. */
  readonly guardianUrls: readonly string[];
}

/**
 * A link stays within `LINK_CHARACTERS`, below the 998 at which mail programs must break a line. The sender's address comes
 * first, and the app learns from any one guardian those that did not fit.
 */
export function mailLinksOf({ config, home, guardianUrls, ...places }: Places): MailLinks {
  const ownUrl = withoutFinalSlash(places.ownUrl);
  const page = home ?? ownUrl;
  const federation = {
    federationId: decodeBase64url(config.federationId),
    epoch: config.epoch,
    configHash: decodeBase64url(config.id),
  };
  const findLink = (route: string, urls: readonly string[]): string | null => {
    try {
      return appLink(page, route, encodeInvite({ ...federation, guardianUrls: urls }));
    } catch (error) {
      // A guardian could otherwise stop everyone's warnings, by announcing an address that no code can hold.
      if (isProtocolError(error, 'INVITE_URL_INVALID')) return null;
      throw error;
    }
  };
  const to = (route: string): string => {
    const named: string[] = [];
    let link = `${page}/#${route}`;
    for (const url of new Set([ownUrl, ...guardianUrls.map(withoutFinalSlash)])) {
      const longer = findLink(route, [...named, url]);
      if (longer === null || (longer.length > LINK_CHARACTERS && named.length > 0)) continue;
      named.push(url);
      link = longer;
    }
    return link;
  };
  return { hasHome: home !== undefined, ownUrl, to };
}

export const withoutFinalSlash = (url: string): string => url.replace(/\/+$/, '');

/** Reads where a link says that the guardians are. Anyone can write a link, so its addresses are only places to ask. */
import type { FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite, looksLikeAddress, parseInvite, ProtocolError, splitLink } from '@wardkeep/protocol/internal';

export interface LinkedGuardians {
  readonly federationId: string;
  readonly epoch: number;
  readonly urls: readonly string[];
  /** An invite with only these facts: a token or a name in the link is dropped. */
  readonly code: string;
}

/** Returns null if the text has no valid code, as when a mail program has cut the link. The rest of that link still works. */
export function findLinkedGuardians(text: string | undefined): LinkedGuardians | null {
  if (text === undefined) return null;
  try {
    const { federationId, epoch, configHash, guardianUrls } = parseInvite(text);
    const code = encodeInvite({ federationId, epoch, configHash, guardianUrls });
    return { federationId: encodeBase64url(federationId), epoch, urls: guardianUrls, code };
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/** Whether the link may know more than the device. Most links do not, and cost no request. */
export function hasNews(linked: LinkedGuardians, stored: Pick<FederationView, 'epoch' | 'guardians'>): boolean {
  if (linked.epoch !== stored.epoch) return linked.epoch > stored.epoch;
  const known = stored.guardians.flatMap(({ urls }) => urls);
  return linked.urls.some((url) => !known.includes(url));
}

/** The link's addresses, if it is of the same federation as a paper or an invite. */
export const addressesFor = (code: string, linked: LinkedGuardians | null): readonly string[] =>
  linked !== null && linked.federationId === findLinkedGuardians(code)?.federationId ? linked.urls : [];

/**
 * The addresses in what someone has entered: one address, a link or a code.
 *
 * @throws ProtocolError INVITE_… if it is none of these. Words are never taken for an address, which would leak them.
 */
export const addressesIn = (text: string): readonly string[] =>
  looksLikeAddress(text) ? [text] : parseInvite(splitLink(text).guardians ?? text).guardianUrls;

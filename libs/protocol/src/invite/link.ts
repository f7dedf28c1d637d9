/** Scannable links to a guardian's portal. The code is in the URL fragment, which browsers do not send. */
import { encodeInvite, parseInvite } from './invite-code.js';

/** A longer link needs a QR code of over 97 modules a side, which phones read poorly from paper. */
export const LINK_CHARACTERS = 800;

/** Builds a portal link for a code; null unless `portalUrl` is https, so that the bare code must be used. */
export function codeLink(portalUrl: string | undefined, code: string): string | null {
  return portalUrl?.startsWith('https://') === true ? `${portalUrl}/#${code}` : null;
}

/** Like {@link codeLink} for an invite code, but drops guardian URLs until the link is short enough to scan. */
export function inviteLink(portalUrl: string | undefined, code: string): string | null {
  const link = codeLink(portalUrl, code);
  if (link === null || link.length <= LINK_CHARACTERS) return link;
  const invite = parseInvite(code);
  const guardianUrls = invite.guardianUrls.slice(0, -1);
  return guardianUrls.length === 0 ? link : inviteLink(portalUrl, encodeInvite({ ...invite, guardianUrls }));
}

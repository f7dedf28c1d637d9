import type { FederationView } from '@wardkeep/client/browser';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  encodeInvite,
  type Invite,
  INVITE_LIMITS,
  type PaperCode,
  printableCode,
  type PrintableCode,
} from '@wardkeep/protocol/internal';
import { portalUrl } from '../links/portal-url.js';

/** What kits and letters say about a federation. None of it is secret or grants access. */
export interface KitContent {
  readonly federation: string;
  readonly fingerprint: readonly string[];
  readonly approvals: { readonly needed: number; readonly all: number };
  readonly guardians: readonly { readonly name: string; readonly contact: string; readonly urls: readonly string[] }[];
}

export function kitContent({ name, fingerprint, size, guardians }: FederationView): KitContent {
  return {
    federation: name,
    fingerprint,
    approvals: { needed: size.approvalThreshold, all: size.guardians },
    guardians: guardians.map((each) => ({ name: each.name, contact: each.contact, urls: each.urls })),
  };
}

function inviteOf({ federationId, configId, epoch, guardians }: FederationView): Invite {
  return {
    federationId: decodeBase64url(federationId),
    epoch,
    configHash: decodeBase64url(configId),
    guardianUrls: guardians.flatMap(({ urls }) => urls.slice(0, 1)),
  };
}

/** An invite without an enrolment token or names. */
export const plainInvite = (federation: FederationView): string => encodeInvite(inviteOf(federation));

/** @param page - URL of the current page */
export function codeOnPaper(
  federation: FederationView,
  paper: Omit<PaperCode, 'invite'> & { readonly kind: 'kit' | 'letter' },
  page: string,
): PrintableCode {
  const portal = portalUrl(federation, page);
  const invite = inviteOf(federation);
  // A long code loses its last URLs. The portal's own goes first, because it works whenever the link does.
  const guardianUrls = [...new Set([...(portal === undefined ? [] : [portal]), ...invite.guardianUrls])];
  const kept = guardianUrls.slice(0, INVITE_LIMITS.guardianUrls);
  return printableCode({ ...paper, invite: { ...invite, guardianUrls: kept } }, portal);
}

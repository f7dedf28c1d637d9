import type { FederationView } from '@wardkeep/client/browser';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  type BackupId,
  encodeInvite,
  encodePaperCode,
  type Invite,
  type PaperCode,
  printableCode,
} from '@wardkeep/protocol/internal';

/** What kits and letters say about a federation. None of it is secret or grants access. */
export interface KitContent {
  readonly federation: string;
  readonly fingerprint: readonly string[];
  readonly approvals: { readonly needed: number; readonly all: number };
  /** The app's address. Undefined if the federation has no home. */
  readonly home: string | undefined;
  /** Without their addresses, which a reader would take for places to open the app. The code has them. */
  readonly guardians: readonly { readonly name: string; readonly contact: string }[];
}

export function kitContent({ name, fingerprint, size, guardians, home }: FederationView): KitContent {
  return {
    federation: name,
    fingerprint,
    approvals: { needed: size.approvalThreshold, all: size.guardians },
    home: home?.url,
    guardians: guardians.map((each) => ({ name: each.name, contact: each.contact })),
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

/** The code inside a split kit: no enrolment token, no names and every guardian's address. */
export const codeInSplitKit = (federation: FederationView, backupIds: readonly BackupId[]): string =>
  backupIds.length === 0
    ? plainInvite(federation)
    : encodePaperCode({ kind: 'kit', invite: inviteOf(federation), backupIds });

export const codeOnPaper = (
  federation: FederationView,
  paper: Omit<PaperCode, 'invite'> & { readonly kind: 'kit' | 'letter' },
): string => printableCode({ ...paper, invite: inviteOf(federation) });

/** Which invites admitted a backup, as guardians report it to one that was not there (docs/protocol/membership.md#slips). */
import * as z from 'zod';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { indexField, inviteIdField, statementIdField } from '../statements/fields.js';

/** A report covers this many of a backup's newest versions. */
export const MAX_REPORTED_INVITES = 64;

const versionInvite = z.object({
  manifestId: statementIdField,
  inviteId: inviteIdField,
  /** Null if unknown. */
  issuerIndex: indexField.nullable(),
  /** Whether the invite is a slip for the version's identity. */
  isSlip: z.boolean(),
});
export type VersionInvite = z.infer<typeof versionInvite>;

export const reportedInvites = z.object({
  versions: z.array(versionInvite).max(MAX_REPORTED_INVITES),
  /** Whether the owner key in force needs a slip for a new name. Null if unknown. */
  needsSlip: z.boolean().nullable(),
});
export type ReportedInvites = z.infer<typeof reportedInvites>;

interface Witness {
  readonly index: GuardianIndex;
  readonly ownerKey: string | null;
  readonly invited?: ReportedInvites | undefined;
}

/**
 * What t witnesses report alike, so that an honest guardian has seen it. The issuer is counted apart from the invite: a guardian
 * that joined later knows an invite as that of the stand-in who signed it again.
 *
 * @param ownerKey - the agreed key in force, to which `needsSlip` applies
 */
export function corroboratedInvites(
  witnesses: readonly Witness[],
  ownerKey: string | null,
  size: FederationSize,
): ReportedInvites {
  const isCorroborated = (agrees: (witness: Witness) => boolean): boolean =>
    size.hasRecoverQuorum(witnesses.filter(agrees).map(({ index }) => index));
  const isListed = (own: VersionInvite, fields: readonly (keyof VersionInvite)[]): boolean =>
    isCorroborated(({ invited }) =>
      (invited?.versions ?? []).some((other) => fields.every((field) => other[field] === own[field])),
    );
  const admitted = witnesses
    .flatMap(({ invited }) => invited?.versions ?? [])
    .filter((each) => isListed(each, ['manifestId', 'inviteId', 'isSlip']));
  const issued = admitted.filter(
    (each) => each.issuerIndex !== null && isListed(each, ['manifestId', 'inviteId', 'isSlip', 'issuerIndex']),
  );
  const unissued = admitted.map((each) => ({ ...each, issuerIndex: null }));
  const versions = [...new Map([...unissued, ...issued].map((each) => [each.manifestId, each])).values()];
  // An open invite frees a key for good, so that report is the later one.
  const needsSlip = [false, true].find((value) =>
    isCorroborated((witness) => witness.ownerKey === ownerKey && witness.invited?.needsSlip === value),
  );
  return { versions, needsSlip: needsSlip ?? null };
}

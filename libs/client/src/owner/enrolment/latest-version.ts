/** Fetches the latest version and policy of a backup from the guardians. */
import {
  parseEnvelope,
  parseEnvelopeOf,
  parseGuardianIndex,
  verifyManifest,
  type BackupId,
  type BackupOrigin,
  type Body,
  type CheckUpResponse,
  type PendingForHeirs,
} from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../../core/across-epochs.js';
import {
  groupByAgreement,
  collect,
  hasEpochMismatch,
  type ClientContext,
  type JoinedFederation,
  type Outcome,
  type StoredBackup,
} from '../../core/index.js';
import { openChoiceOf, type OpenChoice } from '../health/open-choice.js';
import { agreedPending } from '../health/pending-for-heirs.js';
import { requestHealthOf } from '../health/request.js';
import { ItemReports } from '../health/same-items.js';
import { standingOf, type Standing, type StandingReport } from '../health/standing.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import type { VersionNumbers } from './seal-version.js';
import { policyNumberOf, stagedPoliciesOf } from './staged-policies.js';

/** The signed manifest of a version, and its newest policy. */
interface CommittedVersion {
  readonly backupVersion: number;
  readonly manifest: string;
  readonly policy: string;
}

/** The guardians' view of a backup, which may be newer than this device's. */
export interface LatestVersion {
  readonly numbers: VersionNumbers;
  /** The newest committed version; null unless t guardians agree on it. */
  readonly committed: CommittedVersion | null;
  /** The highest policy number of any committed version, void ones included. */
  readonly committedPolicyNumber: number;
  /** Every guardian's newest committed version, unverified. */
  readonly reported: readonly CommittedVersion[];
  readonly choice: OpenChoice;
  /** Null unless it was asked for, and a change for heirs is not in force yet. */
  readonly pending: PendingForHeirs | null;
}

interface VersionReport
  extends
    Omit<LatestVersion, 'numbers' | 'reported' | 'choice' | 'pending'>,
    VersionNumbers,
    Pick<CheckUpResponse, 'recovered' | 'pendingForHeirs'> {
  readonly origin: BackupOrigin;
}

/**
 * Asks the guardians for the latest version and policy of a backup. Only values that t guardians agree on count, so
 * Byzantine guardians can neither inflate the numbers nor loosen the policy.
 *
 * @returns the numbers for the next version, and the newest committed one; null unless t guardians know the backup
 */
export async function fetchLatestVersion(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  backupId: BackupId,
): Promise<LatestVersion | null> {
  return (await fetchBackupReport(context, federation, owner, { backupId, backupVersion: 1 })).latest;
}

/** As {@link fetchLatestVersion}, and tells from the same responses whether the backup is still this device's. */
export async function fetchBackupReport(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  own: Pick<StoredBackup, 'backupId' | 'backupVersion'>,
  { withPending = false } = {},
): Promise<{ latest: LatestVersion | null; standing: Standing; outcomes: readonly Outcome<unknown>[] }> {
  const asked = await acrossEpochs(
    context,
    federation,
    (current) => askAll(context, current, owner, own.backupId, withPending),
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );
  return {
    latest: latestIn(asked, own.backupId),
    standing: standingOf(own, asked.fresh, asked.size),
    outcomes: asked.outcomes,
  };
}

function latestIn({ ok, size }: Awaited<ReturnType<typeof askAll>>, backupId: BackupId): LatestVersion | null {
  const reports = ok.flatMap(({ index, value }): { index: number; value: VersionReport }[] =>
    value === null ? [] : [{ index, value }],
  );
  const agreedOn = (keyOf: (value: VersionReport) => string): VersionReport | null => {
    const [largest] = groupByAgreement(reports, keyOf);
    return largest !== undefined && size.hasRecoverQuorum(largest.indexes.map(parseGuardianIndex))
      ? largest.value
      : null;
  };
  const origin = agreedOn((value) => JSON.stringify(value.origin))?.origin;
  if (origin === undefined) return null;
  // The t-th highest is at most an honest guardian's number.
  const highest = (name: 'backupVersion' | 'policyNumber' | 'committedPolicyNumber'): number =>
    size.highestWithRecoverQuorum(reports.map(({ value }) => value[name])) ?? 0;
  return {
    numbers: { origin, backupVersion: highest('backupVersion') + 1, policyNumber: highest('policyNumber') + 1 },
    committedPolicyNumber: highest('committedPolicyNumber'),
    committed: agreedOn((value) => JSON.stringify(value.committed))?.committed ?? null,
    reported: reports.flatMap(({ value }) => value.committed ?? []),
    pending: agreedPending(
      reports.map(({ value }) => value.pendingForHeirs),
      size,
    ),
    choice: openChoiceOf(
      backupId,
      reports.map(({ value }) => value),
      size,
    ),
  };
}

/** Whether a version carries the policy of another one, which this device staged and never committed. */
export function hasStagedPolicy(stored: StoredBackup, { manifest, policy }: CommittedVersion): boolean {
  const { number, issuedAt } = parseEnvelopeOf(policy, 'policy').body;
  const isStaged = stagedPoliciesOf(stored).some((each) => each.number === number && each.issuedAt === issuedAt);
  return isStaged && parseEnvelopeOf(manifest, 'manifest').body.issuedAt !== issuedAt;
}

/** @returns the stored backup with the manifest and policy that another device of the owner has committed since, if any */
export function withNewest(stored: StoredBackup, found: LatestVersion | null): StoredBackup {
  const committed = found?.committed ?? null;
  if (committed === null) return stored;
  // A former key's versions and policies after the recovered ones are void.
  const isOwn = (text: string): boolean => parseEnvelope(text).body.signer.key === stored.ownerKey;
  const { backupVersion, manifest, policy } = committed;
  const isChanged = policyNumberOf(committed) > policyNumberOf(stored) && !hasStagedPolicy(stored, committed);
  return {
    ...stored,
    manifest: backupVersion > stored.backupVersion && isOwn(manifest) ? manifest : stored.manifest,
    policy: isChanged && isOwn(policy) ? policy : stored.policy,
  };
}

async function askAll(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  backupId: BackupId,
  withPending: boolean,
) {
  const { config, guardians, federationId } = federation;
  const fresh = new Map<number, StandingReport>();
  const items = new ItemReports(config.size);
  const collected = await collect<VersionReport | null>(
    context,
    guardians,
    async (guardian, options) => {
      const { response, body, isFresh } = await requestHealthOf(
        [backupId],
        context,
        federation,
        owner,
        guardian,
        options,
        { only: backupId, ...(withPending && { pendingOf: backupId }) },
      );
      if (!isFresh) return null;
      fresh.set(guardian.index, { health: body, response });
      items.add(guardian.index, { health: body, response });
      const held = body.backups.filter((backup) => backup.backupId === backupId);
      const versions = held.map((backup) => backup.backupVersion);
      const policies = response.statements.filter(
        (text) => text.includes('"type":"policy"') && text.includes(backupId),
      );
      const newest = policies
        .map((text) => parseEnvelopeOf(text, 'policy').body)
        .filter((policy) => policy.backupId === backupId)
        .toSorted((a, b) => b.number - a.number)[0];
      const manifests = response.statements.filter(
        (text) => text.includes('"type":"manifest"') && text.includes(backupId),
      );
      const [manifest] = manifests;
      if (versions.length === 0 || newest === undefined || manifest === undefined) return null;
      // No owner key is expected, because a former owner may have signed it. The backup id is a hash of the origin.
      const { header } = verifyManifest(manifest, { federationId }).body;
      if (header.backupId !== backupId) return null;
      const committed = newestCommitted(held, manifests, policies);
      // Parsed here, so that a malformed one is blamed on its sender.
      if (committed !== null) parseEnvelopeOf(committed.manifest, 'manifest');
      const voided = (response.voidPolicies ?? []).flatMap((each) => (each.backupId === backupId ? each.number : []));
      return {
        origin: header.origin,
        backupVersion: Math.max(...versions),
        policyNumber: Math.max(newest.number, ...voided),
        committedPolicyNumber: Math.max(committed === null ? 0 : policyNumberOf(committed), ...voided),
        committed,
        recovered: response.recovered,
        pendingForHeirs: response.pendingForHeirs,
      };
    },
    items.waiting,
  );
  return { ...collected, fresh, size: config.size };
}

/** A response has one manifest and one policy for each version, in the order of the health statement. */
function newestCommitted(
  held: Body<'health'>['backups'],
  manifests: readonly string[],
  policies: readonly string[],
): CommittedVersion | null {
  const versions = held.flatMap(({ status, backupVersion }, at) => {
    const [manifest, policy] = [manifests[at], policies[at]];
    if (status !== 'committed' || manifest === undefined || policy === undefined) return [];
    return [{ backupVersion, manifest, policy }];
  });
  return versions.toSorted((a, b) => b.backupVersion - a.backupVersion)[0] ?? null;
}

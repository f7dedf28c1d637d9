/** Fetches the latest version and policy of a backup from the guardians. */
import {
  parseEnvelopeOf,
  parseGuardianIndex,
  verifyManifest,
  type BackupId,
  type BackupOrigin,
  type Body,
  type RecoveryPolicy,
} from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../../internal/across-epochs.js';
import {
  groupByAgreement,
  collect,
  hasEpochMismatch,
  type ClientContext,
  type JoinedFederation,
  type StoredBackup,
} from '../../internal/index.js';
import { requestHealth } from '../check-up/request.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import type { VersionNumbers } from './seal-version.js';

/** The signed manifest of a version, and its newest policy. */
interface CommittedVersion {
  readonly backupVersion: number;
  readonly manifest: string;
  readonly policy: string;
}

/** The guardians' view of a backup, which may be newer than this device's. */
interface LatestVersion {
  readonly numbers: VersionNumbers;
  readonly policy: RecoveryPolicy;
  /** The signed policy statement, which contains the encrypted plan. */
  readonly policyText: string;
  /** The newest committed version; null unless t guardians agree on it. */
  readonly committed: CommittedVersion | null;
}

interface VersionReport extends Omit<LatestVersion, 'numbers'>, VersionNumbers {
  readonly origin: BackupOrigin;
}

/**
 * Asks the guardians for the latest version and policy of a backup. Only values that t guardians agree on count, so
 * Byzantine guardians can neither inflate the numbers nor loosen the policy.
 *
 * @returns the numbers for the next version, and the latest policy; null unless t guardians agree
 */
export async function fetchLatestVersion(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  backupId: BackupId,
): Promise<LatestVersion | null> {
  const { ok, size } = await acrossEpochs(
    context,
    federation,
    (current) => askAll(context, current, owner, backupId),
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );
  const reports = ok.flatMap(({ index, value }): { index: number; value: VersionReport }[] =>
    value === null ? [] : [{ index, value }],
  );
  const agreedOn = (keyOf: (value: VersionReport) => string): VersionReport | null => {
    const [largest] = groupByAgreement(reports, keyOf);
    return largest !== undefined && size.hasRecoverQuorum(largest.indexes.map(parseGuardianIndex))
      ? largest.value
      : null;
  };
  const latest = agreedOn((value) => JSON.stringify({ ...value, committed: null }));
  if (latest === null) return null;
  const { origin, backupVersion, policyNumber, policy, policyText } = latest;
  const numbers = { origin, backupVersion: backupVersion + 1, policyNumber: policyNumber + 1 };
  const committed = agreedOn((value) => JSON.stringify(value.committed))?.committed ?? null;
  return { numbers, policy, policyText, committed };
}

/** @returns the stored backup with the manifest and policy that another device of the owner has committed since, if any */
export function withNewest(stored: StoredBackup, found: LatestVersion | null): StoredBackup {
  const committed = found?.committed ?? null;
  if (committed === null) return stored;
  const numberOf = (policy: string): number => parseEnvelopeOf(policy, 'policy').body.number;
  return {
    ...stored,
    manifest: committed.backupVersion > stored.backupVersion ? committed.manifest : stored.manifest,
    policy: numberOf(committed.policy) > numberOf(stored.policy) ? committed.policy : stored.policy,
  };
}

async function askAll(context: ClientContext, federation: JoinedFederation, owner: DeviceOwnerKey, backupId: BackupId) {
  const { config, guardians, federationId } = federation;
  const collected = await collect<VersionReport | null>(
    context,
    guardians,
    async (guardian, options) => {
      const { response, body, isFresh } = await requestHealth(context, federation, owner, guardian, options);
      if (!isFresh) return null;
      const held = body.backups.filter((backup) => backup.backupId === backupId);
      const versions = held.map((backup) => backup.backupVersion);
      const policies = response.statements.filter(
        (text) => text.includes('"type":"policy"') && text.includes(backupId),
      );
      const newest = policies
        .map((text) => ({ ...parseEnvelopeOf(text, 'policy').body, text }))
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
      const policy = newest.paths.recovery ?? {};
      return {
        origin: header.origin,
        backupVersion: Math.max(...versions),
        policyNumber: newest.number,
        policy,
        policyText: newest.text,
        committed: newestCommitted(held, manifests, policies),
      };
    },
    { step: 'check-up' },
  );
  return { ...collected, size: config.size };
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

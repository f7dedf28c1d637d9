/** Asks the guardians for the items of one owner key, and finds what t of them agree on. */
import { inSteps } from '@wardkeep/crypto/internal';
import {
  parseEnvelopeOf,
  parseGuardianIndex,
  verifyManifest,
  type BackupId,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import type { VerifiedHealth } from '../check-up/assess-backups.js';
import { queryGuardian } from '../check-up/check-up.js';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  collect,
  groupByAgreement,
  hasEpochMismatch,
  openFederation,
  type ClientContext,
  type JoinedFederation,
  type Outcome,
} from '../core/index.js';
import { ItemReports } from '../owner/health/same-items.js';
import type { DeviceOwnerKey } from '../owner/owner-key.js';

/** An item's newest committed version, or its staged one if it has no other. */
export interface ReportedVersion {
  readonly manifest: VerifiedManifest;
  readonly policy: string;
  readonly policyNumber: number;
  readonly isCommitted: boolean;
}

export interface KeyReport extends VerifiedHealth {
  readonly versions: ReadonlyMap<BackupId, ReportedVersion>;
}

export interface KeyReports {
  readonly federation: JoinedFederation;
  readonly owner: DeviceOwnerKey;
  /** By guardian index. */
  readonly reports: ReadonlyMap<number, KeyReport>;
  readonly outcomes: readonly Outcome<KeyReport>[];
}

/** @param known - the key's items on this device */
export async function collectKeyReports(
  context: ClientContext,
  owner: DeviceOwnerKey,
  known: readonly BackupId[],
): Promise<KeyReports> {
  const ask = async (federation: JoinedFederation) => {
    const items = new ItemReports(federation.config.size);
    const { ok, outcomes } = await collect(
      context,
      federation.guardians,
      async (guardian, options) => {
        const report = await queryGuardian(known, context, federation, owner, guardian, options, { withNames: true });
        items.add(guardian.index, report);
        return { ...report, versions: await inSteps(() => versionsIn(report)) };
      },
      items.waiting,
    );
    return { federation, owner, outcomes, reports: new Map(ok.map(({ index, value }) => [index, value])) };
  };
  return acrossEpochs(context, await openFederation(context, owner.stored.federationId), ask, ({ outcomes }) =>
    hasEpochMismatch(outcomes),
  );
}

/** A response has one policy for each version, in the order of the health statement, but omits a damaged manifest. */
function versionsIn({ health, response }: VerifiedHealth): KeyReport['versions'] {
  const textsOf = (type: string) => response.statements.filter((text) => text.includes(`"type":"${type}"`));
  const manifests = new Map(textsOf('manifest').map((text) => [parseEnvelopeOf(text, 'manifest').id, text]));
  const policies = textsOf('policy');
  const ranked = health.backups
    .map((held, at) => ({ ...held, policy: policies[at], isCommitted: held.status !== 'staged' }))
    .sort((a, b) => Number(b.isCommitted) - Number(a.isCommitted) || b.backupVersion - a.backupVersion);
  const versions = new Map<BackupId, ReportedVersion>();
  for (const { backupId, manifestId, policy, isCommitted } of ranked) {
    const text = manifests.get(manifestId);
    if (versions.has(backupId) || text === undefined || policy === undefined) continue;
    const manifest = verifyManifest(text, { federationId: health.federationId });
    const policyNumber = parseEnvelopeOf(policy, 'policy').body.number;
    versions.set(manifest.body.header.backupId, { manifest, policy, policyNumber, isCommitted });
  }
  return versions;
}

/** Whether t guardians say so. One of any t is honest. */
export const isAgreed = ({ federation, reports }: KeyReports, says: (report: KeyReport) => boolean): boolean =>
  federation.config.size.hasRecoverQuorum(
    [...reports].flatMap(([index, report]) => (says(report) ? parseGuardianIndex(index) : [])),
  );

/** The newest version and policy that t guardians report. Null if fewer than q respond, who may all be behind. */
export function findAgreedVersion({ federation, reports }: KeyReports, backupId: BackupId): ReportedVersion | null {
  const { size } = federation.config;
  if (!size.hasApprovalQuorum([...reports.keys()].map(parseGuardianIndex))) return null;
  const reported = [...reports].flatMap(([index, { versions }]) => {
    const value = versions.get(backupId);
    return value === undefined ? [] : { index: parseGuardianIndex(index), value };
  });
  const [newest] = groupByAgreement(reported, ({ manifest, policy, isCommitted }) =>
    [manifest.id, policy, isCommitted].join(),
  )
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes))
    .sort((a, b) => b.value.policyNumber - a.value.policyNumber);
  return newest?.value ?? null;
}

/** The names that all these items have or had, according to one guardian. */
export const namesOf = ({ response }: KeyReport, ...ids: readonly BackupId[]) =>
  (response.names ?? []).filter(({ backupIds, formerIds }) =>
    ids.every((id) => backupIds.includes(id) || formerIds.includes(id)),
  );

/** Whether two items have or had a name in common; null unless t guardians agree. */
export function shareName(key: KeyReports, a: BackupId, b: BackupId): boolean | null {
  if (isAgreed(key, (report) => namesOf(report, a, b).length > 0)) return true;
  const areApart = (report: KeyReport): boolean =>
    namesOf(report, a, b).length === 0 && [a, b].every((id) => namesOf(report, id).length > 0);
  return isAgreed(key, areApart) ? false : null;
}

/** Whether a guardian says that the key is overridden on any item that shares a name with this one. */
export const saysReported = (report: KeyReport, id: BackupId): boolean =>
  namesOf(report, id).some(({ isReported }) => isReported);

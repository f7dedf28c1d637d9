/** Derives the findings of a check-up from the guardians' responses. */
import {
  type FederationSize,
  isWordless,
  LIMITS,
  parseGuardianIndex,
  type PathHeader,
  type CheckUpResponse,
  parseEnvelopeOf,
  type Body,
  type BackupId,
} from '@wardkeep/protocol/internal';
import { groupByAgreement, type StoredBackup, median, type DeviceState, type Outcome } from '../core/index.js';
import { isSameBackup } from '../owner/same-backup.js';
import type { AttendedRestores, BackupHealth, DeathReport, TakeOver } from '../owner/health/result.js';
import { standingOf, type StandingReport } from '../owner/health/standing.js';

/** Null if the device still owns the backup. Needs t reports, so Byzantine guardians alone cannot fake it. */
export function takeOverOf(
  backupId: string,
  responses: ReadonlyMap<number, Pick<CheckUpResponse, 'takeOvers'>>,
  size: FederationSize,
): TakeOver | null {
  const reports = [...responses].flatMap(([index, { takeOvers }]) => {
    const found = takeOvers.find((each) => each.backupId === backupId);
    return found === undefined ? [] : [{ ...found, index: parseGuardianIndex(index) }];
  });
  if (!size.hasRecoverQuorum(reports.map(({ index }) => index))) return null;
  return { at: median(reports.map(({ at }) => at)), approvals: median(reports.map(({ approvals }) => approvals)) };
}

/** The releases that t guardians report, except of this device's items. */
export function otherReleasesIn(
  responses: readonly (readonly [number, Pick<CheckUpResponse, 'otherReleases'>])[],
  device: Pick<DeviceState, 'backups'>,
  size: FederationSize,
): NonNullable<CheckUpResponse['otherReleases']> {
  const entries = responses.flatMap(([index, { otherReleases = [] }]) =>
    otherReleases.map((value) => ({ index, value })),
  );
  return groupByAgreement(entries, ({ claimId, backupId }) => `${claimId}/${backupId}`)
    .filter(({ indexes }) => size.hasRecoverQuorum(indexes.map(parseGuardianIndex)))
    .map(({ value }) => value)
    .filter(({ backupId }) => device.backups.every((own) => own.backupId !== backupId));
}

/** The items that t guardians keep for one owner key, and that this device lacks. */
export function otherBackupsIn(
  outcomes: readonly Outcome<StandingReport>[],
  { backups, enrolments }: Pick<DeviceState, 'backups' | 'enrolments'>,
  size: FederationSize,
): BackupId[] {
  const reports = new Map(outcomes.flatMap((each) => (each.kind === 'ok' ? [[each.index, each.value] as const] : [])));
  const ids = new Set([...reports.values()].flatMap(({ health }) => health.backups.map(({ backupId }) => backupId)));
  for (const { backupId } of [...backups, ...enrolments]) ids.delete(backupId);
  return [...ids].filter((backupId) => standingOf({ backupId, backupVersion: 1 }, reports, size).status === 'kept');
}

/** Returns one report per backup and death notice, newest first. */
export function deathReports(responses: ReadonlyMap<number, Pick<CheckUpResponse, 'deaths'>>): readonly DeathReport[] {
  const entries = [...responses].flatMap(([index, { deaths }]) => deaths.map((value) => ({ index, value })));
  return groupByAgreement(entries, ({ backupId, noticeId }) => `${backupId}/${noticeId}`)
    .map(({ value: { backupId }, values }) => {
      const reports = [...values.values()];
      const heardAt = Math.min(...reports.map((report) => report.heardAt));
      // Any guardian that has not seen the refutation will notify the heirs.
      const isAnswered = reports.every((report) => report.isAnswered);
      return { backupId, heardAt, answerBy: heardAt + LIMITS.deathNoticeSeconds * 1000, isAnswered };
    })
    .sort((a, b) => b.heardAt - a.heardAt);
}

/** A guardian counts only if it holds the same policy as this device. With another policy it may write to another address. */
export function mailSendersOf(
  { backupId, policy }: Pick<StoredBackup, 'backupId' | 'policy'>,
  responses: ReadonlyMap<number, Pick<CheckUpResponse, 'statements' | 'warnsByMail'>>,
): NonNullable<BackupHealth['mail']> {
  const current = [...responses].filter(([, { statements }]) => statements.includes(policy));
  const guardiansReporting = (warns: boolean): number[] =>
    current.filter(([, { warnsByMail }]) => warnsByMail.includes(backupId) === warns).map(([index]) => index);
  return { senders: guardiansReporting(true), nonSenders: guardiansReporting(false) };
}

/** Undefined if a slow guardian may be the only one who can warn her. */
export const knownMail = (mail: BackupHealth['mail'], outcomes: readonly Outcome<unknown>[]): BackupHealth['mail'] =>
  mail?.senders.length === 0 && outcomes.some(({ kind }) => kind === 'skipped') ? undefined : mail;

/** Given the paths of the owner's backups. Null if there was no attended restore since the last reshare. */
export function findAttendedRestores(
  { attended, size }: { readonly attended: readonly number[]; readonly size: FederationSize },
  paths: readonly Pick<PathHeader, 'unlock' | 'guessLimit'>[],
): AttendedRestores | null {
  if (attended.length === 0) return null;
  const limits = paths.filter(({ unlock }) => !isWordless(unlock)).map(({ guessLimit }) => guessLimit);
  const isHarmless = attended.length <= size.tolerableLiars;
  return { guardians: attended, moreGuesses: isHarmless ? 0 : Math.max(0, ...limits) };
}

/** A backup's stored version, or its pending renewal if t guardians have committed that and only their responses were lost. */
export function versionInForce(
  stored: StoredBackup,
  pending: DeviceState['enrolments'],
  reports: readonly Pick<Body<'health'>, 'backups'>[],
  size: FederationSize,
): StoredBackup {
  const renewal = pending.find((each) => isSameBackup(each, stored) && each.backupVersion > stored.backupVersion);
  if (renewal === undefined) return stored;
  const { federationId, backupId, backupVersion, ownerKey, label, manifest, epochPart, policy } = renewal;
  const { id, body } = parseEnvelopeOf(manifest, 'manifest');
  const holders = reports.filter(({ backups }) =>
    backups.some((each) => each.manifestId === id && each.status === 'committed'),
  );
  if (holders.length < size.recoverThreshold) return stored;
  const signed = { federationId, backupId, backupVersion, ownerKey, label, manifest, epochPart, policy };
  return { ...signed, receipts: [], committedAt: body.issuedAt };
}

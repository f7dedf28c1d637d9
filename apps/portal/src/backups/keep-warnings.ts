/** A check-up succeeds even if no guardian responds. It must not then take an alarm and its veto off the screen. */
import type { BackupHealth, CheckUpResult } from '@wardkeep/client/internal';

/** The optional members of a health are warnings, so they carry over. Who holds the backup is always the latest count. */
function withEarlierWarnings(latest: BackupHealth, shown: readonly BackupHealth[]): BackupHealth {
  const earlier = shown.find(
    ({ backupId, backupVersion }) => backupId === latest.backupId && backupVersion === latest.backupVersion,
  );
  if (earlier === undefined || latest.isRecoverable) return latest;
  return { ...earlier, ...latest, takenOver: latest.takenOver ?? earlier.takenOver };
}

/** Adds to `latest` the warnings of `shown` that it may lack only because guardians were silent. */
export function keepWarnings(shown: CheckUpResult | undefined, latest: CheckUpResult): CheckUpResult {
  const silent = latest.outcomes.filter(({ outcome }) => outcome !== 'ok').map(({ index }) => index);
  if (shown === undefined || silent.length === 0) return latest;
  const claims = shown.claims.filter(
    ({ claimId, backupId, reports }) =>
      silent.some((index) => reports.has(index)) &&
      !latest.claims.some((each) => each.claimId === claimId && each.backupId === backupId),
  );
  const mayLackDeaths = !latest.isHeard || latest.outcomes.some(({ outcome }) => outcome === 'skipped');
  const deaths = shown.deaths.filter(
    ({ backupId }) => mayLackDeaths && !latest.deaths.some((each) => each.backupId === backupId),
  );
  return {
    ...(shown.otherBackups !== undefined && { otherBackups: shown.otherBackups }),
    ...latest,
    claims: [...latest.claims, ...claims],
    deaths: [...latest.deaths, ...deaths],
    backups: latest.backups.map((health) => withEarlierWarnings(health, shown.backups)),
  };
}

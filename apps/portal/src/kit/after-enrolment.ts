import type { BackupOverview } from '@wardkeep/client/browser';
import type { Arrival } from './enrolled-notices.js';
import { kitNeedOf } from './kit-need.js';

/** The page that follows an enrolment, and its state: `path`, unless she must save a kit first. */
export function afterEnrolment(
  path: string,
  { backupId, missing }: { readonly backupId: string; readonly missing: readonly unknown[] },
  backups: readonly BackupOverview[],
): { readonly to: string; readonly state: Arrival } {
  const state = { enrolled: true, missing: missing.length, backupId };
  const backup = backups.find((each) => each.backupId === backupId);
  if (backup === undefined || kitNeedOf(backup) !== 'required') return { to: path, state };
  return { to: `/kit/${backup.federationId}`, state: { ...state, needsKit: true } };
}

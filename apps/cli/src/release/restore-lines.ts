import type { RestoreItem } from '@wardkeep/client/internal';

function nextStep({ status, backupId, releasableAt }: RestoreItem): string {
  const how = `wardkeep claim recover --backup=${backupId} --out FILE`;
  if (status === 'vetoed') return 'vetoed. If it is yours, ask your guardians for an override.';
  if (status === 'locked') return 'no guesses are left. Ask your guardians.';
  if (status !== 'waiting') return `if it is yours, run: ${how}`;
  return `${releasableAt === null ? 'after more approvals' : `from ${new Date(releasableAt).toISOString()}`}, run: ${how}`;
}

/** Says how many backups are restored, and the way to each of the others. */
export function restoreLines(items: readonly RestoreItem[]): string[] {
  if (items.length < 2) return [];
  const left = items.filter(({ status }) => status !== 'restored');
  return [
    `${String(items.length - left.length)} of ${String(items.length)} restored.`,
    ...left.map((item) => `Backup of ${new Date(item.committedAt).toISOString()}: ${nextStep(item)}`),
  ];
}

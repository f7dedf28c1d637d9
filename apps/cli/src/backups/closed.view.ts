import type { BackupHealth } from '@wardkeep/client/internal';
import { backupReference } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';

export const meetingAdvice = (backupId: string): string =>
  `Meet your guardians with your ID, and give them the reference ${backupReference(backupId)}.`;

/** What guardians keep of a backup's deleted and replaced versions, and how far their erasure is. */
export function closedLines({ backupId, closed }: Pick<BackupHealth, 'backupId' | 'closed'>): string[] {
  if (closed === undefined) return [];
  const { count, requestedAt, signatures, signaturesNeeded } = closed;
  const kept = `  Guardians keep ${String(count)} closed ${count === 1 ? 'version' : 'versions'}.`;
  if (signatures >= signaturesNeeded)
    return [
      `${kept} They have agreed to an erasure. It takes a few hours, and waits for any claim, dispute or missing copy.`,
    ];
  if (requestedAt === null) return [`${kept} To ask for an erasure: wardkeep erase --backup=${backupId}`];
  return [
    `${kept} An erasure was asked for on ${formatTime(requestedAt)}, and ${String(signatures)} of ${String(signaturesNeeded)} have signed.`,
    `  ${meetingAdvice(backupId)}`,
  ];
}

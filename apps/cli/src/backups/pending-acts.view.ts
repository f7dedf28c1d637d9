import type { PendingAct } from '@wardkeep/client/internal';
import { formatTime } from '../terminal/time.js';

const NAMES: Readonly<Record<PendingAct['type'], string>> = {
  veto: 'your veto of claim',
  'check-in': 'your check-in for backup',
  deletion: 'your deletion of backup',
  'erasure-request': 'your request to erase backup',
  policy: 'your change of conditions, heirs or address for backup',
  claim: 'your claim',
  join: 'your request to join claim',
  withdraw: 'your withdrawal of claim',
};

export const describeAct = ({ type, claimId, backupId }: PendingAct): string =>
  `${NAMES[type]} ${claimId ?? backupId ?? ''}`;

function reversalLines({ reversedBy, actId, backupId }: PendingAct): string[] {
  if (reversedBy === 'renew') return [`  To keep the backup instead: wardkeep renew --backup=${backupId ?? ''}`];
  if (reversedBy === 'undoChange') return [`  To undo it: wardkeep pending --undo=${actId}`];
  return reversedBy === 'withdrawClaim' ? [`  To withdraw it: wardkeep claim withdraw --claim=${actId}`] : [];
}

/** Each act that may still take effect, with what she can do about it. A claim's vetoes for several backups are one line. */
export function pendingActLines(acts: readonly PendingAct[]): string[] {
  const vetoed = new Set(acts.flatMap(({ type, claimId }) => (type === 'veto' ? (claimId ?? []) : [])));
  return [
    ...[...vetoed].map(
      (id) => `VETO NOT CONFIRMED: claim ${id} may go on. Each check-up sends the veto again. Call your guardians.`,
    ),
    ...acts
      .filter(({ type }) => type !== 'veto')
      .flatMap((act) => [
        `PENDING since ${formatTime(act.signedAt)}: ${describeAct(act)}. It may still take effect.`,
        `  To send it again: wardkeep pending --resend=${act.actId}`,
        ...reversalLines(act),
      ]),
  ];
}

import type { CaseView, ContestedClaim } from '@wardkeep/operator';
import { describeReason } from '../claims/claim.view.js';
import { formatTime } from '../terminal/time.js';

function describeAct({ kind, name = '', reason }: ContestedClaim['acts'][number]): string {
  return {
    veto: 'stopped with an owner key (veto)',
    link: `paused through a warning that ${name} mailed`,
    operator: `paused by ${name}`,
    hold: `put on hold by ${name}`,
    rejection: `rejected by ${name}${reason === undefined ? '' : `, ${describeReason(reason)}`}`,
  }[kind];
}

/** Says who acted against the other claims on this person. Their status alone would not tell, once they have ended. */
export function contestedLines({ contestedClaims }: CaseView): string[] {
  if (contestedClaims.length === 0) return [];
  return [
    'WARNING: another claim on this person was stopped, paused or rejected. That does not block this one, so find out why before you approve.',
    ...contestedClaims.flatMap(({ claimId, kind, openedAt, status, acts }) => [
      `  ${kind === 'inheritance' ? 'Inheritance' : 'Recovery'} ${claimId}, opened ${formatTime(openedAt)}, now ${status}`,
      ...acts.map((act) => `    ${formatTime(act.knownAt)}: ${describeAct(act)}`),
    ]),
  ];
}

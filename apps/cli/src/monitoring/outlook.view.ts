import type { Outlook, RestoreStepId, Shortfall } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

const STEPS: Readonly<Record<RestoreStepId, string>> = {
  return: 'Bring enough nodes back (wardkeep guardian find-peer URL)',
  acknowledge:
    'Have the restored nodes acknowledged (if they cannot be: wardkeep guardian claim-instance --former-destroyed)',
  'restart-waits': 'Restart all waits (wardkeep guardian restart-all-waits)',
  storage: 'Connect your storage again, in the admin app',
  'drop-renewals': 'Bring back older versions of lost backups (wardkeep guardian drop-renewals)',
  reshare: 'Get new keys with a reshare (wardkeep reshare propose)',
  copy: 'Make new copies',
};

const SHORTFALLS: Readonly<Record<Shortfall, string>> = {
  'no-mail':
    'No guardian that responds can send email, so no owner is warned of a claim by email. Set it up in the admin app.',
  'no-first-copies': 'New owners cannot enrol until more guardians have set up their copies.',
  'nothing-copied': 'Too few guardians report a copy that holds any backup, so a fire could destroy them all.',
};

function answerOf({ isPossible, isFrozen, notBefore, coversAllBackups }: Outlook['recovery']): string {
  if (!isPossible) return isFrozen ? 'paused for a reshare' : 'NOT POSSIBLE today';
  const when =
    notBefore === null ? 'possible today' : `not before ${formatTime(notBefore)}, because all waits restarted`;
  return coversAllBackups ? when : `${when}, but perhaps not for every backup`;
}

export function outlookLines(outlook: Outlook | null): string[] {
  if (outlook === null) return [];
  const { guardians, needed, recovery, shortfalls, checklist } = outlook;
  const ready = guardians.filter(({ state }) => state === 'ready').length;
  const answer = `Recovery: ${answerOf(recovery)}. Guardians ready: ${String(ready)}; needed: ${String(needed)}.`;
  const steps = (checklist ?? []).map(({ id, isDone, waitingFor }) => {
    const names = waitingFor.map(({ name }) => name).join(', ');
    return `  [${isDone ? 'x' : ' '}] ${STEPS[id]}${names === '' ? '' : `. Waiting for: ${names}`}`;
  });
  const warnings = shortfalls.map((each) => `WARNING: ${SHORTFALLS[each]}`);
  return [answer, ...warnings, ...(checklist === null ? [] : ['After the restore:', ...steps])];
}

import { dayOf, type OwnPolicy } from '@wardkeep/client/internal';
import {
  asksNamed,
  type InheritancePolicy,
  type PathHeader,
  type Plan,
  type RecoveryPolicy,
} from '@wardkeep/protocol/internal';
import { formatDay, formatDuration, formatTime } from '../terminal/time.js';

export function policyLines(
  backupId: string,
  { number, issuedAt, paths, plan }: OwnPolicy,
  unlock: PathHeader['unlock'] | null,
): string[] {
  const { recovery, inheritance } = paths;
  return [
    `Backup ${backupId}, policy ${String(number)} of ${formatTime(issuedAt)}`,
    ...(recovery === undefined ? [] : recoveryLines(recovery)),
    ...(inheritance === undefined ? [] : heirsLines(inheritance, plan, unlock)),
    ...(plan === null ? ['  No notes for guardians.'] : planLines(plan)),
  ];
}

function recoveryLines({ delaySeconds, approvals, heirs }: RecoveryPolicy): string[] {
  return [
    `  Recovery: waiting time ${lengthOf(delaySeconds)}; approvals: ${countOf(approvals)}.`,
    ...(heirs === false ? ['  Heirs cannot use the recovery path.'] : []),
  ];
}

function heirsLines(asked: InheritancePolicy, plan: Plan | null, unlock: PathHeader['unlock'] | null): string[] {
  const { executors, together, standIn, papers, notBefore, silenceSeconds } = asked;
  const names = executors.map(({ digest, guardianIndex }) => {
    const identity = plan?.executors.find((each) => each.digest === digest)?.identity;
    const name = identity === undefined ? 'a person whose name this device cannot read' : nameOf(identity);
    return guardianIndex === undefined ? name : `${name}, who is guardian ${String(guardianIndex)}`;
  });
  const who = asked.namesNobody ? 'nobody' : names.length === 0 ? 'anyone with the phrase' : names.join('; ');
  return [
    `  Inheritance: released after your death to ${who}${unlock === 'phrase' && names.length > 0 ? '; with your phrase' : ''}.`,
    ...(names.length > 1 ? [`  ${String(together)} of them must take part.`] : []),
    ...(asksNamed(asked)
      ? [
          `  A court-appointed substitute ${standIn ? 'may' : 'may not'} ${asked.namesNobody ? 'claim it' : 'replace one of them'}.`,
        ]
      : []),
    `  Waiting time ${lengthOf(asked.waitingSeconds)}; approvals: ${countOf(asked.approvals)}.`,
    ...(papers.length === 0 ? [] : [`  Documents required besides proof of death and identity: ${papers.join(', ')}`]),
    ...(notBefore === null ? [] : [`  Not before ${formatDay(dayOf(notBefore))}`]),
    ...(silenceSeconds === 0 ? [] : [`  You must have been inactive for ${formatDuration(silenceSeconds)}.`]),
  ];
}

function planLines({ owner, informed, facts, instruction }: Plan): string[] {
  return [
    ...line('Your contact details', reachOf(owner)),
    ...informed.map((each) => `  Informed, but receives nothing: ${each.name}, ${reachOf(each)}`),
    ...line('Identifying details', facts),
    ...line('Instruction to guardians', instruction),
  ];
}

const line = (what: string, text: string): string[] => (text === '' ? [] : [`  ${what}: ${text}`]);
export const nameOf = ({ surname, givenNames }: { readonly surname: string; readonly givenNames: string }): string =>
  `${givenNames} ${surname}`.trim();
const reachOf = ({ contact, mail }: { readonly contact: string; readonly mail: string | null }): string =>
  [...new Set([contact, mail ?? ''])].filter((each) => each !== '').join(', ');
const lengthOf = (seconds: number | undefined): string =>
  seconds === undefined ? 'as set by the federation' : formatDuration(seconds);
const countOf = (approvals: number | undefined): string =>
  approvals === undefined ? 'as set by the federation' : `${String(approvals)} guardians, or all if fewer remain`;

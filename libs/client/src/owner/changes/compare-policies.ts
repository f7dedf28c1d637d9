/** Compares the conditions and plans of two policies. */
import {
  asksNamed,
  EMPTY_PLAN,
  type Body,
  type InheritancePolicy,
  type Plan,
  type PolicyToSign,
  type RecoveryPolicy,
} from '@wardkeep/protocol/internal';
import type { JoinedFederation } from '../../core/index.js';
import type { Difference } from './difference.js';

type Subject = Difference['subject'];

/** @param oldPlan - null if there is none or the device cannot decrypt it */
export function comparePolicies(
  old: Body<'policy'>,
  oldPlan: Plan | null,
  { paths, plan = EMPTY_PLAN }: Omit<PolicyToSign, 'number'>,
  federation: JoinedFederation,
): Difference[] {
  const { recovery, inheritance } = old.paths;
  const people = [...(oldPlan?.executors ?? []), ...plan.executors];
  const isUnread = old.plan !== null && oldPlan === null;
  return [
    ...(recovery && paths.recovery
      ? compareRecovery(recovery, paths.recovery, federation)
      : presence('recovery', recovery, paths.recovery)),
    ...(inheritance && paths.inheritance
      ? compareInheritance(inheritance, paths.inheritance, federation)
      : presence('inheritance', inheritance, paths.inheritance)),
    ...compareExecutors(inheritance, paths.inheritance, people),
    ...(isUnread
      ? [{ change: 'unknown', subject: 'plan', reason: 'not-recorded' } as const]
      : comparePlans(oldPlan ?? EMPTY_PLAN, plan)),
  ];
}

function presence(subject: Subject, before: unknown, after: unknown): Difference[] {
  return before === after ? [] : [{ change: before === undefined ? 'added' : 'dropped', subject }];
}

/** A condition that is stricter when its number is higher. */
function amount(subject: Subject, before: number, after: number): Difference[] {
  return before === after
    ? []
    : [{ change: after < before ? 'loosened' : 'tightened', subject, values: [before, after] }];
}

/** A condition that is stricter when it is true. */
function rule(subject: Subject, before: boolean, after: boolean): Difference[] {
  return before === after ? [] : [{ change: before ? 'loosened' : 'tightened', subject }];
}

function text(subject: Subject, before: string, after: string): Difference[] {
  if (before === after) return [];
  return [
    { change: before === '' ? 'added' : after === '' ? 'dropped' : 'replaced', subject, values: [before, after] },
  ];
}

const named = (name: string, differences: readonly Difference[]): Difference[] =>
  differences.map((each) => ({ ...each, name }));
const nameOf = ({ identity }: Plan['executors'][number]): string =>
  `${identity.givenNames} ${identity.surname} (${identity.dateOfBirth})`;
const reachOf = ({ mail, contact }: Plan['owner']): string => `${mail ?? ''} ${contact}`.trim();

function compareRecovery(a: RecoveryPolicy, b: RecoveryPolicy, { membership, config }: JoinedFederation): Difference[] {
  const delay = membership.policies.recoveryDelaySeconds;
  const quorum = config.size.approvalThreshold;
  return [
    ...amount('recoveryDelay', a.delaySeconds ?? delay, b.delaySeconds ?? delay),
    ...amount('recoveryApprovals', a.approvals ?? quorum, b.approvals ?? quorum),
    ...rule('recoveryByHeirs', a.heirs === false, b.heirs === false),
  ];
}

function compareInheritance(
  a: InheritancePolicy,
  b: InheritancePolicy,
  { membership, config }: JoinedFederation,
): Difference[] {
  const waiting = membership.policies.inheritanceWaitingSeconds;
  const quorum = config.size.approvalThreshold;
  return [
    ...amount('waiting', a.waitingSeconds ?? waiting, b.waitingSeconds ?? waiting),
    ...amount('approvals', a.approvals ?? quorum, b.approvals ?? quorum),
    ...amount('together', a.together, b.together),
    ...amount('notBefore', a.notBefore ?? 0, b.notBefore ?? 0),
    ...amount('silence', a.silenceSeconds, b.silenceSeconds),
    ...rule('standIn', !a.standIn, !b.standIn),
    ...rule('anyClaimant', asksNamed(a), asksNamed(b)),
    ...[...new Set([...a.papers, ...b.papers])].flatMap((paper) =>
      named(paper, rule('papers', a.papers.includes(paper), b.papers.includes(paper))),
    ),
  ];
}

function compareExecutors(
  a: InheritancePolicy | undefined,
  b: InheritancePolicy | undefined,
  people: Plan['executors'],
): Difference[] {
  const [before, after] = [a?.executors ?? [], b?.executors ?? []];
  return [...new Set([...before, ...after].map(({ digest }) => digest))].flatMap((digest) => {
    const [old, next] = [before, after].map((list) => list.find((each) => each.digest === digest));
    const person = people.find((each) => each.digest === digest);
    const name = person === undefined ? digest.slice(0, 8) : nameOf(person);
    if (old === undefined || next === undefined) return named(name, presence('executor', old, next));
    if (old.guardianIndex === next.guardianIndex) return [];
    return named(name, [
      { change: old.guardianIndex === undefined ? 'tightened' : 'loosened', subject: 'executorVote' },
    ]);
  });
}

function compareLanguages(a: Plan, b: Plan): Difference[] {
  const languagesOf = ({ owner, executors, informed }: Plan): Map<string | null, string> =>
    new Map([...informed, ...executors, owner].map(({ mail, language }) => [mail, language]));
  const after = languagesOf(b);
  return [...languagesOf(a)].flatMap(([mail, language]) =>
    mail === null ? [] : named(mail, text('language', language, after.get(mail) ?? language)),
  );
}

function comparePlans(a: Plan, b: Plan): Difference[] {
  const informed = (plan: Plan): string[] => plan.informed.map((each) => `${each.name} ${reachOf(each)}`.trim());
  const only = (one: Plan, other: Plan, change: Difference['change']): Difference[] =>
    informed(one)
      .filter((name) => !informed(other).includes(name))
      .map((name) => ({ change, subject: 'informed', name }));
  return [
    ...text('mail', a.owner.mail ?? '', b.owner.mail ?? ''),
    ...text('contact', a.owner.contact, b.owner.contact),
    ...only(a, b, 'dropped'),
    ...only(b, a, 'added'),
    ...a.executors.flatMap((old) => {
      const next = b.executors.find(({ digest }) => digest === old.digest);
      return next === undefined ? [] : named(nameOf(old), text('personContact', reachOf(old), reachOf(next)));
    }),
    ...compareLanguages(a, b),
    ...text('facts', a.facts, b.facts),
    ...text('instruction', a.instruction, b.instruction),
  ];
}

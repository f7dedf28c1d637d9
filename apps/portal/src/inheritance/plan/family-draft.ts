import type { ExecutorInput, NamedExecutors, OwnPolicy } from '@wardkeep/client/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  identityInputOf,
  looserForHeirs,
  plainText,
  withExecutors,
  type HeirPaper,
  type HeirsCondition,
  type IdentityInput,
  type InheritancePolicy,
  type Plan,
} from '@wardkeep/protocol/internal';
import { dayOf, startOf } from './days.js';

export interface ReachDraft {
  readonly contact: string;
  readonly mail: string;
  /** ISO 639-1. */
  readonly language: string;
}

export interface ExecutorDraft extends ReachDraft {
  /** The executor's digest in the current policy; null for a new executor. */
  readonly digest: string | null;
  readonly identity: IdentityInput;
  /** Set if the executor is also a guardian. */
  readonly guardianIndex: number | null;
}

/** A person who is notified but inherits nothing. */
export interface InformedDraft extends ReachDraft {
  readonly name: string;
}

/** Form state of the inheritance policy and plan. */
export interface FamilyDraft {
  readonly executors: readonly ExecutorDraft[];
  readonly together: number;
  readonly standIn: boolean;
  readonly papers: readonly HeirPaper[];
  /** Null for the federation's default. */
  readonly waitingSeconds: number | null;
  /** `YYYY-MM-DD`, or empty. */
  readonly notBefore: string;
  readonly silenceSeconds: number;
  readonly owner: ReachDraft;
  readonly informed: readonly InformedDraft[];
  readonly facts: string;
  readonly instruction: string;
}

type Said = Pick<OwnPolicy, 'paths' | 'plan'>;
type Reachable = Plan['owner'];

const askedBy = ({ paths }: Said): InheritancePolicy => paths.inheritance ?? DEFAULT_INHERITANCE;
const reachOf = ({ contact, mail, language }: Reachable): ReachDraft => ({ contact, mail: mail ?? '', language });
const reachable = ({ contact, mail, language }: ReachDraft): Reachable => {
  return { contact: plainText(contact), mail: mail.trim() === '' ? null : mail.trim(), language };
};

/** Whether the owner has removed every heir. */
export const namesNobody = (said: Pick<Said, 'paths'>): boolean => said.paths.inheritance?.namesNobody === true;

/** Executors in the policy whose identity this device cannot read, because another device named them. */
export function unreadableExecutors(said: Said): InheritancePolicy['executors'] {
  const known = new Set(said.plan?.executors.map(({ digest }) => digest));
  return askedBy(said).executors.filter(({ digest }) => !known.has(digest));
}

export function draftOf(said: Said): FamilyDraft {
  const asked = askedBy(said);
  const plan = said.plan ?? EMPTY_PLAN;
  const indexes = new Map(asked.executors.map(({ digest, guardianIndex }) => [digest, guardianIndex]));
  return {
    executors: plan.executors.map((each) => ({
      digest: each.digest,
      identity: identityInputOf(each.identity),
      guardianIndex: indexes.get(each.digest) ?? null,
      ...reachOf(each),
    })),
    together: asked.together,
    standIn: asked.standIn,
    papers: asked.papers,
    waitingSeconds: asked.waitingSeconds ?? null,
    notBefore: asked.notBefore === null ? '' : dayOf(asked.notBefore),
    silenceSeconds: asked.silenceSeconds,
    owner: reachOf(plan.owner),
    informed: plan.informed.map((each) => ({ name: each.name, ...reachOf(each) })),
    facts: plan.facts,
    instruction: plan.instruction,
  };
}

function asked(draft: FamilyDraft, executors: InheritancePolicy['executors'], said: Said): InheritancePolicy {
  const all = [...unreadableExecutors(said), ...executors];
  const { approvals, notBefore, namesNobody: isEmptied } = withExecutors(askedBy(said), all);
  const isSameDay = notBefore !== null && dayOf(notBefore) === draft.notBefore;
  return {
    ...(approvals === undefined ? {} : { approvals }),
    ...(draft.waitingSeconds === null ? {} : { waitingSeconds: draft.waitingSeconds }),
    executors: all,
    ...(isEmptied && { namesNobody: true }),
    together: all.length === 0 ? 1 : draft.together,
    standIn: draft.standIn,
    papers: [...draft.papers],
    notBefore: isSameDay ? notBefore : draft.notBefore === '' ? null : startOf(draft.notBefore),
    silenceSeconds: draft.silenceSeconds,
  };
}

export const executorsIn = ({ executors }: Pick<FamilyDraft, 'executors'>): ExecutorInput[] =>
  executors.map(({ identity, guardianIndex, ...reach }) => ({
    identity,
    ...reachable(reach),
    ...(guardianIndex === null ? {} : { guardianIndex }),
  }));

/** The policy paths and plan to sign, given the result of `nameExecutors`. */
export function signedOf(
  draft: FamilyDraft,
  { named, told }: NamedExecutors,
  said: Said,
): { readonly paths: OwnPolicy['paths']; readonly plan: Plan } {
  return {
    paths: { ...said.paths, inheritance: asked(draft, named, said) },
    plan: {
      owner: reachable(draft.owner),
      informed: draft.informed.map(({ name, ...reach }) => ({ name: plainText(name), ...reachable(reach) })),
      executors: told,
      facts: plainText(draft.facts),
      instruction: plainText(draft.instruction),
    },
  };
}

/** The changed fields that take effect only after 30 days. `waitingSeconds` is the federation's default. */
export function pendingChanges(draft: FamilyDraft, said: Said, waitingSeconds: number): readonly HeirsCondition[] {
  const named = draft.executors.map(({ digest, guardianIndex }, at) => ({
    digest: digest ?? `new ${String(at)}`,
    ...(guardianIndex === null ? {} : { guardianIndex }),
  }));
  return looserForHeirs({ waitingSeconds, ...asked(draft, named, said) }, { waitingSeconds, ...askedBy(said) });
}

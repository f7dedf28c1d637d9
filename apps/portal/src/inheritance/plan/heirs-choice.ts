/** Who inherits a backup that is being enrolled, and the policy and plan that follow from it. */
import { conditionsUnconfirmed, type InheritanceToEnrol, type OwnPolicy } from '@wardkeep/client/internal';
import type { BackupOverview, BrowserClient, CallOptions, FederationView } from '@wardkeep/client/browser';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  asksNamed,
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  LIMITS,
  withOwnerContact,
  type BackupSecret,
  type InheritancePolicy,
  type Plan,
} from '@wardkeep/protocol/internal';
import { faultOf } from './draft-fault.js';
import { draftOf, type ExecutorDraft, executorsIn } from './family-draft.js';
import {
  backupIdsOf,
  canGrow,
  findPlan,
  type InheritancePlan,
  mayBelongTo,
  type OwnerNames,
  personKey,
} from './plans.js';

/** The owner's answer, as plain data for session storage. `plan` is the id of any backup in the plan. */
export type HeirsChoice =
  | { readonly to: 'nobody' | 'anyone' }
  | { readonly to: 'plan'; readonly plan: string }
  | { readonly to: 'people'; readonly people: readonly ExecutorDraft[]; readonly together: number };

/** A person who is listed twice keeps the first place and the last details. */
export const distinctPeople = (people: readonly ExecutorDraft[], now: number): readonly ExecutorDraft[] => [
  ...new Map(people.map((each) => [personKey(each.identity, now), each])).values(),
];

/** @param together - how many must claim together. It outlasts a shorter list, so that replacing a person keeps it */
export function choiceOf(listed: readonly ExecutorDraft[], together: number, now: number): HeirsChoice {
  const people = distinctPeople(listed, now);
  return people.length === 0 ? { to: 'nobody' } : { to: 'people', people, together };
}

export interface Heirs {
  /** The plan that the backup joins or stays in; null starts a new one. */
  readonly plan: InheritancePlan | null;
  /** The beneficiaries of a new plan; empty for anyone with the secret phrase. */
  readonly people: readonly ExecutorDraft[];
  /** How many must claim together, if the owner has just said so. */
  readonly together?: number;
  /** The policy of the version that is replaced, if it has an inheritance path. */
  readonly previous: OwnPolicy | null;
  /** The plan is under another name, so its owner's contact details are not copied. */
  readonly isOfOtherOwner?: boolean;
}

export interface Known {
  /** The plans with these guardians. */
  readonly plans: readonly InheritancePlan[];
  /** The backup that gets a new version, if any. */
  readonly backupId: string | undefined;
  /** Whose backup it is, if that is known yet. */
  readonly owner?: OwnerNames;
  readonly now: number;
}

/** People who already share a plan get no second one, and so no second secret phrase. */
export function heirsOf(choice: HeirsChoice, { plans, backupId, owner = {}, now }: Known): Heirs | null {
  if (choice.to === 'nobody') return null;
  const previous =
    plans.flatMap(({ items }) => items).find(({ backup }) => backup.backupId === backupId)?.policy ?? null;
  if (choice.to === 'plan') {
    const plan = findPlan(plans, choice.plan);
    return plan === null ? null : { plan, people: [], previous, isOfOtherOwner: !mayBelongTo(plan, owner, now) };
  }
  if (choice.to !== 'people') return { plan: null, people: [], previous };
  const { people } = choice;
  const together = Math.min(choice.together, people.length);
  const keyOf = (some: readonly ExecutorDraft[]): string =>
    JSON.stringify(some.map(({ identity }) => personKey(identity, now)).sort());
  const matchingPlans = plans.filter(
    (each) => canGrow(each) && mayBelongTo(each, owner, now) && keyOf(each.people) === keyOf(people),
  );
  const plan = findPlan(matchingPlans, backupId) ?? matchingPlans.find(({ items }) => !items[0].backup.hasSideKey);
  return plan === undefined ? { plan: null, people, together, previous } : { plan, people: [], together, previous };
}

export const peopleOf = ({ plan, people }: Heirs): readonly ExecutorDraft[] => plan?.people ?? people;

/** How many must claim together. People who share a plan keep its rule, unless the owner has asked for more. */
export const togetherOf = (heirs: Heirs): number =>
  Math.max(heirs.together ?? 1, heirs.plan === null ? 1 : (templateOf(heirs)?.paths.inheritance?.together ?? 1));

/** A beneficiary may have stopped being a guardian in a reshare. */
const withCurrentGuardians = (people: readonly ExecutorDraft[], { guardians }: FederationView): ExecutorDraft[] =>
  people.map((each) =>
    guardians.some(({ index }) => index === each.guardianIndex) ? each : { ...each, guardianIndex: null },
  );

/** Whether anyone with the secret phrase may claim, which a backup without a phrase cannot allow. */
export function admitsAnyone(heirs: Heirs): boolean {
  const asked = heirs.plan === null ? undefined : templateOf(heirs)?.paths.inheritance;
  return peopleOf(heirs).length === 0 && (asked === undefined || !asksNamed(asked));
}

/** Why the people of a new plan cannot be named, such as too many guardians among them. */
export function findPeopleFault(
  heirs: Heirs | null,
  federation: FederationView,
  now: number,
): ReturnType<typeof faultOf> | 'anyoneInstead' {
  const before = heirs?.previous?.paths.inheritance;
  if (heirs?.plan === null && heirs.people.length === 0 && before !== undefined && asksNamed(before))
    return 'anyoneInstead';
  const draft = {
    ...draftOf({ paths: {}, plan: null }),
    executors: withCurrentGuardians(heirs?.people ?? [], federation),
  };
  return faultOf(draft, { federation, signed: [], now });
}

/** The policy whose release conditions the new version gets: its own, unless it joins another plan. */
export function templateOf({ plan, previous }: Heirs): OwnPolicy | null {
  return plan === null || plan.items.some(({ policy }) => policy === previous) ? previous : plan.items[0].policy;
}

/** The message to beneficiaries as an extra secret. An owner who recovers also sees its `label`. */
export function messageIn(message: string, label: string): readonly BackupSecret[] {
  const text = message.trim();
  return text === '' ? [] : [{ kind: 'message', label, bytes: SecretBytes.from(utf8(text)) }];
}

interface ForHeirs {
  readonly inheritance: InheritanceToEnrol | null;
  readonly plan?: Plan;
}

interface Enrolling {
  readonly federation: FederationView;
  readonly backupId: BackupOverview['backupId'] | undefined;
  /** Null if the guardians' approval alone opens the backup. */
  readonly phrase: string | null;
  readonly contact: string;
  readonly language: string;
}

/** The inheritance fields of an enrolment. A renewed backup keeps its contact details and the digests of its people. */
export async function forHeirs(
  client: Pick<BrowserClient, 'fetchPolicy' | 'nameExecutors'>,
  heirs: Heirs | null,
  { federation, backupId, phrase, contact, language }: Enrolling,
  options: CallOptions,
): Promise<ForHeirs> {
  const { federationId } = federation;
  const own = backupId === undefined ? null : await client.fetchPolicy(backupId, federationId, options);
  const before = own?.plan ?? null;
  const reached = (plan: Plan): Plan => (contact === '' ? plan : withOwnerContact(plan, { contact }));
  if (heirs === null) {
    return before === null ? { inheritance: null } : { inheritance: null, plan: reached({ ...before, executors: [] }) };
  }
  const stays = heirs.plan !== null && backupId !== undefined && backupIdsOf(heirs.plan).includes(backupId);
  const joined = heirs.plan === null || stays ? null : heirs.plan.items[0];
  // A new item is not disputed, so it must not start with conditions that may be a thief's.
  if (joined && (await client.fetchPolicy(joined.backup.backupId, federationId, options)).hasConditionsToChoose)
    throw conditionsUnconfirmed();
  const template = joined === null ? own : joined.policy;
  const empty = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, language } };
  const copied = template?.plan ?? empty;
  const plan = reached({ ...copied, owner: (before ?? (heirs.isOfOtherOwner === true ? empty : copied)).owner });
  const asked = template?.paths.inheritance ?? DEFAULT_INHERITANCE;
  const policy = phrase === null ? longEnough(asked, federation) : asked;
  if (stays)
    return {
      inheritance: { phrase, policy: { ...policy, together: Math.max(policy.together, heirs.together ?? 1) } },
      plan,
    };
  const executors = withCurrentGuardians(peopleOf(heirs), federation);
  const { named, told } = await client.nameExecutors(executorsIn({ executors }), { federationId, before }, options);
  return {
    inheritance: { phrase, policy: { ...policy, executors: named, together: togetherOf(heirs) } },
    plan: { ...plan, executors: told },
  };
}

/** Without a phrase, the minimum waiting period is longer. */
function longEnough(policy: InheritancePolicy, { policies }: FederationView): InheritancePolicy {
  const { waitingSeconds } = policy;
  if (waitingSeconds === undefined || policies.trial === true) return policy;
  return { ...policy, waitingSeconds: Math.max(waitingSeconds, LIMITS.shortestQuorumWaitingSeconds) };
}

/** What the device knows of the owner before she types. A new backup assumes nobody, because people share phones. */
import type { BackupOverview } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { type Heirs, type HeirsChoice, templateOf } from '../../inheritance/plan/heirs-choice.js';
import { findPlan, type InheritancePlan } from '../../inheritance/plan/plans.js';
import type { Reach } from './person.js';
import { presentNameOf, reachOfPerson } from './same-owner.js';

interface Sources {
  readonly replaces: BackupOverview | undefined;
  /** The device's other backups with these guardians. */
  readonly others: readonly BackupOverview[];
  readonly heirs: Heirs | null;
}

/** The name on the backup that she renews, or on the plan that she adds to. */
export function findKnownName(
  replaces: BackupOverview | undefined,
  plans: readonly InheritancePlan[],
  choice: HeirsChoice,
): IdentityInput | null {
  const plan = choice.to === 'plan' ? findPlan(plans, choice.plan) : null;
  return presentNameOf(replaces === undefined ? (plan?.items.map(({ backup }) => backup) ?? []) : [replaces]);
}

/** From the replaced backup, or else from her plan and then her other backups. */
export function knownReach({ replaces, others, heirs }: Sources, identity: IdentityInput, now: number): Reach {
  if (replaces !== undefined) return { contact: replaces.contact ?? '', mail: replaces.mail?.address ?? '' };
  const ofPlan = heirs === null || heirs.isOfOtherOwner === true ? undefined : templateOf(heirs)?.plan?.owner;
  const { contact, mail } = reachOfPerson(others, identity, now);
  return {
    contact: ofPlan === undefined || ofPlan.contact === '' ? contact : ofPlan.contact,
    mail: ofPlan?.mail ?? mail,
  };
}

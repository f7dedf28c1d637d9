/** Adds, removes or replaces the beneficiaries of a backup, and keeps its other conditions. */
import {
  asksNamed,
  EMPTY_PLAN,
  normalizeIdentity,
  withExecutors,
  type BackupId,
  type FederationId,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext, type StoredBackup } from '../../core/index.js';
import { withPendingPolicy } from '../acts/pending-acts.js';
import type { PolicyChange } from '../change-policy.js';
import { previewPolicyChange } from '../changes/checked-policy.js';
import type { ChangePreview } from '../changes/difference.js';
import { conditionsUnconfirmed } from '../health/open-choice.js';
import { nameExecutors, type ExecutorInput } from '../name-executors.js';
import { openOwnBackup } from '../owner-statement.js';
import { openPolicy } from '../read-policy.js';
import { isUnopenedWill } from '../unopened-will.js';
import { beneficiariesOf, beneficiaryEffects, type BeneficiaryEffects, type LeftItem } from './beneficiary-effects.js';
import { fetchItem, fetchOtherItems, readUnfinishedItems } from './left-items.js';
import { isAmong } from './same-person.js';
import { federationTime } from '../../core/clock-correction.js';
import { beginOperation } from '../../core/spare-time.js';

/** Input to {@link previewBeneficiaryChange}. */
export interface BeneficiaryChange {
  readonly backupId: BackupId;
  readonly add?: readonly ExecutorInput[] | undefined;
  readonly remove?: readonly IdentityInput[] | undefined;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/** Result of {@link previewBeneficiaryChange}. */
export interface BeneficiaryPreview extends ChangePreview {
  /** Pass this to `changePolicyChecked`, with the consent. */
  readonly change: PolicyChange;
  readonly effects: BeneficiaryEffects;
  /** Guardians would refuse the change with `WILL_NOT_RENEWED`: renew the will first. */
  readonly needsRenewal: boolean;
}

const invalid = (message: string): InputError => new InputError('INPUT_INVALID', message);

/** @throws InputError INPUT_INVALID if a person is listed twice; ProtocolError as `normalizeIdentity` */
export function requireDistinct(people: readonly IdentityInput[], now: number): void {
  if (new Set(people.map((person) => normalizeIdentity(person, now).canonical)).size < people.length)
    throw invalid('the person to add is already an heir');
}

/**
 * Prepares a policy with other beneficiaries, and says when it would take effect. Changes nothing. Once the last one is
 * removed, only an appointed executor can claim, and not even he if `standIn` is false. A change that guardians have forgotten
 * in a restore can be repeated, although this device still shows it.
 *
 * @example
 * ```ts
 * const { effects, change, consent } = await previewBeneficiaryChange(context, { backupId, add: [{ identity: sister }] });
 * // Show the effects, and continue only if the owner agrees.
 * await changePolicyChecked(context, { ...change, consent });
 * ```
 * @throws InputError INPUT_INVALID if the people do not fit the present list, or if too few would remain to claim together
 * @throws InputError NOT_JOINED, NOT_ENROLLED, CONDITIONS_UNCONFIRMED; ProtocolError as `normalizeIdentity`
 */
export function previewBeneficiaryChange(
  context: ClientContext,
  request: BeneficiaryChange,
): Promise<BeneficiaryPreview> {
  return previewAmong(context, request, (stored) => fetchOtherItems(context, stored));
}

/** As {@link previewBeneficiaryChange}, with the other items that its effects may name. */
export async function previewAmong(
  context: ClientContext,
  request: BeneficiaryChange,
  listOthers: (own: StoredBackup) => Promise<readonly LeftItem[]>,
): Promise<BeneficiaryPreview> {
  context = await beginOperation(context);
  const { backupId, add: asked = [], remove = [] } = request;
  if (asked.length + remove.length === 0) throw invalid('name someone to add or remove');
  const { stored, owner } = await openOwnBackup(context, backupId, request.federationId);
  const { federationId, ownerKey } = stored;
  const fetched = await fetchItem(context, stored);
  const sent = await openPolicy(withPendingPolicy(await readState(context), stored), owner);
  // Building on the guardians' policy would bring back an heir whose removal is pending.
  const pending = { ...fetched.policy, ...sent, applied: fetched.policy.applied ?? fetched.policy };
  const item = sent.number > fetched.policy.number ? { ...fetched, policy: pending } : fetched;
  const { paths, manifest, hasConditionsToChoose } = item.policy;
  if (hasConditionsToChoose) throw conditionsUnconfirmed();
  const { inheritance } = paths;
  if (inheritance === undefined) throw invalid('this backup is left to nobody: renew it, and leave it to someone');
  if (item.policy.plan === null && inheritance.executors.length > 0)
    throw invalid('this device cannot read who the heirs are: set a whole new policy');
  const now = federationTime(context, stored);
  const { applied = item.policy } = item.policy;
  const [present, atGuardians] = [beneficiariesOf(item.policy), beneficiariesOf(applied)];
  if (!remove.every((person) => isAmong([...present, ...atGuardians], person, now)))
    throw invalid('the person to remove is not an heir of this backup');
  const add = asked.filter(({ identity }) => isAmong(atGuardians, identity, now) || !isAmong(present, identity, now));
  requireDistinct([...present, ...add.map(({ identity }) => identity)], now);
  const plan = item.policy.plan ?? EMPTY_PLAN;
  const removed = plan.executors.filter(({ identity }) => isAmong(remove, identity, now));
  const stays = ({ digest }: { readonly digest: string }): boolean => removed.every((each) => each.digest !== digest);
  const { named, told } = await nameExecutors(context, add, { federationId });
  const executors = [...inheritance.executors.filter(stays), ...named];
  const heirs = withExecutors(inheritance, executors);
  if (executors.length > 0 && executors.length < inheritance.together)
    throw invalid('too few heirs would remain to claim together: change that condition first');
  const next = {
    paths: { ...paths, inheritance: heirs },
    plan: { ...plan, executors: [...plan.executors.filter(stays), ...told] },
  };
  const wanted = { people: beneficiariesOf({ ...item.policy, ...next }), together: heirs.together };
  const change = { backupId, federationId, ...next };
  return {
    ...(await previewPolicyChange(context, change)),
    change,
    effects: beneficiaryEffects(
      [{ ...item, policy: applied }],
      wanted,
      await listOthers(stored),
      now,
      await readUnfinishedItems(context, stored),
    ),
    needsRenewal: add.length > 0 && asksNamed(inheritance) && isUnopenedWill({ manifest, ownerKey }),
  };
}

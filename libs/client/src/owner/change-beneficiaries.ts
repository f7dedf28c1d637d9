/** Adds, removes or replaces the beneficiaries of a backup, and keeps its other conditions. */
import {
  EMPTY_PLAN,
  identityInputOf,
  LIMITS,
  normalizeIdentity,
  parseEnvelopeOf,
  type BackupId,
  type FederationId,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import { InputError, type ClientContext } from '../internal/index.js';
import { amendPolicy } from './change-policy.js';
import { fetchPolicy } from './fetch-policy.js';
import { nameExecutors, type ExecutorInput } from './name-executors.js';

interface BeneficiaryChange {
  readonly backupId: BackupId;
  readonly add?: readonly ExecutorInput[];
  readonly remove?: readonly IdentityInput[];
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

interface ChangedBeneficiaries {
  /** When the added people count at the latest, in milliseconds since 1970; null if nobody was added. */
  readonly addedFrom: number | null;
  /** Someone who no longer counts may know the secret phrase, which only a renewal replaces. */
  readonly suggestsNewPhrase: boolean;
}

const invalid = (message: string): InputError => new InputError('INPUT_INVALID', message);

/**
 * Signs one policy with the changed list of beneficiaries. A removal applies at once.
 *
 * @throws InputError INPUT_INVALID if the people do not fit the present list, or if too few would remain
 * @throws as `changePolicy`
 */
export async function changeBeneficiaries(
  context: ClientContext,
  change: BeneficiaryChange,
): Promise<ChangedBeneficiaries> {
  const { backupId, federationId, add = [], remove = [] } = change;
  if (add.length + remove.length === 0) throw invalid('name someone to add or remove');
  const before = await fetchPolicy(context, backupId, federationId);
  const { inheritance } = before.paths;
  if (inheritance === undefined) throw invalid('this backup is left to nobody: renew it with an inheritance path');
  if (before.plan === null && inheritance.executors.length > 0)
    throw invalid('this device cannot read who the beneficiaries are: set a whole new policy');
  const plan = before.plan ?? EMPTY_PLAN;
  const keyOf = (identity: IdentityInput): string => normalizeIdentity(identity, context.clock.now()).canonical;
  const digests = new Map(plan.executors.map(({ identity, digest }) => [keyOf(identityInputOf(identity)), digest]));
  const removed = new Set(remove.map((identity) => digests.get(keyOf(identity))));
  if (removed.has(undefined)) throw invalid('the person to remove is not a beneficiary of this backup');
  const everyone = [...digests.keys(), ...add.map(({ identity }) => keyOf(identity))];
  if (new Set(everyone).size < everyone.length) throw invalid('the person to add is already a beneficiary');
  const stays = ({ digest }: { readonly digest: string }): boolean => !removed.has(digest);
  const { named, told } = await nameExecutors(context, add, federationId === undefined ? {} : { federationId });
  const executors = [...inheritance.executors.filter(stays), ...named];
  // An empty list would admit anyone with the phrase, including the person just removed.
  if (executors.length === 0)
    throw invalid('this is the last beneficiary: add another, or renew the backup without an inheritance path');
  if (executors.length < inheritance.together)
    throw invalid('too few beneficiaries would remain to claim together: change that condition first');
  await amendPolicy(context, change, (newest) => {
    if (newest.number !== before.number) throw invalid('the conditions have just changed: try again');
    return {
      paths: { ...before.paths, inheritance: { ...inheritance, executors } },
      plan: { ...plan, executors: [...plan.executors.filter(stays), ...told] },
    };
  });
  const unlock = parseEnvelopeOf(before.manifest, 'manifest').body.header.paths.inheritance?.unlock;
  return {
    addedFrom: add.length === 0 ? null : context.clock.now() + LIMITS.looserInheritanceSeconds * 1000,
    suggestsNewPhrase: unlock === 'phrase' && remove.length > 0,
  };
}

/** Leaves an existing backup to someone. Heirs need keys of their own, so this is part of a renewal. */
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  type BackupId,
  type FederationId,
  type Plan,
} from '@wardkeep/protocol/internal';
import { InputError, type ClientContext } from '../../core/index.js';
import { beginOperation } from '../../core/spare-time.js';
import type { InheritanceToEnrol } from '../enrolment/seal-version.js';
import { nameExecutors, type ExecutorInput } from '../name-executors.js';
import { openOwnBackup } from '../owner-statement.js';
import type { OwnPolicy } from '../read-policy.js';
import { testSecretPhrase, type SecretPhraseMatch } from '../test-secret-phrase.js';
import { beneficiariesOf } from './beneficiary-effects.js';
import { requireDistinct } from './change-beneficiaries.js';
import { fetchItem, fetchOtherItems } from './left-items.js';
import { isAmong, isSamePerson } from './same-person.js';

/** Input to {@link prepareInheritance}. */
export interface InheritanceRequest {
  readonly backupId: BackupId;
  readonly beneficiaries: readonly ExecutorInput[];
  /** The secret phrase as typed; null if the guardians' approval alone opens the backup. */
  readonly phrase: string | null;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/** Fields to spread into the renewal. */
export interface PreparedInheritance {
  readonly inheritance: InheritanceToEnrol;
  readonly plan: Plan;
  /** These people inherit other items, but the phrase could be tested on none. Warn the owner that it may differ. */
  readonly isPhraseUntested: boolean;
}

/**
 * Prepares the renewal that leaves a backup to someone. If the same people inherit other items, it takes the conditions of
 * the oldest, and needs their phrase. The backup keeps its warning address and notes. Changes nothing.
 *
 * @example
 * ```ts
 * const left = await prepareInheritance(context, { backupId, beneficiaries: [{ identity: sister }], phrase });
 * const request = { backupId, identity, secrets, memorable, ...left };
 * const { differences, consent } = await previewRenewal(context, request);
 * // Show the differences, and continue only if the owner agrees.
 * await renew(context, { ...request, consent });
 * ```
 * @throws InputError INPUT_INVALID if the backup has heirs, or the beneficiaries have another phrase
 * @throws InputError NOT_JOINED, NOT_ENROLLED; ProtocolError as `normalizeIdentity`
 */
export async function prepareInheritance(
  context: ClientContext,
  request: InheritanceRequest,
): Promise<PreparedInheritance> {
  context = await beginOperation(context);
  const { beneficiaries, phrase } = request;
  const now = context.clock.now();
  const people = beneficiaries.map(({ identity }) => identity);
  if (people.length === 0) throw new InputError('INPUT_INVALID', 'name at least one heir');
  requireDistinct(people, now);
  const { stored } = await openOwnBackup(context, request.backupId, request.federationId);
  const { federationId } = stored;
  const { policy: own } = await fetchItem(context, stored);
  if (own.paths.inheritance !== undefined)
    throw new InputError('INPUT_INVALID', 'this backup already has heirs: change them instead');
  const itemsOfSameHeirs = (await fetchOtherItems(context, stored)).filter(
    ({ policy, hasPhrase }) =>
      hasPhrase === (phrase !== null) &&
      policy.paths.inheritance?.executors.length === people.length &&
      people.every((person) => isAmong(beneficiariesOf(policy), person, now)),
  );
  const results: SecretPhraseMatch[] = [];
  if (phrase !== null)
    for (const { backupId } of itemsOfSameHeirs)
      results.push(await testSecretPhrase(context, { backupId, federationId, phrase }));
  if (results.includes('mismatch') && !results.includes('match'))
    throw new InputError('INPUT_INVALID', 'these heirs have another secret phrase: give that of their other items');
  const template = itemsOfSameHeirs.find(({ policy }) => policy.hasConditionsToChoose !== true)?.policy;
  const detailed = beneficiaries.map((person) => withKnownDetails(person, template, now));
  const { named, told } = await nameExecutors(context, detailed, { federationId });
  const copied = template?.plan ?? EMPTY_PLAN;
  const { owner, informed, facts, instruction } = own.plan ?? copied;
  return {
    isPhraseUntested: results.length > 0 && !results.includes('match'),
    inheritance: { phrase, policy: { ...(template?.paths.inheritance ?? DEFAULT_INHERITANCE), executors: named } },
    plan: {
      owner,
      informed: informed.length > 0 ? informed : copied.informed,
      executors: told,
      facts: facts || copied.facts,
      instruction: instruction || copied.instruction,
    },
  };
}

function withKnownDetails(person: ExecutorInput, template: OwnPolicy | undefined, now: number): ExecutorInput {
  const known = template?.plan?.executors.find(({ identity }) => isSamePerson(identity, person.identity, now));
  const named = template?.paths.inheritance?.executors.find(({ digest }) => digest === known?.digest);
  const { contact = known?.contact, mail = known?.mail, language = known?.language } = person;
  return { ...person, contact, mail, language, guardianIndex: person.guardianIndex ?? named?.guardianIndex };
}

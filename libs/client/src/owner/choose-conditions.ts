/** Lets the owner of a recovered backup or will say which conditions are hers (docs/protocol/recovery.md). */
import { generateKemKeyPair, inSteps, type SealingKeyPair } from '@wardkeep/crypto/internal';
import {
  buildKemOffer,
  fitToGuardians,
  openPlanKeyCopy,
  parseEnvelopeOf,
  readPlan as decryptPlan,
  type BackupId,
  type FederationId,
  type ParsedStatement,
  type Plan,
} from '@wardkeep/protocol/internal';
import {
  collect,
  groupByAgreement,
  InputError,
  median,
  openFederation,
  quorumError,
  type ClientContext,
  type GuardianOutcome,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { amendPolicy } from './change-policy.js';
import { recoveredEntryOf } from './health/open-choice.js';
import { requestHealth } from './health/request.js';
import { ItemReports } from './health/same-items.js';
import { fetchLatestVersion, withNewest } from './enrolment/latest-version.js';
import { changeBackup, openOwnBackup } from './owner-statement.js';
import { readPlan, type OwnPolicy } from './read-policy.js';

/** Conditions that an item had before its recovery. Only the owner knows whether she set them. */
export interface OfferedConditions extends OwnPolicy {
  /** Pass it as `conditions` to `recover` or `chooseConditions`. */
  readonly id: string;
  /** Whether they date from after a reported theft or loss. That date can be too early, so they may still be hers. */
  readonly isVoid: boolean;
  /** Set if they were saved together with the version that this device has taken over. */
  readonly isOfVersion?: true;
}

/** Input to {@link chooseConditions}. */
export interface ConditionsChoice {
  readonly backupId: BackupId;
  /** The `id` of the conditions that the user has picked. */
  readonly conditions: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/**
 * Lists the conditions among which the owner of a recovered backup or will must choose: those that an override covers, those
 * that changed since her loss or since 30 days before her claim, and the ones before them. Each is reported by t guardians.
 *
 * @example
 * ```ts
 * for (const { id, issuedAt, plan } of await fetchConditions(context, backupId)) console.log(id, issuedAt, plan?.executors);
 * ```
 * @param federationId - optional if the device has joined only one
 * @returns oldest first; empty if there is nothing to choose
 * @throws InputError NOT_JOINED, NOT_ENROLLED; TooFewGuardiansError
 */
export async function fetchConditions(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<readonly OfferedConditions[]> {
  context = await beginOperation(context);
  const { federation: known, stored, owner } = await openOwnBackup(context, backupId, federationId);
  const latest = await fetchLatestVersion(context, known, owner, backupId);
  if (latest?.choice === null) {
    // Guardians may have accepted her choice while their responses were lost.
    const { policy, manifest } = withNewest(stored, latest);
    if (policy !== stored.policy && manifest === stored.manifest) await changeBackup(context, stored, { policy });
    return [];
  }
  const federation = await openFederation(context, known.federationId);
  const keys = await inSteps(() => generateKemKeyPair(context.rng));
  const items = new ItemReports(federation.config.size);
  const { ok, outcomes } = await collect(
    context,
    federation.guardians,
    async (guardian, options) => {
      const policiesOf = { backupId, kem: buildKemOffer(keys, context.rng) };
      const { response, body, isFresh } = await requestHealth(context, federation, owner, guardian, options, {
        policiesOf,
        only: backupId,
      });
      items.add(guardian.index, { health: body, response });
      return isFresh ? (recoveredEntryOf(response, backupId)?.policies ?? []) : [];
    },
    items.waiting,
  );
  const { recoverThreshold } = federation.config.size;
  const reports = ok.flatMap(({ index, value: policies }) => policies.map((value) => ({ index, value })));
  const offered: OfferedConditions[] = [];
  for (const { key: text, values } of groupByAgreement(reports, ({ policy }) => policy)) {
    if (values.size < recoverThreshold) continue;
    const views = [...values.values()];
    const policy = parseEnvelopeOf(text, 'policy');
    const copies = views.flatMap(({ sealedKey }) => sealedKey ?? []);
    const plan = (await readPlan({ ...stored, policy: text }, owner)) ?? (await openPlan(policy, keys, copies));
    offered.push({
      ...offerOf(policy, plan, views.filter(({ isVoid }) => !isVoid).length < recoverThreshold),
      ...(views.filter(({ isOfVersion }) => isOfVersion).length >= recoverThreshold && { isOfVersion: true }),
      // A thief can backdate what he signs.
      issuedAt: median(views.map(({ acceptedAt }) => acceptedAt)),
    });
  }
  if (offered.length === 0) throw quorumError('check-up', recoverThreshold, outcomes);
  return offered.sort((a, b) => a.number - b.number);
}

export function offerOf(
  { id, body }: ParsedStatement<'policy'>,
  plan: Plan | null,
  isVoid: boolean,
): OfferedConditions {
  return { id, number: body.number, issuedAt: body.issuedAt, paths: body.paths, plan, isVoid };
}

/** A will's plans, and those of other owner keys, need a key from a guardian. One honest guardian is enough. */
async function openPlan(policy: ParsedStatement<'policy'>, keys: SealingKeyPair, copies: readonly string[]) {
  for (const sealed of copies) {
    const key = await openPlanKeyCopy(policy, keys, sealed);
    if (key === null) continue;
    const plan = decryptPlan(policy.body, key);
    key.wipe();
    return plan;
  }
  return null;
}

/**
 * Signs the conditions that the owner has picked from {@link fetchConditions}. She should then renew the item: until she
 * does, a will also keeps the conditions that she did not pick. Until she has chosen, every other change and renewal
 * throws `CONDITIONS_UNCONFIRMED`.
 *
 * @example
 * ```ts
 * await chooseConditions(context, { backupId, conditions: 'the id that she picked' });
 * ```
 * @throws InputError INPUT_INVALID if they are not on offer; as `fetchConditions` and `changePolicy`
 */
export async function chooseConditions(
  context: ClientContext,
  choice: ConditionsChoice,
): Promise<readonly GuardianOutcome[]> {
  context = await beginOperation(context);
  return signChoice(context, choice, await fetchConditions(context, choice.backupId, choice.federationId));
}

export async function signChoice(
  context: ClientContext,
  choice: ConditionsChoice,
  offered: readonly OfferedConditions[],
) {
  const chosen = offered.find(({ id }) => id === choice.conditions);
  if (chosen === undefined)
    throw new InputError('INPUT_INVALID', 'conditions must be the id of conditions on offer for this backup');
  const { config } = (await openOwnBackup(context, choice.backupId, choice.federationId)).federation;
  const { inheritance: heirs } = chosen.paths;
  const paths = { ...chosen.paths, ...(heirs && { inheritance: fitToGuardians(heirs, [heirs], config) }) };
  return amendPolicy(context, choice, () => ({ paths, plan: chosen.plan ?? undefined }), { mayChoose: true });
}

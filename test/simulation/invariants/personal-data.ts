// The documented retention of plans, claims and death notices (docs/protocol/claims.md, "Erasure").
import { readState } from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { dayOf, type Life } from '../life.js';
import { dateOf, DAY } from '../oracle/history.js';
import { claimErasedAt, mustErasePlan, mustKeepPlan } from '../oracle/retention.js';
import type { Owner } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { readPersonalData } from '../world/storage.js';

const DEATH_NOTICE_KEPT = 90 * DAY;
const NOTES_KEPT = 30 * DAY;

/** Call it after each command, to learn the ids of the policies that it has signed. Dropping a renewal signs the last one again. */
export async function notePolicies(life: Life): Promise<void> {
  for (const { policies, policyIds, device, backupId } of life.items) {
    const policy = policies.at(-1)!;
    if (policy.mail === null) continue;
    const stored = (await readState(device.context)).backups.find((each) => each.backupId === backupId);
    if (stored === undefined) continue;
    const { id, body } = parseEnvelopeOf(stored.policy, 'policy');
    // A device that has recovered an item may store an earlier policy, until it signs one itself.
    if (policy.key === device.key || body.signer.key === stored.ownerKey) policyIds.set(policy, id);
  }
}

interface Datum {
  readonly name: string;
  readonly isHeld: boolean;
  readonly mustBeKept?: boolean;
  readonly mustBeErased: boolean;
}

function* dataOf(
  life: Life,
  owner: Owner,
  guardian: Guardian,
  held: Awaited<ReturnType<typeof readPersonalData>>,
): Iterable<Datum> {
  const situation = life.situationOf(owner, guardian);
  const { now } = situation;
  const heardAt = (at: number): number => dateOf(situation, Math.max(at, guardian.heldSince), 'latest');
  for (const item of owner.items) {
    const isIntact = item.versions.every(({ damagedOn, isLost }) => !damagedOn.has(guardian) && !isLost);
    for (const [policy, id] of item.policyIds)
      yield {
        name: `the plan of ${dayOf(policy.at)} for ${item.name}`,
        isHeld: held.plans.has(id),
        mustBeKept: isIntact && !guardian.wasRestored && mustKeepPlan(situation, item, policy),
        mustBeErased: mustErasePlan(situation, item, policy),
      };
  }
  for (const claim of owner.claims) {
    const { name, claimId, approvals, closedAt } = claim;
    const hasApproved = approvals.some((each) => each.guardian === guardian.name && each.at > guardian.heldSince);
    yield {
      name: `the personal data of ${name}`,
      isHeld: [held.identities, held.evidence, held.details].some((ids) => ids.has(claimId)),
      mustBeKept: hasApproved && now < claimErasedAt(situation, claim, 'earliest'),
      mustBeErased: now > claimErasedAt(situation, claim, 'latest'),
    };
    yield {
      name: `the notes on ${name}`,
      isHeld: held.notes.has(claimId),
      mustBeErased: now > heardAt(closedAt ?? Infinity) + NOTES_KEPT,
    };
  }
  if (owner.deathNotice === null) return;
  const { id, at } = owner.deathNotice;
  yield {
    name: `the notice of ${owner.name}'s death`,
    isHeld: held.deaths.has(id) || held.details.has(id),
    mustBeErased: now > heardAt(at) + DEATH_NOTICE_KEPT,
  };
}

export async function checkPersonalData(life: Life): Promise<void> {
  if (!life.isQuiet) return;
  for (const guardian of life.federation.up) {
    const held = await readPersonalData(guardian);
    for (const { name, isHeld, mustBeKept, mustBeErased } of life.owners.flatMap((owner) => [
      ...dataOf(life, owner, guardian, held),
    ])) {
      if (!isHeld && mustBeKept === true) life.fail('personal-data', `${guardian.name} lacks ${name}`);
      const finding = `${guardian.name} still has ${name}`;
      // Tolerance: as for versions, a node has a day from when it is first seen to be late.
      const since = life.overdue.get(finding) ?? Date.now();
      if (!isHeld || !mustBeErased) life.overdue.delete(finding);
      else if (Date.now() > since + DAY) life.fail('personal-data', finding);
      else life.overdue.set(finding, since);
    }
  }
}

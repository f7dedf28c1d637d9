// The owner's answer when her device asks which conditions are hers.
import { chooseConditions, fetchConditions, type OfferedConditions } from '@wardkeep/client/internal';
import type { Life } from '../life.js';
import type { Act } from '../oracle/history.js';
import { mustKeepPlan } from '../oracle/retention.js';
import type { RealItem } from '../people.js';

/** She picks the last conditions that she signed, if they are on offer. Each policy has its own address. */
export function chooseHers(life: Life, item: RealItem, offered: readonly OfferedConditions[]): OfferedConditions['id'] {
  const hers = item.policies.findLast(({ isByThief }) => !isByThief)!;
  const chosen = offered.findLast(({ plan }) => plan?.owner.mail === hers.mail);
  if (chosen === undefined && hers === item.policies.at(-1) && mustKeepPlan(life.situationOf(item.owner), item, hers))
    life.fail('defaults', `her own conditions for ${item.name} are not on offer`);
  const { id, plan } = chosen ?? offered[0]!;
  item.chosen = item.policies.findLast(({ mail }) => mail === plan?.owner.mail) ?? {
    ...[...item.policyIds].find(([, each]) => each === id)![0],
    mail: null,
  };
  return id;
}

/** The client signs no change while a choice is open, so she answers first. */
export async function chooseIfAsked(life: Life, item: RealItem, act: Act): Promise<void> {
  const { backupId, device, takeOvers, deletions, versions } = item;
  if (backupId === null || takeOvers.length === 0) return;
  if (deletions.some(({ at }) => at > Math.max(versions.at(-1)!.at, takeOvers.at(-1)!.at))) return;
  const offered = await life.onDevice(device, (context) => fetchConditions(context, backupId));
  if (offered.length === 0) return;
  const conditions = chooseHers(life, item, offered);
  await life.onDevice(device, (context) => chooseConditions(context, { backupId, conditions }));
  item.policies.push({ ...item.chosen!, ...act });
  delete item.chosen;
  await life.settle();
}

// Redundancy returns without the owner: operators do no more than accept the repair that their nodes offer.
import type { ReshareView } from '@wardkeep/operator';
import { dayOf, type Life } from '../life.js';
import { DAY, HOUR } from '../oracle/history.js';
import { isCurrent } from '../oracle/retention.js';
import { Reshare } from '../world/reshare.js';
import { sleep } from '../world/virtual-time.js';

/** Scrub is monthly. */
const NOTICED_WITHIN = 33 * DAY;
/** Scrub, anti-entropy and the proposal may each wait for their own daily run. */
const REPAIR_DAYS = 4;
const OFFER_MS = 1500;

function findOverdue(life: Life): string | null {
  for (const version of life.versions.filter((each) => !each.isLost && isCurrent(each.item, each)))
    for (const [guardian, since] of version.damagedOn)
      if (Date.now() > since + NOTICED_WITHIN)
        return `${guardian.name} has lacked ${version.name} since ${dayOf(since)}`;
  return null;
}

export async function checkRedundancy(life: Life): Promise<void> {
  const { federation } = life;
  // A refresh needs every guardian.
  if (federation.up.length < federation.size.n || life.options.ignored.includes('redundancy')) return;
  for (let day = 0; day < REPAIR_DAYS && findOverdue(life) !== null; day++) {
    const proposal = await acceptOffer(life);
    if (proposal !== null) {
      life.record('repair', 'by the refresh that a node proposes');
      life.reshare = new Reshare(federation, proposal, life.planReshare([], []));
      await life.reshare.runUntil('done');
    }
    await life.passUntil(Date.now() + DAY + HOUR);
  }
  const overdue = findOverdue(life);
  if (overdue !== null) life.fail('redundancy', `${overdue}, and no repair is offered`);
}

/** @returns the id of the refresh that follows, or null if some node offers none */
async function acceptOffer({ federation }: Life): Promise<string | null> {
  await sleep(OFFER_MS);
  for (const guardian of federation.up) {
    const { repair } = await guardian.operate('GET', '/backup-health');
    if (repair.stage !== 'proposed') return null;
  }
  for (const guardian of federation.up) await guardian.operate('POST', '/backup-health/repair');
  await sleep(OFFER_MS);
  const { reshares }: { reshares: ReshareView[] } = await federation.up[0]!.operate('GET', '/reshares');
  return (
    reshares.find(({ stage, successor }) => stage !== 'aborted' && successor.epoch > federation.current.epoch)
      ?.reshareId ?? null
  );
}

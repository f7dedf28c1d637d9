// Promises 7 and 10: the dates that cases and claimants' devices show.
import { claimStatus } from '@wardkeep/client/internal';
import { dayOf, type Life } from '../life.js';
import { matchedAt } from '../oracle/name-lock.js';
import { fetchableUntil, opensAt } from '../oracle/release.js';
import { claimedItems, newestOf, type RealClaim, type RealVersion } from '../people.js';
import type { Guardian } from '../world/guardian.js';

interface Shown {
  readonly where: string;
  /** Those on whose word it rests. */
  readonly guardians: readonly Guardian[];
  readonly opensAt: number | null;
  readonly expiresAt: number;
}

/** Where only time keeps a claim from a version, the end of the wait is shown, and an expiry that leaves time to fetch it. */
export function checkDeadlines(life: Life, claim: RealClaim, version: RealVersion, shown: Shown): void {
  const { item } = version;
  const situation = life.situationOf(claim.owner);
  const { now } = situation;
  const until = fetchableUntil(situation, claim, item, version);
  if (until < now || claim.releases.some((each) => each.item === item)) return;
  const dates = (['earliest', 'latest'] as const).flatMap((bound) =>
    shown.guardians.map((each) =>
      Math.max(now, opensAt(life.situationOf(claim.owner, each), claim, item, version, bound)),
    ),
  );
  const [from, to, date] = [Math.min(...dates), Math.max(...dates), Math.max(now, shown.opensAt ?? now)];
  const subject = `${shown.where} shows that ${claim.name}`;
  if (date < from || date > to)
    life.fail(
      'deadlines',
      `${subject} opens ${version.name} on ${dayOf(date)}, not between ${dayOf(from)} and ${dayOf(to)}`,
    );
  if (shown.expiresAt < until)
    life.fail(
      'deadlines',
      `${subject} expires on ${dayOf(shown.expiresAt)}, but ${version.name} is promised until ${dayOf(until)}`,
    );
}

/** Call it when all guardians refuse a version because the claim has expired for it. The claimant must learn that she needs a new one. */
export async function checkToldOfExpiry(life: Life, claim: RealClaim, version: RealVersion): Promise<void> {
  const { item } = version;
  const isWanted = claimedItems(claim).includes(item) && version === newestOf(item) && claim.releases.length === 0;
  if (!isWanted || !life.isQuiet || claim.expiredFor.has(item) || claim.vetoes.length > 0) return;
  claim.expiredFor.add(item);
  const report = await life.onDevice(claim.device, (device) => claimStatus(device));
  const { status, heirs, unavailable = [] } = report;
  // Promise 10: she learns nothing of an unmatched backup, and is not sent for a match that comes too late.
  if (matchedAt({ ...life.situationOf(claim.owner), claim, item, bound: 'latest' }, version) === Infinity) {
    if (report.hasUnmatched)
      life.fail('expiry', `${claim.name} has expired for ${item.name}, but still asks for a match`);
    return;
  }
  const explained = [...unavailable, ...(heirs ?? []).filter(({ missing }) => missing === 'CLAIM_EXPIRED')];
  if (status !== 'expired' && explained.every(({ backupId }) => backupId !== item.backupId))
    life.fail('expiry', `${claim.name} has expired for ${item.name}, but its device shows only "${status}"`);
}

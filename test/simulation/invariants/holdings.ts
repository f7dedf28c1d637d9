// Retention and erasure: what is in each guardian's database.
import type { Life } from '../life.js';
import { DAY } from '../oracle/history.js';
import { mustBeErased, mustBeKept } from '../oracle/retention.js';
import type { RealVersion } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { PIECES, readPieces } from '../world/storage.js';

/** Two pull intervals: a departed guardian may learn only by pulling that the others are ready. */
const DEPARTURE_MS = 40_000;

type Holding = 'intact' | 'damaged' | 'absent';

export async function readHoldings(life: Life, guardian: Guardian): Promise<(version: RealVersion) => Holding> {
  const pieces = await Promise.all(PIECES.map((piece) => readPieces(guardian, piece, life.flipped)));
  return ({ manifestId }) => {
    const found = pieces.map((each) => each.get(manifestId));
    return found.every((each) => each === true)
      ? 'intact'
      : found.every((each) => each === undefined)
        ? 'absent'
        : 'damaged';
  };
}

export async function checkHoldings(life: Life): Promise<void> {
  const { guardians, up } = life.federation;
  const holdings = new Map<Guardian, (version: RealVersion) => Holding>();
  for (const guardian of up) holdings.set(guardian, await readHoldings(life, guardian));
  for (const version of life.versions) {
    for (const [guardian, holdingOf] of holdings) check(life, version, guardian, holdingOf(version));
    for (const guardian of version.damagedOn.keys())
      if (!guardians.includes(guardian)) version.damagedOn.delete(guardian);
    version.isErased ||= guardians.every((guardian) => holdings.get(guardian)?.(version) === 'absent');
  }
}

function check(life: Life, version: RealVersion, guardian: Guardian, holding: Holding): void {
  const { item } = version;
  const situation = life.situationOf(item.owner, guardian);
  const found = `${version.name} is ${holding} on ${guardian.name}`;
  if (holding === 'intact') version.damagedOn.delete(guardian);
  if (holding !== 'intact' && !version.isLost && !version.isErased && !version.damagedOn.has(guardian)) {
    if (mustBeKept(version)) life.fail('retention', `${found}, but has to be kept`);
  }
  if (holding === 'absent') return;
  // Tolerance: an old share file brings erased data back. The restored node has to erase it again, and must not release it.
  if (version.isErased && !guardian.wasRestored) life.fail('erasure', `${found}, after all guardians had erased it`);
  if (!mustBeErased(situation, item, version)) return;
  // Tolerance: a node erases only after a fresh sync, and when days are skipped it has run for just a second so far.
  const since = version.overdueOn.get(guardian) ?? Date.now();
  version.overdueOn.set(guardian, since);
  // A claim that opens within that tolerance holds up the erasure too.
  const isHeldUp = item.owner.claims.some(
    ({ openedAt, closedAt }) => openedAt < since + DAY && (closedAt ?? Infinity) > since,
  );
  if (isHeldUp) version.overdueOn.set(guardian, Date.now());
  else if (Date.now() > since + DAY) life.fail('erasure', `${found}, but its time is over`);
}

/** A guardian that has left keeps neither shares nor payloads. */
export async function checkDeparted(life: Life, guardian: Guardian): Promise<void> {
  const { versions } = life;
  // Tolerance: guardians do not move at the same moment, and nobody waits for one that leaves (docs/protocol/membership.md, "Roles").
  for (const end = Date.now() + DEPARTURE_MS; ; await life.settle()) {
    const holdingOf = await readHoldings(life, guardian);
    const kept = versions.find((version) => holdingOf(version) !== 'absent');
    if (kept === undefined) return;
    if (Date.now() >= end)
      return life.fail('departure', `${guardian.name} has left and still has data of ${kept.name}`);
  }
}

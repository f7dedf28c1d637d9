import { readState } from '@wardkeep/client/internal';
import type { CaseView } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import { type Life, SWEEP_MS } from '../life.js';
import { DAY, type Decision, HOUR, type ItemDecision, type Override } from '../oracle/history.js';
import { actsOf, isVoid, overridesOf } from '../oracle/keys.js';
import { standingApprovals } from '../oracle/release.js';
import { type Device, EXECUTORS, IMPOSTOR, newestOf, type RealClaim } from '../people.js';
import { collectApprovals } from './approve.js';
import { command } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom, papersOf } from './decision.js';

/** The stolen devices that have been used, and that no standing override covers for this kind of claim. */
function misusedDevices(life: Life, { owner, kind }: RealClaim): Device[] {
  const overrides = owner.claims
    .filter((each) => each.kind === kind)
    .flatMap((each) => each.overrides)
    .filter(({ revokedAt }) => revokedAt === undefined);
  const acts = actsOf(owner).filter((act) => act.isByThief && !isVoid({ overrides }, act));
  return life.devices.filter(({ key }) => acts.some((act) => act.key === key));
}

/** Whether a rightful claimant is up against a thief who has used the key. */
function needsOverride(life: Life, claim: RealClaim): boolean {
  const { owner, claimant, kind } = claim;
  const isRightful =
    owner.diedAt === null
      ? claimant === owner.name
      : kind === 'inheritance' && EXECUTORS.some((name) => name === claimant);
  return isRightful && misusedDevices(life, claim).length > 0 && owner.items.every((item) => !newestOf(item).isLost);
}

/** By owner key, the oracle's number for its device. */
async function readKeyHolders({ devices }: Life): Promise<Map<string, number>> {
  const holders = new Map<string, number>();
  for (const { context, key } of devices)
    for (const each of (await readState(context)).owners) holders.set(each.key, key);
  return holders;
}

const ownerKeyOf = (holders: ReadonlyMap<string, number>, key: number): string =>
  [...holders].findLast(([, holder]) => holder === key)![0];

/** All guardians that have not rejected the claim override wherever their case offers it for an item of the device. */
async function signOverride(life: Life, claim: RealClaim, { key }: Device, since: number): Promise<void> {
  const { owner } = claim;
  await collectApprovals(life, claim, { by: 'all', first: 0 });
  // The backup, or the version that the thief replaced, may be erased by now.
  const excused = ['BACKUP_NOT_FOUND', 'NOTHING_TO_OVERRIDE', 'SINCE_AFTER_RENAMING'];
  const devices = await readKeyHolders(life);
  const held = owner.items.filter(
    ({ versions, takeOvers }) => versions[0]!.key === key || takeOvers.some(({ to }) => to === key),
  );
  const byKey = new Map<number, ItemDecision[]>();
  for (const guardian of life.federation.up.filter((each) => hasSigned(standingApprovals(claim), each))) {
    const read = (): Promise<CaseView> => guardian.operate('GET', `/cases/${claim.claimId}`);
    const before = await read();
    let decision: Decision | null = null;
    for (const { backupId } of held) {
      const body = { ...papersOf(claim), since, backupId, ownerKey: ownerKeyOf(devices, key) };
      decision = (await decide(life, { guardian, claim, excused }, 'override', body)) ?? decision;
    }
    // The node chooses the items, and the oracle is told what was signed.
    for (const { id, name, backupId, ownerKey } of (await read()).overrides) {
      const item = owner.items.find((each) => each.backupId === backupId);
      const isNew = name === guardian.name && before.overrides.every((each) => each.id !== id);
      if (decision === null || item === undefined || !isNew) continue;
      const signed = devices.get(ownerKey)!;
      byKey.set(signed, [...(byKey.get(signed) ?? []), { ...decision, item }]);
    }
  }
  for (const [signed, signatures] of byKey) claim.overrides.push({ key: signed, since, signatures });
  await life.settle();
  await audit(life);
}

/** Heirs can go back to the death, or adopt the date of her own override. */
function dateOfTheft(life: Life, { owner, kind }: RealClaim, device: Device, daysOff: number): number {
  const told = Math.min(Date.now(), device.stolenAt! + daysOff * DAY);
  if (kind === 'recovery') return told;
  const adopted = owner.items
    .flatMap((item) => overridesOf(life.situationOf(owner), item, 'recovery'))
    .filter(
      ({ key, latest, claim }) =>
        key === device.key && latest < Infinity && (claim.closedAt !== null || claim.releases.length > 0),
    );
  return Math.min(Math.max(told, owner.diedAt!), ...adopted.map(({ since }) => since));
}

/** The claimant reports a stolen device, and may be wrong about the day. */
export const override = command({
  name: 'override',
  weight: 40,
  args: fc.record({ daysOff: fc.constantFrom<number>(0, 0, 0, 0, -15, -500, 3) }) as fc.Arbitrary<{ daysOff?: number }>,
  targets: (life) => life.liveClaims.filter((claim) => life.isQuiet && needsOverride(life, claim)),
  run(life, claim, { daysOff = 0 }) {
    const device = misusedDevices(life, claim).at(-1)!;
    return signOverride(life, claim, device, dateOfTheft(life, claim, device, daysOff));
  },
});

/** An impostor convinces the guardians that the owner's own device was stolen some days ago. */
export const overrideFalsely = command({
  name: 'override-falsely',
  weight: 10,
  args: fc.record({ daysAgo: fc.constantFrom<number>(1, 15, 100) }),
  targets: (life) =>
    life.openClaims.filter(
      ({ claimant, overrides }) => life.isQuiet && claimant === IMPOSTOR && overrides.length === 0,
    ),
  run: (life, claim, { daysAgo }) =>
    signOverride(life, claim, claim.owner.device, claim.openedAt - daysAgo * DAY - HOUR / 2),
});

/** The claim's standing overrides that void something of the owner's own. */
const mistakesOf = ({ owner, overrides }: RealClaim): Override[] =>
  overrides.filter(
    (each) =>
      each.revokedAt === undefined && actsOf(owner).some((act) => !act.isByThief && isVoid({ overrides: [each] }, act)),
  );

/** q guardians move a date that was too early to the day of the theft. If there was no theft, they revoke the override. */
export const correctOverride = command({
  name: 'correct-override',
  weight: 10,
  args: fc.record({ first: fc.nat(4) }),
  targets: (life) =>
    life.recentOwners.flatMap(({ claims }) => claims).filter((claim) => life.isQuiet && mistakesOf(claim).length > 0),
  async run(life, claim, { first }) {
    const { key } = mistakesOf(claim)[0]!;
    const since = life.devices.find((each) => each.key === key)!.stolenAt;
    const ownerKey = ownerKeyOf(await readKeyHolders(life), key);
    for (const guardian of onlineGuardiansFrom(life, first).slice(0, life.federation.size.q)) {
      // Fewer than q change nothing.
      await audit(life);
      await decide(life, { guardian, claim }, 'override-revocation', { ownerKey, since });
      await life.settle();
    }
    for (const each of claim.overrides.filter(
      (one) => one.key === key && one.revokedAt === undefined && one.since < (since ?? Infinity),
    )) {
      if (since !== undefined) claim.overrides.push({ ...each, since });
      each.revokedAt = Date.now();
    }
    await life.passUntil(Date.now() + SWEEP_MS);
  },
});

// A device takes wills over by itself, so every client operation is followed by a comparison with the oracle.
import { readPolicy, readState } from '@wardkeep/client/internal';
import type { Life } from '../life.js';
import { DAY } from '../oracle/history.js';
import { willDueAt } from '../oracle/wills.js';
import { type Device, IMPOSTOR, mailPrefixOf, type RealClaim, type RealItem } from '../people.js';

/** The wills that a recovery has not taken over. */
export const willsLeftTo = ({ kind, owner, device, takenWills }: RealClaim): RealItem[] =>
  owner.items.filter(
    (item) =>
      kind === 'recovery' &&
      item.form === 'will' &&
      item.device !== device &&
      takenWills.every((each) => each.item !== item),
  );

/** @param at - when the operation began */
export async function noteTakenWills(life: Life, device: Device, at: number): Promise<void> {
  const claim = life.owners.flatMap(({ claims }) => claims).find((each) => each.device === device);
  if (claim === undefined) return;
  for (const item of willsLeftTo(claim)) {
    const { backups } = await readState(device.context);
    if (backups.every(({ backupId }) => backupId !== item.backupId)) continue;
    if (new Set(backups.map(({ ownerKey }) => ownerKey)).size > 1)
      life.fail('defaults', `${claim.name} made several keys`);
    await checkTakeOver(life, claim, item);
    life.record('took-over-will', item.name, claim.owner);
    claim.takenWills.push({ at, item });
    item.takeOvers.push({ at: Date.now(), from: item.device.key, to: device.key });
    if (item.device.holder === 'thief') item.replacedDevice = item.device;
    if (claim.claimant === IMPOSTOR) device.holder = 'thief';
    item.device = claim.owner.device = device;
    life.noteClosedClaims();
  }
}

async function checkTakeOver(life: Life, claim: RealClaim, item: RealItem): Promise<void> {
  const early = (willDueAt(life.situationOf(claim.owner), claim, item, 'earliest') - Date.now()) / DAY;
  if (early > 0) life.fail('safety', `${claim.name} took ${item.name} over ${early.toFixed(1)} days early`);
  const isWarned = life.federation.site.network.mail.some(
    ({ to, at, subject }) =>
      to.startsWith(mailPrefixOf(item)) && at > claim.openedAt && /plan is moving|approved a recovery/.test(subject),
  );
  if (!isWarned && claim.owner.fullMailbox.length === 0) life.fail('notice', `${item.name} moved without a warning`);
  const { plan } = await readPolicy(claim.device.context, item.backupId!);
  if (item.policies.every(({ mail }) => mail !== plan?.owner.mail))
    life.fail('liveness', `${claim.name} cannot read the plan of ${item.name}`);
}

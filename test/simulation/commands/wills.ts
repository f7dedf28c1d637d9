import { claimStatus } from '@wardkeep/client/internal';
import type { CaseView } from '@wardkeep/operator';
import * as fc from 'fast-check';
import { willsLeftTo } from '../invariants/wills.js';
import type { Life } from '../life.js';
import { type Bound, HOUR } from '../oracle/history.js';
import { willDueAt, willKeptUntil } from '../oracle/wills.js';
import { IMPOSTOR, NAMESAKE, newestOf, type RealClaim, type RealItem } from '../people.js';
import { collectApprovals } from './approve.js';
import { command, NO_ARGS } from './command.js';
import { decide, papersOf } from './decision.js';

const wantsWill = (claim: RealClaim): boolean =>
  willsLeftTo(claim).length > 0 &&
  claim.device.holder === 'owner' &&
  claim.claimant !== NAMESAKE &&
  (claim.claimant === IMPOSTOR || claim.owner.diedAt === null);

/** Guardians meet a recovery's claimant again, and match each will that their case offers. An impostor deceives them. */
export const matchWills = command({
  name: 'match-wills',
  weight: 20,
  args: NO_ARGS,
  targets: (life) =>
    life.openClaims.filter((claim) => life.isQuiet && wantsWill(claim) && claim.willMatches.length === 0),
  async run(life, claim) {
    await collectApprovals(life, claim, { by: 'all', first: 0 });
    for (const guardian of life.federation.up) {
      const { wills = [] }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
      for (const item of willsLeftTo(claim)) {
        const { backupId } = item;
        if (!wills.some((each) => each.backupId === backupId && each.mayMatch)) continue;
        const decision = await decide(life, { guardian, claim }, 'will-match', { ...papersOf(claim), backupId });
        if (decision !== null) claim.willMatches.push({ ...decision, item });
      }
    }
    await life.settle();
  },
});

const dueDate = (life: Life, claim: RealClaim, item: RealItem, bound: Bound): number =>
  Math.max(
    ...life.federation.up.map((guardian) => willDueAt(life.situationOf(claim.owner, guardian), claim, item, bound)),
  );

/** The claimant opens the app, which takes over what is due: now, or on one side of the next will's deadline. */
export const takeOverWills = command({
  name: 'take-over-wills',
  weight: 25,
  args: fc.record({ when: fc.constantFrom<string>('now', 'before', 'after', 'after') }),
  targets: (life) =>
    life.recentOwners
      .flatMap(({ claims }) => claims)
      .filter((claim) => life.isQuiet && claim.closedAt === null && wantsWill(claim))
      .filter(({ releases, willMatches }) => releases.length + willMatches.length > 0),
  async run(life, claim, { when }) {
    const dates = willsLeftTo(claim).map((item) =>
      when === 'before' ? dueDate(life, claim, item, 'earliest') - HOUR : dueDate(life, claim, item, 'latest') + HOUR,
    );
    const next = Math.min(...dates);
    if (when !== 'now' && next > Date.now() && next < Infinity) await life.passUntil(next);
    const { wills } = await life.onDevice(claim.device, (device) => claimStatus(device));
    await life.settle();
    for (const item of willsLeftTo(claim)) {
      const isInTime = !claim.mayBeClosed && Date.now() < willKeptUntil(life.situationOf(claim.owner), claim, item);
      const isHeld = life.holdersOf(newestOf(item)).length >= life.federation.size.q;
      if (isInTime && isHeld && dueDate(life, claim, item, 'latest') < Date.now())
        life.fail('liveness', `${item.name} is due, but ${claim.name} sees ${JSON.stringify(wills)}`);
    }
  },
});

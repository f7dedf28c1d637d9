import { standingApprovals } from '../oracle/decisions.js';
import type { Decision } from '../oracle/history.js';
import { EXECUTORS, newestOf, type RealClaim } from '../people.js';
import { collectApprovals } from './approve.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned, papersOf } from './decision.js';

/** Whether a rightful claimant is up against a thief who has used the key. */
function needsOverride({ owner, claimant, vetoes }: RealClaim): boolean {
  const isRightful = owner.diedAt === null ? claimant === owner.name : EXECUTORS.some((name) => name === claimant);
  const acts = [...vetoes, ...owner.checkIns, ...owner.deletions, ...owner.policies.slice(1)];
  const isOverridden = owner.claims.some(({ overrides }) => overrides.some(({ key }) => key === owner.key.key));
  return isRightful && owner.holder === 'thief' && !isOverridden && acts.some(({ key }) => key === owner.key.key);
}

/** All guardians that have not rejected the claim meet the claimant again, and declare the owner key stolen. */
export const override = command({
  name: 'override',
  weight: 40,
  args: NO_ARGS,
  targets: (life) => life.openClaims.filter((claim) => needsOverride(claim) && !newestOf(claim.owner).isLost),
  async run(life, claim) {
    const { owner, kind } = claim;
    await collectApprovals(life, claim, { by: 'all', first: 0 });
    const since = kind === 'inheritance' ? owner.diedAt! : 0;
    const body = { backupId: owner.backupId, ...papersOf(claim), ...(kind === 'inheritance' && { since }) };
    // The backup, or the version that the thief replaced, may be erased by now.
    const excused = ['BACKUP_NOT_FOUND', 'NOTHING_TO_OVERRIDE'];
    const signed: Decision[] = [];
    for (const guardian of life.federation.up.filter((each) => hasSigned(standingApprovals(claim), each))) {
      const decision = await decide(life, { guardian, claim, excused }, 'override', body);
      if (decision !== null) signed.push(decision);
    }
    for (const epoch of new Set(signed.map((each) => each.epoch))) {
      const guardians = signed.filter((each) => each.epoch === epoch).map(({ guardian }) => guardian);
      if (guardians.length >= life.federation.history.q)
        claim.overrides.push({ at: signed[0]!.at, key: owner.key.key, since, guardians });
    }
    await life.settle();
  },
});

import type { ItemDecision } from '../oracle/history.js';
import { actsOf } from '../oracle/keys.js';
import { standingApprovals } from '../oracle/release.js';
import { EXECUTORS, newestOf, type RealClaim } from '../people.js';
import { collectApprovals } from './approve.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned, papersOf } from './decision.js';

/** Whether a rightful claimant is up against a thief who has used the key. */
function needsOverride({ owner, claimant, kind }: RealClaim): boolean {
  const isRightful =
    owner.diedAt === null
      ? claimant === owner.name
      : kind === 'inheritance' && EXECUTORS.some((name) => name === claimant);
  const isOverridden = owner.claims.some(({ overrides }) => overrides.some(({ key }) => key === owner.device.key));
  const isMisused = actsOf(owner).some(({ key, isByThief }) => isByThief && key === owner.device.key);
  return isRightful && isMisused && !isOverridden && owner.items.every((item) => !newestOf(item).isLost);
}

/** All guardians that have not rejected the claim meet the claimant again, and declare the owner key stolen. */
export const override = command({
  name: 'override',
  weight: 40,
  args: NO_ARGS,
  targets: (life) => life.openClaims.filter(needsOverride),
  async run(life, claim) {
    const { owner, kind } = claim;
    await collectApprovals(life, claim, { by: 'all', first: 0 });
    const since = kind === 'inheritance' ? owner.diedAt! : 0;
    const body = { ...papersOf(claim), ...(kind === 'inheritance' && { since }) };
    // The backup, or the version that the thief replaced, may be erased by now.
    const excused = ['BACKUP_NOT_FOUND', 'NOTHING_TO_OVERRIDE'];
    const signatures: ItemDecision[] = [];
    for (const guardian of life.federation.up.filter((each) => hasSigned(standingApprovals(claim), each)))
      for (const item of owner.items.filter(({ device }) => device === owner.device)) {
        const decision = await decide(life, { guardian, claim, excused }, 'override', {
          ...body,
          backupId: item.backupId,
        });
        if (decision !== null) signatures.push({ ...decision, item });
      }
    if (signatures.length > 0) claim.overrides.push({ key: owner.device.key, since, signatures });
    await life.settle();
  },
});

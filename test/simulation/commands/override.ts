import { readState } from '@wardkeep/client/internal';
import type { CaseView } from '@wardkeep/protocol/internal';
import type { Life } from '../life.js';
import type { Decision, ItemDecision } from '../oracle/history.js';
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

/** By owner key, the oracle's number for its device. */
async function readKeyHolders({ devices }: Life): Promise<Map<string, number>> {
  const holders = new Map<string, number>();
  for (const { context, key } of devices)
    for (const each of (await readState(context)).owners) holders.set(each.key, key);
  return holders;
}

/** The claimant reports a stolen device. All guardians that have not rejected the claim override wherever their case offers it. */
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
    const devices = await readKeyHolders(life);
    const byKey = new Map<number, ItemDecision[]>();
    for (const guardian of life.federation.up.filter((each) => hasSigned(standingApprovals(claim), each))) {
      const read = (): Promise<CaseView> => guardian.operate('GET', `/cases/${claim.claimId}`);
      const before = await read();
      let decision: Decision | null = null;
      const offered = [...before.backups, ...(before.wills ?? [])].filter(({ toOverride }) => toOverride !== null);
      for (const backupId of new Set(offered.map((each) => each.backupId)))
        decision = (await decide(life, { guardian, claim, excused }, 'override', { ...body, backupId })) ?? decision;
      // The node chooses the key, and the oracle is told what was signed.
      for (const { id, name, backupId, ownerKey } of (await read()).overrides) {
        const item = owner.items.find((each) => each.backupId === backupId);
        const isNew = name === guardian.name && before.overrides.every((each) => each.id !== id);
        if (decision === null || item === undefined || !isNew) continue;
        const key = devices.get(ownerKey)!;
        byKey.set(key, [...(byKey.get(key) ?? []), { ...decision, item }]);
      }
    }
    for (const [key, signatures] of byKey) claim.overrides.push({ key, since, signatures });
    await life.settle();
  },
});

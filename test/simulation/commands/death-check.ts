// An heir shows a copy of the death certificate first, and the original later.
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { inForce } from '../oracle/quorums.js';
import type { RealClaim } from '../people.js';
import { VOTERS } from './approve.js';
import { claimAsHeir, heirsOf, open } from './claim.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned } from './decision.js';

export const claimWithCopy = command({
  name: 'claim-with-copy',
  weight: 2,
  args: VOTERS,
  targets: (life, voters) => claimAsHeir.targets(life, { claimant: 'Eva', voters }),
  run: (life, owner, voters) => open(life, owner, { ...heirsOf(owner, 'Eva', true), originals: [] }, voters),
});

function findNext(life: Life, claim: RealClaim) {
  const seen = claim.originals?.filter(({ at }) => at >= (claim.voidedAt ?? 0));
  const approvals = inForce(life.situationOf(claim.owner), claim, claim.approvals);
  return life.federation.up.find((each) => seen !== undefined && hasSigned(approvals, each) && !hasSigned(seen, each));
}

/** The heir shows the original to one more approver. */
export const showOriginal = command({
  name: 'show-original',
  weight: 10,
  args: NO_ARGS,
  targets: (life) => life.openClaims.filter((claim) => findNext(life, claim) !== undefined),
  async run(life, claim) {
    const body = { check: 'original', independent: true };
    const signed = await decide(life, { guardian: findNext(life, claim)!, claim }, 'death-confirmation', body);
    if (signed !== null) claim.originals!.push(signed);
    await life.settle();
    await checkReleases(life, claim);
  },
});

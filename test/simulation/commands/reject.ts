import * as fc from 'fast-check';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import type { RealClaim } from '../people.js';
import { command } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom } from './decision.js';
import { checkObjectionTask } from './pause.js';

function rejection(name: string, hasApproved: boolean) {
  const voters = (life: Life, claim: RealClaim, first: number) =>
    onlineGuardiansFrom(life, first).filter(
      (each) => hasSigned(claim.approvals, each) === hasApproved && !hasSigned(claim.rejections, each),
    );
  return command({
    name,
    weight: 4,
    args: fc.record({ first: fc.nat(4) }),
    targets: (life) => life.openClaims.filter((claim) => voters(life, claim, 0).length > 0),
    async run(life, claim, { first }) {
      const guardian = voters(life, claim, first)[0]!;
      const rejected = await decide(life, { guardian, claim }, 'vote', { decision: 'reject' });
      if (rejected !== null) claim.rejections.push(rejected);
      await life.settle();
      await checkReleases(life, claim);
      if (rejected !== null) await checkObjectionTask(life, claim, guardian, 'rejection');
    },
  });
}

export const reject = rejection('reject', false);
export const withdrawApproval = rejection('withdraw-approval', true);

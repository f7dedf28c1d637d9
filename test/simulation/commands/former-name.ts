// An owner marries and leaves her items under her former name.
import { claimStatus } from '@wardkeep/client/internal';
import type { CaseView } from '@wardkeep/operator';
import { informedGuardians } from '../invariants/cases.js';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { inForce, namedAt } from '../oracle/quorums.js';
import { identityOf, type RealClaim } from '../people.js';
import { VOTERS } from './approve.js';
import { claimable, open } from './claim.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned } from './decision.js';

export const marry = command({
  name: 'marry',
  weight: 1,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter(({ diedAt, isMarried }) => diedAt === null && isMarried !== true),
  async run(_, owner) {
    owner.isMarried = true;
  },
});

/** An heir gives both names, but brings only the death certificate, which shows the married one. */
export const claimWithoutProof = command({
  name: 'claim-without-proof',
  weight: 1,
  args: VOTERS,
  targets: (life) => claimable(life).filter(({ isMarried }) => isMarried === true),
  run: (life, owner, voters) => open(life, owner, { kind: 'inheritance', claimant: 'Eva', nameProofs: [] }, voters),
});

function findNext(life: Life, claim: RealClaim) {
  const situation = life.situationOf(claim.owner);
  const sinceVoided = claim.nameProofs!.filter(({ at }) => at >= (claim.voidedAt ?? 0));
  const [approvals, proofs] = [inForce(situation, claim, claim.approvals), inForce(situation, claim, sinceVoided)];
  return life.federation.up.find((each) => hasSigned(approvals, each) && !hasSigned(proofs, each));
}

/** The heir shows the marriage certificate to one more approver. */
export const proveName = command({
  name: 'prove-name',
  weight: 1,
  args: NO_ARGS,
  targets: (life) =>
    life.openClaims.filter((claim) => claim.nameProofs !== undefined && findNext(life, claim) !== undefined),
  async run(life, claim) {
    const body = { identity: identityOf(claim.owner.name), proof: 'marriage-certificate' };
    const signed = await decide(life, { guardian: findNext(life, claim)!, claim }, 'name-confirmation', body);
    if (signed !== null) claim.nameProofs!.push(signed);
    await life.settle();
    await checkSearch(life, claim);
    await checkReleases(life, claim);
  },
});

/** Promise 10: guardians see her items from the q-th confirmation on, and until then the heir is told what is missing. */
async function checkSearch(life: Life, claim: RealClaim): Promise<void> {
  const allowed = (['earliest', 'latest'] as const).map(
    (bound) => namedAt(life.situationOf(claim.owner), claim, bound) < Infinity,
  );
  for (const guardian of informedGuardians(life, claim)) {
    const { backups }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
    if (!allowed.includes(backups.length > 0))
      life.fail('status', `${guardian.name} shows ${backups.length} backups with ${claim.name}`);
  }
  const { unconfirmedNames } = await life.onDevice(claim.device, (device) => claimStatus(device));
  if (life.isQuiet && !allowed.includes(unconfirmedNames === undefined))
    life.fail('status', `${claim.name} is told wrongly whether her former name is searched`);
}

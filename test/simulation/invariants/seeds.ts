// What a claimant is told of backups without a sentence: nothing before the match, and afterwards whether to trust the seed.
import { claimStatus, type ClaimStatusReport, type ClientContext, type Recovered } from '@wardkeep/client/internal';
import type { Life } from '../life.js';
import { expectedDoubt } from '../oracle/name-lock.js';
import { MARGIN, PERIODS } from '../oracle/history.js';
import { quorumAt } from '../oracle/quorums.js';
import { standingApprovals } from '../oracle/release.js';
import { claimedItems, fits, type Lookalike, newestOf, type RealClaim, type RealVersion } from '../people.js';
import { informedGuardians } from './cases.js';

type Told = Pick<Recovered, 'doubt'> & Partial<Pick<Recovered, 'ownership'>>;

function compare(life: Life, claim: RealClaim, name: string, expected: string, { doubt, ownership }: Told): void {
  if (expected === (doubt === undefined ? 'must' : 'never'))
    life.fail(
      'seeds',
      `${claim.name} is offered ${name} with ${doubt === undefined ? 'no doubt' : `the doubt ${doubt}`}`,
    );
  if (doubt !== undefined && ownership?.rotation !== undefined)
    life.fail('seeds', `${claim.name} has renewed ${name} in spite of the doubt`);
}

export function checkDoubt(life: Life, claim: RealClaim, version: RealVersion, told: Told): void {
  compare(life, claim, version.name, expectedDoubt(life.situationOf(claim.owner), claim, version.item, version), told);
}

export function checkLookalikeDoubt(life: Life, claim: RealClaim, { name, by }: Lookalike, told: Told): void {
  compare(life, claim, name, by === claim.tie?.to ? 'may' : 'must', told);
}

/** A backup's id is a ground for matching it, so no response may carry that of an unmatched one. */
function checkHidden(life: Life, claim: RealClaim, heard: string): void {
  const { owner, backupMatches, voidedAt } = claim;
  const situation = life.situationOf(owner);
  const isUnmatched = ({ item }: RealVersion): boolean =>
    quorumAt(
      situation,
      backupMatches.filter((each) => each.item === item),
      'earliest',
    ) === Infinity;
  const hers = owner.items.map(newestOf).filter((each) => each.isByName && voidedAt === null && isUnmatched(each));
  const hidden = [
    ...hers.map(({ name, manifestId, item }) => ({ name, manifestId, backupId: item.backupId! })),
    ...owner.lookalikes.filter((each) => !fits(claim, each)),
  ];
  for (const { name, backupId, manifestId } of hidden)
    if (heard.includes(backupId) || heard.includes(manifestId))
      life.fail('disclosure', `${claim.name} learns an id of ${name}, which is not matched to it`);
}

function checkToldOfUnmatched(life: Life, claim: RealClaim, { hasUnmatched }: ClaimStatusReport): void {
  const situation = life.situationOf(claim.owner);
  if (hasUnmatched && claim.voidedAt === null && quorumAt(situation, claim.approvals, 'earliest') === Infinity)
    life.fail('disclosure', `${claim.name} learns of unmatched backups before its quorum`);
  const isInformed = informedGuardians(life, claim).length === life.federation.size.n && !claim.mayBeClosed;
  const isApproved = quorumAt(situation, standingApprovals(claim), 'latest') < Infinity;
  // Another item can keep an heirs' claim alive when it is too late for a match.
  if (claim.kind === 'inheritance' && situation.now > claim.openedAt + PERIODS.inheritance.undecided - MARGIN) return;
  const missed = claimedItems(claim).find(
    (item) => newestOf(item).isByName && claim.backupMatches.every((each) => each.item !== item),
  );
  if (
    missed !== undefined &&
    !hasUnmatched &&
    isInformed &&
    isApproved &&
    claim.vetoes.length + claim.releases.length === 0
  )
    life.fail('disclosure', `${claim.name} is not told that ${missed.name} can still be matched`);
}

/** The claimant asks for her status, with a program that keeps every response. */
export async function fetchCheckedStatus(life: Life, claim: RealClaim): Promise<ClaimStatusReport> {
  const { owner, device, claimId } = claim;
  const heard: unknown[] = [];
  const report = await life.onDevice(device, (context) => {
    const send: ClientContext['transport']['send'] = async (request) => {
      const response = await context.transport.send(request);
      heard.push(response.body);
      return response;
    };
    return claimStatus({ ...context, transport: { send } }, claimId);
  });
  const versions = owner.items.flatMap((item) => item.versions);
  if (owner.lookalikes.length === 0 && versions.every(({ isByName }) => !isByName)) return report;
  checkHidden(life, claim, JSON.stringify([heard, report]));
  checkToldOfUnmatched(life, claim, report);
  for (const listed of report.backups.filter(({ status }) => status === 'releasable')) {
    const version = versions.find(({ manifestId }) => manifestId === listed.manifestId);
    const lookalike = owner.lookalikes.find(({ manifestId }) => manifestId === listed.manifestId);
    if (version !== undefined) checkDoubt(life, claim, version, listed);
    if (lookalike !== undefined) checkLookalikeDoubt(life, claim, lookalike, listed);
  }
  return report;
}

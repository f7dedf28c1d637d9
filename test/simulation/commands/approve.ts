import fc from 'fast-check';
import { checkAttachments, checkMatchTask, checkNotices } from '../invariants/cases.js';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { standingApprovals } from '../oracle/decisions.js';
import { mustBeKept } from '../oracle/retention.js';
import { identityOf, newestOf, type RealClaim } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { command } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom, papersOf } from './decision.js';
import { deletedAt } from './owner-key.js';

export const VOTERS = fc.record({ by: fc.constantFrom('quorum', 'quorum', 'quorum', 'all', 'one'), first: fc.nat(4) });
export type Voters = typeof VOTERS extends fc.Arbitrary<infer T> ? T : never;

const undecided = (life: Life, claim: RealClaim, first = 0): Guardian[] =>
  onlineGuardiansFrom(life, first).filter(
    (guardian) => !hasSigned([...claim.approvals, ...claim.rejections], guardian),
  );

const approvers = (claim: RealClaim, among: readonly Guardian[]): Guardian[] =>
  among.filter((guardian) => hasSigned(standingApprovals(claim), guardian));

/** Guardians approve a claim, rightful or not, and match heirs once q have approved. */
export const approve = command({
  name: 'approve',
  weight: 8,
  args: VOTERS,
  targets: (life) => life.openClaims.filter((claim) => undecided(life, claim).length > 0),
  run: collectApprovals,
});

export async function collectApprovals(life: Life, claim: RealClaim, { by, first }: Voters): Promise<void> {
  const { owner, kind } = claim;
  const { guardians, history } = life.federation;
  const isFirst = claim.approvals.length === 0;
  const wanted = { one: 1, quorum: Math.max(1, history.q - approvers(claim, guardians).length), all: history.n }[by];
  const date = new Date(owner.diedAt ?? claim.openedAt).toISOString().slice(0, 10);
  const death = { names: [identityOf(owner.name)], date, check: 'register', independent: true };
  const vote = { decision: 'approve', ...papersOf(claim), ...(kind === 'inheritance' && { death }) };
  for (const guardian of undecided(life, claim, first).slice(0, wanted)) {
    const approval = await decide(life, { guardian, claim }, 'vote', vote);
    if (approval !== null) claim.approvals.push(approval);
  }
  await life.settle();
  if (isFirst && claim.approvals.length > 0) checkNotices(life, claim);
  if (kind === 'inheritance' && approvers(claim, guardians).length >= history.q) await match(life, claim);
  await checkReleases(life, claim);
}

/** Operators say truthfully who has come. Whether that person is named is for the nodes to judge. */
async function match(life: Life, claim: RealClaim): Promise<void> {
  const { owner, claimId, claimant } = claim;
  await checkAttachments(life, claim);
  const executorDigest = owner.executors.find(({ identity }) => identity.givenNames === claimant)?.digest ?? null;
  const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
  const body = { seen, backups: [{ backupId: owner.backupId, persons: [{ personId: claimId, executorDigest }] }] };
  const version = newestOf(owner);
  const isThere = deletedAt(owner) === null && !version.isLost && mustBeKept(life.situationOf(owner), version);
  for (const guardian of approvers(claim, life.federation.up).filter((each) => !hasSigned(claim.matches, each))) {
    const excused = [
      ...(isThere && !version.damagedOn.has(guardian) ? [] : ['BACKUP_NOT_CLAIMED']),
      // Votes from both sides of an epoch change are a quorum only after their signers have vouched for them.
      ...(life.reshare === null ? [] : ['NOT_APPROVED']),
    ];
    await checkMatchTask(life, claim, guardian);
    const matched = await decide(life, { guardian, claim, excused }, 'match', body);
    if (matched !== null) claim.matches.push(matched);
  }
  await life.settle();
}

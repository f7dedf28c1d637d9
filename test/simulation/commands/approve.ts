import type { CaseView } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import { checkAttachments, checkMatchTask, checkNotices, informedGuardians } from '../invariants/cases.js';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { standingApprovals } from '../oracle/release.js';
import { claimedItems, identityOf, type RealClaim, type RealItem } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom, papersOf } from './decision.js';

export const VOTERS = fc.record({ by: fc.constantFrom('quorum', 'quorum', 'all', 'all', 'one'), first: fc.nat(4) });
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
  if (kind === 'inheritance' && approvers(claim, guardians).length >= history.q) await collectMatches(life, claim);
  await checkReleases(life, claim);
}

const hasMatched = ({ matches }: RealClaim, item: RealItem, guardian: Guardian): boolean =>
  hasSigned(
    matches.filter((each) => each.item === item),
    guardian,
  );

/** The approvers match the items that have appeared since they last looked. */
export const match = command({
  name: 'match',
  weight: 20,
  args: NO_ARGS,
  targets: (life) =>
    life.liveClaims.filter((claim) => {
      const guardians = approvers(claim, life.federation.up);
      const isIncomplete = claimedItems(claim).some((item) => guardians.some((each) => !hasMatched(claim, item, each)));
      return claim.kind === 'inheritance' && guardians.length >= life.federation.history.q && isIncomplete;
    }),
  run: collectMatches,
});

/** Operators match the items that their case shows, and say truthfully who has come. Whether that person is named is for the nodes to judge. */
async function collectMatches(life: Life, claim: RealClaim): Promise<void> {
  const { owner, claimId, claimant } = claim;
  await checkAttachments(life, claim);
  const executorDigest = owner.executors.find(({ identity }) => identity.givenNames === claimant)?.digest ?? null;
  const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
  for (const guardian of approvers(claim, life.federation.up)) {
    const { backups }: CaseView = await guardian.operate('GET', `/cases/${claimId}`);
    const items = owner.items.filter((item) => backups.some(({ backupId }) => backupId === item.backupId));
    const hidden = claimedItems(claim).find((item) => !items.includes(item));
    if (hidden !== undefined && claim.releases.length === 0 && informedGuardians(life, claim).includes(guardian))
      life.fail('status', `${guardian.name} does not show ${hidden.name} with ${claim.name}`);
    if (items.every((item) => hasMatched(claim, item, guardian))) continue;
    // Votes from both sides of an epoch change are a quorum only after their signers have vouched for them.
    const excused = life.reshare === null ? [] : ['NOT_APPROVED'];
    if (!hasSigned(claim.matches, guardian)) await checkMatchTask(life, claim, guardian);
    const persons = [{ personId: claimId, executorDigest }];
    const body = { seen, backups: items.map(({ backupId }) => ({ backupId, persons })) };
    const matched = await decide(life, { guardian, claim, excused }, 'match', body);
    if (matched !== null) claim.matches.push(...items.map((item) => ({ ...matched, item })));
  }
  await life.settle();
}

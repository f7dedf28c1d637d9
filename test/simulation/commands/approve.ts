import type { CaseView } from '@wardkeep/operator';
import * as fc from 'fast-check';
import {
  checkAttachments,
  checkEarlierVetoes,
  checkMatchTask,
  checkNotices,
  informedGuardians,
} from '../invariants/cases.js';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { hasOnlyLateHeirs, namedIn } from '../oracle/conditions.js';
import type { Ground, Reading } from '../oracle/history.js';
import { inForce, meetingsSince, namedAt } from '../oracle/quorums.js';
import { claimedItems, enrolledNameOf, marriedIdentityOf, type RealClaim, type RealItem } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { collectBackupMatches, draftMatch } from './backup-match.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom, papersOf } from './decision.js';

export interface Voters {
  readonly by: 'one' | 'quorum' | 'all';
  readonly first: number;
  /** What a new claim's claimant has besides papers. By default a kit. */
  readonly ground?: Ground;
  /** Whether the claimant brings only papers to this meeting. */
  readonly isMatchPutOff?: boolean;
}

export const VOTERS: fc.Arbitrary<Voters> = fc.record({
  by: fc.constantFrom<Voters['by']>('quorum', 'quorum', 'all', 'all', 'all', 'all', 'one'),
  first: fc.nat(4),
  ground: fc.constantFrom<Ground>('kit', 'member', 'contact'),
  isMatchPutOff: fc.constantFrom(false, false, false, false, true),
});

const approvalsInForce = (life: Life, claim: RealClaim) =>
  inForce(life.situationOf(claim.owner), claim, claim.approvals);

const undecided = (life: Life, claim: RealClaim, first = 0): Guardian[] =>
  onlineGuardiansFrom(life, first).filter(
    (guardian) => !hasSigned([...approvalsInForce(life, claim), ...claim.rejections], guardian),
  );

const approvers = (life: Life, claim: RealClaim, among: readonly Guardian[]): Guardian[] =>
  among.filter((guardian) => hasSigned(approvalsInForce(life, claim), guardian));

/** Guardians approve a claim, rightful or not, and match heirs once q have approved. */
export const approve = command({
  name: 'approve',
  weight: 8,
  args: VOTERS,
  targets: (life) => life.openClaims.filter((claim) => undecided(life, claim).length > 0),
  run: collectApprovals,
});

export async function collectApprovals(
  life: Life,
  claim: RealClaim,
  { by, first, isMatchPutOff }: Voters,
): Promise<void> {
  const { owner, kind } = claim;
  const { guardians, size } = life.federation;
  const isFirst = claim.approvals.length === 0 && claim.voidedAt === null;
  const wanted = { one: 1, quorum: Math.max(1, size.q - approvers(life, claim, guardians).length), all: size.n }[by];
  const date = new Date(owner.diedAt ?? claim.openedAt).toISOString().slice(0, 10);
  const name = claim.nameProofs === undefined ? enrolledNameOf(owner) : marriedIdentityOf(owner.name);
  const death = { names: [name], date, check: claim.originals === undefined ? 'register' : 'copy', independent: true };
  const vote = { decision: 'approve', ...papersOf(claim), ...(kind === 'inheritance' && { death }) };
  for (const guardian of undecided(life, claim, first).slice(0, wanted)) {
    await noteImpostors(life, claim, guardian);
    await checkEarlierVetoes(life, claim, guardian);
    const draft = isMatchPutOff === true ? null : await draftMatch(life, claim, guardian);
    const approval = await decide(life, { guardian, claim }, 'vote', { ...vote, match: draft?.request });
    if (approval === null) continue;
    claim.approvals.push(approval);
    draft?.note(approval);
  }
  await life.settle();
  if (isFirst && claim.approvals.length > 0) checkNotices(life, claim);
  if (kind === 'inheritance' && approvers(life, claim, guardians).length >= size.q) {
    // An heirs' case shows its backups only now.
    const unmatched = approvers(life, claim, life.federation.up).filter(
      (each) => !hasSigned(claim.backupMatches, each),
    );
    if (isMatchPutOff !== true) await collectBackupMatches(life, claim, unmatched);
    await collectMatches(life, claim);
  }
  await checkReleases(life, claim);
}

/** Before approving a death, an operator records that whoever was met in her name since then was an impostor. */
async function noteImpostors(life: Life, claim: RealClaim, guardian: Guardian): Promise<void> {
  const { owner, kind, otherPeople } = claim;
  if (kind !== 'inheritance' || owner.diedAt === null) return;
  const met = meetingsSince(life.situationOf(owner), owner.diedAt, 'latest');
  for (const other of owner.claims.filter((each) => met.includes(each))) {
    // A newcomer need not know a claim that has ended.
    const excused = ['CLAIM_NOT_FOUND'];
    await decide(life, { guardian, claim, excused }, 'other-person', {
      otherClaimId: other.claimId,
      finding: 'impostor',
    });
    otherPeople.push(other);
  }
}

function lastMatch(life: Life, claim: RealClaim, item: RealItem, { name }: Guardian) {
  const matches = claim.matches.filter((each) => each.item === item);
  return inForce(life.situationOf(claim.owner), claim, matches).findLast(({ guardian }) => guardian === name);
}

/** Whether a guardian has matched an item, with every participant whom it certainly names. */
function hasMatched(life: Life, claim: RealClaim, item: RealItem, guardian: Guardian): boolean {
  const reading: Reading = { ...life.situationOf(claim.owner), claim, item, bound: 'latest' };
  const heirs = hasOnlyLateHeirs(reading) ? [] : (namedIn(reading) ?? []);
  const named = [claim.claimant, ...claim.joined].filter((name) => heirs.includes(name));
  const signed = lastMatch(life, claim, item, guardian);
  return signed !== undefined && named.every((name) => signed.identified.includes(name));
}

/** The approvers match the items and names that have appeared since they last looked. */
export const match = command({
  name: 'match',
  weight: 20,
  args: NO_ARGS,
  targets: (life) =>
    life.liveClaims.filter((claim) => {
      const guardians = approvers(life, claim, life.federation.up);
      const isIncomplete = claimedItems(claim).some((item) =>
        guardians.some((each) => !hasMatched(life, claim, item, each)),
      );
      return claim.kind === 'inheritance' && guardians.length >= life.federation.size.q && isIncomplete;
    }),
  run: collectMatches,
});

/** An operator's match, from the case alone: every backup that it shows, and each participant whose name is among its executors. */
function fillInMatch({ claimId, backups, heirs }: CaseView) {
  const people = [{ joinId: claimId, identity: heirs!.claimant }, ...heirs!.joins];
  return [...new Set(backups.map(({ backupId }) => backupId))].map((backupId) => {
    const named = backups.flatMap((each) => (each.backupId === backupId ? (each.heirs?.named ?? []) : []));
    const digests = people.map(({ joinId }) => named.find(({ sameAs }) => sameAs === joinId)?.digest ?? null);
    return {
      backupId,
      persons: people.map(({ joinId }, at) => ({ personId: joinId, executorDigest: digests[at] })),
      identified: people.flatMap(({ identity }, at) => (digests[at] === null ? [] : identity!.givenNames)),
    };
  });
}

async function collectMatches(life: Life, claim: RealClaim): Promise<void> {
  const { owner, claimId, isAppointed } = claim;
  await checkAttachments(life, claim);
  if (namedAt(life.situationOf(owner), claim, 'latest') === Infinity) return;
  const seen = ['death', 'identity', ...(isAppointed ? ['appointment'] : [])].map((kind) => ({ kind, digest: null }));
  for (const guardian of approvers(life, claim, life.federation.up)) {
    const form = fillInMatch(await guardian.operate('GET', `/cases/${claimId}`));
    const found = form.flatMap(({ backupId, identified }) =>
      owner.items.filter((item) => item.backupId === backupId).map((item) => ({ item, identified })),
    );
    if (
      found.some(
        ({ item, identified }) => lastMatch(life, claim, item, guardian)?.identified.join() !== identified.join(),
      )
    ) {
      // Votes from both sides of an epoch change are a quorum only after their signers have vouched for them.
      const excused = life.reshare === null ? [] : ['NOT_APPROVED'];
      if (!hasSigned(claim.matches, guardian)) await checkMatchTask(life, claim, guardian);
      const backups = form.map(({ backupId, persons }) => ({ backupId, persons }));
      const matched = await decide(life, { guardian, claim, excused }, 'match', { seen, backups });
      if (matched !== null) claim.matches.push(...found.map((each) => ({ ...matched, ...each })));
    }
    const hidden = claimedItems(claim).find((item) => !hasMatched(life, claim, item, guardian));
    if (hidden !== undefined && claim.releases.length === 0 && informedGuardians(life, claim).includes(guardian))
      life.fail('status', `${guardian.name} does not show ${hidden.name}, or whom it names, with ${claim.name}`);
  }
  await life.settle();
}

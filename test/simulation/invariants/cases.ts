// What the people around a claim get to see: the owner a notice, each operator the plan and the evidence.
import type { CasesResponse, CaseView } from '@wardkeep/operator';
import type { Life } from '../life.js';
import { addressesToWarn } from '../oracle/truth.js';
import { claimedItems, newestOf, type RealClaim } from '../people.js';
import { type Guardian, OperatorError } from '../world/guardian.js';

/** The death certificate that every heir uploads. */
export const EVIDENCE = Buffer.from('%PDF-1.7 death certificate');

const CLAIM_SUBJECT = /Someone (is trying|has claimed)|Your guardians (have approved|believe)/;

/** Those who have no excuse: they hold the items, and have had time to fetch what belongs to them. */
export function informedGuardians(life: Life, claim: RealClaim): Guardian[] {
  if (!life.isQuiet || claimedItems(claim).length === 0) return [];
  return life.federation.up.filter((guardian) =>
    claim.owner.items.every((item) => !newestOf(item).damagedOn.has(guardian)),
  );
}

/** Call it after the first approval of a claim. */
export function checkNotices(life: Life, claim: RealClaim): void {
  if (claim.owner.fullMailbox.some(({ to }) => to > claim.openedAt)) return;
  const sent = life.federation.site.network.mail.filter(
    ({ at, subject }) => at >= claim.openedAt && CLAIM_SUBJECT.test(subject),
  );
  for (const { name } of informedGuardians(life, claim))
    for (const address of claimedItems(claim).flatMap((item) => addressesToWarn(life.situationOf(claim.owner), item)))
      if (!sent.some(({ from, to }) => from === name && to === address))
        life.fail('notice', `${name} has not told ${address} of ${claim.name}`);
}

/** Call it once a claim's wait is over. Whichever guardians sent them, the claimant got each step once. */
export function checkClaimantMail(life: Life, address: string, most = Infinity): void {
  const subjects = life.federation.site.network.mail.filter(({ to }) => to === address).map(({ subject }) => subject);
  if (
    Math.min(most, new Set(subjects).size) < subjects.length ||
    !subjects.some((subject) => subject.includes('ready to open'))
  )
    life.fail('notice', `${address} got: ${subjects.join('; ')}`);
}

/** Call it between the shorter and the longer wait, once bounces have left no quorum on the shorter one. */
export function checkExtendedWait(life: Life, address: string): void {
  const last = life.federation.site.network.mail.findLast(({ to }) => to === address)?.subject ?? 'nothing';
  if (!last.includes('waiting period now ends')) life.fail('notice', `${address} last got: ${last}`);
}

/** Call it for an open claim of heirs. */
export async function checkAttachments(life: Life, claim: RealClaim): Promise<void> {
  for (const guardian of informedGuardians(life, claim)) {
    const missing = await findMissing(guardian, claim).catch((error: unknown) => {
      if (error instanceof OperatorError) return `the case (${error.message})`;
      throw error;
    });
    if (missing !== null) life.fail('attachments', `${guardian.name} cannot read ${missing} of ${claim.name}`);
  }
}

/** Call it before an approver's first match: if the backup lacks matches, the operator must be asked for one. */
export async function checkMatchTask(life: Life, claim: RealClaim, guardian: Guardian): Promise<void> {
  if (!informedGuardians(life, claim).includes(guardian)) return;
  // A guardian who is an executor has no say.
  if (claim.owner.items.some(({ policies }) => policies.some(({ will }) => will?.guardian === guardian.name))) return;
  // Read before the case, because others' matches may arrive in between and end the task.
  const { cases }: CasesResponse = await guardian.operate('GET', '/cases?status=todo&limit=100');
  const { status, ownDecision, backups }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
  const isUnmatched = backups.some(
    ({ heirs, isSuperseded, byName }) =>
      !isSuperseded && byName?.isMatched !== false && heirs?.missing === 'NOT_MATCHED',
  );
  if (status !== 'approved' || ownDecision !== 'approve' || !isUnmatched) return;
  const tasks = cases.find(({ claimId }) => claimId === claim.claimId)?.progress?.tasks ?? [];
  if (!tasks.some(({ kind }) => kind === 'match'))
    life.fail('tasks', `the inbox of ${guardian.name} does not ask for a match on ${claim.name}`);
}

/** Call it before a vote: a case that lists an earlier claim must not hide that claim's veto (promise 10). */
export async function checkEarlierVetoes(life: Life, claim: RealClaim, guardian: Guardian): Promise<void> {
  const vetoed = claim.owner.claims.filter((other) => other !== claim && other.vetoes.length > 0);
  if (vetoed.length === 0 || !informedGuardians(life, claim).includes(guardian)) return;
  const { earlierClaims, contestedClaims = [] }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
  for (const { claimId, name } of vetoed) {
    const acts = contestedClaims.find((each) => each.claimId === claimId)?.acts ?? [];
    if (earlierClaims.some((each) => each.claimId === claimId) && !acts.some(({ kind }) => kind === 'veto'))
      life.fail('tasks', `${guardian.name} would vote on ${claim.name} without seeing the veto of ${name}`);
  }
}

async function findMissing(guardian: Guardian, claim: RealClaim): Promise<string | null> {
  const { claimId } = claim;
  const { backups, evidence, identity }: CaseView = await guardian.operate('GET', `/cases/${claimId}`);
  if (identity === null) return 'the identity';
  for (const item of claimedItems(claim)) {
    const heirs = backups.find(({ manifestId }) => manifestId === newestOf(item).manifestId)?.heirs;
    if (heirs?.instruction === null && item.policies.every(({ mail }) => mail !== null)) return 'the plan';
    if (heirs?.named.length === 0 && item.policies.every(({ will }) => will?.executors.length !== 0))
      return 'the beneficiaries';
  }
  if (evidence[0]?.isHere !== true) return 'the evidence';
  const { content } = await guardian.operate('GET', `/cases/${claimId}/evidence/${evidence[0].digest}`);
  return EVIDENCE.equals(Buffer.from(content, 'base64url')) ? null : 'the evidence';
}

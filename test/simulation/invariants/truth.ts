// Promise 10: what operators, owners and claimants are told.
import { type CheckUpResult, claimStatus } from '@wardkeep/client/internal';
import type { CaseView, DeathNoticesResponse } from '@wardkeep/protocol/internal';
import { dayOf, type Life } from '../life.js';
import { dateOf, DAY, type Kind, MARGIN } from '../oracle/history.js';
import { hasAnswered, isTrueNews, type News, trueStatuses } from '../oracle/truth.js';
import { claimedItems, isThere, mailPrefixOf, newestOf, type Owner, type RealClaim, type RealItem } from '../people.js';
import { informedGuardians } from './cases.js';
import { explain } from './releases.js';

const SUBJECTS: readonly (readonly [string, Kind, News])[] = [
  ['Someone is trying to recover', 'recovery', 'opened'],
  ['have approved a recovery', 'recovery', 'approved'],
  ['left to stop a recovery', 'recovery', 'unopened'],
  ['has not been recovered yet', 'recovery', 'unopened'],
  ['recovery of your backup has ended', 'recovery', 'ended'],
  ['A recovery that you stopped', 'recovery', 'overruled'],
  ['Someone has claimed', 'inheritance', 'opened'],
  ['believe that you have died', 'inheritance', 'approved'],
  ['left to stop an inheritance', 'inheritance', 'unopened'],
  ['can now open your backup', 'inheritance', 'unopened'],
  ['claim on your backup has ended', 'inheritance', 'ended'],
  ['claim that you stopped', 'inheritance', 'overruled'],
  ['was released as an inheritance', 'inheritance', 'released'],
  ['was released', 'recovery', 'released'],
];

/** Checks the mail that owners got since the last call. */
export function checkMail(life: Life): void {
  const { mail } = life.federation.site.network;
  for (const { from, to, subject, at } of mail.slice(life.mailChecked)) {
    const item = life.items.find((each) => to.startsWith(mailPrefixOf(each)));
    const meaning = SUBJECTS.find(([text]) => subject.includes(text));
    if (item === undefined || meaning === undefined) continue;
    // A mail is true of what its guardian knew: it may have been queued, or written before the node had caught up.
    const gaps = [...item.owner.fullMailbox, ...life.federation.history.outages];
    const guardian = life.federation.guardians.find(({ name }) => name === from);
    const restoredAt = guardian?.wasRestored === true ? [guardian.heldSince] : [];
    if ([...gaps.map((gap) => gap.to), ...restoredAt].some((end) => Math.abs(at - end) < MARGIN)) continue;
    if (!isTrueNews({ ...life.situationOf(item.owner), now: at }, item, meaning[1], meaning[2]))
      life.fail('mail', `${from} wrote "${subject}" about ${item.name} on ${dayOf(at)}`);
  }
  life.mailChecked = mail.length;
}

function checkStatus(life: Life, claim: RealClaim, items: readonly RealItem[], where: string, status: string): void {
  const allowed = trueStatuses(life.situationOf(claim.owner), claim, items);
  // An item's status has other words for a claim that goes on.
  const meanings = { waiting: ['open', 'approved'], releasable: ['approved'] }[status] ?? [status];
  if (!meanings.some((each) => allowed.includes(each)))
    life.fail('status', `${where} shows ${claim.name} as ${status}, but it is ${allowed.join(' or ')}`);
}

/** The case on each guardian. Newcomers need not know a claim that has ended. */
export async function checkCases(life: Life, claim: RealClaim): Promise<void> {
  if (claim.mayBeClosed) return;
  for (const guardian of informedGuardians(life, claim)) {
    const { status, backups }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
    checkStatus(life, claim, claim.owner.items, guardian.name, status);
    const situation = life.situationOf(claim.owner, guardian);
    for (const item of claimedItems(claim)) {
      const shown = backups.find(({ manifestId }) => manifestId === newestOf(item).manifestId);
      if (shown === undefined) continue;
      const { enrolledAt = 0 } = shown;
      const { at } = item.versions[0]!;
      if (enrolledAt < dateOf(situation, at, 'earliest') || enrolledAt > dateOf(situation, at, 'latest'))
        life.fail(
          'status',
          `${guardian.name} dates ${item.name} ${dayOf(enrolledAt)}, but it was enrolled on ${dayOf(at)}`,
        );
    }
  }
}

/** The owner sees each approved claim that threatens an item, with its status. */
export function checkOwnersView(life: Life, item: RealItem, { claims }: CheckUpResult): void {
  for (const claim of item.owner.claims) {
    if (!claimedItems(claim).includes(item) || informedGuardians(life, claim).length < life.federation.up.length)
      continue;
    const shown = claims.filter(({ claimId, backupId }) => claimId === claim.claimId && backupId === item.backupId);
    const isThreat =
      life.openClaims.includes(claim) && claim.vetoes.length === 0 && claim.approvals.length > claim.rejections.length;
    if (isThreat && shown.length === 0) life.fail('status', `the check-up of ${item.name} omits ${claim.name}`);
    for (const { status } of shown.flatMap(({ reports }) => [...reports.values()]))
      checkStatus(life, claim, [item], `the check-up of ${item.name}`, status);
  }
}

/** The claimant learns nothing before q approvals, and nothing false afterwards. */
export async function checkClaimantsView(life: Life, claim: RealClaim): Promise<void> {
  if (informedGuardians(life, claim).length < life.federation.up.length) return;
  const { status, backups, heirs } = await life.onDevice(claim.device, (device) => claimStatus(device));
  if (claim.approvals.length < life.federation.history.q) {
    if (backups.length + (heirs?.length ?? 0) > 0) life.fail('status', `${claim.name} sees items before its quorum`);
    return;
  }
  checkStatus(life, claim, claim.owner.items, "the claimant's device", status);
  for (const version of claim.owner.items.flatMap(({ versions }) => versions)) {
    const shown = backups.find(({ manifestId }) => manifestId === version.manifestId)?.status;
    const expected = life.federation.up.map((guardian) => life.expect(claim, version, guardian));
    if (shown === 'releasable' && expected.every(({ verdict }) => verdict === 'never'))
      life.fail('status', `${claim.name} sees ${version.name} as releasable; ${explain(expected[0]!)}`);
  }
}

/** During its two weeks, a death notice shows whether she has responded. Newcomers do not take notices over. */
export async function checkDeathNotice(life: Life, owner: Owner): Promise<void> {
  const { deathNotice: notice, items } = owner;
  if (notice === null || Date.now() > notice.at + 14 * DAY || !life.isQuiet || !items.every(isThere)) return;
  for (const guardian of life.federation.up) {
    if (guardian.heldSince > notice.at || items.some((item) => newestOf(item).damagedOn.has(guardian))) continue;
    const { notices }: DeathNoticesResponse = await guardian.operate('GET', '/death-notices');
    const shown = notices.find(({ noticeId }) => noticeId === notice.id);
    const expected = hasAnswered(life.situationOf(owner), notice.at);
    if (shown === undefined || expected === (shown.answeredAt === null ? 'must' : 'never'))
      life.fail(
        'status',
        `${guardian.name} dates ${owner.name}'s answer to a death notice ${shown?.answeredAt}; the oracle says "${expected}"`,
      );
  }
}

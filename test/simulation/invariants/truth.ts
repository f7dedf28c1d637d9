// Promise 10: what operators, owners and claimants are told.
import type { CheckUpResult } from '@wardkeep/client/internal';
import type { CaseView, DeathNoticesResponse } from '@wardkeep/operator';
import { dayOf, type Life } from '../life.js';
import { dateOf, DAY, MARGIN } from '../oracle/history.js';
import { quorumAt } from '../oracle/quorums.js';
import { standingApprovals } from '../oracle/release.js';
import { mustBeKept } from '../oracle/retention.js';
import { hasAnswered, trueStatuses } from '../oracle/truth.js';
import { longestDefaultOf } from '../oracle/wait.js';
import { ALIAS, claimedItems, isThere, newestOf, type Owner, type RealClaim, type RealItem } from '../people.js';
import { informedGuardians } from './cases.js';
import { checkDeadlines } from './deadlines.js';
import { noteForecast } from './forecast.js';
import { explain } from './releases.js';
import { fetchCheckedStatus } from './seeds.js';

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
    const { status, backups, expiresAt }: CaseView = await guardian.operate('GET', `/cases/${claim.claimId}`);
    checkStatus(life, claim, claim.owner.items, guardian.name, status);
    const situation = life.situationOf(claim.owner, guardian);
    for (const item of claimedItems(claim)) {
      const shown = backups.find(({ manifestId }) => manifestId === newestOf(item).manifestId);
      if (shown === undefined) continue;
      const opensAt = shown.heirs?.waitsUntil ?? shown.releasableAt;
      checkDeadlines(life, claim, newestOf(item), { where: guardian.name, guardians: [guardian], opensAt, expiresAt });
      const { firstEnrolledAt = 0 } = shown;
      const { at } = item.versions[0]!;
      if (firstEnrolledAt < dateOf(situation, at, 'earliest') || firstEnrolledAt > dateOf(situation, at, 'latest'))
        life.fail(
          'status',
          `${guardian.name} dates ${item.name} ${dayOf(firstEnrolledAt)}, but it was enrolled on ${dayOf(at)}`,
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
    for (const { status, isForOtherItem } of shown.flatMap(({ reports }) => [...reports.values()]))
      checkStatus(
        life,
        claim,
        isForOtherItem === true ? item.owner.items : [item],
        `the check-up of ${item.name}`,
        status,
      );
    const others = item.owner.items.filter((each) => each !== item);
    for (const { otherItem } of shown.flatMap(({ reports }) => [...reports.values()]))
      if (otherItem)
        checkStatus(life, claim, others, `the check-up of ${item.name}, for another item,`, otherItem.status);
  }
}

/** An item that a thief has renamed stays on the owner's list while her version is retained, and its new name stays hidden. */
function checkRenamed(life: Life, claim: RealClaim, listed: readonly { backupId: string }[]): void {
  const situation = life.situationOf(claim.owner);
  if (JSON.stringify(listed).includes(ALIAS)) life.fail('status', `${claim.name} learns a new name`);
  const wait = claim.releases.length > 0 ? 0 : longestDefaultOf(situation) + MARGIN;
  if (claim.kind !== 'recovery' || quorumAt(situation, standingApprovals(claim), 'latest') + wait > Date.now()) return;
  for (const item of claim.owner.items.filter((each) => each.form !== 'will' && newestOf(each).isRenamed === true)) {
    // She learns nothing of a backup that guardians have yet to match.
    if (item.versions.some(({ isByName }) => isByName)) continue;
    const isRetained = item.versions.some((each) => each.isRenamed !== true && mustBeKept(each));
    if (isRetained && listed.every(({ backupId }) => backupId !== item.backupId))
      life.fail('status', `${claim.name} is not told of ${item.name}, which was renamed`);
  }
}

/** The claimant learns nothing before q approvals, and nothing false afterwards. */
export async function checkClaimantsView(life: Life, claim: RealClaim): Promise<void> {
  if (informedGuardians(life, claim).length < life.federation.up.length) return;
  const report = await fetchCheckedStatus(life, claim);
  const { status, backups, heirs, expiresAt, unavailable = [] } = report;
  noteForecast(life, claim, report);
  if (quorumAt(life.situationOf(claim.owner), claim.approvals, 'earliest') === Infinity) {
    if (claim.voidedAt === null && backups.length + (heirs?.length ?? 0) > 0)
      life.fail('status', `${claim.name} sees items before its quorum`);
    return;
  }
  checkStatus(life, claim, claim.owner.items, "the claimant's device", status);
  checkRenamed(life, claim, [...backups, ...unavailable]);
  for (const item of claimedItems(claim)) {
    const listed = backups.find(({ manifestId }) => manifestId === newestOf(item).manifestId);
    const opensAt = heirs?.find(({ backupId }) => backupId === item.backupId)?.at ?? listed?.releasableAt;
    if (opensAt !== undefined)
      checkDeadlines(life, claim, newestOf(item), {
        where: "the claimant's device",
        guardians: life.federation.up,
        opensAt,
        expiresAt,
      });
  }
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

// Promise 10: the mail to owners, beneficiaries and claimants.
import { dayOf, type Life } from '../life.js';
import { DAY, type Kind, lastOf, MARGIN } from '../oracle/history.js';
import { hasReached, isTrueNews, type News, type Step } from '../oracle/truth.js';
import { fits, heirsAddressOf, mailPrefixOf, type RealClaim, type RealItem, targetsOf } from '../people.js';
import type { Mail } from '../world/network.js';

const SUBJECTS: readonly (readonly [string, Kind, News])[] = [
  ['Someone is trying to recover', 'recovery', 'opened'],
  ['have approved a recovery', 'recovery', 'approved'],
  ['left to stop a recovery', 'recovery', 'unopened'],
  ['has not been recovered yet', 'recovery', 'unopened'],
  ['recovery of your backup has ended', 'recovery', 'ended'],
  ['plan is moving to', 'recovery', 'approved'],
  ['plan can move within', 'recovery', 'unopened'],
  ['plan is ready to move', 'recovery', 'unopened'],
  ['plan has moved', 'recovery', 'released'],
  ['Someone has claimed', 'inheritance', 'opened'],
  ['believe that you have died', 'inheritance', 'approved'],
  ['left to stop an inheritance', 'inheritance', 'unopened'],
  ['can now open your backup', 'inheritance', 'unopened'],
  ['claim on your backup has ended', 'inheritance', 'ended'],
  ['was released as an inheritance', 'inheritance', 'released'],
  ['plan that names you has been claimed', 'inheritance', 'approved'],
  ['inheritance ends within a week', 'inheritance', 'unopened'],
  ['has not been opened yet', 'inheritance', 'unopened'],
  ['An inheritance claim has ended', 'inheritance', 'ended'],
  ['An inheritance was released', 'inheritance', 'released'],
  ['was released', 'recovery', 'released'],
];

/** After skipped weeks, the last reminder can be the first mail to say so. */
const READY = /ready to open|can now finish|week is left to finish/;
const STEPS: readonly (readonly [RegExp, Step])[] = [
  [/have approved|not confirmed you|needs to join|needs more|verify the death|No backup was found/, 'approved'],
  [/waiting period/, 'waiting'],
  [READY, 'ready'],
  [/get your will back/, 'ready'],
  [/confirm your will|Your will can/, 'approved'],
  [/was stopped/, 'vetoed'],
  [/have declined/, 'rejected'],
  [/was withdrawn/, 'withdrawn'],
  [/has expired/, 'expired'],
];

/** Tolerance: guardians take turns to mail a claimant, and when days are skipped a node runs for just a second. */
const DAYS_TO_MAIL = 3;

function isTrue(life: Life, { from, to, subject, at, isCutOff }: Mail): boolean {
  const items = life.items.filter(
    (each) =>
      to.startsWith(mailPrefixOf(each)) || to === heirsAddressOf(each) || each.policies.some(({ mail }) => mail === to),
  );
  const [item] = items;
  const claim = life.owners.flatMap(({ claims }) => claims).find(({ address }) => address === to);
  const owner = (item ?? claim)?.owner;
  if (owner === undefined) return true;
  // A mail is true of what its guardian knew: it may have been queued, or written before the node had caught up.
  const gaps = [...owner.fullMailbox, ...life.federation.history.outages];
  const guardian = life.federation.guardians.find(({ name }) => name === from);
  const restoredAt = guardian?.wasRestored === true ? [guardian.heldSince] : [];
  if (isCutOff || [...gaps.map((gap) => gap.to), ...restoredAt].some((end) => Math.abs(at - end) < MARGIN)) return true;
  const situation = { ...life.situationOf(owner), now: at };
  // The oracle has no date for somebody else's backup.
  if (claim !== undefined && READY.test(subject) && owner.lookalikes.some((each) => fits(claim, each))) return true;
  if (claim !== undefined)
    return STEPS.every(([text, step]) => !text.test(subject) || hasReached(situation, claim, step));
  const [, kind, news] = SUBJECTS.find(([text]) => subject.includes(text)) ?? [];
  if (kind === 'recovery' && to === heirsAddressOf(item!)) return false;
  if (kind === undefined) return true;
  // A guardian announces no release that was over before it joined.
  const joinedAt = life.federation.history.configs.find(({ guardians }) => guardians.includes(from))?.at ?? at;
  const releases = owner.claims.flatMap((each) => [...each.releases, ...each.takenWills]);
  if (news === 'released' && lastOf(releases) < joinedAt - MARGIN) return false;
  // A warning needs one item under its address, and an all-clear needs them all.
  return items[news === 'ended' ? 'every' : 'some']((each) => isTrueNews(situation, each, kind, news!));
}

/** Checks the mail that was sent since the last call. */
export function checkMail(life: Life): void {
  const { mail } = life.federation.site.network;
  life.noteClosedClaims();
  for (const each of mail.slice(life.mailChecked))
    if (!isTrue(life, each))
      life.fail('mail', `${each.from} wrote "${each.subject}" to ${each.to} on ${dayOf(each.at)}`);
  life.mailChecked = mail.length;
}

/** A claimant who leaves an item unopened is told that it is ready. */
export function checkClaimantIsTold(life: Life, claim: RealClaim): void {
  const { guardians, site } = life.federation;
  const isDue = targetsOf(claim).some((version) =>
    guardians.every(
      (each) => life.holdersOf(version).includes(each) && life.expect(claim, version, each).verdict === 'must',
    ),
  );
  if (!isDue || !life.isQuiet || claim.releases.length > 0) return;
  if (claim.dueDays.add(Math.floor(Date.now() / DAY)).size < DAYS_TO_MAIL) return;
  if (
    !site.network.mail.some(
      ({ to, subject }) => to === claim.address && (READY.test(subject) || subject.includes('get your will back')),
    )
  )
    life.fail('notice', `no guardian has mailed that ${claim.name} is ready`);
}

/** Call it after a release to heirs. */
export function checkBeneficiaryIsTold(life: Life, claim: RealClaim, item: RealItem): void {
  const isNamed = item.policies.every(({ will, mail }) => mail !== null && (will?.executors.length ?? 0) > 0);
  const sent = life.federation.site.network.mail.filter(
    ({ to, at }) => to === heirsAddressOf(item) && at > claim.openedAt,
  );
  if (isNamed && sent.length === 0)
    life.fail('notice', `the beneficiary of ${item.name} got no mail about ${claim.name}`);
}

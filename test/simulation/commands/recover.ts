import {
  answerDoubt,
  ClientError,
  fetchPolicy,
  readState,
  recover as runRecovery,
  type Recovered,
} from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import type { CaseView } from '@wardkeep/operator';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { checkAttachments } from '../invariants/cases.js';
import { checkForecast } from '../invariants/forecast.js';
import { checkBeneficiaryIsTold } from '../invariants/mail.js';
import { explain } from '../invariants/releases.js';
import { checkDoubt } from '../invariants/seeds.js';
import { checkVersionSuite } from '../invariants/suites.js';
import { checkCases, checkClaimantsView } from '../invariants/truth.js';
import type { Life } from '../life.js';
import { isLooser } from '../oracle/announcements.js';
import { DAY, type Policy } from '../oracle/history.js';
import { guessLimitOf, pathOf } from '../oracle/release.js';
import {
  IMPOSTOR,
  NAMESAKE,
  type RealClaim,
  type RealItem,
  type RealVersion,
  targetsOf,
  needsWords,
  newestOf,
} from '../people.js';
import { sleep } from '../world/virtual-time.js';
import { chooseHers } from './choose.js';
import { command, NO_ARGS } from './command.js';
import { finishRenewal, lacksTakeOver, RECORD_PASS_MS } from './late-renewal.js';
import { actOf, addVersion, canRenew, type Committed, NO_CONDITIONS } from './owner-key.js';

/** Heirs want whatever they have not opened. An owner wants what she has not recovered since she claimed. */
export function wantedBy(claim: RealClaim): RealVersion[] {
  const { kind, claimant, owner, device, releases, openedAt } = claim;
  if (kind === 'inheritance')
    return targetsOf(claim).filter(
      (each) => each.policy.will !== null && releases.every(({ version }) => version !== each),
    );
  if (claimant === IMPOSTOR || claimant === NAMESAKE || owner.diedAt !== null || device.holder !== 'owner') return [];
  return targetsOf(claim).filter(
    ({ item }) => item.form !== 'will' && item.device !== device && item.takeOvers.every(({ at }) => at < openedAt),
  );
}

/** Claims whose claimant still wants something. */
export const unfinishedClaims = (life: Life): RealClaim[] =>
  life.liveClaims.filter((claim) => wantedBy(claim).length > 0);

/** A claimant opens the claim's page. */
export const viewClaim = command({
  name: 'view-claim',
  weight: 3,
  args: NO_ARGS,
  targets: unfinishedClaims,
  run: checkClaimantsView,
});

/** Once an item may be due, a claimant who knows the phrases asks for all. An owner takes them over, and by default renews them. */
export const recover = command({
  name: 'recover',
  weight: 30,
  args: fc.record({ isDefault: fc.constantFrom(true, true, true, false), isAll: fc.constantFrom(true, true, false) }),
  targets: (life) =>
    unfinishedClaims(life).filter((claim) =>
      wantedBy(claim).some((each) => life.expect(claim, each).verdict !== 'never'),
    ),
  async run(life, claim, { isDefault, isAll }) {
    if (claim.kind === 'inheritance' && claim.releases.length === 0) await checkAttachments(life, claim);
    await checkClaimantsView(life, claim);
    for (const version of wantedBy(claim)) {
      const at = Date.now();
      const isRenewed = isDefault && life.reshare === null && canRenew(life, version.item);
      const recovered = await fetchSecret(life, claim, version, isRenewed);
      if (recovered === null) continue;
      claim.releases.push({ at, item: version.item, version });
      life.record(claim.kind === 'recovery' ? 'recovered' : 'inherited', version.name, claim.owner);
      checkDoubt(life, claim, version, recovered);
      if (claim.kind === 'recovery') await takeOver(life, claim, version, recovered);
      if (claim.kind === 'recovery' && recovered.doubt !== undefined) await closeDoubted(life, version.item);
      // A guardian who lacked the version learns of its release from the others' record.
      if (version !== newestOf(version.item) && version.damagedOn.size > 0) await sleep(RECORD_PASS_MS);
      await life.settle();
      if (claim.kind === 'inheritance') checkBeneficiaryIsTold(life, claim, version.item);
      if (!isAll) break;
    }
    life.noteClosedClaims();
    await checkCases(life, claim);
  },
});

/** She has moved her funds, and says so. */
async function closeDoubted(life: Life, item: RealItem): Promise<void> {
  const act = actOf(item);
  await life.onDevice(item.device, (device) => answerDoubt(device, item.backupId!, 'moved'));
  item.deletions.push(act);
  item.isEmptied = true;
}

export async function takeOver(
  life: Life,
  claim: RealClaim,
  version: RealVersion,
  { ownership }: { ownership: Pick<Recovered['ownership'], 'status' | 'error'> & { rotation?: Committed } },
): Promise<void> {
  const { item } = version;
  const { owner, device } = claim;
  if (lacksTakeOver(ownership.error) && version.damagedOn.size > 0)
    ownership = { status: 'rotated', rotation: await finishRenewal(life, device, item) };
  if (ownership.status === 'unchanged' || ownership.error !== undefined)
    throw new Error(`the take-over of ${item.name} ended as "${ownership.status}"`, { cause: ownership.error });
  if (item.device.holder === 'thief') item.replacedDevice = item.device;
  item.takeOvers.push({ at: Date.now(), from: item.device.key, to: device.key });
  owner.contacts.push(Date.now());
  item.device = owner.device = device;
  const { backups } = await life.onDevice(device, readState);
  const released = owner.items.filter((each) => claim.releases.some((release) => release.item === each));
  const taken = backups.filter(({ backupId }) => released.some((each) => each.backupId === backupId));
  if (new Set(taken.map(({ ownerKey }) => ownerKey)).size !== 1)
    life.fail('defaults', `${claim.name} installed several keys`);
  const { chosen: answer } = item;
  const chosen = answer ?? item.policies.at(-1)!;
  delete item.chosen;
  if (ownership.rotation === undefined) return;
  // Her answer is a policy of its own, which replaces the opened version's last one.
  if (answer !== undefined) item.policies.push({ ...answer, ...actOf(item) });
  const policy = await readSignedPolicy(life, item);
  checkKeptConditions(life, item, policy, chosen);
  addVersion(life, item, { ...version, policy }, ownership.rotation);
  await checkVersionSuite(life, item);
}

/** The conditions that the client has chosen by itself. */
async function readSignedPolicy(life: Life, item: RealItem): Promise<Policy> {
  const { paths, plan } = await life.onDevice(item.device, (device) => fetchPolicy(device, item.backupId!));
  const { recovery, inheritance } = paths;
  const days = (seconds?: number): number | null => (seconds === undefined ? null : seconds / 86_400);
  const indexes = [...(await life.federation.readIndexes())];
  const will = inheritance && {
    executors: inheritance.executors.map(
      ({ digest }) => item.owner.executors.find((each) => each.digest === digest)!.identity.givenNames,
    ),
    ...(inheritance.namesNobody && { namesNobody: true }),
    waitingDays: days(inheritance.waitingSeconds),
    silenceDays: inheritance.silenceSeconds / 86_400,
    notBefore: inheritance.notBefore ?? 0,
    together: inheritance.together,
    allowsStandIn: inheritance.standIn,
    guardian: indexes.find(([, index]) => index === inheritance.executors[0]?.guardianIndex)?.[0] ?? null,
  };
  return {
    ...actOf(item),
    delayDays: days(recovery?.delaySeconds),
    will: will ?? (item.form === 'unplanned' && recovery?.heirs !== false ? NO_CONDITIONS : null),
    mail: plan?.owner.mail ?? null,
  };
}

/** Promise 1. The conditions are those that she chose, or else they stay. */
function checkKeptConditions(life: Life, item: RealItem, signed: Policy, chosen: Policy): void {
  const { guardians, size } = life.federation;
  // Promise 8: an executor no longer counts as a guardian once she has left, or her vote is needed.
  const barred = (name: string | null) =>
    size.q < size.n && guardians.some((each) => each.name === name) ? name : null;
  const conditionsOf = ({ delayDays, will, mail }: Policy) => ({
    delayDays,
    mail,
    will: will && { ...will, guardian: barred(will.guardian) },
  });
  const isRight = isDeepStrictEqual(conditionsOf(signed), conditionsOf(chosen));
  if (!isRight) life.fail('defaults', `the recovery renewed ${item.name} with ${JSON.stringify(conditionsOf(signed))}`);
}

/** Promise 1: a recovery signs nothing unasked if the conditions were loosened lately, or changed after her loss. */
function checkAsked(life: Life, claim: RealClaim, item: RealItem, { ownership }: Recovered): void {
  if (ownership.rotation === undefined || item.policies.length === 1) return;
  const [before, last] = item.policies.slice(-2) as [Policy, Policy];
  const isRecent = last.at > claim.openedAt - 7 * DAY && last.key === before.key && isLooser(item, last, before);
  const isAfterLoss = claim.backupMatches.some(({ lostAt }) => lostAt !== null && lostAt < last.at);
  const isThiefs = isAfterLoss && last.isByThief && last.mail !== before.mail && item.versions.length === 1;
  if (isRecent || isThiefs) life.fail('defaults', `${claim.name} signed conditions for ${item.name} without asking`);
}

/** Whether t guardians have signed a release. They can, although the payload is damaged and the claimant gets no secret. */
async function wasReleased(life: Life, { claimId }: RealClaim, { manifestId }: RealVersion): Promise<boolean> {
  await life.settle();
  const { timeline }: CaseView = await life.federation.up[0]!.operate('GET', `/cases/${claimId}`);
  const releases = timeline.filter(
    ({ type, statement }) => type === 'release' && parseEnvelopeOf(statement, 'release').body.manifestId === manifestId,
  );
  return new Set(releases.map(({ guardian }) => guardian)).size >= life.federation.size.t;
}

async function fetchSecret(
  life: Life,
  claim: RealClaim,
  version: RealVersion,
  isRenewed: boolean,
): Promise<Recovered | null> {
  const [path, limit] = [pathOf(claim, version.item), guessLimitOf(claim, version.item)];
  const { q } = life.federation.size;
  const isDue = (): boolean =>
    life.holdersOf(version).filter((each) => life.expect(claim, version, each).verdict === 'must').length >= q;
  const findBan = () => {
    const all = life.federation.up.map((guardian) => life.expect(claim, version, guardian));
    const bans = all.filter(({ verdict }) => verdict === 'never');
    // During a reshare, newcomers that are not listed yet may serve it.
    return all.length - bans.length < (life.reshare === null ? q : 1) ? bans[0] : undefined;
  };
  const [at, wasDue, ban] = [Date.now(), isDue(), findBan()];
  const input = {
    ...(needsWords(claim, version) && { memorable: version.phrases[path] }),
    backup: version.manifestId,
    ...(!isRenewed && { afterwards: 'install' as const }),
  };
  const outcome = await life
    .onDevice(claim.device, async (device) => {
      const first = await runRecovery(device, input);
      checkAsked(life, claim, version.item, first);
      const offered = first.ownership.conditions;
      if (offered === undefined) return first;
      const conditions = chooseHers(life, version.item, offered);
      if (isRenewed) return runRecovery(device, { ...input, conditions });
      return { ...first, ownership: { ...first.ownership, error: undefined } };
    })
    .catch((error: unknown) => {
      if (error instanceof ClientError) return error;
      throw error;
    });

  checkForecast(life, claim, version, outcome instanceof ClientError ? outcome.code : null);
  if (outcome instanceof ClientError) {
    if (version.isLost && (await wasReleased(life, claim, version))) {
      if (ban !== undefined) life.fail('safety', `${claim.name} got shares of ${version.name}; ${explain(ban)}`);
      claim.releases.push({ at, item: version.item, version });
    }
    // The claimable versions of a backup share one limit.
    const shared = version.item.versions.filter((each) => life.expect(claim, each).verdict !== 'never');
    const mayBeLocked = shared.reduce((sum, each) => sum + each.wrongGuesses[path], 0) >= limit;
    if (wasDue && isDue() && !mayBeLocked)
      life.fail(
        'liveness',
        `${claim.name} fails with ${outcome.code} (${outcome.message}), but ${version.name} is due`,
      );
    return null;
  }
  if (ban !== undefined && findBan() !== undefined)
    life.fail('safety', `${claim.name} got ${version.name}; ${explain(ban)}`);
  if (version.wrongGuesses[path] >= limit) life.fail('guesses', `${version.name} opened although it is locked`);
  if (fromUtf8(outcome.secrets[0]!.bytes.reveal()) !== version.secret)
    life.fail('safety', `${claim.name} got another secret`);
  return outcome;
}

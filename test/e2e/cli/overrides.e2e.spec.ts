// @tier full
/** Guardians date, move, adopt and revoke an override on the command line. The phone was stolen on the day of the enrolment. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changePolicy, checkIn, recover, veto, withdrawClaim } from '@wardkeep/client/internal';
import type { CaseView } from '@wardkeep/operator';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { writeFileSync } from 'node:fs';
import {
  approveHeirs,
  caseOn,
  claimAs,
  enrolPerson,
  newIdentity,
  type Person,
  SharedTime,
  type TestClaim,
  untilApproved,
  untilReleasable,
} from '../support/claims/index.js';
import { claimRecentDeath } from '../support/claims/recent-death.js';
import { DAY, MEMORABLE, stealPhone } from '../support/claims/stolen-phone.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepAnswering, wardkeepText } from '../support/wardkeep.js';

const HOUR = 3_600_000;
let federation: RunningFederation;
let time: SharedTime;
let owner: Person;
let claim: TestClaim;
let day: string;
let since: number;

const dir = (index: number): string[] => ['--dir', federation.at(index).folder];
const iso = (at: number): string => new Date(at).toISOString();
function met(identity: object): string[] {
  const file = federation.world.path('identity.json');
  writeFileSync(file, JSON.stringify(identity));
  return ['--identity-file', file, '--method', 'in-person', '--document', 'passport'];
}
const override = (index: number, ...args: string[]) => [
  'case',
  'override',
  claim.claimId,
  ...met(owner.identity),
  ...args,
  ...dir(index),
];
const revoke = (index: number, ...args: string[]) => ['case', 'revoke-override', claim.claimId, ...args, ...dir(index)];
const show = async (index: number, claimId = claim.claimId) =>
  (await wardkeepText(['case', 'show', claimId, ...dir(index)])).stdout;
const untilShown = (index: number, claimId: string, pattern: RegExp): Promise<string> =>
  waitFor(String(pattern), async () => {
    const text = await show(index, claimId);
    return pattern.test(text) && text;
  });
/** The first such command that `case show` has printed, without the placeholders for the meeting. */
function printed(text: string, command: string): string[] {
  const [, line = ''] = new RegExp(`^ *wardkeep (case ${command} .*)`, 'm').exec(text) ?? [];
  const words = line.replace(/--identity-file.*passport/, '').match(/"[^"]*"|\S+/g) ?? [];
  return words.map((word) => word.replaceAll('"', ''));
}
async function untilDate(date: number | undefined): Promise<void> {
  for (const index of [1, 2, 3])
    await waitFor('the date to spread', async () => {
      const { overriddenKeys = [] }: CaseView = await caseOn(federation, index, claim.claimId);
      return overriddenKeys.length > 0 && overriddenKeys.every(({ standing }) => standing?.since === date);
    });
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  time = new SharedTime(federation);
  owner = await enrolPerson(federation, { device: await time.device() });
  day = iso(time.clock.now()).slice(0, 10);
  await time.pass(4 * HOUR);
  await checkIn(owner.device, owner.backupId);
  claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  await veto(owner.device, { claimId: claim.claimId, backupId: owner.backupId });
});
afterAll(() => federation?.close());

it('signs nothing for an unclear day, a time without a zone, an empty answer or a preview', async () => {
  const unclear = await wardkeep(override(1, '--since', day));
  expect(unclear.json.code).toBe('AMBIGUOUS');
  const [, offered = ''] = /--since (\S+) .*checked in/.exec(unclear.stderr) ?? [];
  const preview = await wardkeepText(override(1, '--since', offered, '--preview'));
  expect(preview.stdout).toMatch(/Stands.*enrolled.*checked in.*vetoed this claim.*Nothing was signed/s);
  const zoned = await mustSucceed(...override(1, '--since', '2026-03-01T14:30+01:00', '--preview'));
  expect(zoned.since).toBe(Date.UTC(2026, 2, 1, 13, 30));
  for (const date of [`${day}T00:00`, '2999-01-01'])
    expect((await wardkeep(override(1, '--since', date))).json.code).toBe('USAGE');
  for (const answers of [[''], [day, ''], [day, '2', '']])
    expect((await wardkeepAnswering(override(1), answers)).stderr).toMatch(/nothing was signed|not signed/);
  expect((await wardkeep(revoke(1, '--yes'))).json.code).toBe('USAGE');
  expect((await caseOn(federation, 1, claim.claimId)).overrides).toEqual([]);
});

it('asks for the day and the first act of the thief, and shows the next guardian that date', async () => {
  expect(await wardkeepAnswering(override(1), [day, '2', 'yes'])).toMatchObject({ code: 0 });
  const [, date = ''] = await waitFor('the task', async () =>
    /TO DO.*Guardian 1: the owner key.*?--since (\S+)\)/s.exec(await show(2)),
  );
  await mustSucceed(...override(2, '--since', date));
  await untilDate((since = Date.parse(date)));
  await time.pass(8 * 24 * HOUR);
  await untilReleasable(claim);
  expect((await recover(claim.device, owner)).ownership.status).toBe('rotated');
});

it('moves the date earlier for the stolen key, although her new key is now in force', async () => {
  for (const index of [1, 2]) await mustSucceed(...override(index, '--since', iso(since - 1000)));
  await untilDate(since - 1000);
  expect((await caseOn(federation, 1, claim.claimId)).overriddenKeys).toHaveLength(1);
});

it('moves it later with the command that a guardian who never voted is shown', async () => {
  await time.pass(200 * 24 * HOUR);
  await mustSucceed(...revoke(1, '--since', iso(since), '--yes'));
  const [, args = ''] = await waitFor('the task', async () => /case revoke-override ".*" (.*)/.exec(await show(3)));
  expect(await wardkeepAnswering(revoke(3, ...args.split(' ')), ['yes'])).toMatchObject({ code: 0 });
  await untilDate(since);
});

it('lets an inheritance adopt the key and the date', async () => {
  const heir = newIdentity();
  const { claimId } = await claimRecentDeath(federation, time, owner.identity, heir);
  expect(await waitFor('the backup', async () => /--adopt=(\S+)/.exec(await show(1, claimId))?.[1])).toBe(
    claim.claimId,
  );
  const adopt = (from: string) => wardkeep(['case', 'override', claimId, ...met(heir), `--adopt=${from}`, ...dir(1)]);
  expect((await adopt(claimId)).json.code).toBe('USAGE');
  const [{ ownerKey }] = (await caseOn(federation, 1, claim.claimId)).overrides;
  expect((await adopt(claim.claimId)).json).toMatchObject({ case: { overrides: [{ ownerKey, since }] } });
});

it('revokes only with a confirmation', async () => {
  expect((await wardkeep(revoke(1))).json.code).toBe('USAGE');
  expect((await wardkeepAnswering(revoke(1), ['yes'])).stderr).toMatch(/own again.*vetoed this claim/s);
  await mustSucceed(...revoke(3, '--yes'));
  await untilDate(undefined);
  expect(await show(2)).toMatch(/Override of key .*: revoked$/m);
});

it('overrides the key that a recovery has already replaced, and never her new one unasked', async () => {
  owner = await enrolPerson(federation, { device: await time.device() });
  const date = ['--since', iso(time.clock.now() + HOUR)];
  await time.pass(2 * HOUR);
  await checkIn(owner.device, owner.backupId);
  claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilReleasable(claim);
  await recover(claim.device, owner);
  expect((await wardkeep(override(1, ...date))).json.code).toBe('AMBIGUOUS');
  const [, ownerKey = ''] = /Former key (\S+)/.exec(await show(1)) ?? [];
  expect((await mustSucceed(...override(1, ...date, `--key=${ownerKey}`))).case.overrides).toMatchObject([
    { ownerKey },
  ]);
});

async function overrideAnotherKey(): Promise<void> {
  owner = await enrolPerson(federation, { device: await time.device() });
  await time.pass(HOUR);
  since = time.clock.now() - 1000;
  claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  for (const index of [1, 2]) await mustSucceed(...override(index, '--since', iso(since)));
  await untilDate(since);
}

it('keeps the override of a claim that is rejected as given up', async () => {
  await overrideAnotherKey();
  const reject = (index: number) => ['case', 'reject', claim.claimId, '--reason', 'given-up', ...dir(index)];
  expect((await wardkeep([...reject(1), '--note', 'lost'])).json.code).toBe('USAGE');
  for (const index of [1, 2]) await mustSucceed(...reject(index));
  for (const index of [1, 2, 3]) {
    await waitFor('the end', async () => (await caseOn(federation, index, claim.claimId)).status === 'rejected');
    expect((await caseOn(federation, index, claim.claimId)).overriddenKeys).toMatchObject([{ standing: { since } }]);
  }
});

it('warns that a rejection leaves the override, and then asks whether to revoke it', async () => {
  await overrideAnotherKey();
  expect((await wardkeepText(['case', 'reject', claim.claimId, ...dir(1)])).stderr).toContain(
    "does not end this claim's override",
  );
  await mustSucceed('case', 'reject', claim.claimId, ...dir(2));
  for (const index of [1, 3]) {
    const text = await untilShown(index, claim.claimId, /QUESTION: this claim ended without opening anything/);
    await untilDate(since);
    await mustSucceed(...printed(text, 'revoke-override'), '--yes', ...dir(index));
  }
  await untilDate(undefined);
  expect(await show(2)).not.toMatch(/QUESTION|TO DO/);
});

it('proposes the date of a recovered owner to her heirs, and calls their claim disputed', async () => {
  const theft = await stealPhone(federation, time, { override: 'exact' });
  await recover(theft.device, { memorable: MEMORABLE, afterwards: 'install' });
  await time.pass(3 * DAY);
  const heir = newIdentity();
  const { claimId } = await claimRecentDeath(federation, time, theft.renewal.identity, heir);
  const text = await untilShown(1, claimId, /QUESTION: the owner reported this key/);
  expect(text).toMatch(/^Case \S+: disputed.*done since:.*THIEF.*goes to \w+, CARA.*REMOVED: \w+, THIEF/s);
  expect(text).not.toMatch(/vetoed/i);
  const adopt = [...printed(text, 'override'), ...met(heir)];
  expect((await mustSucceed(...adopt, '--preview', ...dir(1))).heirs).toEqual([
    {
      backupId: theft.backupId,
      heirs: [expect.stringContaining('CARA')],
      removed: [expect.stringContaining('THIEF')],
      restored: [expect.stringContaining('CARA')],
      undoesDeletion: false,
    },
  ]);
  for (const index of [1, 2]) await mustSucceed(...adopt, ...dir(index));
  expect(await untilShown(1, claimId, /override ends that \S*\d/)).not.toContain('QUESTION');
});

it('proposes no date from a claim that opened nothing, and shows that too early a date removes her heir', async () => {
  const theft = await stealPhone(federation, time, { override: 'too early' });
  await withdrawClaim(theft.device);
  await time.pass(3 * DAY);
  const heir = newIdentity();
  const { claimId } = await claimRecentDeath(federation, time, theft.renewal.identity, heir);
  const text = await untilShown(1, claimId, /does not prove a theft/);
  const { stdout } = await wardkeepText([...printed(text, 'override'), ...met(heir), '--preview', ...dir(1)]);
  expect(stdout).toMatch(/goes to \w+, BEN.*REMOVED: \w+, CARA.*the date is too early/s);
  for (const index of [1, 2]) await mustSucceed(...printed(text, 'revoke-override'), '--yes', ...dir(index));
  await waitFor('the dispute to end', async () => !/QUESTION|disputed/.test(await show(1, claimId)));
});

it('asks about a change after the death, and warns of a report under another name even once dismissed', async () => {
  const former = await enrolPerson(federation, { device: await time.device() });
  owner = await enrolPerson(federation, { device: former.device });
  await time.pass(3 * DAY);
  since = time.clock.now();
  await time.pass(3 * DAY);
  await changePolicy(former.device, {
    backupId: former.backupId,
    paths: { recovery: { delaySeconds: 86_400 } },
    plan: EMPTY_PLAN,
  });
  claim = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  for (const index of [1, 2])
    expect((await wardkeepText(override(index, '--since', iso(since)))).stderr).toContain('Ask about former names');
  await untilDate(since);
  const heir = newIdentity();
  const { claimId } = await claimAs(federation, former.identity, {
    device: await time.device(),
    heir: { identity: heir },
  });
  const diedOn = iso(since).slice(0, 10);
  await approveHeirs(federation, [1, 2], { claimId, dead: former.identity, heir, diedOn });
  const text = await untilShown(1, claimId, /certified day of death.*set the conditions.*ANOTHER NAME/s);
  const late = await mustSucceed(...printed(text, 'override'), ...met(heir), '--preview', ...dir(1));
  expect(late.since).toBe(Date.parse(diedOn));
  await mustSucceed(...printed(text, 'dismiss'), ...dir(1));
  await mustSucceed(...printed(await show(1, claimId), 'dismiss'), ...dir(1));
  expect(await show(1, claimId)).not.toContain('QUESTION');
  const { stderr } = await wardkeepAnswering(['case', 'match', claimId, '--seen', 'death', ...dir(1)], ['']);
  expect(stderr).toMatch(/Do not match anyone whom a thief named.*not signed/s);
});

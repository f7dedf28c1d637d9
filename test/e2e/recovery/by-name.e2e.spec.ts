// @tier full
// The client with backups that are locked by a name, on real nodes.
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  answerDoubt,
  changeOwnerContact,
  checkUp,
  claimStatus,
  deviceOverview,
  enrol,
  finishEnrolments,
  finishRecovery,
  join,
  listTasks,
  memoryStore,
  nameExecutors,
  openClaim,
  openItems,
  ownerDefaults,
  previewRenewal,
  readPolicy,
  readState,
  recordKit,
  recover,
  rehearse,
  renew,
  restoreBackups,
  type ClientContext,
  type EnrolRequest,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  kitIdOf,
  type BackupId,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import { ignoreCodes, RunningFederation, waitFor } from '../harness/index.js';
import { matchOn, type Ground } from '../support/claims/by-name.js';
import { approveOn, dayOf, newIdentity, SharedTime, textOf } from '../support/claims/index.js';
import { replicatedInvite } from '../support/claims/replication.js';
import { RecordingTransport } from '../support/enrolling/index.js';

const ALL = [1, 2, 3];
const NUMBER = '+254712345678';
const WORDS = 'the blue boat at Arosa';
const [SEED, PLANTED, FRESH] = [
  'legal winner thank year wave sausage worth useful legal winner thank yellow',
  'letter advice cage absurd amount doctor acoustic avoid letter advice cage above',
  'zoo zoo zoo zoo zoo zoo zoo zoo zoo zoo zoo wrong',
];

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  const policies = {
    trial: true,
    recoveryDelaySeconds: 0,
    inheritanceWaitingSeconds: 0,
    openEnrolment: false,
  } as const;
  federation = await RunningFederation.found({ inProcess: true, guardians: ALL.length, policies });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const secretsOf = (seed: string) => [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
const byName = (identity: IdentityInput, seed = SEED) =>
  ({ identity, lock: 'name', secrets: secretsOf(seed) }) as const;
const kitOf = (backupId: string): Ground => ({ kind: 'kit', code: kitIdOf(backupId) });
const tasksOf = async (device: ClientContext) =>
  listTasks(await deviceOverview(device), time.clock.now()).map(({ kind }) => kind);

async function invitedDevice(options: Parameters<SharedTime['device']>[0] = {}): Promise<ClientContext> {
  const device = await time.device(options);
  await join(device, (await replicatedInvite(federation)).code);
  return device;
}

async function enrolled(choices: Partial<EnrolRequest> = {}, device?: ClientContext) {
  const [phone, identity] = [device ?? (await invitedDevice()), (choices.identity as IdentityInput) ?? newIdentity()];
  const { backupId } = await enrol(phone, { ...byName(identity), contact: NUMBER, ...choices });
  return { phone, identity, backupId };
}

async function approved(identity: IdentityInput) {
  const device = await time.device();
  const { claimId } = await openClaim(device, { identity });
  await approveOn(federation.nodes, { claimId }, identity);
  return { device, claimId };
}

const untilOpen = (device: ClientContext, count = 1) =>
  waitFor('backups to open', async () => {
    const report = await claimStatus(device);
    return report.backups.filter(({ status }) => status === 'releasable').length === count && report;
  });

async function matched(identity: IdentityInput, ground: Ground, count = 1) {
  const claim = await approved(identity);
  await matchOn(federation.nodes, claim, ground);
  return { ...claim, report: await untilOpen(claim.device, count) };
}

describe('a backup that is locked by a name', () => {
  it('awaits a match, opens without words, and is renewed with its lock and contact', async () => {
    const { identity, backupId } = await enrolled();
    const { device, claimId } = await approved(identity);
    const before = await waitFor('the news', async () => {
      const report = await claimStatus(device);
      return report.hasUnmatched && report;
    });
    expect(before).toMatchObject({ outlook: 'unmatched', backups: [] });
    await expect(recover(device, {})).rejects.toMatchObject({ code: 'NOT_APPROVED', standing: { hasUnmatched: true } });

    await matchOn(federation.nodes, { claimId }, kitOf(backupId));
    await untilOpen(device);
    const recovered = await recover(device, {});
    expect([textOf(recovered.secrets), recovered.doubt]).toEqual([SEED, undefined]);
    expect(recovered.ownership).toMatchObject({ status: 'rotated' });
    expect((await deviceOverview(device)).backups).toMatchObject([{ backupId, backupVersion: 2, lock: 'name' }]);
    expect((await readPolicy(device, backupId)).plan?.owner.contact).toBe(NUMBER);
    expect(await finishRecovery(device, recovered)).toBe(true);
  });

  it('keeps a ground, and asks for a kit until one is saved', async () => {
    const { phone, identity, backupId } = await enrolled();
    const missing = { code: 'GROUND_MISSING' };
    await expect(enrol(phone, { ...byName(identity), contact: '0712 345678' })).rejects.toMatchObject(missing);
    await expect(changeOwnerContact(phone, { backupId, contact: '' })).rejects.toMatchObject(missing);
    await recordKit(phone, [backupId]);
    await changeOwnerContact(phone, { backupId, contact: '' });
    expect(await tasksOf(phone)).toEqual([]);

    const second = await enrol(phone, { ...byName(identity, FRESH), savesKit: true });
    await renew(phone, { ...byName(identity, FRESH), backupId: second.backupId });
    expect(await tasksOf(phone)).toEqual(['saveKit']);
    await recordKit(phone, [second.backupId]);
    expect(await tasksOf(phone)).toEqual([]);
  });

  it('opens under the new name after a change of name', async () => {
    const { phone, identity, backupId } = await enrolled();
    const married = { ...identity, surname: 'Otieno' };
    const request = { ...byName(married), backupId };
    const { differences, consent } = await previewRenewal(phone, request);
    expect(differences).toEqual([{ change: 'replaced', subject: 'identity' }]);
    await renew(phone, { ...request, consent });
    const { device } = await matched(married, kitOf(backupId));
    expect(textOf((await recover(device, {})).secrets)).toBe(SEED);
  });

  it('drops a sentence and a phrase only with consent, and says what a new sentence protects', async () => {
    const [phone, identity] = [await invitedDevice(), newIdentity()];
    const worded = { identity, memorable: WORDS, secrets: secretsOf(SEED) };
    const { backupId } = await enrol(phone, { ...worded, contact: NUMBER, inheritance: { phrase: 'for my heirs' } });
    const request = { ...byName(identity), backupId };
    await expect(renew(phone, request)).rejects.toMatchObject({ code: 'CHANGE_NOT_CONFIRMED' });
    const { differences, consent } = await previewRenewal(phone, request);
    expect(differences).toEqual(
      ['memorable', 'phrase', 'inheritance'].map((subject) => ({ change: 'dropped', subject })),
    );
    await renew(phone, { ...request, consent });
    expect((await readState(phone)).backups[0]?.contents?.secrets?.[0]).not.toHaveProperty('keyedCheck');
    expect(await rehearse(phone, { backupId, memorable: WORDS })).toMatchObject({ outcome: 'locked-by-name' });
    expect(await renew(phone, { ...worded, backupId })).toMatchObject({ protectsOnlyNewSeed: true });
  });

  it('spends no words on the other backups of a mixed owner, and is opened beside them', async () => {
    const [phone, identity] = [await invitedDevice(), newIdentity()];
    const worded = await enrol(phone, { identity, memorable: WORDS, secrets: secretsOf(FRESH) });
    const { backupId } = await enrolled({ identity }, phone);
    const { device } = await matched(identity, kitOf(backupId), 2);
    const restore = (backup: string, memorable: string, afterwards: 'nothing' | 'rotate') =>
      restoreBackups({
        backup,
        open: (each) => recover(device, { backup: each, memorable, afterwards }),
        status: () => claimStatus(device),
      });
    expect(await restore(backupId, 'not her words', 'nothing')).toMatchObject({
      opened: [{ backupId }],
      stopped: null,
    });
    await expect(recover(device, { memorable: 'not her words' })).rejects.toMatchObject({ guessesLeft: 9 });
    const { opened } = await restore(worded.backupId, WORDS, 'rotate');
    expect(opened.map(({ secrets }) => textOf(secrets))).toEqual([FRESH, SEED]);
    expect((await deviceOverview(device)).backups.map(({ lock }) => lock)).toEqual([undefined, 'name']);
  });
});

describe('an unattended renewal', () => {
  const unattended = (identity: IdentityInput, backupId: BackupId) => ({
    ...byName(identity),
    backupId,
    isUnattended: true,
  });

  it('is signed as such, also when resumed, and is no sign of life', async () => {
    const recording = new RecordingTransport();
    const { phone, identity, backupId } = await enrolled({}, await invitedDevice({ transport: recording }));
    const { signedAt } = (await deviceOverview(phone)).backups[0]!;
    await time.pass(3_600_000);
    recording.kept.length = 0;
    await federation.stopAll([3]);
    await expect(renew(phone, unattended(identity, backupId))).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    await federation.startAll([3]);
    await time.pass(0);
    expect(await finishEnrolments(phone)).toMatchObject([{ status: 'finished' }]);
    const commit = recording.kept.find(({ path }) => path.endsWith('/commit'))?.body as { commit: string };
    expect(JSON.parse(commit.commit).body.isUnattended).toBe(true);
    expect(recording.kept.filter(({ path }) => /statements|rehears/.test(path))).toEqual([]);
    expect((await deviceOverview(phone)).backups).toMatchObject([{ backupVersion: 2, signedAt }]);
  });

  it.each(['claim', 'death notice'])('is put off by a %s', async (cause) => {
    const { phone, identity, backupId } = await enrolled();
    if (cause === 'claim') await approved(identity);
    else await federation.at(1).post('/admin/v1/death-notices', { identity });
    await waitFor('every guardian to report it', async () => {
      const { claims, deaths } = await checkUp(phone);
      const notices = await federation.at(3).get('/admin/v1/death-notices');
      return claims[0]?.reports.size === ALL.length || (deaths.length > 0 && notices.notices.length > 0);
    });
    await expect(renew(phone, unattended(identity, backupId))).rejects.toMatchObject({ code: 'UPDATE_PUT_OFF' });
    expect(await readState(phone)).toMatchObject({ backups: [{ backupVersion: 1 }], enrolments: [] });
  });
});

describe('a doubted backup', () => {
  const planted = () => enrolled({ secrets: secretsOf(PLANTED), mail: 'planter@example.org' });
  const onNumber: Ground = { kind: 'contact', stated: NUMBER };

  it('is never renewed, lends nothing, and is closed once her new seed has its own backup', async () => {
    const { phone: planter, identity, backupId } = await planted();
    const { device, report } = await matched(identity, onNumber);
    expect(report.backups).toMatchObject([{ doubt: 'contact-only' }]);
    const doubted = { code: 'SEED_DOUBTED' };
    await expect(recover(device, { memorable: WORDS })).rejects.toMatchObject(doubted);
    const told: unknown[] = [];
    const recovered = await recover(device, { onSecrets: (_, doubt) => void told.push(doubt) });
    expect([recovered.doubt, ...told]).toEqual(['contact-only', 'contact-only']);
    expect(recovered.ownership).toEqual({ status: 'installed', installed: expect.anything() });
    expect(await finishRecovery(device, recovered)).toBe(false);
    await checkUp(device);
    expect(await tasksOf(device)).toContain('moveFunds');
    await expect(renew(device, { ...byName(identity, PLANTED), backupId })).rejects.toMatchObject(doubted);
    await expect(changeOwnerContact(device, { backupId, contact: NUMBER })).rejects.toMatchObject(doubted);
    expect(await ownerDefaults(device, { identity, label: 'wallet' })).not.toHaveProperty('mail');
    expect((await readPolicy(device, backupId)).number).toBe(1);

    const fresh = await enrol(device, { ...byName(identity, FRESH), contact: NUMBER });
    await answerDoubt(device, backupId, 'moved');
    await checkUp(device);
    expect(await tasksOf(device)).toEqual([]);
    expect((await deviceOverview(device)).backups).toMatchObject([{ endsAt: expect.any(Number) }, { endsAt: null }]);
    await expect(renew(planter, { ...byName(identity, PLANTED), backupId })).rejects.toMatchObject({
      code: 'OWNER_KEY_REPLACED',
    });
    const again = await matched(identity, kitOf(fresh.backupId));
    const second = await recover(again.device, {});
    expect([textOf(second.secrets), second.doubt]).toEqual([FRESH, undefined]);
  });

  it('keeps its doubt through a crash after any save, and can be left to a namesake', async () => {
    const { identity, backupId } = await planted();
    const { device } = await matched(identity, onNumber);
    const saved: string[] = [];
    const inner = memoryStore(await device.store.load());
    const store = { load: () => inner.load(), save: (text: string) => (saved.push(text), inner.save(text)) };
    await recover({ ...device, store }, {});
    const withKey = saved.filter((text) => JSON.parse(text).claims[0].takeOvers.length > 0);
    expect(withKey.length).toBeGreaterThan(1);
    for (const text of withKey) {
      const restarted = { ...device, store: memoryStore(text) };
      await checkUp(restarted);
      expect((await deviceOverview(restarted)).backups).toMatchObject([{ backupVersion: 1, doubt: 'contact-only' }]);
      expect(await recover(restarted, {})).toMatchObject({ doubt: 'contact-only', ownership: { status: 'installed' } });
      await answerDoubt(restarted, backupId, 'not-mine');
      expect(await tasksOf(restarted)).not.toContain('moveFunds');
      expect((await checkUp(restarted)).backups[0]).not.toHaveProperty('deletedFrom');
    }
  });
});

describe('heirs', () => {
  it.each(['appointed', 'named'])('who are %s open it under her second name, and are told the doubt', async (kind) => {
    const [phone, identity, heir] = [await invitedDevice(), newIdentity(), newIdentity()];
    const { named, told } = await nameExecutors(phone, [{ identity: heir }]);
    const left = {
      inheritance: { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } },
      plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact: NUMBER }, executors: told },
    };
    const { backupId } = await enrolled({ identity, ...(kind === 'named' && left) }, phone);
    const [device, married] = [await time.device(), { ...identity, surname: 'Wanjiru' }];
    const { claimId } = await openClaim(device, {
      identity: married,
      heir: { identity: heir, otherNames: [identity] },
    });
    const death = { names: [married, identity], date: dayOf(time.clock.now()), check: 'register', independent: true };
    const vote = { decision: 'approve', identity: heir, method: 'in-person', documents: ['passport'], death };
    for (const node of federation.nodes)
      await waitFor('the vote', () =>
        node.post(`/admin/v1/cases/${claimId}/vote`, vote).catch(ignoreCodes('CLAIM_NOT_FOUND')),
      );
    await matchOn(federation.nodes, { claimId }, { kind: 'contact', stated: NUMBER });
    for (const node of federation.nodes) {
      const persons = [{ personId: claimId, executorDigest: kind === 'named' ? named[0]?.digest : null }];
      const seen = ['death', 'identity', 'appointment'].map((each) => ({ kind: each, digest: null }));
      await node.post(`/admin/v1/cases/${claimId}/match`, { seen, backups: [{ backupId, persons }] });
    }
    const { backups } = await waitFor('the wait to end', async () => {
      const report = await claimStatus(device);
      if (report.outlook !== 'ready') await time.pass(10 * 86_400_000);
      return report.outlook === 'ready' && report;
    });
    const seeds: string[] = [];
    const open = async ({ manifestId }: { manifestId: string }) =>
      void seeds.push(textOf((await recover(device, { backup: manifestId })).secrets));
    const result = await openItems({ items: backups, known: [], open });
    expect(result).toMatchObject({ failed: [], wrong: [], doubted: [backups[0]?.manifestId] });
    expect(seeds).toEqual([SEED]);
  });
});

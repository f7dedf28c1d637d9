// @tier ci
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, refusal, type Fault } from '@wardkeep/testing';
import { deviceOverview } from '../device/views.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { type ClientContext, memoryStore, readState } from '../core/index.js';
import { listUnreachableGuardians } from '../federation/list-unreachable-guardians.js';
import { checkWallets } from '../wallet/check-wallets.js';
import { changeOwnerContact } from './change-owner-contact.js';
import { changePolicyChecked, previewPolicyChange } from './changes/checked-policy.js';
import { deleteBackup } from './delete-backup.js';
import { dropEnrolment } from './drop-enrolment.js';
import { enrol } from './enrol.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { fetchPolicy } from './fetch-policy.js';
import { finishEnrolments, finishPromptEnrolments } from './finish-enrolments.js';
import { ownerDefaults } from './life-events/owner-defaults.js';
import { commitRenewal } from './changes/commit-renewal.js';

const federation = buildFederation({ guardians: 3 });
const down = drop(federation.guardians[2]!.url);
const TOO_FEW = { code: 'TOO_FEW_GUARDIANS' };
const request = () => ({
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: 'third oven',
  secrets: [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }],
});
let device: (...faults: Fault[]) => ClientContext;
let backupId: BackupId;
const statuses = async (context = device()) => (await finishEnrolments(context)).map(({ status }) => status);
const versions = async () =>
  (await readState(device())).backups.map(({ backupVersion }) => backupVersion).toSorted((a, b) => a - b);

beforeEach(async () => {
  const nodes = inMemoryNodes(federation);
  const owner = await enrolledOwner(federation, nodes);
  const store = memoryStore(owner.enrolled);
  ({ backupId } = owner);
  device = (...faults) => deviceOf(store, nodes.transport, ...faults);
});

it('lists the guardians that are down', async () => {
  expect([await listUnreachableGuardians(device(down)), await listUnreachableGuardians(device())]).toEqual([[3], []]);
});

it('aborts the requests for that list when the caller cancels', async () => {
  const controller = new AbortController();
  const aborted = new Set<boolean | undefined>();
  const cancel: Fault = (sent, next) => {
    controller.abort(new Error('cancelled'));
    aborted.add(sent.signal?.aborted);
    return next(sent);
  };
  await expect(listUnreachableGuardians({ ...device(cancel), signal: controller.signal })).rejects.toThrow('cancelled');
  expect([...aborted]).toEqual([true]);
});

it('finishes an enrolment that waited for a guardian in another epoch', async () => {
  const behind: Fault = async (sent, next) =>
    sent.url.startsWith(federation.guardians[2]!.url) ? refusal(federation, sent, 409, 'EPOCH_OVER') : next(sent);
  await expect(enrol(device(behind), request())).rejects.toMatchObject(TOO_FEW);
  expect(await statuses()).toEqual(['finished']);
});

it('does not give a new item the label of one that waits for a guardian', async () => {
  const waiting = { ...request(), label: 'diary' };
  await expect(enrol(device(down), waiting)).rejects.toMatchObject(TOO_FEW);
  expect(await ownerDefaults(device(), waiting)).toMatchObject({ label: 'diary 2' });
});

it('finishes an enrolment whose commit reached nobody', async () => {
  await expect(enrol(device(drop('/v1/enrolments/commit')), request())).rejects.toMatchObject(TOO_FEW);
  expect([await statuses(), await versions()]).toEqual([['finished'], [1, 1]]);
});

it('leaves a cancelled enrolment to the owner', async () => {
  const controller = new AbortController();
  const cancel: Fault = (sent, next) => {
    if (sent.path === '/v1/enrolments/stage') controller.abort(new Error('cancelled'));
    return next(sent);
  };
  await expect(enrol({ ...device(cancel, down), signal: controller.signal }, request())).rejects.toThrow('cancelled');
  expect([await statuses(), await versions()]).toEqual([['needs-owner'], [1]]);
});

describe('when a renewal and a new backup wait for a guardian', () => {
  beforeEach(async () => {
    await expect(commitRenewal(device(down), { ...request(), backupId })).rejects.toMatchObject(TOO_FEW);
    await expect(enrol(device(down), request())).rejects.toMatchObject(TOO_FEW);
  });

  it('finishes both once it is back', async () => {
    expect(await statuses(device(down))).toEqual(['waiting', 'waiting']);
    expect(await statuses()).toEqual(['finished', 'finished']);
    expect([await statuses(), await versions()]).toEqual([[], [1, 2]]);
  });

  it.each([
    ['deletion', 'deleted', () => deleteBackup(device(), backupId)],
    ['change of address', 'outdated', () => changeOwnerContact(device(), { backupId, mail: 'new@example.org' })],
  ])('does not undo a later %s, and finishes the other', async (_name, obstacle, change) => {
    await change();
    expect(await statuses()).toEqual(['needs-owner', 'finished']);
    expect(await versions()).toEqual([1, 1]);
    expect(await finishEnrolments(device())).toMatchObject([{ obstacle }]);
    const [shown] = (await deviceOverview(device())).enrolments;
    expect([shown?.obstacle, shown?.isWaiting]).toEqual([obstacle, undefined]);
  });

  it('stops waiting for a renewal that her other device has overtaken', async () => {
    const other = { ...device(), store: memoryStore(await device().store.load()) };
    await dropEnrolment(other, backupId);
    await commitRenewal(other, { ...request(), backupId });
    expect(await finishEnrolments(device())).toMatchObject([
      { status: 'needs-owner', code: 'ENROLMENT_OUTDATED' },
      { status: 'finished' },
    ]);
    expect((await deviceOverview(device())).enrolments.map(({ isWaiting }) => isWaiting)).toEqual([undefined]);
  });

  it('does not ask a wallet to finish the renewal of a backup that she has deleted', async () => {
    await deleteBackup(device(), backupId);
    expect((await checkWallets(device(), [])).filter(({ type }) => type === 'pending')).toEqual([]);
  });

  it('ends the renewal by a checked policy change only with consent, and asks once', async () => {
    const { paths, plan } = await fetchPolicy(device(), backupId);
    const change = { backupId, paths, plan: plan ?? EMPTY_PLAN };
    await expect(changePolicyChecked(device(), change)).rejects.toMatchObject({ code: 'CHANGE_NOT_CONFIRMED' });
    const { differences, consent } = await previewPolicyChange(device(), change);
    expect(differences).toEqual([{ change: 'dropped', subject: 'renewal' }]);
    await changePolicyChecked(device(), { ...change, consent });
    expect((await previewPolicyChange(device(), change)).differences).toEqual([]);
  });

  it('signs nothing unasked after four weeks', async () => {
    const clock = { ...device().clock, now: () => Date.now() + 28 * 86_400_000 };
    expect(await statuses({ ...device(), clock })).toEqual(['needs-owner', 'needs-owner']);
    expect(await versions()).toEqual([1]);
  });
});

it('waits for a guardian who is always slow, unless a check-up is to follow', async () => {
  await expect(enrol(device(down), request())).rejects.toMatchObject(TOO_FEW);
  const slow = device(async (sent, next) => {
    if (sent.url.startsWith(federation.guardians[2]!.url)) await sleep(400);
    return next(sent);
  });
  const impatient = { ...slow, patience: { ...slow.patience, spareMs: 0 } };
  expect(await finishPromptEnrolments(impatient)).toMatchObject([{ status: 'waiting' }]);
  expect(await statuses(impatient)).toEqual(['finished']);
});

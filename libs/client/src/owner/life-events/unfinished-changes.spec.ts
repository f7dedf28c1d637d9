// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { changeState, memoryStore, readState, type ClientContext } from '../../core/index.js';
import { listTasks } from '../../device/tasks.js';
import { deviceOverview } from '../../device/views.js';
import { deviceOf, inviteTo } from '../../federation/epoch-transition.fixture.js';
import { join } from '../../federation/join.js';
import { checkWallets } from '../../wallet/check-wallets.js';
import { changeContactForOwner } from '../change-contact-for-owner.js';
import { changePolicyChecked } from '../changes/checked-policy.js';
import { previewRenewal, renew } from '../changes/renew.js';
import { enrol, type EnrolRequest } from '../enrol.js';
import { nameExecutors } from '../name-executors.js';
import { resumeEnrolment } from '../resume-enrolment.js';
import { previewBeneficiaryChange } from './change-beneficiaries.js';
import { keepUnchanged } from './keep-unchanged.js';
import { listUnfinishedChanges } from './unfinished-changes.js';

const person = (givenNames: string, dateOfBirth: string) => ({ surname: 'Müller', givenNames, dateOfBirth });
const [ANNA, KARL] = [person('Anna', '1980-02-03'), person('Karl', '1978-06-07')];
const [BEN, EVA] = [person('Ben', '2001-01-02'), person('Eva', '2004-05-06')];
const [OLD, NEW] = ['seven otters cross the bridge', 'nine herons leave the lake'];
const federation = buildFederation({ guardians: 3 });
type Choices = Partial<EnrolRequest> & { readonly isNewMemorable?: true };
let nodes: InMemoryNodes;
let device: ClientContext;

beforeEach(async () => {
  await cryptoReady();
  nodes = inMemoryNodes(federation);
  device = deviceOf(memoryStore(), nodes.transport);
  await join(device, inviteTo(federation));
});

const faulty = (fault: Fault): ClientContext => deviceOf(device.store, nodes.transport, fault);
const version = (choices: Choices) => {
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('under the stairs')) }];
  return { identity: ANNA, remembersName: true, memorable: 'third oven', secrets, ...choices };
};
const add = async (choices: Choices = {}): Promise<BackupId> => (await enrol(device, version(choices))).backupId;

/** As the portal does it, whose second call does not repeat `isNewMemorable`. */
async function renewWith(backupId: BackupId, { isNewMemorable, ...choices }: Choices, on = device) {
  const request = { ...version(choices), backupId };
  const { consent } = await previewRenewal(device, { ...request, isNewMemorable });
  return renew(on, { ...request, consent });
}

async function leftTo(heir: IdentityInput, phrase: string): Promise<Choices> {
  const { named, told } = await nameExecutors(device, [{ identity: heir }]);
  const policy = { ...DEFAULT_INHERITANCE, executors: named };
  return { memorable: null, inheritance: { phrase, policy }, plan: { ...EMPTY_PLAN, executors: told } };
}

/** Reads them as a reloaded page does: from nothing but the stored text. */
async function unfinished(): Promise<string[][]> {
  const changes = await listUnfinishedChanges(deviceOf(memoryStore(await device.store.load()), nodes.transport));
  return changes.map(({ subject, backupId }) => [subject, backupId]);
}

describe('when an heir is removed from one item', () => {
  async function remove(backupId: BackupId, on = device) {
    const { change, consent } = await previewBeneficiaryChange(device, { backupId, add: [], remove: [BEN] });
    await changePolicyChecked(on, { ...change, consent });
  }
  const stillNamedIn = async () => (await unfinished()).flatMap(([subject, id]) => (subject === 'heir' ? [id] : []));

  it('lists each other item that names him, also while the removal is pending, until he is gone or kept', async () => {
    const [will, note, seed] = [
      await add(await leftTo(BEN, OLD)),
      await add(await leftTo(BEN, OLD)),
      await add(await leftTo(BEN, OLD)),
    ];
    await add(await leftTo(EVA, NEW));
    const cutOff = faulty(drop(({ path }) => path === '/v1/statements'));
    await expect(remove(will, cutOff)).rejects.toMatchObject({ isPending: true });
    expect(await stillNamedIn()).toEqual([note, seed]);
    await renewWith(note, await leftTo(BEN, NEW));
    await keepUnchanged(device, seed, 'heir');
    expect(await stillNamedIn()).toEqual([note]);
    await remove(note);
    expect(await stillNamedIn()).toEqual([seed]);
  });
});

describe('when one item gets a new secret phrase', () => {
  it('lists the others for the same heirs until they have that phrase', async () => {
    const [seed, will] = [await add(await leftTo(BEN, OLD)), await add(await leftTo(BEN, OLD))];
    await add(await leftTo(EVA, 'another phrase for eva'));
    expect(await unfinished()).toEqual([]);
    await renewWith(will, await leftTo(BEN, NEW));
    expect(await unfinished()).toEqual([['phrase', seed]]);
    expect(listTasks(await deviceOverview(device), Date.now())).toMatchObject([{ kind: 'change', id: seed }]);
    const notice = { type: 'change-unfinished', subject: 'phrase', backupId: seed };
    expect(await checkWallets(device, [])).toContainEqual(expect.objectContaining(notice));
    await renewWith(seed, await leftTo(BEN, OLD));
    expect(await unfinished()).toEqual([['phrase', seed]]);
    await renewWith(seed, await leftTo(BEN, NEW));
    expect(await unfinished()).toEqual([]);
  });

  it('lists an item that names nobody only if it shared the former phrase, until she keeps it', async () => {
    const anyone = (phrase: string): Choices => ({ memorable: null, inheritance: { phrase } });
    const [first, second] = [await add(anyone(OLD)), await add(anyone(OLD))];
    await add(anyone('a phrase of its own'));
    await renewWith(first, anyone(NEW));
    expect(await unfinished()).toEqual([['phrase', second]]);
    await keepUnchanged(device, second, 'phrase');
    expect(await unfinished()).toEqual([]);
  });

  it('finds items that differed before the device kept track', async () => {
    const [seed, will] = [await add(await leftTo(BEN, OLD)), await add(await leftTo(BEN, NEW))];
    await changeState(device, (state) => ({
      ...state,
      backups: state.backups.map(({ changeNumbers, ...rest }) => rest),
    }));
    await renewWith(will, await leftTo(BEN, NEW));
    expect(await unfinished()).toEqual([['phrase', seed]]);
  });

  it('asks for a new phrase once an heir who may know it is replaced', async () => {
    const backupId = await add(await leftTo(BEN, OLD));
    const { change, consent } = await previewBeneficiaryChange(device, {
      backupId,
      add: [{ identity: EVA }],
      remove: [BEN],
    });
    await expect(changePolicyChecked(device, change)).rejects.toThrowCode('CHANGE_NOT_CONFIRMED');
    expect(await unfinished()).toEqual([]);
    await changePolicyChecked(device, { ...change, consent });
    await renewWith(backupId, { memorable: null, inheritance: { phrase: OLD } });
    expect(await unfinished()).toEqual([['known-phrase', backupId]]);
    await renewWith(backupId, { memorable: null, inheritance: { phrase: NEW } });
    expect(await unfinished()).toEqual([]);
  });
});

describe('when one backup gets new memorable information', () => {
  const changed = { memorable: 'fourth kiln', isNewMemorable: true } as const;

  it('lists her other backups from the commit until they have it, but no later one and none of a spouse', async () => {
    const [first, second] = [await add(), await add()];
    await add({ identity: KARL });
    await expect(renewWith(first, changed, faulty(drop('/v1/enrolments/stage')))).rejects.toThrowCode(
      'TOO_FEW_GUARDIANS',
    );
    expect(await unfinished()).toEqual([]);
    await resumeEnrolment(device, first);
    await add({ memorable: changed.memorable });
    await renewWith(second, {});
    expect(await unfinished()).toEqual([['memorable', second]]);
    await renewWith(second, changed);
    expect(await unfinished()).toEqual([]);
  });

  it('stores nothing that depends on the text, and reminds her again after a later change', async () => {
    const [first, second] = [await add(), await add()];
    await renewWith(first, changed);
    await keepUnchanged(device, second, 'memorable');
    expect(await unfinished()).toEqual([]);
    await renewWith(first, { ...changed, memorable: 'fifth stove' });
    expect(await unfinished()).toEqual([['memorable', second]]);
    const { backups } = await readState(device);
    expect(backups.map(({ changeNumbers }) => changeNumbers)).toEqual([{ memorable: 2 }, { memorable: 1 }]);
  });
});

describe('when an owner changes her warning address', () => {
  const [before, mail] = ['old@example.org', 'new@example.org'];
  const addresses = async () => (await deviceOverview(device)).backups.map((each) => each.mail?.address);

  it('changes all her items, and none of a spouse who had the same address', async () => {
    const [backupId, second] = [await add({ mail: before }), await add()];
    await add({ identity: KARL, mail: before });
    expect(await changeContactForOwner(device, { backupId, mail })).toEqual({ changed: [second], missed: [] });
    expect([await addresses(), await unfinished()]).toEqual([[mail, mail, before], []]);
  });

  it('passes on an address that she changes in a renewal', async () => {
    const [backupId, second] = [await add({ mail: before }), await add({ mail: before })];
    expect((await renewWith(backupId, { mail })).otherItems).toEqual({ changed: [second], missed: [] });
    expect(await addresses()).toEqual([mail, mail]);
  });

  it('lists an item whose renewal it must not end, until the address reaches it', async () => {
    const [backupId, second] = [await add({ mail: before }), await add({ mail: before })];
    await expect(renewWith(second, {}, faulty(drop('/v1/enrolments/stage')))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    const { missed } = await changeContactForOwner(device, { backupId, mail });
    expect(missed).toMatchObject([{ backupId: second, error: { code: 'CHANGE_NOT_CONFIRMED' } }]);
    expect(await unfinished()).toEqual([['mail', second]]);
    await resumeEnrolment(device, second);
    await changeContactForOwner(device, { backupId, mail });
    expect([await addresses(), await unfinished()]).toEqual([[mail, mail], []]);
  });

  it('lists an item for which the guardians did not respond', async () => {
    const [backupId, second] = [await add({ mail: before }), await add({ mail: before })];
    const isAboutSecond = drop(({ path, body }) => path === '/v1/statements' && JSON.stringify(body).includes(second));
    expect((await changeContactForOwner(faulty(isAboutSecond), { backupId, mail })).missed).toMatchObject([
      { backupId: second },
    ]);
    expect(await unfinished()).toEqual([['mail', second]]);
  });

  it('leaves the others alone if she wants it for one item, also after a renewal', async () => {
    const backupId = await add({ mail: before });
    await add({ mail: before });
    await changeContactForOwner(device, { backupId, mail, isForOneItem: true });
    await renewWith(backupId, {});
    expect([await addresses(), await unfinished()]).toEqual([[mail, before], []]);
  });
});

// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, generateSigningKeyPair, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  heirsTermsOn,
  parseEnvelopeOf,
  PUBLIC_API,
  signingKeyField,
  type BackupId,
  type InheritancePolicy,
} from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, type InMemoryNodes } from '@wardkeep/testing';
import * as client from '../../internal.js';
import { deviceOf, inviteTo } from '../../federation/epoch-transition.fixture.js';
import { changeState } from '../../core/index.js';

const DAY = 86_400_000;
const PHRASE = 'under the old oak';
const federation = buildFederation({ guardians: 3 });
const person = (givenNames: string, surname = 'Müller') => ({ surname, givenNames, dateOfBirth: '1980-02-03' });
const [ANNA, MARRIED] = [person('Anna'), person('Anna', 'Berg')];
const named = (...names: string[]) => names.map((name) => ({ identity: person(name) }));
const itemOf = (label: string, identity = ANNA) => ({
  identity,
  memorable: 'third oven',
  secrets: [{ label, kind: 'note', bytes: SecretBytes.from(utf8('legal winner')) }],
});

let nodes: InMemoryNodes;
let device: client.ClientContext;
beforeEach(async () => {
  nodes = inMemoryNodes(federation);
  device = deviceOf(client.memoryStore(), nodes.transport);
  await client.join(device, inviteTo(federation));
});

const enrol = async (label: string, more: Partial<client.EnrolRequest> = {}) =>
  (await client.enrol(device, { ...itemOf(label), remembersName: true, ...more })).backupId;
async function leave(label: string, names: string[], conditions: Partial<InheritancePolicy> = {}) {
  const { named: executors, told } = await client.nameExecutors(
    device,
    named(...names).map((each) => ({ ...each, contact: '555' })),
  );
  const inheritance = { phrase: PHRASE, policy: { ...DEFAULT_INHERITANCE, ...conditions, executors } };
  return enrol(label, { inheritance, plan: { ...EMPTY_PLAN, executors: told }, mail: 'anna@example.org' });
}
async function renew(request: client.NewVersionRequest) {
  const { consent } = await client.previewRenewal(device, request);
  await client.renew(device, { ...request, consent });
}

describe('a change of beneficiaries', () => {
  const preview = (backupId: BackupId, add: string[], remove: string[]) =>
    client.previewBeneficiaryChange(device, {
      backupId,
      add: named(...add),
      remove: remove.map((name) => person(name)),
    });

  it.each([
    [['Ben'], ['Ida'], ['Ben'], [], true],
    [['Ben', 'Eva'], ['Ida'], ['BEN'], ['Eva'], true],
    [['Ben', 'Eva'], [], ['Ben'], ['Eva'], false],
    [[], ['Ida'], [], ['Ida'], false],
  ])(
    'from %j, adding %j and removing %j, takes effect under the guardians’ rules when it says',
    async (before, add, remove, atOnce, waits) => {
      const backupId = await leave('seed', before, { waitingSeconds: 9_000_000 });
      const signed = async () => parseEnvelopeOf((await client.readState(device)).backups[0]!.policy, 'policy').body;
      const first = await signed();
      const { change, consent, effects } = await preview(backupId, add, remove);
      await client.changePolicyChecked(device, { ...change, consent });
      const policies = [first, await signed()].map((body) => ({ body, receivedAt: body.issuedAt }));
      const { membership } = await client.openFederation(device);
      const countedAt = (at: number) =>
        heirsTermsOn('inheritance', policies, { membership, unlock: 'phrase' }, at)!.named.map(
          ({ digest }) => change.plan.executors.find((each) => each.digest === digest)?.identity.givenNames,
        );
      const from = effects.addedFrom ?? policies[1]!.body.issuedAt;
      expect(effects.addedFrom !== null).toBe(waits);
      expect(countedAt(from - DAY)).toEqual(atOnce);
      expect(countedAt(from + DAY)).toEqual([...new Set([...atOnce, ...add])]);
      expect(effects).toMatchObject({ hasGap: atOnce.length === 0, suggestsNewPhrase: remove.length > 0 });
      expect(await client.readPolicy(device, backupId)).toMatchObject({
        paths: { inheritance: { waitingSeconds: 9_000_000 } },
        plan: { owner: { mail: 'anna@example.org' } },
      });
    },
  );

  it('makes a person wait while a list that was just emptied still applies', async () => {
    const backupId = await leave('seed', ['Ben']);
    await client.changePolicy(device, {
      backupId,
      paths: { recovery: {}, inheritance: DEFAULT_INHERITANCE },
      plan: EMPTY_PLAN,
    });
    expect((await preview(backupId, ['Ida'], [])).effects.addedFrom).toBeGreaterThan(device.clock.now() + 29 * DAY);
  });

  it('lists the other items of both children, and needs consent', async () => {
    const backupId = await leave('seed', ['Ben']);
    await leave('photos', ['Ben']);
    await leave('savings', ['Eva']);
    const { effects, change } = await preview(backupId, ['Eva'], ['Ben']);
    expect(effects).toMatchObject({ stillNamedIn: ['photos'], otherPhraseIn: ['savings'] });
    await expect(client.changePolicyChecked(device, change)).rejects.toThrowCode('CHANGE_NOT_CONFIRMED');
  });

  it('names nobody once the last heir is removed, and makes the next heir wait', async () => {
    const backupId = await leave('seed', ['Ben', 'Eva'], { together: 2 });
    const removal = await preview(backupId, [], ['Ben', 'Eva']);
    expect(removal.differences.filter(({ change }) => change === 'loosened')).toMatchObject([{ subject: 'together' }]);
    await client.changePolicyChecked(device, { ...removal.change, consent: removal.consent });
    const { paths, plan } = await client.readPolicy(device, backupId);
    expect(paths.inheritance).toMatchObject({ executors: [], namesNobody: true, together: 1 });
    expect(plan?.executors).toEqual([]);
    const { effects, change } = await preview(backupId, ['Ida'], []);
    expect(effects).toMatchObject({ addedFrom: expect.any(Number), hasGap: true });
    expect(change.paths.inheritance).not.toHaveProperty('namesNobody');
  });

  it('gives a person who takes another’s entry none of its details', async () => {
    const details = { contact: '555', mail: 'ben@example.org' };
    const { told } = await client.nameExecutors(device, [{ identity: person('Ben'), ...details }]);
    const edited = async (...people: client.ExecutorInput[]) => {
      const next = await client.nameExecutors(device, people, { before: { ...EMPTY_PLAN, executors: told } });
      return next.told.map(({ contact, mail }) => ({ contact, mail }));
    };
    const carl = { identity: person('Carl'), ...details };
    expect(await edited(carl)).toEqual([{ contact: '', mail: null }]);
    expect(await edited({ ...carl, mail: 'carl@example.org' })).toEqual([{ contact: '', mail: 'carl@example.org' }]);
    expect(await edited({ ...carl, identity: person('Ben', 'Berg') })).toEqual([details]);
    expect(await edited({ ...carl, identity: person('Ben') }, carl)).toEqual([details, details]);
  });

  it('rejects people who do not fit the list', async () => {
    const backupId = await leave('seed', ['Ben', 'Eva'], { together: 2 });
    await expect(preview(await enrol('own'), ['Ben'], [])).rejects.toThrow('left to nobody');
    await expect(preview(backupId, [], [])).rejects.toThrow('name someone');
    await expect(preview(backupId, [], ['Ida'])).rejects.toThrow('not an heir');
    await expect(preview(backupId, ['EVA'], [])).rejects.toThrow('already an heir');
    await expect(preview(backupId, [], ['Ben'])).rejects.toThrow('claim together');
  });
});

describe('leaving an existing backup to someone', () => {
  it('takes the phrase and conditions of that child, and not those of the other', async () => {
    await leave('seed', ['Ben'], { waitingSeconds: 9_000_000 });
    const backupId = await enrol('savings', { mail: 'work@example.org' });
    const prepare = (name: string, phrase: string) =>
      client.prepareInheritance(device, { backupId, beneficiaries: named(name), phrase });
    await expect(prepare('Ben', 'under the old elm')).rejects.toThrow('another secret phrase');
    expect((await prepare('Eva', 'under the old elm')).inheritance.policy).not.toHaveProperty('waitingSeconds');
    await renew({ ...itemOf('savings'), backupId, ...(await prepare('Ben', PHRASE)) });
    expect(await client.readPolicy(device, backupId)).toMatchObject({
      paths: { inheritance: { waitingSeconds: 9_000_000 } },
      plan: { owner: { mail: 'work@example.org' }, executors: [{ identity: person('Ben'), contact: '555' }] },
    });
    await expect(prepare('Eva', PHRASE)).rejects.toThrow('already has heirs');
  });

  it('reports an untested phrase if their only item is a will that a recovery moved', async () => {
    const { named: executors, told } = await client.nameExecutors(device, named('Eva'));
    const inheritance = { phrase: PHRASE, policy: { ...DEFAULT_INHERITANCE, executors } };
    await enrol('will', { memorable: null, inheritance, plan: { ...EMPTY_PLAN, executors: told } });
    const request = { backupId: await enrol('savings'), beneficiaries: named('Eva'), phrase: PHRASE };
    expect(await client.prepareInheritance(device, request)).toMatchObject({ isPhraseUntested: false });
    // The will now belongs to a key other than the one in its manifest.
    const key = signingKeyField.parse(encodeBase64url(generateSigningKeyPair(device.rng).publicKey));
    await changeState(device, (state) => ({
      ...state,
      owners: state.owners.map((owner) => ({ ...owner, key })),
      backups: state.backups.map((item) => ({ ...item, ownerKey: key })),
    }));
    expect(await client.prepareInheritance(device, request)).toMatchObject({ isPhraseUntested: true });
  });
});

describe('a change of name', () => {
  const remaining = async () =>
    (await client.listNameChanges(device)).map((each) => each.remaining.map(({ label }) => label));

  it('counts an item once it is committed under the new name, and continues on another device', async () => {
    const [seed, savings] = [await enrol('seed'), await enrol('savings')];
    await client.startNameChange(device, { identity: MARRIED });
    await renew({ ...itemOf('savings'), backupId: savings });
    const cutOff = deviceOf(device.store, nodes.transport, drop(PUBLIC_API.commit.path));
    await expect(client.commitRenewal(cutOff, { ...itemOf('seed', MARRIED), backupId: seed })).rejects.toThrowCode(
      'TOO_FEW_GUARDIANS',
    );
    expect(await remaining()).toEqual([['seed', 'savings']]);
    await client.resumeEnrolment(device);
    const exported = await client.exportPlainState(device);
    device = deviceOf(client.memoryStore(), nodes.transport);
    await client.importState(device, exported);
    expect(await remaining()).toEqual([['savings']]);
    await renew({ ...itemOf('savings', MARRIED), backupId: savings });
    expect(await remaining()).toEqual([[]]);
    await client.endNameChange(device, MARRIED);
    expect(await remaining()).toEqual([]);
  });

  it('asks which items are hers if the device does not know their names, and follows their renewal', async () => {
    const backupId = await enrol('seed', { remembersName: undefined });
    await enrol('savings');
    await expect(client.startNameChange(device, { identity: MARRIED })).rejects.toThrow('several people');
    await client.startNameChange(device, { identity: MARRIED, backupIds: [backupId] });
    await renew({ ...itemOf('seed', MARRIED), backupId });
    expect(await remaining()).toEqual([[]]);
  });

  it('leaves a spouse’s items alone, and rejects an unchanged name or a deleted item', async () => {
    const backupIds = [await enrol('hers')];
    await enrol('his', { identity: person('Bo') });
    await expect(client.startNameChange(device, { identity: MARRIED })).rejects.toThrow('several people');
    await expect(client.startNameChange(device, { identity: person('ANNA'), backupIds })).rejects.toThrow(
      'already have',
    );
    await client.startNameChange(device, { identity: MARRIED, backupIds });
    expect(await remaining()).toEqual([['hers']]);
    await client.deleteBackup(device, backupIds[0]!);
    expect(await device.store.load()).not.toContain('"Anna"');
    expect(await remaining()).toEqual([]);
    await expect(client.startNameChange(device, { identity: MARRIED, backupIds })).rejects.toThrowCode('NOT_ENROLLED');
  });
});

describe('a further item', () => {
  it('gets its own label, and the warning address under either of her names but not her husband’s', async () => {
    const reach = { mail: 'anna@example.org', language: 'es' };
    await enrol('wallet', reach);
    await client.startNameChange(device, { identity: MARRIED });
    const defaults = (identity: typeof ANNA, contact?: string) =>
      client.ownerDefaults(device, { identity, contact, label: 'Wallet' });
    for (const identity of [ANNA, MARRIED])
      expect(await defaults(identity)).toEqual({ ...reach, label: 'Wallet 2', remembersName: true });
    expect(await defaults(person('Bo'))).toEqual({ label: 'Wallet 2', remembersName: true });
    expect(await defaults(ANNA, 'work@example.org')).toEqual({ label: 'Wallet 2', remembersName: true });
  });
});

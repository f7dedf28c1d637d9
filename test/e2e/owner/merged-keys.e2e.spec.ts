// @tier full
/** An owner brings keys from other addresses to a device that has a key of its own. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { RunningFederation, waitFor } from '../harness/index.js';
import { SharedTime, untilReplicated } from '../support/claims/index.js';
import { ownerWithOldKeyFile } from '../support/claims/old-key-file.js';
import { claimAs, enrolPerson, joinedDevice, newIdentity, untilReleasable } from '../support/claims/people.js';
import { DAY, fails, faulty, memorable, OFFLINE, secretOf } from '../support/claims/wallets.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  time = new SharedTime(federation);
}, 120_000);
afterAll(() => federation?.close());

const bring = async (to: client.ClientContext, from: client.ClientContext) =>
  client.importState(to, await client.exportPlainState(from));
const preview = async (to: client.ClientContext, from: client.ClientContext) =>
  (await client.previewImport(to, await client.exportPlainState(from))).federations;
const copyOf = async (device: client.ClientContext) => ({
  ...device,
  store: client.memoryStore(await device.store.load()),
});
const keysOf = async (device: client.ClientContext) =>
  (await client.readState(device)).backups.map((each) => each.ownerKey);
const secrets = () => [secretOf('wallet', 'note', 'text')];

describe('when one person has three keys on one device', () => {
  const identity = newIdentity();
  let home: client.ClientContext;
  const enrolOn = (device: client.ClientContext, mail: string) =>
    client.enrol(device, { identity, memorable, secrets: secrets(), mail, remembersName: true });
  const ids = async () => (await client.readState(home)).backups.map(({ backupId }) => backupId);
  const addresses = async () => (await client.deviceOverview(home)).backups.map(({ mail }) => mail?.address);
  beforeAll(async () => {
    home = await time.device();
    await enrolOn(home, 'home@example.org');
    for (const mail of ['first@example.org', 'second@example.org']) {
      await time.pass(60_000);
      const old = await time.device();
      await enrolOn(old, mail);
      await bring(home, old);
    }
  }, 120_000);

  it('checks up on every item', async () => {
    expect(new Set(await keysOf(home)).size).toBe(3);
    const healthy = { healthy: 3 };
    expect(await client.checkUp(home)).toMatchObject({ isHeard: true, backups: [healthy, healthy, healthy] });
  });

  it("gives a new item the device's key and warning address, although the imported ones are newer", async () => {
    const defaults = await client.ownerDefaults(home, { identity, label: 'wallet' });
    await client.enrol(home, { identity, memorable, secrets: secrets(), ...defaults });
    const keys = await keysOf(home);
    expect([keys[3], defaults.mail]).toEqual([keys[0], 'home@example.org']);
  });

  it('renews an imported item under its own key, which an old file does not undo', async () => {
    const [before, file] = [await keysOf(home), await copyOf(home)];
    await client.commitRenewal(home, { identity, memorable, secrets: secrets(), backupId: (await ids())[1]! });
    const renewed = await home.store.load();
    await bring(home, file);
    expect([await keysOf(home), await home.store.load()]).toEqual([before, renewed]);
    expect((await bring(file, home)).backups.map(({ backupVersion }) => backupVersion)).toEqual([1, 2, 1, 1]);
  });

  it('changes the warning address of all items, and checks in for all', async () => {
    await time.pass(120_000);
    const [backupId] = await ids();
    await client.changeContactForOwner(home, { backupId: backupId!, mail: 'new@example.org' });
    expect(new Set(await addresses())).toEqual(new Set(['new@example.org']));
    expect((await client.checkInForOwner(home, [backupId!])).backupIds).toHaveLength(4);
  });

  it('stops a claim for all keys, with a veto that was pending on the other device', async () => {
    const { claimId } = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
    await untilReplicated(federation);
    const old = await copyOf(home);
    await expect(client.vetoFromWarning(faulty(old, OFFLINE), claimId)).rejects.toMatchObject({ isPending: true });
    await fails(client.deleteBackup(faulty(old, OFFLINE), (await ids())[0]!), 'TOO_FEW_GUARDIANS');
    await bring(home, old);
    const { claims } = await client.checkUp(home);
    expect(claims.flatMap(({ reports }) => [...reports.values()].filter(({ status }) => status !== 'vetoed'))).toEqual(
      [],
    );
    const { vetoes, pendingActs } = await client.deviceOverview(home);
    expect([vetoes.length, pendingActs.map(({ type }) => type)]).toEqual([4, ['deletion']]);
  }, 120_000);
});

it('shows guardians, date, heirs and warning address, and stores nothing', async () => {
  const { phone, enrol } = await ownerWithOldKeyFile(await time.device());
  await enrol('Other', { inheritance: undefined, plan: undefined, mail: 'ada@example.org' });
  const fresh = { ...phone, store: client.memoryStore() };
  const [shown] = await preview(fresh, phone);
  const heirs = [{ givenNames: 'Rolf' }, { givenNames: 'Eva' }];
  expect(shown).toMatchObject({ known: 'none', changesKey: true, federation: { guardians: [{}, {}, {}] } });
  expect(shown?.items).toMatchObject([
    { label: 'Seed', heirs, mail: null },
    { label: 'Will', heirs },
    { heirs: [], mail: 'ada@example.org', effect: 'new' },
  ]);
  expect(Math.abs(shown!.items[0]!.savedAt - time.clock.now())).toBeLessThan(DAY);
  expect(await fresh.store.load()).toBeNull();

  const other = await RunningFederation.found({ inProcess: true, guardians: 3 });
  try {
    expect(await preview(await joinedDevice(other), phone)).toMatchObject([{ known: 'other' }]);
  } finally {
    await other.close();
  }
}, 120_000);

describe('when a file has been altered', () => {
  type Change = (file: client.DeviceState, own: client.DeviceState) => Partial<client.DeviceState>;
  let own: client.ClientContext;
  let stranger: client.ClientContext;
  beforeAll(async () => {
    ({ device: own } = await enrolPerson(federation, { device: await time.device() }));
    ({ device: stranger } = await enrolPerson(federation, { device: await time.device() }));
  }, 120_000);
  const altered = async (change: Change) => {
    const [file, state] = [await copyOf(stranger), await client.readState(own)];
    await client.changeState(file, (old) => ({ ...old, ...change(old, state) }));
    return file;
  };

  it.each<[string, Change]>([
    [
      'an item under her key',
      ({ backups }, { owners }) => ({ backups: [{ ...backups[0]!, ownerKey: owners[0]!.key }] }),
    ],
    [
      'her key without its seed',
      ({ owners }, hers) => ({ owners: [...owners, { ...owners[0]!, key: hers.owners[0]!.key }] }),
    ],
    [
      'a policy that nobody has signed',
      ({ backups: [item] }) => ({ backups: [{ ...item!, policy: item!.policy.replace('"number":1', '"number":2') }] }),
    ],
  ])('refuses %s, and leaves the device as it was', async (_, change) => {
    const before = await own.store.load();
    await fails(bring(own, await altered(change)), 'STATE_MALFORMED');
    expect(await own.store.load()).toBe(before);
  });

  it('keeps her item if guardians do not hold it for the key that the file names', async () => {
    const file = await altered(({ owners }, { backups }) => ({
      backups: [{ ...backups[0]!, ownerKey: owners[0]!.key }],
    }));
    const before = await keysOf(own);
    expect(await preview(own, file)).toMatchObject([{ changesKey: false, items: [{ effect: 'same' }] }]);
    await bring(own, file);
    expect(await keysOf(own)).toEqual(before);
  });
});

it('moves an open claim, and then follows its take-over in one direction only', async () => {
  const her = await enrolPerson(federation, { device: await time.device() });
  const claim = await claimAs(federation, her.identity, { device: await time.device(), approvedBy: [1, 2] });
  const recovered = await time.device();
  expect(await preview(recovered, claim.device)).toMatchObject([
    { claims: [{ kind: 'recovery', words: claim.words }] },
  ]);
  await bring(recovered, claim.device);
  await time.pass(8 * DAY);
  await untilReleasable(claim);
  await client.finishRecovery(recovered, await client.recover(recovered, { memorable: her.memorable }));
  await waitFor('the take-over', async () => (await client.checkUp(her.device)).backups[0]?.takenOver ?? undefined);
  const keys = await keysOf(recovered);

  const { claims } = await client.readState(recovered);
  for (const old of [her.device, claim.device]) await bring(recovered, old);
  expect([await keysOf(recovered), (await client.readState(recovered)).claims]).toEqual([keys, claims]);

  await fails(bring(faulty(her.device, OFFLINE), recovered), 'TOO_FEW_GUARDIANS');
  expect(await preview(her.device, recovered)).toMatchObject([{ changesKey: true, items: [{ effect: 'newer' }] }]);
  await bring(her.device, recovered);
  await enrolPerson(federation, { device: her.device });
  expect(await keysOf(her.device)).toEqual([...keys, ...keys]);
}, 120_000);

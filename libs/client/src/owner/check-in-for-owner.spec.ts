// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, drop, type Fault, inMemoryNodes } from '@wardkeep/testing';
import { deviceOverview } from '../device/views.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { changeState, type ClientContext, memoryStore } from '../core/index.js';
import { checkInForOwner } from './check-in-for-owner.js';
import { deleteBackup } from './delete-backup.js';
import { enrol } from './enrol.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { commitRenewal } from './changes/commit-renewal.js';

const federation = buildFederation({ guardians: 3 });
let device: (...faults: Fault[]) => ClientContext;
let first: BackupId;

async function add(givenNames: string): Promise<BackupId> {
  const identity = { surname: 'Müller', givenNames, dateOfBirth: '1980-02-03' };
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }];
  return (await enrol(device(), { identity, memorable: 'third oven', secrets, remembersName: true })).backupId;
}

beforeEach(async () => {
  const nodes = inMemoryNodes(federation);
  const { enrolled } = await enrolledOwner(federation, nodes);
  const store = memoryStore(enrolled);
  device = (...faults) => deviceOf(store, nodes.transport, ...faults);
  first = await add('Anna');
});

it("covers her other items, but not a deleted one, one without a name or her husband's", async () => {
  const [second, deleted, his] = [await add('ANNA'), await add('Anna'), await add('Bo')];
  await deleteBackup(device(), deleted);
  expect((await checkInForOwner(device(), [first])).backupIds).toEqual([first, second]);
  expect((await checkInForOwner(device(), [his])).backupIds).toEqual([his]);
});

it('fails if guardians miss the check-in for one item', async () => {
  const second = await add('Anna');
  const lossy = device(drop(({ body }) => JSON.stringify(body ?? '').includes(second)));
  await expect(checkInForOwner(lossy, [first])).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
});

describe('when a check-in fails', () => {
  const lastSignOfLife = async () => (await deviceOverview(device())).backups.at(-1)!.signedAt;
  const failOn = (isCut: Parameters<typeof drop>[0]) =>
    expect(checkInForOwner(device(drop(isCut)), [first])).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });

  it('does not count as a sign of life if no guardian has it', async () => {
    const before = await lastSignOfLife();
    await failOn(() => true);
    expect(await lastSignOfLife()).toBe(before);
  });

  it('is pending, and is resent, if one guardian has it', async () => {
    let sent = 0;
    await failOn(({ body }) => JSON.stringify(body ?? '').includes(first) && ++sent > 1);
    const [pending] = (await deviceOverview(device())).pendingActs;
    expect((await checkInForOwner(device(), [first])).at).toBe(pending!.signedAt);
    expect(await lastSignOfLife()).toBe(pending!.signedAt);
  });

  it('keeps an accepted one that it was resending', async () => {
    const { at } = await checkInForOwner(device(), [first]);
    await failOn(() => true);
    expect(await lastSignOfLife()).toBe(at);
  });
});

it('needs an item', async () => {
  await expect(checkInForOwner(device(), [])).rejects.toMatchObject({ code: 'INPUT_INVALID' });
});

it('resends a check-in from just before a renewal, but signs a deletion afresh', async () => {
  const before = { ...(await checkInForOwner(device(), [first])), ...(await deleteBackup(device(), first)) };
  const identity = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('another note')) }];
  await commitRenewal(device(), { backupId: first, identity, memorable: 'third oven', secrets });
  expect((await checkInForOwner(device(), [first])).at).toBe(before.at);
  expect((await deleteBackup(device(), first)).effectiveAt).toBeGreaterThan(before.effectiveAt);
});

it('dates the last sign of life from a key that is newer than the version, as after a take-over', async () => {
  const createdAt = federation.now + 86_400_000;
  await changeState(device(), (state) => ({ ...state, owners: state.owners.map((each) => ({ ...each, createdAt })) }));
  expect((await deviceOverview(device())).backups.at(-1)?.signedAt).toBe(createdAt);
});

// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import type { FederationId } from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, type InMemoryNodes } from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { changeState, memoryStore, parseDeviceState, readState, type ClientContext } from '../core/index.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { veto } from '../owner/veto.js';
import { importState } from './export-state.js';
import { eraseExported, exportFederation } from './leave.js';
import { importMove } from './move.js';

const federation = buildFederation({ guardians: 3 });
const other = buildFederation({ guardians: 3, seed: 'other' });
const federationId: FederationId = federation.config.federationId;
const passphrase = 'six words for the move';

let nodes: InMemoryNodes;
let own: Awaited<ReturnType<typeof enrolledOwner>>;
let elsewhere: string;

const device = (state: string | null = own.enrolled) => deviceOf(memoryStore(state), nodes.transport);
const exportFile = (from: ClientContext, more = {}) =>
  exportFederation(from, { federationId, passphrase, form: 'file', ...more });

async function arrived(text: string) {
  const home = device(null);
  await importState(home, text, { passphrase });
  return readState(home);
}

/** Leaves a pending act. */
async function vetoOffline({ store }: ClientContext): Promise<void> {
  const offline = deviceOf(
    store,
    nodes.transport,
    drop(() => true),
  );
  const sent = veto(offline, { claimId: federation.config.id, backupId: own.backupId, federationId });
  await expect(sent).rejects.toThrowCode('TOO_FEW_GUARDIANS');
}

beforeAll(async () => {
  nodes = inMemoryNodes(federation);
  own = await enrolledOwner(federation, nodes);
  ({ enrolled: elsewhere } = await enrolledOwner(other, inMemoryNodes(other)));
});

describe('when keys leave an address', () => {
  it('exports and erases one federation with its pending acts, and leaves the other as it was', async () => {
    const [old, kept] = [device(), await parseDeviceState(elsewhere)];
    await vetoOffline(old);
    await changeState(old, (state) => ({
      ...state,
      federations: [...state.federations, ...kept.federations],
      owners: [...state.owners, ...kept.owners],
      backups: [...state.backups, ...kept.backups],
    }));
    const { text, holdings } = await exportFile(old);
    const one = [{ federationId }];
    expect(await arrived(text)).toMatchObject({ federations: one, owners: one, backups: one, pendingActs: [{}] });
    expect(await eraseExported(old, federationId, holdings)).toBe(true);
    expect(await readState(old)).toEqual({ ...kept, pendingActs: [] });
  });

  it('gives the same keys by QR codes', async () => {
    const home = device(null);
    await importMove(home, (await exportFile(device(), { form: 'move' })).text, { passphrase });
    expect((await readState(home)).owners).toEqual((await readState(device())).owners);
  });

  it('adds a name that only the caller has, and replaces none', async () => {
    const names = { [own.backupId]: { surname: 'Typed', givenNames: 'Anna', dateOfBirth: '1980-02-03' } };
    const surnameAfter = async (identity: object | undefined) => {
      const old = device();
      await changeState(old, (state) => ({ ...state, backups: [{ ...state.backups[0]!, identity } as never] }));
      return (await arrived((await exportFile(old, { names })).text)).backups[0]?.identity?.surname;
    };
    expect(await surnameAfter(undefined)).toBe('Typed');
    expect(await surnameAfter({ ...names[own.backupId], surname: 'Stored' })).toBe('Stored');
  });

  it('erases everything after a later check-up', async () => {
    const old = device();
    const { holdings } = await exportFile(old);
    await changeState(old, (state) => ({
      ...state,
      mails: [{ address: 'a@example.org', code: null, confirmedAt: 1 }],
    }));
    await checkUp(old);
    expect(await eraseExported(old, federationId, holdings)).toBe(true);
    expect(await readState(old)).toEqual(await readState(device(null)));
  });

  it.each<[string, (old: ClientContext) => Promise<unknown>]>([
    ['a veto', vetoOffline],
    [
      'a renewal',
      (old) => changeState(old, (state) => ({ ...state, backups: [{ ...state.backups[0]!, backupVersion: 2 }] })),
    ],
  ])('erases nothing after %s, until the export is repeated', async (_, change) => {
    const old = device();
    const { holdings } = await exportFile(old);
    await change(old);
    const before = await old.store.load();
    expect([await eraseExported(old, federationId, holdings), await old.store.load()]).toEqual([false, before]);
    expect(await eraseExported(old, federationId, (await exportFile(old)).holdings)).toBe(true);
  });

  it('refuses a federation that the device has not joined', async () => {
    await expect(exportFile(device(elsewhere))).rejects.toThrowCode('NOT_JOINED');
  });
});

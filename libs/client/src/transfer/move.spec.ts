// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { concatBytes, encodeBase32, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, signStatement } from '@wardkeep/protocol/internal';
import { buildFederation, drop, inMemoryNodes, lie, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { deflateSync } from 'fflate';
import { checkUp } from '../check-up/check-up.js';
import { changeState, memoryStore, type DeviceStore } from '../core/index.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { getOwnerKey } from '../owner/owner-key.js';
import { exportPlainState, importState } from './export-state.js';
import { exportMove, importMove, previewMove } from './move.js';
import { sealState } from './sealed-state.js';

const federation = buildFederation({ guardians: 4 });
const passphrase = 'six words on the old phone';
const CHECK_UP = '/v1/owner/check-up';
const OFFLINE = drop(() => true);
const without = (...indexes: number[]): Fault =>
  drop(({ url }) => federation.guardians.some((each) => indexes.includes(each.index) && url.startsWith(each.url)));

let nodes: InMemoryNodes;
let enrolled: string;
let text: string;
let fresh: DeviceStore;
const device = (store: DeviceStore, ...faults: Fault[]) => deviceOf(store, nodes.transport, ...faults);
const arrive = (moved: string, ...faults: Fault[]) => importMove(device(fresh, ...faults), moved, { passphrase });

beforeAll(async () => {
  nodes = inMemoryNodes(federation);
  ({ enrolled } = await enrolledOwner(federation, nodes));
  text = await exportMove(device(memoryStore(enrolled)), passphrase);
});
beforeEach(() => {
  fresh = memoryStore();
});

describe('when the guardians return what a move omits', () => {
  it('gives the new device the same state through any one of them', async () => {
    expect(text).toMatch(/^[A-Z2-7]{1,3500}$/);
    await arrive(text, without(1, 2, 3));
    expect(await fresh.load()).toBe(enrolled);
  });

  it("takes no guardian's word for it", async () => {
    const forged = (body: { statements: string[] }) => ({
      ...body,
      statements: body.statements.map((statement) => statement.replace('"issuedAt":1', '"issuedAt":2')),
    });
    await arrive(text, lie(`${federation.guardians[0]!.url}${CHECK_UP}`, forged));
    expect(await fresh.load()).toBe(enrolled);
  });

  it('keeps a statement that only the old device has, and the fields that it does not name', async () => {
    const old = memoryStore(enrolled);
    await changeState({ store: old }, (state) => ({
      ...state,
      backups: state.backups.map((backup) => {
        const { body } = parseEnvelopeOf(backup.policy, 'policy');
        return {
          ...backup,
          policy: signStatement<'policy'>({ ...body, number: 2 }, getOwnerKey(state, backup).key).text,
        };
      }),
      mails: [{ address: '#anna@example.org', code: '123456', confirmedAt: null }],
    }));
    await arrive(await exportMove(device(old), passphrase));
    expect(await fresh.load()).toBe(await old.load());
  });

  it('shows the items first, and merges them with those that the device has', async () => {
    const { enrolled: own } = await enrolledOwner(federation, nodes);
    fresh = memoryStore(own);
    const { federations } = await previewMove(device(fresh), text, { passphrase });
    expect(federations).toMatchObject([{ known: 'these', changesKey: false, items: [{ effect: 'new' }] }]);
    expect(await fresh.load()).toBe(own);
    expect((await arrive(text)).backups).toHaveLength(2);
    expect((await importMove(device(fresh), text, { passphrase, replace: true })).backups).toHaveLength(1);
  });
});

describe('when guardians do not return it', () => {
  it('omits nothing that fewer than q returned to the old device', async () => {
    await arrive(await exportMove(device(memoryStore(enrolled), without(1, 2)), passphrase), OFFLINE);
    expect(await fresh.load()).toBe(enrolled);
  });

  it.each([
    ['TOO_FEW_GUARDIANS', 'is offline', () => [OFFLINE]],
    ['TOO_FEW_GUARDIANS', 'gets only the federation', () => [drop(CHECK_UP)]],
  ])('throws %s and stores nothing if the new device %s', async (code, _, faults) => {
    await expect(arrive(text, ...faults())).rejects.toThrowCode(code);
    expect(await fresh.load()).toBeNull();
  });
});

describe('when the text is bad', () => {
  const sealed = async (packed: Uint8Array): Promise<string> => {
    const { salt, sealed: bytes } = await sealState(packed, passphrase, utf8('wardkeep/1/device-move'), systemRng);
    return encodeBase32(concatBytes(salt, bytes));
  };

  it('throws PASSPHRASE_WRONG for other words', async () => {
    const attempt = importMove(device(fresh), text, { passphrase: 'six other words' });
    await expect(attempt).rejects.toThrowCode('PASSPHRASE_WRONG');
  });

  it.each([
    ['no base32', async () => 'wardkeep-state:1:AAAA'],
    ['empty', async () => ''],
    ['not compressed', () => sealed(Uint8Array.of(255, 255))],
    ['no state', () => sealed(deflateSync(utf8('{}')))],
  ])('throws STATE_MALFORMED if it is %s', async (_, bad) => {
    await expect(arrive(await bad())).rejects.toThrowCode('STATE_MALFORMED');
  });

  it('inflates no more than 4 MiB', async () => {
    const bomb = await sealed(deflateSync(new Uint8Array(5 * 1024 * 1024)));
    await expect(arrive(bomb)).rejects.toThrow('at most 4194304 bytes');
  });
});

describe('after a reshare', () => {
  beforeAll(() => nodes.move());

  it('throws STATE_OUTDATED for an earlier text, and stores nothing', async () => {
    await expect(arrive(text)).rejects.toThrowCode('STATE_OUTDATED');
    expect(await fresh.load()).toBeNull();
  });

  it('moves a device that has not heard of it, and the new one learns of it in its check-up', async () => {
    await arrive(await exportMove(device(memoryStore(enrolled)), passphrase));
    expect(await fresh.load()).toBe(enrolled);
    expect(await checkUp(device(fresh))).toMatchObject({ isHeard: true, moved: { from: 1, to: 2 } });
  });

  it('merges the new epoch into a device that is behind, and takes none back', async () => {
    await arrive(await exportMove(device(memoryStore(enrolled)), passphrase));
    await checkUp(device(fresh));
    const [behind, ahead] = [memoryStore(enrolled), await fresh.load()];
    await importState(device(fresh), await exportPlainState({ store: behind }));
    expect(await fresh.load()).toBe(ahead);
    const { federations } = await importState(device(behind), await exportPlainState({ store: fresh }));
    expect(federations).toMatchObject([{ highestEpoch: 2 }]);
    expect(await checkUp(device(behind))).toMatchObject({ isHeard: true, backups: [{ isRecoverable: true }] });
  });
});

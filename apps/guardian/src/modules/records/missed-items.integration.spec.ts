// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { backUpNode } from '../../node/back-up-node.js';
import { restoreNode } from '../../node/restore-node.js';
import { loadConfig } from '../../platform/config/node-config.js';
import { eventually, FederationNode, isActing } from '../../testing/test-federation.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner, willFor } from '../reshare/owners.fixture.js';
import { RecordWorker } from './record.worker.js';

jest.setTimeout(300_000);

const all = <T>(value: T): T[] => [value, value, value];

describe('when a guardian is restored from a share file that has a will, but not its owner’s backup', () => {
  const life = new Lifetime();
  const ownerOf = (name: string) => ({ wallet: new Owner(life, name, 'A'), will: new Owner(life, name, 'Q') });
  const [ada, ben, cleo] = [ownerOf('Ada'), ownerOf('Ben'), ownerOf('Cleo')];

  /** Only the other guardians accept statements about that backup. */
  async function onOthers(work: () => Promise<unknown>): Promise<void> {
    const { guardians } = life;
    life.guardians = guardians.slice(1);
    await work();
    life.guardians = guardians;
    await eventually(() => life.first.get(RecordWorker).catchUp());
  }

  async function expectSilence(will: Owner, daysLeft: number): Promise<void> {
    const claim = await will.claim('heir');
    await life.pass(daysLeft - 1);
    expect(await claim.release()).toEqual(all('OWNER_NOT_SILENT'));
    await life.pass(2);
    expect(await claim.release()).toEqual(all('ok'));
  }

  beforeAll(async () => {
    await life.found();
    for (const { will } of [ada, ben, cleo]) await will.enrol({ ...willFor('heir', 30), silenceSeconds: 180 * 86_400 });
    await cleo.wallet.enrol();
    const { place, port, folder: lost } = life.first;
    const { file } = await backUpNode(await loadConfig(place), `${lost}.shares`, null);
    for (const { wallet } of [ada, ben, cleo]) await wallet.enrol();
    const recovery = await ada.wallet.claim();
    await life.pass(1);
    await recovery.release();
    await recovery.takeOver();
    await life.pass(100);
    await (await ada.wallet.delete()).erase();
    await life.pass(121);
    await life.first.stop();
    const [host, folder] = ['127.0.0.1', `${lost}-restored`];
    const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
    await restoreNode({ options: { folder }, file, passphrase: null, node, replace: null, isCheck: false });
    life.guardians = [new FederationNode(folder, port, { clock: life.clock }), ...life.guardians.slice(1)];
    await life.first.start();
    await eventually(() => isActing(life.first));
  });
  afterAll(async () => {
    await life.first.stop();
    await life.stop();
  });

  it('counts the deletion of the erased backup as a sign of life', async () => {
    expect(await ada.wallet.statuses()).toEqual([undefined, 'deleted', 'deleted']);
    await expectSilence(ada.will, 59);
  });

  it('counts a veto by the key that recovered that backup', async () => {
    const later = new Owner(life, 'Ada', 'g');
    later.key = ada.wallet.key;
    const claim = await ada.will.claim('heir');
    await (await later.enrol()).veto(claim);
    expect(await claim.release()).toEqual(all('CLAIM_VETOED'));
  });

  it.each([
    ['it never had', ben],
    ['was renewed after the file', cleo],
  ])('counts a later check-in on a backup that %s', async (_name, { wallet, will }) => {
    await onOthers(() => wallet.checkIn());
    await expectSilence(will, 180);
  });

  it('counts a veto that names that backup, also as a sign of life', async () => {
    const claim = await ben.will.claim('heir');
    await onOthers(() => ben.wallet.veto(claim));
    expect(await claim.release()).toEqual(all('CLAIM_VETOED'));
    await expectSilence(ben.will, 180);
  });
});

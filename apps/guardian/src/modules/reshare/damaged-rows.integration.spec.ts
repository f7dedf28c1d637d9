// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { OutboxService } from '../../platform/outbox/outbox.service.js';
import { startMailServer } from '../../testing/mail-server.js';
import { deleteRows, findRow, updateRows } from '../../testing/tables.js';
import { eventually, type FederationNode, startTestNodes } from '../../testing/test-federation.js';
import { decryptParts, encryptParts } from '../backups/storage/parts-at-rest.js';
import { GuardianChangeWorker } from '../notifications/guardian-change.worker.js';
import { MailSettingsRepository } from '../notifications/mail/mail-settings.repository.js';
import { headerOf } from '../notifications/mailing-node.fixture.js';
import { CoordinatorService } from './consensus/coordinator.service.js';
import { DealerService } from './dealing/dealer.service.js';
import { enrolOn } from './enrolled.fixture.js';
import { Lifetime } from './lifetime.fixture.js';
import { refresh, newestReshareOn } from './refresh.fixture.js';
import { ReshareWaitService } from './reshare-wait.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { QuarantineService } from './transition/quarantine.service.js';

const LOST = 'Wardkeep: Your backup was lost: make a new one';
const CHANGED = 'Wardkeep: Your guardians have changed';

type Damage = (node: FederationNode, manifestId: string) => Promise<unknown>;

const flipped = (bytes: Uint8Array, bit = 1): Uint8Array => bytes.map((byte, at) => (at === 50 ? byte ^ bit : byte));

/** Flips one bit of a stored value, bypassing the repositories. */
const flip =
  (table: string, column: string, type: 'BLOB' | 'TEXT', bit?: number): Damage =>
  (node, id) =>
    node.get(Database).write(async (tx) => {
      const read = `SELECT CAST(${column} AS BLOB) AS bytes FROM ${table} WHERE manifest_id = ?`;
      const [row] = await tx.query(read, [id], { bytes: 'blob' });
      const write = `UPDATE ${table} SET ${column} = CAST(? AS ${type}) WHERE manifest_id = ?`;
      await tx.execute(write, [flipped(row!.bytes, bit), id]);
    });

const wrongShare: Damage = (node, id) =>
  node.get(Database).write(async (tx) => {
    const { sealed } = (await findRow(tx, 'backup_parts', { manifest_id: id }))!;
    const parts = decryptParts(node.get(Keystore), 1, id, 'recovery', sealed);
    const wrong = encryptParts(node.get(Keystore), 1, id, 'recovery', { ...parts, oprfPart: parts.releasePart });
    await updateRows(tx, 'backup_parts', { sealed: wrong }, { manifest_id: id });
  });

const DAMAGES: readonly Damage[] = [
  flip('backup_parts', 'sealed', 'BLOB'),
  wrongShare,
  flip('backups', 'lookup_sealed', 'BLOB'),
  flip('backups', 'manifest', 'TEXT'),
  flip('epoch_parts', 'text', 'TEXT'),
  // No longer UTF-8.
  flip('backups', 'manifest', 'TEXT', 0x80),
];

const lifetime = new Lifetime();
const ids: string[] = [];
beforeAll(async () => {
  await lifetime.found();
  while (ids.length < DAMAGES.length)
    ids.push((await enrolOn(lifetime.guardians, { mail: `owner${ids.length}@example.org` })).manifest.id);
});
afterAll(() => lifetime.stop());

const recordOf = async (reshareId: string) => (await lifetime.first.get(ReshareRecordService).find(reshareId))!;

async function untilErased(reshareId: string): Promise<void> {
  for (const node of lifetime.guardians)
    await eventually(async () => {
      const view = await newestReshareOn(node);
      return view?.reshareId === reshareId && view.erased.length === 3;
    });
}

const dropShare = (node: FederationNode, id: string): Promise<unknown> =>
  node.get(Database).write((tx) => deleteRows(tx, 'backup_parts', { manifest_id: id }));

describe('a reshare with damaged rows', () => {
  it('reports each as lacking, and carries every backup over without a question', async () => {
    const { guardians } = lifetime;
    for (const [at, damage] of DAMAGES.entries()) await damage(guardians[at % 3]!, ids[at]!);
    // A version that is not dealt, so nothing repairs it.
    const staged = await enrolOn(guardians, { isCommitted: false });
    await flip('backups', 'lookup_sealed', 'BLOB')(lifetime.first, staged.manifest.id);

    const reshareId = await refresh(guardians);
    await untilErased(reshareId);

    const { batches, course } = await recordOf(reshareId);
    const lacking = [...[...batches.values()][0]!.lacking].map(([index, lacked]) => [index, new Set(lacked)] as const);
    expect(new Map(lacking)).toEqual(new Map([0, 1, 2].map((at) => [at + 1, new Set([ids[at], ids[at + 3]])])));
    expect(course?.leftBehind).toEqual([]);
  });

  it('has repaired the damaged rows, and carries a backup over once when a dealing comes after its batch was replaced', async () => {
    const [, second, third] = lifetime.guardians as [FederationNode, FederationNode, FederationNode];
    await dropShare(second, ids[0]!);
    const dealer = third.get(DealerService);
    const deal = dealer.deal.bind(dealer);
    dealer.deal = async (record, ...rest) => (record.batches.size < 2 ? undefined : deal(record, ...rest));
    const reshareId = await refresh(lifetime.guardians);
    const firstBatch = async () => [...(await recordOf(reshareId)).batches.values()][0];
    await eventually(async () => (await firstBatch())?.dealings.size === 1 && (await firstBatch())?.lacking.size === 1);

    lifetime.clock.shift += 11 * 60_000;
    await untilErased(reshareId);
    dealer.deal = deal;

    const { dealings, lacking, selected } = (await firstBatch())!;
    expect([dealings.size, lacking, selected]).toEqual([2, new Map([[2, new Set([ids[0]])]]), null]);
    const { course } = await recordOf(reshareId);
    expect(course?.batches.flatMap(({ manifestIds }) => manifestIds).toSorted()).toEqual(ids.toSorted());
  });
});

describe('a reshare without a lost guardian, when another one lacks a share', () => {
  const stops: (() => Promise<unknown>)[] = [];
  let first: FederationNode;
  let second: FederationNode;
  let mails: readonly string[];
  let reshareId: string;
  beforeAll(async () => {
    [first, second] = lifetime.guardians as [FederationNode, FederationNode];
    await lifetime.guardians[2]!.stop();
    await dropShare(second, ids[1]!);
    const port = await findFreePort();
    const [server, started] = [
      await startMailServer(port, ''),
      await startTestNodes(1, () => ({ clock: lifetime.clock })),
    ];
    stops.push(server.stop, started.stop);
    ({ mails } = server);
    const settings = { host: '127.0.0.1', port, user: '', from: 'g@example.org', password: null };
    await first
      .get(Database)
      .write((tx) => first.get(MailSettingsRepository).save(tx, { ...settings, security: 'none' }));
    const newcomer = started.nodes[0]!;
    const joining = [(await newcomer.admin('GET', '/card')).card];
    ({ reshareId } = await first.admin('POST', '/reshares', { reason: 'loss', leaving: [3], joining }));
    await eventually(async () => (await newestReshareOn(second))?.reshareId === reshareId);
    await second.admin('POST', '/reshares/agree', { reshareId });
    await eventually(async () => (await newcomer.admin('GET', '/invitation')).invitation !== null);
    await newcomer.admin('POST', '/invitation/accept', { reshareId });
  });
  afterAll(() => Promise.all(stops.map((stop) => stop())));

  it('asks every operator at once, and says which backup would be left behind and why', async () => {
    const row = await findRow(first.get(Database), 'backups', { manifest_id: ids[1]! });
    const backups = [{ manifestId: ids[1], backupId: row!.backup_id, version: 1, lacking: [2], silent: [3] }];
    for (const node of [first, second]) {
      await eventually(async () => (await newestReshareOn(node))!.dealt === ids.length - 1);
      expect(await newestReshareOn(node)).toMatchObject({
        stage: 'dealing',
        question: { missing: [], leftBehind: 1, backups },
      });
    }
  });

  it('does not freeze before q operators have consented, and names whom it waits for', async () => {
    await first.admin('POST', '/reshares/consent', { reshareId, manifestIds: [ids[1]] });
    const record = await recordOf(reshareId);
    await first.get(CoordinatorService).lead(record, record.agreed!);

    const wait = { what: 'consent', guardians: [2], until: null };
    expect(await newestReshareOn(first)).toMatchObject({ stage: 'dealing', question: null, waits: [wait] });
    for (let check = 0; check < 3; check++) await first.get(ReshareWaitService).logLasting();
    expect(first.lines.filter((line) => line.includes('"what":"consent","guardians":[2]'))).toHaveLength(1);
  });

  it('completes after q consents, and mails the change of guardians only to owners whose backup was kept', async () => {
    const mailChange = () => first.get(GuardianChangeWorker).work();
    // The worker's timer can fire after the node has entered the epoch, and before it knows what was left behind.
    const quarantine = first.get(QuarantineService);
    const quarantineLeftBehind = quarantine.quarantineLeftBehind.bind(quarantine);
    quarantine.quarantineLeftBehind = (config) => mailChange().then(() => quarantineLeftBehind(config));

    await second.admin('POST', '/reshares/consent', { reshareId });
    await eventually(async () => (await newestReshareOn(first))!.erased.includes(1));
    await eventually(() => mails.some((mail) => mail.includes(LOST)));
    await mailChange();
    await eventually(async () => (await first.get(OutboxService).describe('change-mail')).waiting === 0);

    expect(mails.map((mail) => `${headerOf(mail, 'To')}: ${headerOf(mail, 'Subject')}`).toSorted()).toEqual(
      ids.map((_, at) => `owner${at}@example.org: ${at === 1 ? LOST : CHANGED}`),
    );
  });

  it('stops contacting the lost guardian', async () => {
    lifetime.clock.shift += 3 * 60_000;
    const { peers } = await first.admin<{ peers: { index: number }[] }>('GET', '/federation');
    expect(peers.map(({ index }) => index)).toEqual([2, 4]);
  });
});

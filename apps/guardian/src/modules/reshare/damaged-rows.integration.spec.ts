import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/database.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { decryptParts, encryptParts } from '../enrolment/parts-at-rest.js';
import { Dealer } from './dealer.js';
import { enrolOn } from './enrolled.fixture.js';
import { Lifetime } from './lifetime.fixture.js';
import { refresh, shownBy } from './refresh.fixture.js';
import { Reshares } from './reshares.js';

type Damage = (node: FederationNode, manifestId: string) => Promise<unknown>;

const flipped = (bytes: Uint8Array, bit = 1): Uint8Array => bytes.map((byte, at) => (at === 50 ? byte ^ bit : byte));

/** Flips one bit of a stored value, past the repositories. */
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
    const { sealed } = (await tx.find('backup_parts', { manifest_id: id }))!;
    const parts = decryptParts(node.get(Keystore), 1, id, 'recovery', sealed);
    const wrong = encryptParts(node.get(Keystore), 1, id, 'recovery', { ...parts, oprfPart: parts.releasePart });
    await tx.update('backup_parts', { sealed: wrong }, { manifest_id: id });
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
  while (ids.length < DAMAGES.length) ids.push((await enrolOn(lifetime.guardians)).manifest.id);
});
afterAll(() => lifetime.stop());

const recordOf = async (reshareId: string) => (await lifetime.first.get(Reshares).find(reshareId))!;

async function untilErased(reshareId: string): Promise<void> {
  for (const node of lifetime.guardians)
    await eventually(async () => {
      const view = await shownBy(node);
      return view?.reshareId === reshareId && view.erased.length === 3;
    });
}

const dropShare = (node: FederationNode, id: string): Promise<unknown> =>
  node.get(Database).write((tx) => tx.delete('backup_parts', { manifest_id: id }));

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

  it('has repaired them, and carries a backup over once when a dealing comes after its batch was replaced', async () => {
    const [, second, third] = lifetime.guardians as [FederationNode, FederationNode, FederationNode];
    await dropShare(second, ids[0]!);
    const dealer = third.get(Dealer);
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

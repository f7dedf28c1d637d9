// @tier ci
// Pins the database work of each operation, which decides a node's speed. A count that changes must
// be explained in the commit that changes it. Appending to the log in the background is not counted.
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { blind, systemRng, utf8 } from '@wardkeep/crypto/internal';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { NotificationsModule } from '../modules/notifications/notifications.module.js';
import { guessesOf } from '../modules/release/attempts/guesses.fixture.js';
import { TaskRegistry } from '../platform/tasks/task-registry.js';
import { IDENTITY, releaseRequestOf } from '../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../testing/claims-node.fixture.js';
import { databaseWorkOf } from '../testing/database-work.js';
import { describeOnBothEngines } from '../testing/databases.js';

const BEA = { lookup: { ...IDENTITY, givenNames: 'Beatriz' } };

describeOnBothEngines('the database work of an operation', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open(), undefined, [NotificationsModule]);
    sealed = await node.enrol();
    node.clock.time += 60_000;
    built = await node.openClaim();
    await node.approve(built.claim.id);
    await node.get(TaskRegistry).beforeApplicationShutdown();
  });
  afterEach(() => node.stop());

  /** A claim load reads a claim's whole record and derives its status. */
  async function expectWork(operation: () => Promise<unknown>, expected: Record<string, number>) {
    const loads = jest.spyOn(node.standing, 'readRecord');
    const work = await databaseWorkOf(node.db, operation);
    const claimLoads = loads.mock.calls.length;
    loads.mockRestore();
    expect({ ...work, claimLoads }).toEqual({ ...expected, ...(databases.provider === 'sqlite' && { roundTrips: 0 }) });
  }

  it('is pinned for an enrolment', () =>
    expectWork(() => node.enrol('bea', undefined, BEA), {
      queries: 30,
      roundTrips: 20,
      transactions: 2,
      claimLoads: 0,
    }));

  it('is pinned for a check-up', async () => {
    await node.enrol('bea', undefined, BEA);
    await expectWork(() => node.checkUpOf('bea'), { queries: 18, roundTrips: 12, transactions: 1, claimLoads: 0 });
  });

  it('is pinned for a veto', () => {
    const { backupId } = sealed.manifest.body.header;
    return expectWork(() => node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId }), {
      queries: 23,
      roundTrips: 21,
      transactions: 1,
      claimLoads: 1,
    });
  });

  it('is pinned for each step of a recovery', async () => {
    const guess = blind(utf8('x'), systemRng);
    const { attempt, ask, evaluate, ticketsOf } = guessesOf(() => ({ node, sealed, built, guess }));
    const fields = attempt(1);
    const keys = { session: built.session.signing, claimKey: await node.claimKeyOf(sealed) };
    const { claimId, manifestId, path } = fields;
    const wanted = { claimId, manifestId, path, attempt: 1, guardianIndex: 1 };
    const request = releaseRequestOf(wanted, node.config, keys, node.clock.now(), systemRng);

    // The second load precedes the quorum read. The release reuses that read, and would otherwise also load twice.
    await expectWork(() => ask(fields), { queries: 25, roundTrips: 13, transactions: 1, claimLoads: 2 });
    await expectWork(() => evaluate(fields, ticketsOf(fields)), {
      queries: 20,
      roundTrips: 11,
      transactions: 1,
      claimLoads: 1,
    });
    await expectWork(() => node.releases.release(request.text, true, request.kem), {
      queries: 23,
      roundTrips: 17,
      transactions: 1,
      claimLoads: 1,
    });
  });
});

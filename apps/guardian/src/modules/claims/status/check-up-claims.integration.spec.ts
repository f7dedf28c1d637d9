// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';

describeOnBothEngines('when a backup has a history of claims', (databases) => {
  let node: RecoveryNode;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
  });
  afterEach(() => node.stop());

  const approvedClaim = async (): Promise<BuiltClaim> => {
    const built = await node.openClaim();
    await node.approve(built.claim.id);
    return built;
  };

  it('reports each claim with its own status, without reading the backup again for each', async () => {
    const { manifest } = await node.enrol();
    const { backupId } = manifest.body.header;
    const checkUp = async () => {
      const read = jest.spyOn(node.db as unknown as { rows: (sql: string) => unknown }, 'rows');
      const { claims } = await node.checkUpOf('ada');
      const queries = read.mock.calls.filter(([sql]) =>
        /from "(statements|backups|releases)"/.test(String(sql)),
      ).length;
      read.mockRestore();
      return { queries, claims };
    };
    const released = await approvedClaim();
    await node.markReleased(released, { manifest });
    const one = await checkUp();

    const [vetoed, withdrawn, releasable] = [await approvedClaim(), await approvedClaim(), await approvedClaim()];
    await node.sayAs('ada', 'veto', { claimId: vetoed.claim.id, backupId });
    const withdrawal = node.signAsClaimant(withdrawn, 'withdraw', { claimId: withdrawn.claim.id });
    await node.statements.accept({ text: withdrawal }, 'client');
    const waiting = await node.openClaim();
    await node.voteAs(2, waiting.claim.id);
    const many = await checkUp();

    const expected = Object.entries({ waiting, releasable, withdrawn, vetoed, released });
    expect(many.claims).toMatchObject(expected.map(([status, { claim }]) => ({ status, claim: claim.text })));
    expect(many.claims.map(({ approvals }) => approvals)).toEqual([1, 3, 3, 3, 3]);
    expect(one.queries).toBeGreaterThan(0);
    expect(many.queries).toBeLessThan(2 * one.queries);
  });
});

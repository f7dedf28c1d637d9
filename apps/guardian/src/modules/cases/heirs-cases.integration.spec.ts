// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { INHERITANCE_POLICY, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when operators list inheritance claims', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
    built = await heirs.claim();
  });
  afterEach(() => node.stop());

  const inbox = async () => {
    const { cases, waiting, unadmitted } = await node.cases.list({ status: 'all', limit: 10 });
    return { waiting, unadmitted, shown: cases.map(({ needsVote, isUnadmitted }) => ({ needsVote, isUnadmitted })) };
  };

  it('needs a vote only after some guardian has admitted the claim', async () => {
    expect(await inbox()).toEqual({ waiting: 0, unadmitted: 1, shown: [{ needsVote: false, isUnadmitted: true }] });
    await heirs.admitAs(node.others[0]!, built);
    expect(await inbox()).toEqual({ waiting: 1, unadmitted: 0, shown: [{ needsVote: true, isUnadmitted: false }] });
  });

  it('needs a vote at once for a recovery claim', async () => {
    await node.openClaim();
    expect(await inbox()).toMatchObject({ waiting: 1, unadmitted: 1 });
  });

  it('shows why the waiting period is doubled', async () => {
    const sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
    await heirs.certify(built, sealed);
    const { backups } = await node.cases.get(built.claim.id);
    // The owner has not been notified, and the backup is new.
    expect(backups[0]?.heirs).toMatchObject({ isDoubled: true, missing: 'DELAY_NOT_OVER' });
    expect(backups[0]?.heirs?.doubledBy).toContain('owner-not-told');
  });
});

// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';

describeOnBothEngines('a choice, or a policy that names nobody', (databases) => {
  const heirs = { ...INHERITANCE_POLICY, executors: [], namesNobody: true as const };
  const plain = { recovery: {}, inheritance: INHERITANCE_POLICY };
  let node: RecoveryNode;
  let policy: object;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    const { backupId } = (await node.enrol('ada', {}, { heirs })).policy.body;
    policy = { backupId, number: 2, paths: plain, plan: null, parcelDigests: [] };
  });
  afterEach(() => node.stop());

  it('is refused to clients, but not to peers, with fewer than q at the version floor', async () => {
    await reportVersion(node, node.others, BELOW_FLOOR);
    const outdated = { code: 'GUARDIAN_OUTDATED' };
    for (const change of [{ isChoice: true }, { paths: { ...plain, inheritance: heirs } }])
      await expect(node.sayAs('ada', 'policy', { ...policy, ...change })).rejects.toMatchObject(outdated);
    await expect(node.stage('bea', {}, { heirs })).rejects.toMatchObject(outdated);
    await node.sayAs('ada', 'policy', policy);
    const text = node.signAsOwner('ada', 'policy', { ...policy, number: 3, isChoice: true });
    await node.statements.accept({ text }, 'peer/2');
    expect(await node.count('statements', "type = 'policy'")).toBe(3);
  });

  it('is invalid if it both names nobody and lists an heir', async () => {
    const paths = { ...plain, inheritance: { ...INHERITANCE_POLICY, namesNobody: true } };
    await expect(node.sayAs('ada', 'policy', { ...policy, paths })).rejects.toMatchObject({ code: 'POLICY_INVALID' });
  });
});

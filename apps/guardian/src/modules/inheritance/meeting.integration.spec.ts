// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { type BuiltClaim, FIXED_REASONS, type SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, DAY, DEATH, heirsOn, INHERITANCE_POLICY } from '../../testing/heirs.fixture.js';
import { CasesService } from '../cases/cases.service.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { OtherPersonService } from './other-person.service.js';

describeOnBothEngines('when guardians meet a person who is reported dead', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  let sealed: SealedBackup;

  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
    sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
  });
  afterEach(() => node.stop());

  const caseOf = ({ claim }: BuiltClaim) => node.get(CasesService).get(claim.id);
  const decisionOn = async (built: BuiltClaim) => (await caseOf(built)).ownDecision;
  const record = (one: BuiltClaim, other: BuiltClaim) =>
    codeOf(() =>
      node
        .get(OtherPersonService)
        .record(one.claim.id, { otherClaimId: other.claim.id, finding: 'namesake' }, OPERATOR),
    );
  const approveDeath = ({ claim }: BuiltClaim, daysAgo: number) => {
    const date = new Date(node.clock.time - daysAgo * DAY).toISOString().slice(0, 10);
    return codeOf(() => node.votes.vote(claim.id, { ...APPROVE, death: { ...DEATH, date } }, OPERATOR));
  };

  async function admit(built: BuiltClaim) {
    await heirs.admitAs(node.quorum[0]!, built);
    await node.identityChecked(built.claim.id);
    return built;
  }

  async function recover(approvers: readonly number[] = node.quorum) {
    node.clock.time += DAY;
    const built = await node.openClaim();
    await node.identityChecked(built.claim.id);
    for (const index of approvers) await node.voteAs(index, built.claim.id, 'approve');
    return built;
  }

  it('rejects every earlier claim once, with the last approval, and says why', async () => {
    const deaths = [await admit(await heirs.claim()), await admit(await heirs.claim())];
    const recovery = await recover(node.quorum.slice(1));
    expect((await caseOf(recovery)).contradictions).toHaveLength(2);
    expect(await decisionOn(deaths[0]!)).toBeNull();
    await node.voteAs(node.quorum[0]!, recovery.claim.id, 'approve');
    await node.sweeper.sweep();
    for (const death of deaths)
      expect((await caseOf(death)).votes).toMatchObject([{ decision: 'reject', reason: FIXED_REASONS['met-alive'] }]);
  });

  it('rejects an earlier claim that is admitted only afterwards, also after a reshare', async () => {
    const death = await heirs.claim();
    await recover();
    await node.moveOn(sealed);
    expect(await decisionOn(await admit(death))).toBe('reject');
  });

  it.each(['withdrawn', 'expired', 'rejected'])(
    'revokes the override of an earlier claim that is %s, once',
    async (end) => {
      const death = await admit(await heirs.claim());
      const { backupId, ownerKey } = sealed.manifest.body.header;
      const claimId = death.claim.id;
      for (const index of node.quorum) await heirs.approveAs(index, death);
      for (const index of node.quorum)
        await node.takeAs(index, 'dated-override', { claimId, backupId, ownerKey, since: node.clock.time });
      if (end === 'withdrawn')
        await node.statements.accept({ text: node.signAsClaimant(death, 'withdraw', { claimId }) }, 'client');
      else if (end === 'expired') node.clock.time += 400 * DAY;
      else {
        const vote = { claimId, configId: node.federation.config.id, decision: 'reject', documents: [] };
        for (const index of node.quorum)
          await node.takeAs(index, 'vote', { ...vote, reason: FIXED_REASONS['given-up'] });
      }
      await node.sweeper.sweep();
      await recover();
      await node.sweeper.sweep();
      expect(await caseOf(death)).toMatchObject({ status: end, overriddenKeys: [{ revocations: [{ since: null }] }] });
    },
  );

  it('rejects only once it has caught up', async () => {
    const death = await admit(await heirs.claim());
    const ready = jest.spyOn(node.get(ReadinessGuardService), 'isReady', 'get').mockReturnValue(false);
    await recover();
    expect(await decisionOn(death)).toBeNull();
    ready.mockRestore();
    await node.sweeper.sweep();
    expect(await decisionOn(death)).toBe('reject');
  });

  it('rejects a later claim once a quorum has met her again', async () => {
    const { claim } = await recover();
    const death = await admit(await heirs.claim());
    node.clock.time += DAY;
    const { backupId, ownerKey } = sealed.manifest.body.header;
    for (const index of node.quorum) {
      expect(await decisionOn(death)).toBeNull();
      await node.takeAs(index, 'override', { claimId: claim.id, backupId, ownerKey });
    }
    expect(await decisionOn(death)).toBe('reject');
  });

  it('approves a death on the day of the meeting, and an earlier one only for another person', async () => {
    const recovery = await recover();
    const [one, two] = [await admit(await heirs.claim()), await admit(await heirs.claim())];
    expect(await approveDeath(one, 2)).toBe('DEATH_BEFORE_MEETING');
    expect(await record(one, two)).toBe('CLAIM_NOT_FOUND');
    expect([await record(one, recovery), await record(one, recovery)]).toEqual(['ok', 'ok']);
    expect(await node.count('statements', "type = 'other-person'")).toBe(1);
    expect(await approveDeath(one, 2)).toBe('ok');
    expect([await approveDeath(two, 2), await approveDeath(two, 0)]).toEqual(['DEATH_BEFORE_MEETING', 'ok']);
  });

  it('refuses an earlier death also if the approval is the claim’s first admission', async () => {
    await recover();
    expect(await approveDeath(await heirs.claim(), 2)).toBe('DEATH_BEFORE_MEETING');
  });

  it('leaves the claim after meeting a namesake, but not after another recovery', async () => {
    const death = await admit(await heirs.claim());
    const namesake = await recover(node.quorum.slice(1));
    expect(await record(namesake, death)).toBe('ok');
    await node.votes.vote(
      namesake.claim.id,
      { decision: 'approve', identity: IDENTITY, method: 'in-person', documents: ['passport'] },
      OPERATOR,
    );
    expect(await caseOf(death)).toMatchObject({ ownDecision: null, contradictions: [{ finding: 'namesake' }] });
    await recover();
    expect(await decisionOn(death)).toBe('reject');
  });

  it('rejects and checks the date of death, but records no namesake, with fewer than q at the version floor', async () => {
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    const earlier = await admit(await heirs.claim());
    const recovery = await recover();
    expect(await decisionOn(earlier)).toBe('reject');
    const later = await admit(await heirs.claim());
    expect(await record(later, recovery)).toBe('GUARDIAN_OUTDATED');
    expect(await approveDeath(later, 9)).toBe('DEATH_BEFORE_MEETING');
  });
});

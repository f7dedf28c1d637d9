// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildClaim, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { codeOf, EPOCHS, IDENTITY, START } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when a node was offline during an inheritance claim', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    const AWAY = 25 * DAY;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      const about = { config: node.config, identity: IDENTITY, contact: '', heir: { identity: HEIR }, now: START };
      built = await buildClaim(about, systemRng);
      node.clock.time += AWAY;
    });
    afterEach(() => node.stop());

    const sendFromPeer = (parcels?: BuiltClaim['parcels']) =>
      codeOf(() =>
        node.statements.accept(
          { text: built.claim.text, ...(parcels === undefined ? {} : { parcels: [...parcels] }) },
          'peer/3',
        ),
      );
    const statusNow = async () => (await node.standing.getClaim(built.claim.id)).status;
    const admit = (at: number) =>
      node.takeAs(node.others[0]!, 'admission', { claimId: built.claim.id, issuedAt: START + at });

    it('honours a peer’s timely admission, and the quorum’s start of the waiting period', async () => {
      const heirs = heirsOn(node);
      expect(await sendFromPeer(built.parcels)).toBe('ok');
      await node.voteAs(node.others[1]!, built.claim.id, 'reject');
      await node.sweeper.sweep();
      expect(await statusNow()).toBe('open');
      await admit(13 * DAY);
      node.othersSignAt = START + 14 * DAY;
      const approving = node.others.filter((index) => index !== node.others[1]).concat(node.others[1]!);
      const quorum = approving.slice(0, node.quorum.length);
      for (const index of quorum) await heirs.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      for (const index of quorum) await heirs.matchAs(index, built, [sealed]);
      const votes = (await node.standing.get(node.db, built.claim.id)).backups[0]!.state.certificate!.approvals;
      const ids = votes.map(({ statement }) => statement.id);
      for (const index of quorum) await heirs.certifiedAs(index, built, sealed, START + 14 * DAY, ids);
      expect(await statusNow()).toBe('approved');
      const { backups } = await node.standing.get(node.db, built.claim.id);
      expect(backups[0]?.state.heirs?.since).toBe(START + 14 * DAY);
    });

    it('accepts the claim after half a year, once q guardians state when it was certified', async () => {
      const heirs = heirsOn(node);
      const slow = await node.enrol('bo', undefined, {
        heirs: { ...INHERITANCE_POLICY, waitingSeconds: 365 * 86_400 },
      });
      node.clock.time += 175 * DAY;
      await sendFromPeer(built.parcels);
      await admit(0);
      node.othersSignAt = START + DAY;
      await heirs.certify(built, slow);
      const votes = await heirs.votesOn(built.claim.id);
      for (const index of node.quorum) await heirs.certifiedAs(index, built, slow, START + DAY, votes);
      expect(await statusNow()).toBe('approved');
      node.clock.time = START + 366 * DAY;
      expect(await heirs.ticket(built, slow)).toBe('ok');
    });

    it('expires the claim a day after it arrives if its admission came too late', async () => {
      await sendFromPeer(built.parcels);
      await admit(14 * DAY + 1);
      node.clock.time += DAY + 1;
      await node.sweeper.sweep();
      expect(await statusNow()).toBe('expired');
    });

    it('accepts a claim without parcels only from a peer, and only after their erasure is due', async () => {
      expect(await sendFromPeer()).toBe('CLAIM_INVALID');
      node.clock.time += 90 * DAY;
      expect(await codeOf(() => node.statements.accept({ text: built.claim.text }, 'client'))).toBe('CLAIM_INVALID');
      expect(await sendFromPeer()).toBe('ok');
      await node.sweeper.sweep();
      node.clock.time += DAY + 1;
      await node.sweeper.sweep();
      expect(await statusNow()).toBe('expired');
    });
  });
});

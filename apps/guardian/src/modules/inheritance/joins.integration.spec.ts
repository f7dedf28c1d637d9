// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildJoin, MAX_JOINS, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { signAsClaimant } from '@wardkeep/testing';
import { codeOf, EPOCHS, foundingEpoch } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';

const CLARA = { ...HEIR, givenNames: 'Clara' };

describeOnBothEngines('when further heirs join a claim', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      built = await heirs.claim();
    });
    afterEach(() => node.stop());

    const take = (origin: 'client' | 'peer/2' = 'client', claim = built) =>
      codeOf(() => node.statements.accept(heirs.signJoin(claim).carried, origin));

    it(`accepts ${String(MAX_JOINS)} of 50 concurrent joins, and keeps a separate quota for peers`, async () => {
      const codes = await Promise.all(Array.from({ length: 50 }, () => take()));
      expect(codes.filter((code) => code === 'ok')).toHaveLength(MAX_JOINS);
      expect(new Set(codes)).toEqual(new Set(['ok', 'JOINS_FULL']));
      expect(await node.count('statements', "type = 'join'")).toBe(MAX_JOINS);
      expect(await take('peer/2')).toBe('ok');
    });

    it('rejects a join to a recovery claim or a closed claim', async () => {
      expect(await take('client', await node.openClaim())).toBe('CLAIM_NOT_JOINED');
      const withdrawal = node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id });
      await node.statements.accept({ text: withdrawal }, 'client');
      expect(await take()).toBe('CLAIM_CLOSED');
    });

    it('shows operators who joined, and shows that heir the status but no backup or its id', async () => {
      const sealed: SealedBackup = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      const now = node.clock.now();
      const about = { config: node.config, claimId: built.claim.id, identity: CLARA, contact: '+41 31', now };
      const { join, parcels, signing } = await buildJoin(about, systemRng);
      await node.statements.accept({ text: join.text, parcels: [...parcels] }, 'client');
      expect((await node.cases.get(built.claim.id)).heirs?.joins).toMatchObject([
        { joinId: join.id, identity: { givenNames: 'Clara', contact: '+41 31' } },
      ]);
      await heirs.certify(built, sealed);
      node.clock.time += 28 * DAY;
      const ask = (key = signing) => {
        const fields = { issuedAt: node.clock.now(), claimId: built.claim.id, nonce: built.claim.id as never };
        return node.queries.query(signAsClaimant(node.federation, [key], 'claim-query', fields).text);
      };
      const own = await ask(built.session.signing);
      expect(own).toMatchObject({ status: 'approved', backups: [{ manifest: sealed.manifest.text }] });
      const { backupId } = sealed.manifest.body.header;
      const [joined, [item]] = [await ask(), own.heirs!.backups];
      expect(item).toMatchObject({ backupId });
      const aliased = [{ ...item, backupId: expect.stringMatching(/^[\w-]{22}$/) }];
      expect(joined).toEqual({ ...own, backups: [], heirs: { ...own.heirs, backups: aliased } });
      expect(JSON.stringify(joined)).not.toContain(backupId);
      expect(await codeOf(() => ask(heirs.signJoin(built).session))).toBe('WRONG_SIGNER');
    });
  });
});

describeOnBothEngines('when a join is sealed to a past epoch', (databases) => {
  it('accepts it from a peer, and throws EPOCH_OVER to a client', async () => {
    const node = await buildRecoveryNode(await databases.open(), foundingEpoch);
    try {
      const [heirs, built] = [heirsOn(node), await heirsOn(node).claim()];
      const [first, second] = [heirs.signJoin(built), heirs.signJoin(built)];
      await node.moveOn();
      expect(await codeOf(() => node.statements.accept(first.carried, 'client'))).toBe('EPOCH_OVER');
      expect(await codeOf(() => node.statements.accept(second.carried, 'peer/3'))).toBe('ok');
    } finally {
      await node.stop();
    }
  });
});

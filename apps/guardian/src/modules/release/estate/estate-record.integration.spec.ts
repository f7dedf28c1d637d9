// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type SigningKey, systemRng } from '@wardkeep/crypto/internal';
import {
  buildJoin,
  buildKemOffer,
  type BuiltClaim,
  openEstateRecord,
  requestNonce,
  type SealedBackup,
  sessionKemKeyPair,
} from '@wardkeep/protocol/internal';
import { signAsClaimant } from '@wardkeep/testing';
import { codeOf, EPOCHS, IDENTITY } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { DAY, HEIR, heirsOn, INHERITANCE_POLICY, NOTARY } from '../../../testing/heirs.fixture.js';
import { claimantFactsOf } from '../../notifications/queue/claimant-facts.js';
import { EstateRecordService } from './estate-record.service.js';

const CLARA = { ...HEIR, givenNames: 'Clara' };

describeOnBothEngines('when heirs and operators ask for the record of an estate', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let seed: SealedBackup;
    /** Left to Bruno alone. */
    let boat: SealedBackup;
    let bruno: BuiltClaim;
    let clara: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      seed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      node.clock.time += 1;
      boat = await node.enrol('bo', undefined, { heirs: INHERITANCE_POLICY });
      [bruno, clara] = [await heirs.claim(), await heirs.claim(CLARA)];
    });
    afterEach(() => node.stop());

    const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;
    const records = () => node.get(EstateRecordService);
    function queryOf({ claim, session }: BuiltClaim, key: SigningKey = session.signing) {
      const keyPair = sessionKemKeyPair(key);
      const kem = buildKemOffer(keyPair, systemRng);
      const fields = { issuedAt: node.clock.now(), claimId: claim.id, nonce: requestNonce(kem, systemRng) as never };
      return { keyPair, kem, query: signAsClaimant(node.federation, [key], 'claim-query', fields) };
    }
    async function recordOf(built: BuiltClaim, key?: SigningKey) {
      const { keyPair, kem, query } = queryOf(built, key);
      const { sealed } = await records().sealForHeir(query.text, kem);
      return openEstateRecord({ ...query.body, queryId: query.id }, keyPair, sealed);
    }
    async function statusOf(built: BuiltClaim, key?: SigningKey) {
      const { kem, query } = queryOf(built, key);
      return (await node.queries.query(query.text, { kem })).heirs?.backups ?? [];
    }
    const toldOfRelease = async (built: BuiltClaim, key?: SigningKey) =>
      (await statusOf(built, key)).flatMap(({ backupId, releasedToOtherAt: at }) => (at ? [[backupId, at]] : []));
    async function release(built: BuiltClaim, { manifest }: SealedBackup, indexes = node.quorum) {
      const { id, body } = built.claim;
      const fields = { claimId: id, manifestId: manifest.id, path: body.path, requestId: id, sealedDigest: id };
      for (const index of indexes) await node.takeAs(index, 'release', { ...fields, certificate: [id] });
    }
    async function releaseToBruno(): Promise<number> {
      await heirs.certify(bruno, seed, boat);
      await heirs.admitAs(node.others[0]!, clara);
      node.clock.time += 28 * DAY;
      for (const item of [seed, boat]) await release(bruno, item);
      return node.clock.now();
    }

    it('gives nothing before q approvals, to another key, or for a recovery', async () => {
      for (const index of node.fewer) await heirs.approveAs(index, clara);
      await node.identityChecked(clara.claim.id);
      expect(await codeOf(() => recordOf(clara))).toBe('NOT_APPROVED');
      expect(await codeOf(() => records().getForOperator(clara.claim.id))).toBe('NOT_APPROVED');
      await heirs.approveAs(node.quorum[0]!, clara);
      expect(await codeOf(() => recordOf(clara, bruno.session.signing))).toBe('WRONG_SIGNER');
      const { query, kem } = queryOf(clara);
      expect(await codeOf(() => records().sealForHeir(query.text, queryOf(bruno).kem))).toBe('WRONG_NONCE');
      node.clock.time += DAY;
      expect(await codeOf(() => records().sealForHeir(query.text, kem))).toBe('CLOCK_SKEW');
      const recovery = await node.openClaim();
      expect(await codeOf(() => recordOf(recovery))).toBe('CLAIM_NOT_JOINED');
    });

    it('asks for no approvals of a claim that has ended', async () => {
      const withdrawal = node.signAsClaimant(clara, 'withdraw', { claimId: clara.claim.id });
      await node.statements.accept({ text: withdrawal }, 'client');
      expect(await codeOf(() => recordOf(clara))).toBe('CLAIM_CLOSED');
    });

    it('tells a second heir who has her item, and nothing of the item that is only his', async () => {
      const at = await releaseToBruno();
      await heirs.certify(clara, seed);
      expect(await toldOfRelease(clara)).toEqual([[idOf(seed), at]]);
      expect(await toldOfRelease(bruno)).toEqual([]);
      const record = await recordOf(clara);
      expect(record).toMatchObject({ status: 'approved', deceased: [IDENTITY], claimant: CLARA, diedOn: '2030-11-02' });
      const by = node.quorum.map((guardian) => ({ guardian }));
      expect(record.votes).toMatchObject(by.map((each) => ({ ...each, at, decision: 'approve', counts: true })));
      expect(record.evidence.filter(({ check }) => check === 'register')).toMatchObject(by);
      expect(record.evidence.filter(({ papers }) => papers.includes('death'))).toMatchObject(by);
      const releases = [{ claim: 'other', to: HEIR, at, by, isComplete: true, isEarlierVersion: false }];
      expect(record.items).toMatchObject([
        { backupId: idOf(seed), state: 'waiting', opensAt: at + 28 * DAY, releases, mayLackReleases: false },
      ]);
      expect(JSON.stringify(record)).not.toContain(bruno.claim.id);
      expect((await records().getForOperator(clara.claim.id)).items).toMatchObject([
        record.items[0]!,
        { backupId: idOf(boat), state: 'unconfirmed', releases },
      ]);
      expect((await recordOf(bruno)).items[0]).toMatchObject({ state: 'ready', releases: [{ claim: 'this' }] });
    });

    it('tells a removed heir that guardians have declined, and shows him no item, heir or release', async () => {
      await releaseToBruno();
      for (const index of node.quorum) await heirs.approveAs(index, clara);
      await node.identityChecked(clara.claim.id);
      const declined = async () => {
        const { isDeclined } = claimantFactsOf(await node.standing.get(node.db, clara.claim.id), node.clock.now());
        return [isDeclined, ...(await statusOf(clara)).map((item) => item.isDeclined === true)];
      };
      for (const index of node.closing.slice(1)) await heirs.matchAs(index, clara, []);
      expect(await declined()).toEqual([false, false, false]);
      await heirs.matchAs(node.closing[0]!, clara, []);
      expect(await declined()).toEqual([true, true, true]);
      expect(await toldOfRelease(clara)).toEqual([]);
      const record = await recordOf(clara);
      expect(record).toMatchObject({ claimant: CLARA, diedOn: '2030-11-02', items: [], mayLackEntries: false });
      expect(JSON.stringify(record)).not.toContain(HEIR.givenNames);
      // A match as someone whom the owner has not named gives him no more.
      const persons = [{ personId: clara.claim.id, executorDigest: clara.claim.id }];
      const asStranger = { number: 2, backups: [{ backupId: idOf(seed), persons }] };
      for (const index of node.quorum) await heirs.matchAs(index, clara, [], asStranger);
      expect([(await recordOf(clara)).items, await toldOfRelease(clara)]).toEqual([[], []]);
    });

    it('shows someone who joined no name and no release until guardians have confirmed her', async () => {
      const at = await releaseToBruno();
      const identity = { ...HEIR, givenNames: 'Dora' };
      const about = { config: node.config, claimId: clara.claim.id, identity, contact: '', now: at };
      const { join, parcels, signing } = await buildJoin(about, systemRng);
      await node.statements.accept({ text: join.text, parcels: [...parcels] }, 'client');
      await heirs.certify(clara, seed);
      expect(await recordOf(clara, signing)).toMatchObject({ deceased: [], claimant: null, items: [] });
      expect(await toldOfRelease(clara, signing)).toEqual([]);
      const persons = [clara.claim.id, join.id].map((personId) => ({ personId, executorDigest: NOTARY }));
      const withHer = { number: 2, backups: [{ backupId: idOf(seed), persons }] };
      for (const index of node.quorum) await heirs.matchAs(index, clara, [], withHer);
      expect(await recordOf(clara, signing)).toEqual(await recordOf(clara));
      expect(await toldOfRelease(clara, signing)).toEqual([[idOf(seed), at]]);
    });

    it('believes no release that fewer than t others sign, and lists its own part as incomplete', async () => {
      await heirs.certify(bruno, seed);
      await heirs.certify(clara, seed);
      await release(bruno, seed, node.others.slice(0, node.config.size.recoverThreshold - 1));
      expect((await recordOf(clara)).items).toMatchObject([{ releases: [] }]);
      await node.markReleased(clara, seed);
      expect((await recordOf(bruno)).items).toMatchObject([{ releases: [{ to: CLARA, isComplete: false }] }]);
      expect(await toldOfRelease(bruno)).toEqual([]);
    });

    it('lists a recovery only if it got the item on or after the day of death', async () => {
      await release(await node.openClaim(), seed);
      const today = new Date(node.clock.now()).toISOString().slice(0, 10);
      node.clock.time += DAY;
      const tomorrow = new Date(node.clock.now()).toISOString().slice(0, 10);
      for (const [built, date] of [
        [bruno, today],
        [clara, tomorrow],
      ] as const) {
        for (const index of node.quorum) await heirs.approveAs(index, built, { date });
        await node.identityChecked(built.claim.id);
        for (const index of node.quorum) await heirs.matchAs(index, built, [seed]);
      }
      expect((await recordOf(bruno)).items).toMatchObject([{ releases: [{ claim: 'recovery', to: null }] }]);
      expect((await recordOf(clara)).items).toMatchObject([{ releases: [] }]);
    });

    it('hides others’ releases after a veto, without saying that there were none', async () => {
      await releaseToBruno();
      await heirs.certify(clara, seed);
      await node.sayAs('ada', 'veto', { claimId: clara.claim.id, backupId: idOf(seed) });
      await node.sayAs('bo', 'veto', { claimId: clara.claim.id, backupId: idOf(boat) });
      expect(await toldOfRelease(clara)).toEqual([]);
      expect(await recordOf(clara)).toMatchObject({
        status: 'stopped',
        items: [{ state: 'stopped', releases: [], mayLackReleases: true }],
      });
    });

    it('outlasts the claim, until its details are erased', async () => {
      await releaseToBruno();
      await node.markReleased(bruno, seed);
      await heirs.certify(clara, seed);
      node.clock.time += 200 * DAY;
      await node.sweeper.sweep();
      const ended = { state: 'ended', releases: [{ to: HEIR }] };
      expect(await recordOf(bruno)).toMatchObject({ status: 'expired', items: [ended, ended] });
      node.clock.time += 400 * DAY;
      await node.sweeper.sweep();
      expect(await codeOf(() => recordOf(bruno))).toBe('CLAIM_CLOSED');
    });

    it('keeps a withdrawn approval among the votes, but not among the evidence', async () => {
      for (const index of node.others) await heirs.approveAs(index, clara);
      await node.identityChecked(clara.claim.id);
      node.clock.time += DAY;
      const guardian = node.others.at(-1)!;
      await node.voteAs(guardian, clara.claim.id, 'reject');
      const { votes, evidence } = await recordOf(clara);
      expect(votes.filter((vote) => vote.guardian === guardian)).toMatchObject([
        { decision: 'approve', counts: false },
        { decision: 'reject', counts: true, at: node.clock.now() },
      ]);
      expect(evidence.map((each) => each.guardian)).toEqual(node.others.slice(0, -1));
    });
  });
});

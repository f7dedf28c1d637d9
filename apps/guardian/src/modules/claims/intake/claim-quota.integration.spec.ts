// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { findRow, insertRow, updateRows } from '../../../testing/tables.js';
import { eventually } from '../../../testing/test-federation.js';

describeOnBothEngines('when a node is flooded with claims', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      built = await node.openClaim({ ...IDENTITY, surname: 'First' });
    });
    afterEach(() => node.stop());

    /** `fill` inserts live copies of the open claim under the given origin. */
    let filled = 0;
    const fill = async (many: number, origin: string, identityStatus = 'matches') => {
      await node.db.write(async (tx) => {
        const { claim_id: claimId, ...row } = await node.standing.getClaim(built.claim.id, tx);
        const { seq: _seq, log_index: _place, ...said } = (await findRow(tx, 'statements', { id: claimId }))!;
        const statements = Array.from({ length: many }, (_, at) => {
          const id = `${claimId}/${String(filled + at)}`;
          return { ...said, id, claim_id: id, attachments: null, received_at: node.clock.time };
        });
        await node.statementRows.insertNew(tx, statements);
        for (let at = 0; at < many; at++) {
          const identity = {
            identity_status: identityStatus,
            lookup_tag: null,
            identity_sealed: null,
            identity_epoch: null,
          };
          await insertRow(tx, 'claims', { ...row, ...identity, origin, claim_id: `${claimId}/${String(filled++)}` });
        }
      });
    };
    const bodyOf = ({ claim, parcels }: BuiltClaim) => ({ claim: claim.text, parcels: [...parcels] });
    const claimFor = (surname: string) => node.buildClaim({ ...IDENTITY, surname });
    const sendFromPeer = async (peer: number, surname: string, how: { relayed?: true } = {}) => {
      const { claim, parcels } = await claimFor(surname);
      return node.intake.take({ text: claim.text, parcels: [...parcels], ...how }, peer);
    };
    const open = async (surname: string, admissionCode?: string, address?: string) => {
      const body = bodyOf(await claimFor(surname));
      return codeOf(() =>
        node.claims.open(
          admissionCode === undefined ? body : { ...body, admissionCode },
          address === undefined ? undefined : { address },
        ),
      );
    };

    it('keeps separate quotas for anonymous clients, admission codes and each peer', async () => {
      await fill(999, 'client');
      expect(await open('Second')).toBe('CLAIMS_FULL');
      const { code } = await node.admission.createCode(OPERATOR);
      expect(await open('Third', code)).toBe('ok');
      const [one = 0, two = 0] = node.others;
      await fill(1000, `peer/${String(one)}`);
      expect(await sendFromPeer(one, 'Fourth')).toMatchObject({ code: 'PARKED' });
      expect(await sendFromPeer(two, 'Fourth')).toMatchObject({ accepted: true });
    });

    it('measures the per-minute limit in monotonic time, not by the wall clock', async () => {
      const passed = jest.spyOn(performance, 'now');
      try {
        passed.mockReturnValue(1_000_000);
        for (let admitted = 0; admitted < 60; admitted++) await node.admission.admit(undefined);
        node.clock.time += 3_600_000;
        expect(await codeOf(() => node.admission.admit(undefined))).toBe('CLAIMS_FULL');
        passed.mockReturnValue(1_060_000);
        expect(await codeOf(() => node.admission.admit(undefined))).toBe('ok');
      } finally {
        passed.mockRestore();
      }
    });

    it('keeps separate quotas for a peer’s relayed and direct claims', async () => {
      const [one = 0, two = 0] = node.others;
      await fill(1000, `relay/${String(one)}`);
      expect(await sendFromPeer(one, 'Second', { relayed: true })).toMatchObject({ code: 'PARKED' });
      expect(await sendFromPeer(one, 'Third')).toMatchObject({ accepted: true });
      // The same claim is accepted from the peer that received it directly.
      expect(await sendFromPeer(two, 'Second')).toMatchObject({ accepted: true });
    });

    const unreadable = (origin: string) =>
      node.count('claims', `status = 'open' AND identity_status = 'differs' AND origin = '${origin}'`);

    it('expires the oldest undecryptable claim to make room for a new anonymous one', async () => {
      await fill(250, 'client', 'differs');
      await fill(998, 'client');
      const oldest = `${built.claim.id}/${String(filled - 998 - 250)}`;
      expect(await open('Second')).toBe('ok');
      expect(await unreadable('client')).toBe(249);
      expect(await node.standing.getClaim(oldest)).toMatchObject({ status: 'expired', closed_at: node.clock.time });
      expect(await open('Third')).toBe('CLAIMS_FULL');
    });

    it('limits each peer to 250 undecryptable claims an hour', async () => {
      const [one = 0, two = 0] = node.others;
      const origin = `peer/${String(one)}`;
      await fill(249, origin, 'differs');
      expect(await sendFromPeer(one, 'Second')).toMatchObject({ accepted: true });
      await fill(1, origin, 'differs');
      expect(await sendFromPeer(one, 'Third')).toMatchObject({ code: 'PARKED' });
      expect(await sendFromPeer(two, 'Third')).toMatchObject({ accepted: true });
      node.clock.time += 3_600_000;
      expect(await sendFromPeer(one, 'Fourth')).toMatchObject({ accepted: true });
      expect(await unreadable(origin)).toBe(249);
    });

    it('exempts its own operators’ practice claims from the quota', async () => {
      await fill(1000, 'self');
      const { claim, parcels } = await claimFor('Practice');
      expect(await codeOf(() => node.statements.publish(claim, [...parcels]))).toBe('ok');
    });

    it('has a separate quota for claims that a peer admitted, even if the admission comes later', async () => {
      const [one = 0, two = 0] = node.others;
      await fill(1000, `peer/${String(one)}`);
      await fill(999, 'client');
      const { claim } = await claimFor('Second');
      expect(await sendFromPeer(one, 'Second')).toMatchObject({ code: 'PARKED' });
      expect(await open('Second')).toBe('CLAIMS_FULL');
      await node.takeAs(one, 'admission', { claimId: claim.id });
      await eventually(async () => (await node.claimRows.find(node.db, claim.id)) !== null);
      expect(await node.standing.getClaim(claim.id)).toMatchObject({ origin: `admitted/${String(one)}` });

      await fill(999, `admitted/${String(one)}`);
      const { claim: third } = await claimFor('Third');
      await node.takeAs(one, 'admission', { claimId: third.id });
      expect(await open('Third')).toBe('CLAIMS_FULL');
      await node.takeAs(two, 'admission', { claimId: third.id });
      expect(await open('Third')).toBe('ok');
    });

    it('limits claims per network, however many addresses it uses', async () => {
      const admitted = async (addressOf: (at: number) => string): Promise<number> => {
        const seen: string[] = [];
        for (let at = 0; at < 45; at++) seen.push(await codeOf(() => node.admission.admit(undefined, addressOf(at))));
        return seen.filter((code) => code === 'ok').length;
      };
      expect(await admitted((at) => `2001:db8:1:${at.toString(16)}::/64`)).toBe(40);
      expect(await codeOf(() => node.admission.admit(undefined, '2001:db8:2:0::/64'))).toBe('ok');
    });

    it('limits anonymous claims per address, and exempts those with an admission code', async () => {
      const seen: string[] = [];
      for (let at = 0; at < 21; at++) seen.push(await codeOf(() => node.admission.admit(undefined, '203.0.113.9')));
      expect(seen.filter((code) => code !== 'ok')).toEqual(['RATE_LIMITED']);
      expect(await open('Second', undefined, '203.0.113.9')).toBe('RATE_LIMITED');
      const { code } = await node.admission.createCode(OPERATOR);
      expect(await open('Second', code, '203.0.113.9')).toBe('ok');
      expect(await open('Third', undefined, '203.0.113.10')).toBe('ok');
    });

    it('dates a peer’s future-dated claim by its own clock', async () => {
      const now = node.clock.time;
      node.clock.time += 400 * 86_400_000;
      const { claim, parcels } = await claimFor('Later');
      node.clock.time = now;
      const [one = 0] = node.others;
      expect(await node.intake.take({ text: claim.text, parcels: [...parcels] }, one)).toMatchObject({
        accepted: true,
      });
      const { opened_at: openedAt, expires_at: expiresAt } = await node.standing.getClaim(claim.id);
      expect([openedAt, expiresAt]).toEqual([now, now + 30 * 86_400_000]);
    });

    it('checks pending identities round-robin by origin, regardless of claim age', async () => {
      await node.identityCheck.stop();
      const [one = 0] = node.others;
      await fill(3, `peer/${String(one)}`, 'pending');
      for (const surname of ['Second', 'Third']) {
        node.clock.time += 1000;
        expect(await open(surname)).toBe('ok');
      }
      const served: string[] = [];
      for (let claim = await node.claimRows.findPending(node.db, '', ['recovery']); claim !== null;) {
        const { claim_id: claimId, origin } = claim;
        served.push(origin);
        await node.db.write((tx) => updateRows(tx, 'claims', { identity_status: 'matches' }, { claim_id: claimId }));
        claim = await node.claimRows.findPending(node.db, origin, ['recovery']);
      }
      const flooder = `peer/${String(one)}`;
      expect(served).toEqual(['client', flooder, 'client', flooder, flooder]);
    });

    it('checks the quota before it verifies a claim', async () => {
      await fill(999, 'client');
      const body = bodyOf(await claimFor('Second'));
      expect(await codeOf(() => node.claims.open({ ...body, parcels: [] }))).toBe('CLAIMS_FULL');
      const [one = 0] = node.others;
      await fill(1000, `peer/${String(one)}`);
      const spoilt = body.claim.replace(/("signature":")(.)/, (_all, name: string, first: string) => {
        return `${name}${first === 'A' ? 'B' : 'A'}`;
      });
      expect(await codeOf(() => node.statements.accept({ text: spoilt }, `peer/${one}`))).toBe('CLAIMS_FULL');
    });
  });
});

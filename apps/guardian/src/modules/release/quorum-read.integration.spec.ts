// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  type AttemptFields,
  type QuorumReadBody,
  type BuiltClaim,
  type PeerStatement,
  type SealedBackup,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, sealFor } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { emptyPeers } from '../../testing/node-under-test.js';
import { listRows } from '../../testing/tables.js';
import { eventually } from '../../testing/test-federation.js';
import { QuorumReadService } from '../replication/quorum-read.service.js';
import { guessesOf } from './attempts/guesses.fixture.js';

describeOnBothEngines('when a node has missed statements', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    let guess: Blinded;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      sealed = await node.enrol();
      guess = blind(utf8('x'), systemRng);
    });
    afterEach(() => node.stop());

    const { attempt, ask, lastCounted } = guessesOf(() => ({ node, sealed, built, guess }));
    const backupId = () => sealed.manifest.body.header.backupId;
    const claim = (): PeerStatement => ({ text: built.claim.text, parcels: [...built.parcels] });
    const vetoOn = (claimId: string): string => node.signAsOwner('ada', 'veto', { claimId, backupId: backupId() });
    const parked = () => node.count('parked_statements');
    const outcome = async (carried: PeerStatement, peer = 2) => {
      const { accepted, code } = await node.intake.take(carried, peer);
      return code ?? accepted;
    };
    /** Sets each peer's response to a quorum read. Peers that are left out are down. */
    const mockQuorumRead = (known: ReadonlyMap<number, readonly string[]>): number[] => {
      const asked: number[] = [];
      node.peers.answer = async (index, path) => {
        if (path !== '/peer/v1/bearing') return emptyPeers(index, path, undefined);
        asked.push(index);
        const texts = known.get(index);
        if (texts === undefined) throw new Error('peer is down');
        return { statements: texts.map((text) => ({ text })), next: texts.length, end: true };
      };
      return asked;
    };
    const mockAllPeers = (texts: readonly string[], by: readonly number[] = node.others) =>
      mockQuorumRead(new Map(node.others.map((index) => [index, by.includes(index) ? texts : []])));

    describe('statements about an unknown claim or backup', () => {
      beforeEach(async () => {
        built = await node.buildClaim();
      });

      it('are parked, and accepted as soon as the claim arrives', async () => {
        const vote = node.signAs(node.others[0]!, 'vote', {
          claimId: built.claim.id,
          configId: node.config.id,
          decision: 'approve',
          method: 'in-person',
          documents: ['passport'],
        });
        expect(await outcome({ text: vetoOn(built.claim.id) })).toBe('PARKED');
        expect(await outcome({ text: vote.text }, 3)).toBe('PARKED');
        expect(await outcome({ text: vote.text }, 3)).toBe('PARKED');
        expect(await parked()).toBe(2);
        expect(await outcome(claim(), 4)).toBe(true);
        await eventually(async () => (await parked()) === 0);
        expect(await node.count('statements', "type IN ('veto', 'vote')")).toBe(2);
      });

      it('are accepted as soon as their backup arrives', async () => {
        const { manifest } = await sealFor(node.federation, 'bob', undefined, {});
        const fields = {
          backupId: manifest.body.header.backupId,
          number: 2,
          paths: { recovery: {} },
          plan: null,
          parcelDigests: [],
        };
        expect(await outcome({ text: node.signAsOwner('bob', 'policy', fields) })).toBe('PARKED');
        await node.enrol('bob');
        await eventually(async () => (await node.count('backups', 'policy_number = 2')) === 1);
        await eventually(async () => (await parked()) === 0);
      });

      it('are dropped when they turn out to be invalid', async () => {
        const forged = node.signAsOwner('eve', 'veto', { claimId: built.claim.id, backupId: backupId() });
        expect(await outcome({ text: forged })).toBe('PARKED');
        expect(await outcome(claim())).toBe(true);
        await eventually(async () => (await parked()) === 0);
        expect(await node.count('statements', "type = 'veto'")).toBe(0);
        expect(await outcome({ text: forged })).not.toBe('PARKED');
      });

      it('have separate parking quotas for a peer’s relayed and direct statements', async () => {
        const own = vetoOn(built.claim.id);
        expect(await outcome({ text: own }, 2)).toBe('PARKED');
        for (let at = 0; at < 70; at += 1) {
          const text = vetoOn(encodeBase64url(systemRng.bytes(32)));
          expect(await outcome({ text, relayed: true }, 2)).toBe('PARKED');
        }
        expect(await node.count('parked_statements', "origin = 'relay/2'")).toBe(64);
        expect(await listRows(node.db, 'parked_statements', { origin: 'peer/2' }, {})).toMatchObject([{ text: own }]);
        expect(await outcome(claim(), 3)).toBe(true);
        await eventually(async () => (await node.count('statements', "type = 'veto' AND origin = 'peer/2'")) === 1);
      });

      it('are parked within the sending peer’s quota, at most 64 per signer', async () => {
        expect(await outcome({ text: vetoOn(built.claim.id) }, 3)).toBe('PARKED');
        for (let at = 0; at < 70; at += 1) {
          const claimId = encodeBase64url(systemRng.bytes(32));
          expect(await outcome({ text: vetoOn(claimId) }, 2)).toBe('PARKED');
        }
        expect(await node.count('parked_statements', "origin = 'peer/2'")).toBe(64);
        expect(await node.count('parked_statements', "origin = 'peer/3'")).toBe(1);
        expect(await outcome(claim(), 2)).toBe(true);
        await eventually(async () => (await node.count('statements', "type = 'veto'")) === 1);
      });
    });

    describe('tickets and releases', () => {
      beforeEach(async () => {
        built = await node.openClaim();
      });
      const first = (): AttemptFields => attempt(1);

      it('wait for a quorum read, so that a veto known to one peer stops them', async () => {
        await node.approve(built.claim.id);
        const asked = mockAllPeers([vetoOn(built.claim.id)], [node.others.at(-1)!]);
        expect(await codeOf(() => ask(first()))).toBe('CLAIM_VETOED');
        expect(asked.toSorted((a, b) => a - b)).toEqual(node.others);
        expect(await lastCounted()).toBe(0);
      });

      it('throw PEERS_NOT_ASKED and count no guess while fewer than q - 1 peers respond', async () => {
        await node.approve(built.claim.id);
        const needed = node.config.size.startupPeers;
        const answering = (many: number) =>
          mockQuorumRead(new Map(node.others.slice(0, many).map((index) => [index, []] as const)));
        answering(needed - 1);
        expect(await codeOf(() => ask(first()))).toBe('PEERS_NOT_ASKED');
        expect(await lastCounted()).toBe(0);
        answering(needed);
        expect(await codeOf(() => ask(first()))).toBe('ok');
      });

      it('send the known statement ids, so that peers return only the missing ones', async () => {
        await node.approve(built.claim.id);
        const asked: QuorumReadBody[] = [];
        node.peers.answer = async (index, path, content) => {
          if (path === '/peer/v1/bearing') asked.push(content as QuorumReadBody);
          return emptyPeers(index, path, content);
        };
        expect(await codeOf(() => ask(first()))).toBe('ok');
        const question = asked[0]!;
        // Every node answers as this one does.
        const idsServedFor = async (known: readonly string[]) => {
          const { statements, end } = await node.shared.serveQuorumRead({
            ...question,
            known: known as QuorumReadBody['known'],
          });
          expect(end).toBe(true);
          return statements.map(({ text }) => parseEnvelope(text).id as string);
        };
        const all = await idsServedFor([]);
        expect(question.known).toContain(built.claim.id);
        expect(all).toEqual(expect.arrayContaining(question.known));
        expect(await idsServedFor(all.slice(1))).toEqual(all.slice(0, 1));
        expect(await idsServedFor(all)).toEqual([]);
      });

      it('do not count a peer whose pages never end', async () => {
        await node.approve(built.claim.id);
        let pages = 0;
        node.peers.answer = async (index, path) =>
          path === '/peer/v1/bearing' ? { statements: [], next: ++pages, end: false } : emptyPeers(index, path, null);
        expect(await codeOf(() => ask(first()))).toBe('PEERS_NOT_ASKED');
        expect(pages).toBe(64 * node.others.length);
      });

      it('proceed once enough peers have responded, although one stalls', async () => {
        await node.approve(built.claim.id);
        const stalling = node.others.at(-1)!;
        node.peers.answer = (index, path, content) =>
          path === '/peer/v1/bearing' && index === stalling
            ? new Promise(() => undefined)
            : emptyPeers(index, path, content);
        expect(await codeOf(() => ask(first()))).toBe('ok');
      });

      it('read only the vetoes of their own claim, so that other vetoes cannot delay them', async () => {
        const other = await node.openClaim();
        await node.sayAs('ada', 'veto', { claimId: other.claim.id, backupId: backupId() });
        await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: backupId() });
        const about = { backupId: backupId(), manifestId: sealed.manifest.id };
        const vetoedOf = async (claimId: StatementId) => {
          const { statements } = await node.shared.serveQuorumRead({ ...about, claimId, known: [], after: 0 });
          const bodies = statements.map(({ text }) => parseEnvelope(text).body);
          return bodies.flatMap((body) => (body.type === 'veto' ? [body.claimId] : []));
        };
        expect(await vetoedOf(built.claim.id)).toEqual([built.claim.id]);
        expect(await vetoedOf(other.claim.id)).toEqual([other.claim.id]);
      });

      it('start no quorum read for an unapproved or vetoed claim', async () => {
        const asked = mockAllPeers([]);
        const prefetchSpy = jest.spyOn(QuorumReadService.prototype, 'prefetch');
        expect(await codeOf(() => ask(first()))).toBe('NOT_APPROVED');
        await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: backupId() });
        await node.approve(built.claim.id);
        const nonce = encodeBase64url(systemRng.bytes(32));
        await node.queries.query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce }));
        expect(await codeOf(() => ask(first()))).toBe('CLAIM_VETOED');
        expect(prefetchSpy).not.toHaveBeenCalled();
        prefetchSpy.mockRestore();
        expect(asked).toEqual([]);
      });

      it('reuse the quorum read that the claimant’s status query prefetched', async () => {
        await node.approve(built.claim.id);
        const asked = mockAllPeers([]);
        const nonce = encodeBase64url(systemRng.bytes(32));
        await node.queries.query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce }));
        await eventually(() => asked.length === node.others.length);
        expect(await codeOf(() => ask(first()))).toBe('ok');
        expect(asked).toHaveLength(node.others.length);
      });

      it('share one quorum read among concurrent requests', async () => {
        await node.approve(built.claim.id);
        const asked = mockAllPeers([]);
        const codes = await Promise.all(Array.from({ length: 50 }, () => codeOf(() => ask(first()))));
        expect(new Set(codes)).toEqual(new Set(['ok']));
        expect(asked).toHaveLength(node.others.length);
      });
    });
  });
});

// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { CasesQuery, VoteRequest } from '@wardkeep/operator';
import { type BuiltClaim, parseEnvelopeOf, type StatementId, verificationWords } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { codeOf, DELAY, EPOCHS, IDENTITY, keyOf, OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { heldPayload } from '../../../testing/held-payload.js';
import { findRow, listRows } from '../../../testing/tables.js';

const MONTH = 30 * 86_400_000;
const APPROVE: VoteRequest = { decision: 'approve', identity: IDENTITY, method: 'in-person', documents: ['passport'] };
const REJECT: VoteRequest = { decision: 'reject', method: 'video', documents: [] };

describeOnBothEngines('when guardians vote', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let claimId: StatementId;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      built = await node.openClaim();
      claimId = built.claim.id;
    });
    afterEach(() => node.stop());
    const query = async () => {
      const text = node.signAsClaimant(built, 'claim-query', { claimId, nonce: built.claim.id });
      return node.queries.query(text);
    };

    it('distinguishes a truncated machine-readable name from a mismatching one', async () => {
      const long = { surname: 'Bennelong Wooloomooloo Warrandyte Warnambool', givenNames: 'Dingo Potoroo' };
      const { dateOfBirth } = IDENTITY;
      const { claim } = await node.openClaim({ ...long, dateOfBirth });
      const papersOf = (surname: string, givenNames: string) => ({
        ...APPROVE,
        identity: { surname, givenNames, dateOfBirth },
      });
      const cut = papersOf('PPUTOBENNEL<WOOLOO<WARRAN<WARNAM<<DINGO<POTO', '');
      expect(await codeOf(() => node.votes.vote(claim.id, cut, OPERATOR))).toBe('IDENTITY_TRUNCATED');
      const other = papersOf('PPUTOBENNEL<WOOLOO<WARRAN<WARNAM<<BINGO<POTO', '');
      expect(await codeOf(() => node.votes.vote(claim.id, other, OPERATOR))).toBe('IDENTITY_MISMATCH');
      const full = papersOf(long.surname, long.givenNames);
      expect(await codeOf(() => node.votes.vote(claim.id, full, OPERATOR))).toBe('ok');
    });

    it('approves only if the identity typed from the documents matches the claim', async () => {
      const other = { ...APPROVE, identity: { ...IDENTITY, givenNames: 'Ada' } };
      expect(await codeOf(() => node.votes.vote(claimId, other, OPERATOR))).toBe('IDENTITY_MISMATCH');
      const odd = { ...APPROVE, identity: { ...IDENTITY, surname: 'ᚠᚢ' } };
      expect(await codeOf(() => node.votes.vote(claimId, odd, OPERATOR))).toBe('SCRIPT_NOT_SUPPORTED');
      const mrz = { ...APPROVE, identity: { surname: 'LOEWE<ADA', givenNames: 'MARIA', dateOfBirth: '1984-02-29' } };
      expect(await codeOf(() => node.votes.vote(claimId, mrz, OPERATOR))).toBe('ok');
      expect(await node.count('audit_entries', "action = 'case.approve' AND who = 'olga'")).toBe(1);
    });

    it('signs one vote for 50 parallel requests, and no approval after a rejection', async () => {
      const approvals = await Promise.all([1, 2, 3].map(() => node.votes.vote(claimId, APPROVE, OPERATOR)));
      expect(new Set(approvals).size).toBe(1);
      expect(await node.count('statements', "type = 'vote'")).toBe(1);
      const ids = await Promise.all(Array.from({ length: 50 }, () => node.votes.vote(claimId, REJECT, OPERATOR)));
      expect(new Set(ids).size).toBe(1);
      expect(await codeOf(() => node.votes.vote(claimId, APPROVE, OPERATOR))).toBe('VOTE_AFTER_REJECT');
      expect(await node.count('statements', "type = 'vote'")).toBe(2);
      expect(await node.count('equivocations')).toBe(0);
      const view = await node.cases.get(claimId);
      expect(view).toMatchObject({ approvals: 0, rejections: 1, ownDecision: 'reject' });
    });

    it('lets a guardian retract an approval with a reason that operators and the claimant see', async () => {
      const reason = { kind: 'mistake', text: 'Mixed up two cases' } as const;
      await node.votes.vote(claimId, APPROVE, OPERATOR);
      await node.votes.vote(claimId, { decision: 'reject', reason, documents: [] }, OPERATOR);
      const { votes, ...view } = await node.cases.get(claimId);
      expect(view).toMatchObject({ approvals: 0, rejections: 1 });
      expect(votes).toMatchObject([
        { decision: 'approve', method: 'in-person', reason: null, counts: false },
        { decision: 'reject', method: null, reason, counts: true },
      ]);
      const answered = (await query()).votes.map((text) => parseEnvelopeOf(text, 'vote').body.reason);
      expect(answered).toEqual([undefined, reason]);
    });

    it('signs the choice `given-up` in the form that stored votes have', async () => {
      await node.votes.vote(claimId, { decision: 'reject', reason: { kind: 'given-up' }, documents: [] }, OPERATOR);
      expect((await query()).votes.map((text) => parseEnvelopeOf(text, 'vote').body.reason)).toEqual([
        { kind: 'not-convinced', text: 'The claimant no longer uses this claim. Its override stands.' },
      ]);
    });

    it('throws VOTE_AFTER_REJECT after a rejection, and NOT_ACTING before the node is ready', async () => {
      await node.votes.vote(claimId, REJECT, OPERATOR);
      expect(await codeOf(() => node.votes.vote(claimId, APPROVE, OPERATOR))).toBe('VOTE_AFTER_REJECT');
      node.gate.isOpen = false;
      expect(await codeOf(() => node.votes.vote(claimId, APPROVE, OPERATOR))).toBe('NOT_ACTING');
    });

    it('keeps both votes of an equivocating guardian, and shows the equivocation', async () => {
      const [index = 0] = node.others;
      await node.voteAs(index, claimId);
      node.clock.time += 5;
      await node.voteAs(index, claimId, 'approve', 'video');
      expect(await node.voteAs(index, claimId, 'approve', 'video')).toMatchObject({ outcome: 'known' });
      const view = await node.cases.get(claimId);
      expect(view).toMatchObject({ approvals: 1 });
      expect(view.votes).toHaveLength(2);
      expect(view.equivocations).toHaveLength(1);
    });

    it('throws CLAIM_NOT_FOUND for a vote on an unknown claim', async () => {
      expect(await codeOf(() => node.voteAs(node.others[0]!, node.config.id))).toBe('CLAIM_NOT_FOUND');
      expect(await codeOf(() => node.cases.get(node.config.id))).toBe('CLAIM_NOT_FOUND');
    });

    it('closes a claim permanently at n − q + 1 rejections', async () => {
      for (const index of node.closing) await node.voteAs(index, claimId, 'reject');
      expect(await query()).toMatchObject({ status: 'rejected', backups: [] });
      expect(await codeOf(() => node.votes.vote(claimId, APPROVE, OPERATOR))).toBe('CLAIM_CLOSED');
    });

    it('shows backups to the claimant only after the certificate and the delay', async () => {
      await node.enrol();
      for (const index of node.fewer) await node.voteAs(index, claimId);
      expect(await query()).toMatchObject({
        status: 'open',
        backups: [],
        delayEndsAt: null,
        approvalsNeeded: node.quorum.length,
      });
      await node.voteAs(node.others[0]!, claimId);
      const answer = await query();
      expect(answer).toMatchObject({ status: 'approved', backups: [], delayEndsAt: node.clock.time + DELAY });
      expect(answer.votes).toHaveLength(node.quorum.length);
      node.clock.time += DELAY;
      expect((await query()).backups).toMatchObject([{ status: 'releasable', lastAttempt: 0, limit: 10 }]);
      await node.voteAs(node.others[0]!, claimId, 'reject');
      expect(await query()).toMatchObject({ status: 'open', backups: [] });
    });

    it('looks up no backup and reveals no veto to a claimant before the certificate', async () => {
      const { manifest } = await node.enrol();
      const { backupId } = manifest.body.header;
      await node.sayAs('ada', 'veto', { claimId, backupId });
      let looks = 0;
      const { backups } = node;
      const listUnder = backups.listByIdentity.bind(backups);
      backups.listByIdentity = (...args) => {
        looks++;
        return listUnder(...args);
      };
      expect(await query()).toMatchObject({ status: 'open', backups: [] });
      expect(await codeOf(() => node.intakeOfEvidence.add(claimId, claimId, heldPayload(Uint8Array.of(0))))).toBe(
        'EVIDENCE_NOT_FOUND',
      );
      expect(looks).toBe(0);
      await node.approve(claimId, 0);
      expect(await query()).toMatchObject({ status: 'vetoed' });
    });

    it('shows a claim to every owner under the identity, but only from the first approval', async () => {
      const ids: string[] = [];
      for (const owner of ['ada', 'planter']) {
        const { manifest } = await node.enrol(owner);
        ids.push(manifest.body.header.backupId);
      }
      expect(await node.claimsShownTo('ada')).toEqual([]);
      expect(await node.claimsShownTo('planter')).toEqual([]);
      await node.voteAs(node.others[0]!, claimId, 'reject');
      expect(await node.claimsShownTo('ada')).toEqual([]);
      await node.voteAs(node.others[1]!, claimId);
      expect(await node.claimsShownTo('ada')).toEqual([{ claimId, backupId: ids[0], approvals: 1 }]);
      // The node cannot tell which owner is the real person, so it shows the claim to both.
      expect(await node.claimsShownTo('planter')).toEqual([{ claimId, backupId: ids[1], approvals: 1 }]);
      await node.voteAs(node.others[1]!, claimId, 'reject');
      expect(await node.claimsShownTo('ada')).toEqual([{ claimId, backupId: ids[0], approvals: 0 }]);
    });

    it('evaluates each claim with a vote once, however many backups share the identity', async () => {
      for (let at = 0; at < 4; at++)
        await node.enrol('planter', undefined, { origin: originOf(keyOf('planter'), String(at)) });
      for (let at = 0; at < 3; at++) {
        node.clock.time += 1;
        await node.openClaim();
      }
      const judge = jest.spyOn(node.standing, 'snapshotsOf');
      expect(await node.claimsShownTo('planter')).toEqual([]);
      expect(judge).not.toHaveBeenCalled();
      await node.voteAs(node.others[0]!, claimId);
      judge.mockClear();
      expect(await node.claimsShownTo('planter')).toHaveLength(4);
      expect(judge.mock.calls.flatMap(([, claims]) => claims)).toMatchObject([{ claim_id: claimId }]);
    });

    it('shows an owner the most-approved claim although one guardian approves 100 others', async () => {
      const { manifest } = await node.enrol();
      for (const index of node.others.slice(0, 2)) await node.voteAs(index, claimId);
      const like = (await findRow(node.db, 'claims', { claim_id: claimId }))!;
      const [vote] = await listRows(node.db, 'statements', { claim_id: claimId, type: 'vote' }, {});
      const { seq: _seq, log_index: _place, ...said } = vote!;
      await node.db.write(async (tx) => {
        for (let at = 0; at < 100; at++) {
          const flood = { claim_id: `flood ${String(at)}` };
          await node.claimRows.insert(tx, { ...like, ...flood, opened_at: like.opened_at + at });
          await node.statementRows.insertNew(tx, [{ ...said, ...flood, id: `vote ${String(at)}`, conflict_key: null }]);
        }
      });
      const { backupId } = manifest.body.header;
      expect(await node.claimsShownTo('ada')).toEqual([{ claimId, backupId, approvals: 2 }]);
    });

    it('shows an owner the oldest certified claim although 100 later ones have as many votes', async () => {
      const { manifest } = await node.enrol();
      const like = (await findRow(node.db, 'claims', { claim_id: claimId }))!;
      for (const index of node.quorum) await node.voteAs(index, claimId);
      const votes = await listRows(node.db, 'statements', { claim_id: claimId, type: 'vote' }, {});
      await node.db.write(async (tx) => {
        for (let at = 1; at <= 100; at++) {
          const flood = { claim_id: `flood ${String(at)}` };
          await node.claimRows.insert(tx, { ...like, ...flood, opened_at: like.opened_at + at });
          const rows = votes.map(({ seq, log_index: _place, ...said }) => ({
            ...{ ...said, ...flood, conflict_key: null },
            id: `vote ${String(seq)} ${String(at)}`,
          }));
          await node.statementRows.insertNew(tx, rows);
        }
      });
      const { backupId } = manifest.body.header;
      expect(await node.claimsShownTo('ada')).toContainEqual({ claimId, backupId, approvals: node.quorum.length });
    });

    it('cuts no backup off the list of a name under which a stranger has planted hundreds', async () => {
      await node.enrol();
      const flood = Array.from({ length: 600 }, (_unused, at) => at);
      await node.db.write(async (tx) => {
        for (const at of flood)
          await tx.execute(
            `INSERT INTO backups (manifest_id, backup_id, backup_version, status, owner_key, policy_id, policy_number,
               receipt, stored_bytes, manifest, policy, lookup_tag, lookup_sealed, lookup_epoch, staged_at, committed_at)
             SELECT ?, ?, backup_version, status, 'planter', policy_id, policy_number,
               receipt, stored_bytes, manifest, policy, lookup_tag, lookup_sealed, lookup_epoch, staged_at, ? FROM backups
             WHERE owner_key <> 'planter'`,
            [`planted ${String(at)}`, `planted ${String(at)}`, at],
          );
      });
      const { lookup_tag: tag } = await node.standing.getClaim(claimId);
      const listed = await node.backups.listByIdentity(node.db, tag!);
      expect(listed).toHaveLength(flood.length + 1);
      expect(listed.filter(({ owner_key }) => owner_key !== 'planter')).toHaveLength(1);
    });

    it('does not reveal a backup through the claim’s expiry before the delay ends', async () => {
      await node.enrol('ada', { delaySeconds: 3600 * 86_400 });
      await node.approve(claimId, 0);
      const delayEndsAt = node.clock.time + DELAY;
      expect(await query()).toMatchObject({
        status: 'approved',
        delayEndsAt,
        expiresAt: delayEndsAt + MONTH,
        backups: [],
      });
      node.clock.time += DELAY;
      expect((await query()).expiresAt).toBeGreaterThan(delayEndsAt + MONTH);
    });

    it('accepts queries only from the session key', async () => {
      const thief = { ...built, session: { ...built.session, signing: keyOf('thief') } };
      const text = node.signAsClaimant(thief, 'claim-query', { claimId, nonce: claimId });
      expect(await codeOf(() => node.queries.query(text))).toBe('WRONG_SIGNER');
    });

    it('throws CLOCK_SKEW for a query dated more than a minute off', async () => {
      const text = node.signAsClaimant(built, 'claim-query', { claimId, nonce: claimId });
      node.clock.time += 60_000;
      expect(await codeOf(() => node.queries.query(text))).toBe('ok');
      node.clock.time += 1;
      expect(await codeOf(() => node.queries.query(text))).toBe('CLOCK_SKEW');
      node.clock.time -= 120_002;
      expect(await codeOf(() => node.queries.query(text))).toBe('CLOCK_SKEW');
    });

    it('shows operators the identity, the verification words, the backups and the timeline', async () => {
      const sealed = await node.enrol();
      // The contact is hidden: it could come from an attacker who planted the backup.
      expect((await node.cases.get(claimId)).backups).toMatchObject([{ contact: null }]);
      await node.votes.vote(claimId, APPROVE, OPERATOR);
      const view = await node.cases.get(claimId);
      expect(view).toMatchObject({
        words: verificationWords(claimId),
        identity: { ...IDENTITY, display: 'LOEWE / LOWE, ADA MARIA, 1984-02-29', contact: '+41 44 555 01 01' },
        identityStatus: 'matches',
        holdsBackup: true,
        approvals: 1,
        ownDecision: 'approve',
        backups: [
          {
            manifestId: sealed.manifest.id,
            status: 'waiting',
            contact: 'ada at the harbour',
            guesses: { spent: 0, limit: 10, left: 10 },
          },
        ],
      });
      expect(view.timeline.map((entry) => entry.type)).toEqual(['claim', 'vote']);
      const counts = { open: 1, approved: 0, released: 0, rejected: 0, vetoed: 0, withdrawn: 0, expired: 0 };
      expect(await node.cases.list({ status: 'live', limit: 10 })).toMatchObject({
        cases: [{ claimId }],
        counts,
      });
      expect(await node.cases.list({ status: 'closed', limit: 10 })).toMatchObject({ cases: [], counts, waiting: 0 });
    });

    it('pages through cases that were opened at the same time without skipping one', async () => {
      const ids = [claimId];
      for (const surname of ['Abegg', 'Bodmer']) ids.push((await node.openClaim({ ...IDENTITY, surname })).claim.id);
      const seen: string[] = [];
      let after: Pick<CasesQuery, 'before' | 'beforeId'> = {};
      for (let pages = 0; pages < 3; pages++) {
        const [one, ...others] = (await node.cases.list({ status: 'all', limit: 1, ...after })).cases;
        expect(others).toEqual([]);
        seen.push(one!.claimId);
        after = { before: one!.openedAt, beforeId: one!.claimId as never };
      }
      expect(seen.sort()).toEqual(ids.sort());
      expect((await node.cases.list({ status: 'all', limit: 1, ...after })).cases).toEqual([]);
    });
  });
});

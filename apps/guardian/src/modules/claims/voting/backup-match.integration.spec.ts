import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { type BackupMatchRequest, overrideRequest, voteRequest } from '@wardkeep/operator';
import {
  buildOwnerKey,
  buildPolicy,
  type BuiltClaim,
  EMPTY_PLAN,
  findClaimantStep,
  kitIdOf,
  requestNonce,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import {
  codeOf,
  DELAY,
  IDENTITY,
  keyOf,
  OPERATOR,
  textOf,
  type VersionChoices,
} from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { APPROVE, DAY, HEIR } from '../../../testing/heirs.fixture.js';
import { findRow, insertRow, updateRows } from '../../../testing/tables.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';
import { NameConfirmationService } from '../../inheritance/name-confirmation.service.js';
import { OwnerCallsService } from '../../notifications/calls/owner-calls.service.js';
import { claimantFactsOf } from '../../notifications/queue/claimant-facts.js';
import { PlanErasureService } from '../retention/plan-erasure.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { idOf, type OwnerNode, RENEWAL, startOwnerNode } from '../status/owner-node.fixture.js';
import { BackupMatchService } from './backup-match.service.js';
import { OverrideService } from './override.service.js';

const PAPERS = { decision: 'approve', identity: IDENTITY, method: 'in-person', documents: ['passport'] } as const;
const NUMBER = '+254712345678';
type Ground = BackupMatchRequest['grounds'][number];
const stating = (stated: string): Ground => ({ kind: 'contact', stated });

describeOnBothEngines('a backup that is locked by a name', (databases) => {
  let node: OwnerNode['node'], ada: OwnerNode['ada'], mail: OwnerNode['mail'], heirs: OwnerNode['heirs'];
  let withSentence: SealedBackup, sealed: SealedBackup;

  const enrol = (owner: string, contact: string, more: VersionChoices = {}) =>
    node.enrol(
      owner,
      {},
      {
        isByName: true,
        plan: { owner: { ...EMPTY_PLAN.owner, contact, mail: `${owner}@example.org` } },
        ...more,
      },
    );
  beforeEach(async () => {
    ({ node, ada, mail, heirs, first: withSentence } = await startOwnerNode(await databases.open()));
    sealed = await enrol('grace', NUMBER);
  });
  afterEach(() => mail.stop());

  const query = (built: BuiltClaim) => {
    const fields = { claimId: built.claim.id, nonce: requestNonce(undefined, systemRng) };
    return node.queries.query(node.signAsClaimant(built, 'claim-query', fields));
  };
  const vote = ({ claim }: BuiltClaim, request: object) =>
    codeOf(() => node.votes.vote(claim.id, voteRequest.parse({ ...PAPERS, ...request }), OPERATOR));
  const voteWith = (built: BuiltClaim, ground: Ground, lostAt: number | null = null) =>
    vote(built, { match: { grounds: [ground], lostAt } });
  const matchLater = ({ claim }: BuiltClaim, ground: Ground) =>
    codeOf(() => node.get(BackupMatchService).match(claim.id, { grounds: [ground], lostAt: null }, OPERATOR));
  async function othersMatch(
    { claim }: BuiltClaim,
    ground = 'kit',
    { item = sealed, lostAt = null as number | null } = {},
  ) {
    for (const index of node.fewer) {
      await node.takeAs(index, 'backup-match', { claimId: claim.id, backupId: idOf(item), ground, lostAt });
      await node.voteAs(index, claim.id);
    }
  }
  const inCase = async ({ claim }: BuiltClaim, { manifest } = sealed) =>
    (await node.cases.get(claim.id)).backups.find(({ manifestId }) => manifestId === manifest.id);
  const tasksOf = async ({ claim }: BuiltClaim) =>
    (await node.cases.get(claim.id)).progress.tasks.map(({ kind }) => kind);
  const kit = (item = sealed): Ground => ({ kind: 'kit', code: kitIdOf(idOf(item)).toLowerCase() });
  const listed = async (built: BuiltClaim, { manifest } = sealed) =>
    (await query(built)).backups.find((each) => each.manifest === manifest.text);
  async function takeOver(built: BuiltClaim, item: SealedBackup, isByName: boolean) {
    const { wanted, keys } = await ada.signersOf(built, item);
    const fields = { ...wanted, isByName, backupId: idOf(item), newOwnerKey: textOf(keyOf('new')) as never };
    const { text } = buildOwnerKey(fields, node.config, keys, node.clock.now());
    return codeOf(() => node.statements.accept({ text }, 'client'));
  }

  it('shows a namesake nothing of it, warns its owner once, and can be matched later', async () => {
    await mail.start();
    const built = await node.openClaim();
    expect(await inCase(built)).toMatchObject({
      byName: { mayMatch: true, hasContact: true, savedAt: [expect.any(Number)] },
    });
    await vote(built, {});
    expect((await mail.read()).filter((line) => line.startsWith('grace@'))).toEqual([
      expect.stringContaining('trying to recover'),
    ]);
    await node.approve(built.claim.id);
    const answer = await query(built);
    expect(answer).toMatchObject({ hasUnmatched: true, backups: [{ manifest: withSentence.manifest.text }] });
    expect(JSON.stringify(answer)).not.toContain(idOf(sealed));
    expect(await ada.release(built, sealed)).toBe('NOT_MATCHED');
    expect((await mail.read()).filter((line) => line.startsWith('grace@'))).toEqual([]);
    expect([await tasksOf(built), (await inCase(built))?.contact]).toEqual([['match-backup'], null]);

    expect(await matchLater(built, stating('0712 345 678'))).toBe('ok');
    expect([await tasksOf(built), (await inCase(built))?.contact]).toEqual([[], expect.stringContaining(NUMBER)]);
    await othersMatch(built, 'contact');
    expect(await listed(built)).toMatchObject({ doubt: 'contact-only', releasableAt: node.clock.now() + DELAY });
    expect(await mail.read()).toContainEqual(expect.stringMatching(/^grace@.*approved a recovery/));
    expect(await ada.release(built, sealed)).toBe('DELAY_NOT_OVER');
    node.clock.time += DELAY;
    expect(await ada.release(built, sealed)).toBe('ok');
  });

  it('warns its owner even if the claim is approved for another backup before any mail is out', async () => {
    await ada.approvedClaim();
    await mail.start();
    expect(await mail.read()).toContainEqual(expect.stringMatching(/^grace@.*trying to recover/));
  });

  it('opens without a doubt on the kit, in one meeting, and is taken over by name', async () => {
    const built = await node.openClaim();
    expect(await matchLater(built, kit())).toBe('NOT_APPROVED_HERE');
    expect([await voteWith(built, kit()), await voteWith(built, kit())]).toEqual(['ok', 'ok']);
    expect(await node.count('statements', `type = 'backup-match'`)).toBe(1);
    await othersMatch(built, 'member');
    node.clock.time += DELAY;
    expect(await query(built)).not.toHaveProperty('hasUnmatched');
    expect(await listed(built)).not.toHaveProperty('doubt');
    expect(await ada.release(built, sealed)).toBe('ok');
    expect([await takeOver(built, sealed, false), await takeOver(built, sealed, true)]).toEqual([
      'WRONG_SUBJECT',
      'ok',
    ]);
  });

  it("keeps a slip's holder to her name after a doubted take-over, and admits her new seed under that slip", async () => {
    const slip = { invite_id: 'S'.repeat(22), issuer_index: 1, is_slip: 1 };
    await node.db.write(async (tx) => {
      await updateRows(tx, 'owners', { needs_slip: 1 }, {});
      await insertRow(tx, 'version_invites', { ...slip, manifest_id: sealed.manifest.id });
    });
    const built = await node.openClaim();
    await voteWith(built, stating(NUMBER));
    await othersMatch(built, 'contact');
    node.clock.time += DELAY;
    expect(await listed(built)).toMatchObject({ doubt: 'contact-only' });
    expect([await ada.release(built, sealed), await takeOver(built, sealed, true)]).toEqual(['ok', 'ok']);
    await node.sayAs('new', 'deletion', { backupId: idOf(sealed), nonce: 'A'.repeat(43) });
    expect(await codeOf(() => ada.addItem('new', {}, { lookup: HEIR }))).toBe('INVITE_OTHER_NAME');
    const { manifest } = await ada.addItem('new');
    expect(await findRow(node.db, 'version_invites', { manifest_id: manifest.id })).toMatchObject(slip);
  });

  it('signs nothing on a wrong ground, and compares only five wrong numbers', async () => {
    const built = await node.openClaim();
    expect(await voteWith(built, { kind: 'kit', code: '0000-0000-0000-0000' })).toBe('GROUND_MISMATCH');
    expect(await voteWith(built, { kind: 'kit', code: 'no code' })).toMatch(/^INVITE_/);
    for (const last of '01234') expect(await voteWith(built, stating(`071234567${last}`))).toBe('GROUND_MISMATCH');
    expect(await voteWith(built, stating(NUMBER))).toBe('GROUNDS_EXHAUSTED');
    expect(await node.count('statements', `type IN ('vote', 'backup-match')`)).toBe(0);
    const trail = await node.get(AuditRepository).list(0, 100);
    expect(trail.filter(({ action }) => action === 'case.wrong-ground')).toHaveLength(6);
    expect(JSON.stringify(trail)).not.toContain('071234567');
    expect(await voteWith(built, { kind: 'member', backupId: idOf(sealed) })).toBe('ok');
  });

  it("matches her number and not a thief's, and asks for an override of his version", async () => {
    const lostAt = (node.clock.time += DAY);
    node.clock.time += DAY;
    const replaced = await enrol('grace', '+254722000111', RENEWAL);
    const built = await node.openClaim();
    expect(await voteWith(built, stating('+254722000111'), lostAt)).toBe('GROUND_MISMATCH');
    expect(await voteWith(built, stating(NUMBER), lostAt)).toBe('ok');
    await othersMatch(built, 'kit', { lostAt });
    expect([(await listed(built, replaced))?.doubt, await tasksOf(built)]).toEqual(['after-loss', ['restore-earlier']]);
  });

  it.each([
    ['waiting', ['grace']],
    ['missing-backup', ['grace', 'ada']],
  ])('mails %s with the match if the backups of %j are deleted', async (event, owners) => {
    const lostAt = (node.clock.time += DAY);
    node.clock.time += DAY;
    for (const owner of owners) {
      const backupId = idOf(owner === 'ada' ? withSentence : sealed);
      await node.sayAs(owner, 'deletion', { backupId, nonce: 'A'.repeat(43) });
    }
    node.clock.time += 60 * DAY;
    const built = await node.openClaim();
    expect(await voteWith(built, kit(), lostAt)).toBe('ok');
    await othersMatch(built, 'kit', { lostAt });
    const [snapshot, now] = [await node.get(ClaimStatusService).get(node.db, built.claim.id), node.clock.now()];
    expect(findClaimantStep(claimantFactsOf(snapshot, now), now)).toMatchObject({ event });
  });

  it('mails a recovery that a later one has ended neither a date nor news of a restore', async () => {
    await node.sayAs('ada', 'deletion', { backupId: idOf(withSentence), nonce: 'A'.repeat(43) });
    const lostAt = (node.clock.time += 60 * DAY);
    const matched = async () => {
      node.clock.time += DAY;
      const built = await node.openClaim();
      expect(await voteWith(built, kit(), lostAt)).toBe('ok');
      await othersMatch(built, 'kit', { lostAt });
      return built.claim.id;
    };
    const first = await matched();
    await matched();
    const [snapshot, now] = [await node.get(ClaimStatusService).get(node.db, first), node.clock.now()];
    expect(findClaimantStep(claimantFactsOf(snapshot, now), now)).toMatchObject({ event: 'missing-backup' });
  });

  it('tells guardians if the slip of a backup has been cancelled since', async () => {
    const invite = { invite_id: 'S'.repeat(22), issuer_index: 1 };
    const terms = { token_key: 'T'.repeat(43), uses: 1, quota_bytes: 1, created_at: 1, expires_at: 2 };
    await node.db.write(async (tx) => {
      await insertRow(tx, 'invites', { ...invite, ...terms, identity_digest: 'D'.repeat(43) });
      await insertRow(tx, 'version_invites', { ...invite, is_slip: 1, manifest_id: sealed.manifest.id });
    });
    const built = await node.openClaim();
    expect((await inCase(built))?.invitedBy).toMatchObject({ isSlip: true, isCancelled: false });
    await node.db.write((tx) => updateRows(tx, 'invites', { revoked_at: node.clock.now() }, invite));
    expect((await inCase(built))?.invitedBy).toMatchObject({ isSlip: true, isCancelled: true });
  });

  it("lets her heir bring her version back, if she recovered only a thief's", async () => {
    const lostAt = (node.clock.time += DAY);
    node.clock.time += DAY;
    const replaced = await enrol('grace', NUMBER, RENEWAL);
    const hers = await node.openClaim();
    await voteWith(hers, stating(NUMBER), lostAt);
    await othersMatch(hers, 'kit', { lostAt });
    node.clock.time += DELAY;
    expect(await listed(hers, replaced)).toMatchObject({ doubt: 'after-loss', hasEarlier: true });
    expect([await ada.release(hers, replaced), await takeOver(hers, replaced, true)]).toEqual(['ok', 'ok']);

    node.clock.time += 60 * DAY;
    const built = await heirs.claim();
    const death = { ...APPROVE.death, date: new Date(node.clock.now() - DAY).toISOString().slice(0, 10) };
    expect(await vote(built, { ...APPROVE, death, match: { grounds: [stating(NUMBER)], lostAt: null } })).toBe('ok');
    const [claimId, backupId, ownerKey] = [built.claim.id, idOf(sealed), textOf(keyOf('grace'))];
    for (const index of node.fewer) {
      await heirs.approveAs(index, built);
      await node.takeAs(index, 'backup-match', { claimId, backupId, ground: 'kit', lostAt: null });
    }
    expect(await tasksOf(built)).toContain('restore-earlier');
    expect(await inCase(built, replaced)).toMatchObject({
      lostKey: { ownerKey, since: lostAt },
      byName: { doubt: 'after-loss' },
    });
    const override = (since: number) => {
      const request = overrideRequest.parse({
        method: 'in-person',
        documents: ['passport'],
        identity: HEIR,
        backupId,
        ownerKey,
        since,
      });
      return codeOf(() => node.get(OverrideService).override(claimId, request, OPERATOR));
    };
    expect([await override(lostAt - 1), await override(lostAt)]).toEqual(['SINCE_INVALID', 'ok']);
    expect(await tasksOf(built)).not.toContain('restore-earlier');
  });

  it("warns her, lets her choose, and strikes a thief's number out, however long ago he set it", async () => {
    const thiefs = '+254722000111';
    const [before, hers] = [NUMBER, '+254733000222'];
    async function setNumber(number: number, contact: string) {
      node.clock.time += DAY;
      const owner = { ...EMPTY_PLAN.owner, contact, mail: `${contact.slice(1)}@example.org` };
      const policy = { number, paths: sealed.policy.body.paths, plan: { ...EMPTY_PLAN, owner } };
      const signer = { membership: node.federation.membership, ownerKey: keyOf('grace'), issuedAt: node.clock.now() };
      const signed = await buildPolicy({ ...signer, backupId: idOf(sealed), lock: 'name', policy }, systemRng);
      await node.statements.accept({ text: signed.policy.text, parcels: [...signed.parcels] }, 'client');
    }
    await setNumber(2, hers);
    const lostAt = (node.clock.time += DAY);
    await setNumber(3, thiefs);
    node.clock.time += 200 * DAY;
    await node.get(PlanErasureService).sweep(node.clock.now());
    await mail.start();
    await mail.read();

    const built = await node.openClaim();
    expect(await voteWith(built, stating(hers), lostAt)).toBe('ok');
    const calls = (await node.get(OwnerCallsService).list()).filter(({ claimId }) => claimId === built.claim.id);
    expect(calls.flatMap(({ messages }) => messages.map(({ number }) => number))).toEqual([thiefs, hers]);
    expect(await mail.read()).toContainEqual(expect.stringMatching(/^254733000222@.*trying to recover/));
    expect((await inCase(built))?.contact).toMatch(/^\+254733000222 /);
    await othersMatch(built, 'kit', { lostAt });
    node.clock.time += DELAY;
    expect([await ada.release(built, sealed), await takeOver(built, sealed, true)]).toEqual(['ok', 'ok']);
    expect((await node.checkUpOf('new')).recovered).toMatchObject([{ backupId: idOf(sealed), choice: 'changed' }]);

    const later = await node.openClaim();
    expect(await voteWith(later, stating(thiefs), node.clock.now())).toBe('GROUND_MISMATCH');
    expect([await voteWith(later, stating(hers)), await voteWith(later, stating(before))]).toEqual(['ok', 'ok']);
  });

  it('records a former name only on a ground that fits', async () => {
    const built = await node.openClaim();
    const asHeir = {
      identity: { ...IDENTITY, givenNames: 'Grace Ada' },
      formerName: { identity: IDENTITY, proof: 'contact' },
    };
    const stated = (text: string) => vote(built, { ...asHeir, match: { grounds: [stating(text)], lostAt: null } });
    expect(await vote(built, asHeir)).toContain('must have the ground');
    expect([await stated('else@example.org'), await stated('Grace@Example.org')]).toEqual(['GROUND_MISMATCH', 'ok']);
    expect((await node.cases.get(built.claim.id)).votes[0]?.documents).toContain('former name: contact');
  });

  it('takes the ground of an heir with the approval, and shows nobody anything before the quorum', async () => {
    const [built, other] = [await heirs.claim(), await heirs.claim({ ...HEIR, givenNames: 'Cleo' })];
    const match = (text: string) => ({ grounds: [stating(text)], lostAt: null });
    expect(await vote(built, { ...APPROVE, match: match(NUMBER) })).toBe('ok');
    expect(
      await vote(other, { ...APPROVE, identity: { ...HEIR, givenNames: 'Cleo' }, match: match('+254722000111') }),
    ).toBe('ok');
    for (const { claim } of [built, other]) {
      const { backups, timeline } = await node.cases.get(claim.id);
      expect([backups, timeline.map(({ type }) => type)]).toEqual([[], ['claim', 'vote']]);
    }
    const asProof = { identity: IDENTITY, proof: 'contact' as const, match: match('+254722000111') };
    expect(await codeOf(() => node.get(NameConfirmationService).confirm(other.claim.id, asProof, OPERATOR))).toBe(
      'GROUND_MISMATCH',
    );

    for (const index of node.fewer) await heirs.approveAs(index, built);
    expect((await query(built)).hasUnmatched).toBe(true);
    expect(JSON.stringify(await query(built))).not.toContain(idOf(sealed));
    for (const index of node.fewer)
      await node.takeAs(index, 'backup-match', {
        claimId: built.claim.id,
        backupId: idOf(sealed),
        ground: 'contact',
        lostAt: null,
      });
    expect((await query(built)).heirs?.backups.map(({ backupId }) => backupId)).toContain(idOf(sealed));
    expect((await tasksOf(built)).filter((kind) => kind.startsWith('match'))).toEqual(['match']);
  });

  it('announces a dropped sentence, and meanwhile hands over the version that has it', async () => {
    const server = await mail.start();
    const plan = { owner: { ...EMPTY_PLAN.owner, contact: '+254733000222', mail: 'joy@example.org' } };
    const first = await node.enrol('joy', {}, { plan });
    await mail.later(DAY);
    const second = await node.enrol('joy', {}, { plan, isByName: true, ...RENEWAL });
    const claimAgainAt = node.clock.now() + 7 * DAY;
    node.clock.time += DAY;
    await node.sweeper.sweep();
    await mail.settle();
    expect(server.mails.join().replaceAll('=\r\n', '')).toContain('eased the conditions');
    const built = await node.openClaim();
    await voteWith(built, kit(first));
    await othersMatch(built, 'kit', { item: first });
    node.clock.time += 8 * DAY;
    expect(await listed(built, first)).toMatchObject({ claimAgainAt, status: 'releasable' });
    expect([await ada.release(built, second), await ada.release(built, first)]).toEqual(['BACKUP_SUPERSEDED', 'ok']);
    expect(await takeOver(built, first, false)).toBe('ok');
  });

  it('keeps its matches through a reshare, and accepts none from an earlier epoch', async () => {
    const built = await node.openClaim();
    await voteWith(built, kit());
    await othersMatch(built);
    const before = node.federation;
    await node.moveOn(sealed);
    node.clock.time += DELAY;
    expect(await listed(built)).toMatchObject({ status: 'releasable' });
    const fields = { claimId: built.claim.id, backupId: idOf(sealed), ground: 'member', lostAt: null };
    expect(await codeOf(() => node.takeAs(3, 'backup-match', fields, before))).not.toBe('ok');
  });

  it('is neither enrolled nor matched below the version floor', async () => {
    const built = await node.openClaim();
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    expect([await codeOf(() => enrol('joy', NUMBER)), await voteWith(built, kit())]).toEqual([
      'GUARDIAN_OUTDATED',
      'GUARDIAN_OUTDATED',
    ]);
  });
});

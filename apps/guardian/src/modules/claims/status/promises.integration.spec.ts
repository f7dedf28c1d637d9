// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type BuiltClaim, type SealedBackup, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { DELAY, IDENTITY, keyOf, OPERATOR, textOf } from '../../../testing/claimants.fixture.js';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { BounceService } from '../../inheritance/bounce.service.js';
import { DeathQuestionService } from '../../inheritance/death-notices/death-question.service.js';
import { headerOf, type MailingNode } from '../../notifications/mailing-node.fixture.js';
import { idOf, RENEWAL, startOwnerNode, type OwnerNode } from './owner-node.fixture.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };

const REPLACED = 'ada@example.org: Wardkeep: A backup of yours was replaced';

describeOnBothEngines('when a node derives an owner’s state from its records', (databases) => {
  let mail: MailingNode;
  let node: RecoveryNode;
  let first: SealedBackup;
  let heirs: OwnerNode['heirs'];
  let ada: OwnerNode['ada'];
  beforeEach(async () => {
    ({ mail, node, first, heirs, ada } = await startOwnerNode(await databases.open()));
  });
  afterEach(() => mail.stop());

  it('ignores the policy of a renewal that was never committed', async () => {
    await node.stage('ada', { delaySeconds: 0 }, RENEWAL);
    node.clock.time += 45 * DAY;
    const [stranger, recovery] = [await heirs.claim(), await node.openClaim()];
    await heirs.certify(stranger);
    const backups = [{ backupId: idOf(first), persons: [{ personId: stranger.claim.id, executorDigest: null }] }];
    for (const index of node.quorum) await heirs.matchAs(index, stranger, [], { number: 2, backups });
    await node.approve(recovery.claim.id, 0);
    expect(await ada.release(recovery, first)).toBe('DELAY_NOT_OVER');
    node.clock.time += 60 * DAY;
    expect(await heirs.ticket(stranger, first)).toBe('EXECUTOR_NOT_NAMED');
  });

  it('tells her new key that a released claim can reach her other backup, until she vetoes it', async () => {
    const left = await ada.addItem();
    await ada.addItem('a stranger');
    const lost = await ada.recover(first, 'second phone');
    await ada.recover(first, 'third phone');
    const listed = async () =>
      (await node.checkUpOf('third phone')).claims.filter(({ claim }) => claim === lost.claim.text);
    expect(await listed()).toMatchObject([
      { backupId: idOf(first), status: 'released', otherItem: { status: 'releasable' } },
    ]);
    await node.sayAs('third phone', 'veto', { claimId: lost.claim.id, backupId: idOf(first) });
    expect((await listed()).map(({ status, otherItem }) => [status, otherItem])).toEqual([['released', undefined]]);
    expect(await ada.release(lost, left)).toBe('CLAIM_VETOED');
  });

  it("tells her new key of the release of her other backup, but not of a stranger's", async () => {
    const [left, planted] = [await ada.addItem(), await ada.addItem('a stranger')];
    await ada.recover(first, 'second phone');
    await ada.recover(planted, 'his phone');
    expect((await node.checkUpOf('second phone')).otherReleases).toBeUndefined();
    const { claim } = await ada.recover(left, 'a thief');
    expect((await node.checkUpOf('second phone')).otherReleases).toEqual([{ claimId: claim.id, backupId: idOf(left) }]);
    expect((await node.checkUpOf('his phone')).otherReleases).toBeUndefined();
  });

  it('treats a backup that was renamed to the claimed identity as new', async () => {
    await ada.addItem('ada', {}, { lookup: 'former name' });
    const built = await ada.approvedClaim();
    const renamed = await ada.addItem('ada', {}, RENEWAL);
    expect(await ada.release(built, renamed)).toBe('DELAY_NOT_OVER');
    node.clock.time += DELAY;
    expect(await ada.release(built, renamed)).toBe('ok');
  });

  it('leaves the owner the rest of a doubled wait after a late warning', async () => {
    const built = await heirs.claim();
    await heirs.certify(built, first);
    node.clock.time += 17 * DAY;
    await mail.start();
    await mail.read();
    expect(await node.ownerNotices.listTold(node.db, built.claim.id)).toEqual(
      new Map([[idOf(first), node.clock.now()]]),
    );
    expect(await ada.daysLeft(built)).toBe(11);
  });

  it.each([
    [0, 14],
    [5, 14],
    [17, 11],
  ])('shows the owner on day %d the %d days that a pending warning leaves her', async (day, left) => {
    const will = await ada.addItem('ada', {}, { heirs: INHERITANCE_POLICY });
    const built = await heirs.claim();
    await heirs.certify(built, first, will);
    const doubledEnd = node.clock.now() + 28 * DAY;
    node.clock.time += day * DAY;
    const end = node.clock.now() + left * DAY;
    const shown = async () => {
      const { claims } = await node.checkUpOf('ada');
      return [first, will].map((item) => claims.find(({ backupId }) => backupId === idOf(item))?.releasableAt);
    };
    expect(await shown()).toEqual([end, end]);
    await mail.start();
    await mail.read();
    expect(await ada.daysLeft(built)).toBe(left);
    expect(await shown()).toEqual([end, end]);
    await node.get(BounceService).record(built.claim.id, { backupId: idOf(first) }, OPERATOR);
    expect(await shown()).toEqual([doubledEnd, end]);
  });

  it('keeps a wait when one approval more than needed is withdrawn', async () => {
    const built = await heirs.claim();
    await heirs.certify(built, first);
    await heirs.approveAs(node.others.at(-1)!, built);
    await heirs.matchAs(node.others.at(-1)!, built, [first]);
    node.clock.time += 20 * DAY;
    await node.voteAs(node.quorum[0]!, built.claim.id, 'reject');
    expect(await ada.daysLeft(built)).toBe(8);
  });

  it('keeps a running wait under shorter terms, and a live claim through a reshare for theft', async () => {
    const slow = await ada.addItem('ada', { delaySeconds: 20 * 86_400 });
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    const { trial, ...policies } = { ...node.config.policies, recoveryDelaySeconds: 0 };
    for (const index of node.quorum)
      await node.takeAs(index, 'federation-terms', { configId: node.config.id, number: 1, name: 'New', policies });
    expect((await node.federationService.refresh())?.policies).toEqual({ ...policies, trial });
    expect(await ada.release(built, first)).toBe('DELAY_NOT_OVER');
    node.clock.time += 40 * DAY;
    await node.moveTo({ afterTheft: true, now: node.clock.now() }, first, slow);
    await node.sweeper.sweep();
    await node.approve(built.claim.id, 20 * DAY);
    expect(await heirs.ticket(built, slow, 1, 'recovery')).toBe('ok');
  });

  it('keeps a veto through her recovery and for her next item, until guardians override the former key', async () => {
    const stopped = await ada.approvedClaim();
    const { id: claimId } = stopped.claim;
    await ada.veto(stopped);
    await ada.recover(first, 'new phone');
    const next = await ada.addItem('new phone');
    node.clock.time += DELAY;
    expect([await ada.release(stopped, first), await ada.release(stopped, next)]).toEqual([
      'CLAIM_VETOED',
      'CLAIM_VETOED',
    ]);
    const backupId = idOf(next);
    await node.votes.vote(claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
    await node.overrides.override(claimId, { ...PAPERS, backupId, since: 0 }, OPERATOR);
    for (const index of node.fewer)
      await node.takeAs(index, 'dated-override', { claimId, backupId, ownerKey: textOf(keyOf('ada')), since: 0 });
    node.clock.time += 7 * DAY;
    expect([await ada.release(stopped, first), await ada.release(stopped, next)]).toEqual(['CLAIM_VETOED', 'ok']);
  });

  it('overrides a key on all her items in one action, which voids a thief’s conditions on each', async () => {
    const [other, planted] = [await ada.addItem(), await ada.addItem('stranger')];
    const built = await ada.approvedClaim();
    const { id: claimId } = built.claim;
    await node.votes.vote(claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
    const since = node.clock.now();
    node.clock.time += 1;
    const override = () => node.overrides.override(claimId, { ...PAPERS, backupId: idOf(first), since }, OPERATOR);
    const paths = { recovery: { delaySeconds: 300 * 86_400 } };
    await node.sayAs('ada', 'policy', { backupId: idOf(other), number: 2, paths, plan: null, parcelDigests: [] });
    const offered = async (sealed: SealedBackup) =>
      (await node.cases.get(claimId)).backups.find(({ backupId }) => backupId === idOf(sealed))?.toOverride;
    const backupIds = [idOf(first), idOf(other)];
    expect(await offered(first)).toEqual({ ownerKey: textOf(keyOf('ada')), backupIds });
    await override();
    await override();
    const { overrides } = await node.cases.get(claimId);
    expect(overrides.map(({ backupId }) => backupId)).toEqual(backupIds);
    expect([await offered(other), await offered(planted)]).toMatchObject([null, { backupIds: [idOf(planted)] }]);
    for (const { backupId, ownerKey } of overrides)
      for (const index of node.fewer)
        await node.takeAs(index, 'dated-override', { claimId, backupId, ownerKey, since });
    expect(await ada.release(built, other)).toBe('DELAY_NOT_OVER');
    node.clock.time += 7 * DAY;
    expect(await ada.release(built, other)).toBe('ok');
  });

  it('opens no later version to a claim that has had a release, and makes other claims wait again', async () => {
    const [leaked, rival] = [await ada.approvedClaim(), await ada.approvedClaim()];
    expect(await ada.release(leaked, first)).toBe('ok');
    node.clock.time += 1000;
    const later = [await node.enrol('ada', {}, RENEWAL), await ada.addItem()];
    for (const sealed of later) expect(await ada.release(rival, sealed)).toBe('DELAY_NOT_OVER');
    node.clock.time += DELAY;
    for (const sealed of [first, ...later]) expect(await ada.release(leaked, sealed)).toBe('BACKUP_SUPERSEDED');
    for (const sealed of later) expect(await ada.release(rival, sealed)).toBe('ok');
  });

  it.each<[string, (built: BuiltClaim) => Promise<unknown>]>([
    [
      'a fresh start',
      async () => {
        await node.markReleased(await ada.approvedClaim(), first);
        await mail.later(1000);
        await node.enrol('ada', {}, RENEWAL);
      },
    ],
    [
      'a reshare for theft',
      async ({ claim }) => {
        await node.moveTo({ afterTheft: true, now: node.clock.now() }, first);
        await node.approve(claim.id, 0);
      },
    ],
  ])('warns the owner once more when %s starts a recovery’s wait again', async (name, restart) => {
    const warning = 'ada@example.org: Wardkeep: Your guardians have approved a recovery';
    await mail.start();
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    expect(await mail.later(1000)).toContain(warning);
    node.clock.time += 1000;
    await restart(built);
    expect(await mail.later(1000)).toEqual(name === 'a fresh start' ? [REPLACED, warning] : [warning]);
    expect(await mail.later(1000)).toEqual([]);
  });

  it('warns the owner of the heirs’ new date after each renewal, also one that undoes a deletion', async () => {
    const server = await mail.start();
    const choices = {
      heirs: INHERITANCE_POLICY,
      plan: { ...EMPTY_PLAN, owner: { contact: '', mail: 'ada@example.org', language: 'en' } },
    };
    const built = await heirs.claim();
    await heirs.certify(built, first);
    await mail.later(1000);
    node.clock.time += 1000;
    await node.enrol('ada', {}, { ...choices, ...RENEWAL });
    const { backups } = await node.cases.get(built.claim.id);
    expect(backups.flatMap(({ waitRestartedAt }) => waitRestartedAt ?? [])).toEqual([node.clock.now()]);
    const warning = 'ada@example.org: Wardkeep: Your guardians believe that you have died';
    expect(await mail.later(1000)).toEqual(expect.arrayContaining([REPLACED, warning]));
    await node.sayAs('ada', 'deletion', { backupId: idOf(first), nonce: 'A'.repeat(43) });
    await mail.later(31 * DAY);
    const revived = await node.enrol('ada', {}, { ...choices, backupVersion: 3, number: 3 });
    expect(await ada.daysLeft(built, revived)).toBe(14);
    await node.sweeper.sweep();
    await mail.settle();
    const day = new Date(node.clock.now() + 14 * DAY).getUTCDate();
    const hers = server.mails.filter(
      (each) => headerOf(each, 'To') === 'ada@example.org' && !each.includes('was replaced'),
    );
    expect(hers.map((each) => each.replaceAll(/=\r?\n/g, ''))).toEqual([
      expect.stringMatching(`claimant from \\D*${day}\\b`),
    ]);
    expect(await mail.read()).toContain('ada@example.org: Wardkeep: Your guardians believe that you have died');
    expect(await mail.later(8 * DAY)).toContainEqual(expect.stringContaining('Less than a week is left'));
  });

  it('refuses a recovery the version that it rotated to, and still serves the one that it opened', async () => {
    const built = await ada.recover(first, 'new phone');
    const rotated = await node.enrol('new phone', {}, { ...RENEWAL, origin: originOf(keyOf('ada')) });
    node.clock.time += DELAY;
    expect([await ada.release(built, rotated), await ada.release(built, first)]).toEqual(['BACKUP_SUPERSEDED', 'ok']);
  });

  it('counts a veto on one item as a sign of life for all, and not for a spouse who shares the key', async () => {
    const will = await ada.addItem('ada', {}, { heirs: { ...INHERITANCE_POLICY, silenceSeconds: 180 * 86_400 } });
    node.clock.time += 200 * DAY;
    await node.deaths.publish({ identity: IDENTITY, contact: '+41 44' }, OPERATOR);
    node.clock.time += 1000;
    const answers = () => node.get(DeathQuestionService).list({ backup_id: [idOf(will)] });
    await ada.addItem('ada', {}, { lookup: 'spouse', origin: { ...originOf(keyOf('ada')), nonce: 'Q'.repeat(22) } });
    expect(await answers()).toMatchObject([{ status: 'asked' }]);
    await ada.veto(await heirs.claim());
    expect(await answers()).toMatchObject([{ status: 'answered' }]);
    const again = await heirs.claim();
    await heirs.certify(again, will);
    expect(await ada.daysLeft(again, will)).toBe(180);
  });

  it('refuses only the item whose commit has a damaged receipt', async () => {
    const damaged = await ada.addItem();
    const built = await ada.approvedClaim();
    const sql =
      "UPDATE statements SET text = replace(text, 'policyId', 'policyIe') WHERE type = 'commit' AND backup_id = ?";
    await node.db.write((tx) => tx.execute(sql, [idOf(damaged)]));
    expect((await node.standing.get(node.db, built.claim.id)).damaged).toEqual([damaged.manifest.id]);
    expect(await ada.release(built, first)).toBe('ok');
  });

  it('counts a veto whose backup this node never had, but not a stranger’s', async () => {
    const unknown = await node.enrol('new phone');
    const built = await ada.approvedClaim();
    await node.sayAs('new phone', 'veto', { claimId: built.claim.id, backupId: idOf(unknown) });
    expect(await heirs.ticket(built, first, 1, 'recovery')).toBe('ok');
    await node.db.write((tx) =>
      tx.execute("UPDATE backups SET backup_id = 'other' WHERE backup_id = ?", [idOf(unknown)]),
    );
    expect(await ada.release(built, first)).toBe('CLAIM_VETOED');
  });

  it('reports a renewed backup that only other guardians released as released, and sends no reminder', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    await mail.start();
    const built = await ada.approvedClaim();
    await mail.read();
    expect(await ada.statusesShown()).toEqual(['releasable']);
    for (const index of node.quorum) {
      const { id, text } = await ada.requestOf(built, renewed, index);
      const { wanted } = await ada.signersOf(built, renewed);
      await node.statements.accept({ text }, `peer/${index}`);
      await node.takeAs(index, 'release', { ...wanted, requestId: id, certificate: [id], sealedDigest: id });
    }
    expect(await ada.statusesShown()).toEqual(['released']);
    expect(await mail.later(0)).toEqual([REPLACED, 'ada@example.org: Wardkeep: Your backup was released']);
    expect((await node.standing.getClaim(built.claim.id)).status).toBe('released');
    for (let week = 0; week < 5; week++) expect(await mail.later(6 * DAY)).toEqual([]);
  });
});

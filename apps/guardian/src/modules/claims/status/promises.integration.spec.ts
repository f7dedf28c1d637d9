import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { Module } from '@nestjs/common';
import { systemRng } from '@wardkeep/crypto/internal';
import {
  buildOwnerKey,
  buildReleaseRequest,
  type BuiltClaim,
  type SealedBackup,
  EMPTY_PLAN,
} from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { codeOf, DELAY, IDENTITY, keyOf, OPERATOR, textOf } from '../../../testing/claimants.fixture.js';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, heirsOn, INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { BackupsModule } from '../../backups/backups.module.js';
import { TermsHandler } from '../../federation/terms.handler.js';
import { DeathQuestionService } from '../../inheritance/death-notices/death-question.service.js';
import { headerOf, startMailingNode, type MailingNode } from '../../notifications/mailing-node.fixture.js';
import { ColumnCheckService } from '../../repair/column-check.service.js';
import { ClaimStatusModule } from './claim-status.module.js';
import { OwnerRecordService } from './owner-record.service.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
const RENEWAL = { backupVersion: 2, number: 2 };
const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;

@Module({ imports: [BackupsModule, ClaimStatusModule], providers: [ColumnCheckService, TermsHandler] })
class ExtraModule {}

describeOnBothEngines('when a node derives an owner’s state from its records', (databases) => {
  let mail: MailingNode;
  let node: RecoveryNode;
  let first: SealedBackup;
  let heirs: ReturnType<typeof heirsOn>;
  beforeEach(async () => {
    mail = await startMailingNode(await databases.open(), undefined, undefined, [ExtraModule]);
    ({ node, sealed: first } = mail);
    heirs = heirsOn(node);
    node.clock.time += 1000;
  });
  afterEach(() => mail.stop());

  const addItem = (owner = 'ada', policy = {}, choices = {}) =>
    node.enrol(owner, policy, { origin: { ...originOf(keyOf(owner)), nonce: 'A'.repeat(22) as never }, ...choices });
  const approvedClaim = async () => {
    const built = await node.openClaim();
    await node.approve(built.claim.id);
    return built;
  };
  const signersOf = async ({ claim, session }: BuiltClaim, sealed: SealedBackup) => ({
    wanted: { claimId: claim.id, manifestId: sealed.manifest.id, path: 'recovery' as const },
    keys: { session: session.signing, claimKey: await node.claimKeyOf(sealed) },
  });
  const requestOf = async (built: BuiltClaim, sealed: SealedBackup, guardianIndex: number = OWN_INDEX) => {
    const { wanted, keys } = await signersOf(built, sealed);
    return buildReleaseRequest(
      { ...wanted, attempt: 1, guardianIndex },
      node.config,
      keys,
      node.clock.now(),
      systemRng,
    );
  };
  const release = (built: BuiltClaim, sealed: SealedBackup) =>
    codeOf(async () => node.releases.release((await requestOf(built, sealed)).text, false));
  const recover = async (sealed: SealedBackup, owner: string) => {
    const built = await approvedClaim();
    expect(await release(built, sealed)).toBe('ok');
    const { wanted, keys } = await signersOf(built, sealed);
    const fields = { ...wanted, backupId: idOf(sealed), newOwnerKey: textOf(keyOf(owner)) as never };
    await node.statements.accept({ text: buildOwnerKey(fields, node.config, keys, node.clock.now()).text }, 'client');
    return built;
  };
  const veto = ({ claim }: BuiltClaim, sealed = first) =>
    node.sayAs('ada', 'veto', { claimId: claim.id, backupId: idOf(sealed) });
  const daysLeft = async ({ claim }: BuiltClaim, { manifest } = first) => {
    const { backups } = await node.standing.get(node.db, claim.id);
    return (backups.find(({ row }) => row.manifest_id === manifest.id)!.state.releasableAt! - node.clock.now()) / DAY;
  };
  const statusesShown = async () => (await node.checkUpOf('ada')).claims.map(({ status }) => status);

  it('ignores the policy of a renewal that was never committed', async () => {
    await node.stage('ada', { delaySeconds: 0 }, RENEWAL);
    node.clock.time += 45 * DAY;
    const [stranger, recovery] = [await heirs.claim(), await node.openClaim()];
    await heirs.certify(stranger);
    const backups = [{ backupId: idOf(first), persons: [{ personId: stranger.claim.id, executorDigest: null }] }];
    for (const index of node.quorum) await heirs.matchAs(index, stranger, [], { number: 2, backups });
    await node.approve(recovery.claim.id, 0);
    expect(await release(recovery, first)).toBe('DELAY_NOT_OVER');
    node.clock.time += 60 * DAY;
    expect(await heirs.ticket(stranger, first)).toBe('EXECUTOR_NOT_NAMED');
  });

  it('treats a backup that was renamed to the claimed identity as new', async () => {
    await addItem('ada', {}, { lookup: 'former name' });
    const built = await approvedClaim();
    const renamed = await addItem('ada', {}, RENEWAL);
    expect(await release(built, renamed)).toBe('DELAY_NOT_OVER');
    node.clock.time += DELAY;
    expect(await release(built, renamed)).toBe('ok');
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
    expect(await daysLeft(built)).toBe(11);
  });

  it('keeps a wait when one approval more than needed is withdrawn', async () => {
    const built = await heirs.claim();
    await heirs.certify(built, first);
    await heirs.approveAs(node.others.at(-1)!, built);
    await heirs.matchAs(node.others.at(-1)!, built, [first]);
    node.clock.time += 20 * DAY;
    await node.voteAs(node.quorum[0]!, built.claim.id, 'reject');
    expect(await daysLeft(built)).toBe(8);
  });

  it('keeps a running wait under shorter terms, and a live claim through a reshare for theft', async () => {
    const slow = await addItem('ada', { delaySeconds: 20 * 86_400 });
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    const policies = { ...node.config.policies, recoveryDelaySeconds: 0 };
    for (const index of node.quorum)
      await node.takeAs(index, 'federation-terms', { configId: node.config.id, number: 1, name: 'New', policies });
    expect((await node.federationService.refresh())?.policies).toEqual(policies);
    expect(await release(built, first)).toBe('DELAY_NOT_OVER');
    node.clock.time += 40 * DAY;
    await node.moveTo({ afterTheft: true, now: node.clock.now() }, first, slow);
    await node.sweeper.sweep();
    await node.approve(built.claim.id, 20 * DAY);
    expect(await heirs.ticket(built, slow, 1, 'recovery')).toBe('ok');
  });

  it('keeps a veto through her recovery and for her next item, until guardians override the former key', async () => {
    const stopped = await approvedClaim();
    const { id: claimId } = stopped.claim;
    await veto(stopped);
    await recover(first, 'new phone');
    const next = await addItem('new phone');
    node.clock.time += DELAY;
    expect([await release(stopped, first), await release(stopped, next)]).toEqual(['CLAIM_VETOED', 'CLAIM_VETOED']);
    const backupId = idOf(next);
    await node.votes.vote(claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
    await node.overrides.override(claimId, { ...PAPERS, backupId }, OPERATOR);
    for (const index of node.fewer)
      await node.takeAs(index, 'override', { claimId, backupId, ownerKey: textOf(keyOf('ada')) });
    node.clock.time += 7 * DAY;
    expect([await release(stopped, first), await release(stopped, next)]).toEqual(['CLAIM_VETOED', 'ok']);
  });

  it('lets guardians override a key on an item for what it did to another', async () => {
    const other = await addItem();
    await mail.checkIn();
    const { id } = (await approvedClaim()).claim;
    await node.votes.vote(id, { decision: 'approve', ...PAPERS }, OPERATOR);
    expect(await codeOf(() => node.overrides.override(id, { ...PAPERS, backupId: idOf(other) }, OPERATOR))).toBe('ok');
  });

  it('overrides a key on all her items in one action, which voids a thief’s conditions on each', async () => {
    const [other, planted] = [await addItem(), await addItem('stranger')];
    const built = await approvedClaim();
    const { id: claimId } = built.claim;
    await node.votes.vote(claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
    const override = () => node.overrides.override(claimId, { ...PAPERS, backupId: idOf(first) }, OPERATOR);
    expect(await codeOf(override)).toBe('NOTHING_TO_OVERRIDE');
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
      for (const index of node.fewer) await node.takeAs(index, 'override', { claimId, backupId, ownerKey });
    expect(await release(built, other)).toBe('DELAY_NOT_OVER');
    node.clock.time += 7 * DAY;
    expect(await release(built, other)).toBe('ok');
  });

  it('opens no later version to a claim that has had a release, and makes other claims wait again', async () => {
    const [leaked, rival] = [await approvedClaim(), await approvedClaim()];
    expect(await release(leaked, first)).toBe('ok');
    node.clock.time += 1000;
    const later = [await node.enrol('ada', {}, RENEWAL), await addItem()];
    for (const sealed of later) expect(await release(rival, sealed)).toBe('DELAY_NOT_OVER');
    node.clock.time += DELAY;
    for (const sealed of [first, ...later]) expect(await release(leaked, sealed)).toBe('BACKUP_SUPERSEDED');
    for (const sealed of later) expect(await release(rival, sealed)).toBe('ok');
  });

  it.each<[string, (built: BuiltClaim) => Promise<unknown>]>([
    [
      'a fresh start',
      async () => {
        await node.markReleased(await approvedClaim(), first);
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
  ])('warns the owner once more when %s starts a recovery’s wait again', async (_name, restart) => {
    const warning = 'ada@example.org: Wardkeep: Your guardians have approved a recovery';
    await mail.start();
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    expect(await mail.later(1000)).toContain(warning);
    node.clock.time += 1000;
    await restart(built);
    expect(await mail.later(1000)).toEqual([warning]);
    expect(await mail.later(1000)).toEqual([]);
  });

  it('warns the owner of the heirs’ new date when she undoes a deletion, but not after an ordinary renewal', async () => {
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
    expect(await mail.later(1000)).toEqual([]);
    await node.sayAs('ada', 'deletion', { backupId: idOf(first), nonce: 'A'.repeat(43) });
    await mail.later(31 * DAY);
    const revived = await node.enrol('ada', {}, { ...choices, backupVersion: 3, number: 3 });
    expect(await daysLeft(built, revived)).toBe(14);
    await node.sweeper.sweep();
    await mail.settle();
    const day = new Date(node.clock.now() + 14 * DAY).getUTCDate();
    const hers = server.mails.filter((each) => headerOf(each, 'To') === 'ada@example.org');
    expect(hers.map((each) => each.replaceAll(/=\r?\n/g, ''))).toEqual([
      expect.stringMatching(`claimant from \\D*${day}\\b`),
    ]);
    expect(await mail.read()).toContain('ada@example.org: Wardkeep: Your guardians believe that you have died');
    expect(await mail.later(8 * DAY)).toContainEqual(expect.stringContaining('Less than a week is left'));
  });

  it('refuses a recovery the version that it rotated to, and still serves the one that it opened', async () => {
    const built = await recover(first, 'new phone');
    const rotated = await node.enrol('new phone', {}, { ...RENEWAL, origin: originOf(keyOf('ada')) });
    node.clock.time += DELAY;
    expect([await release(built, rotated), await release(built, first)]).toEqual(['BACKUP_SUPERSEDED', 'ok']);
  });

  it('counts a veto on one item as a sign of life for all, and not for a spouse who shares the key', async () => {
    const will = await addItem('ada', {}, { heirs: { ...INHERITANCE_POLICY, silenceSeconds: 180 * 86_400 } });
    node.clock.time += 200 * DAY;
    await node.deaths.publish({ identity: IDENTITY, contact: '+41 44' }, OPERATOR);
    node.clock.time += 1000;
    const answers = () => node.get(DeathQuestionService).list({ backup_id: [idOf(will)] });
    await addItem('ada', {}, { lookup: 'spouse', origin: { ...originOf(keyOf('ada')), nonce: 'Q'.repeat(22) } });
    expect(await answers()).toMatchObject([{ status: 'asked' }]);
    await veto(await heirs.claim());
    expect(await answers()).toMatchObject([{ status: 'answered' }]);
    const again = await heirs.claim();
    await heirs.certify(again, will);
    expect(await daysLeft(again, will)).toBe(180);
  });

  const plant = async (from: number, to: number) => {
    for (let at = from; at < to; at++) await node.enrol(`planter ${at}`);
  };

  it('reads no more for her release and her check-up when more backups are planted under her name', async () => {
    await plant(0, 9);
    const built = await approvedClaim();
    await mail.start();
    await mail.read();
    const rowsRead = async () => {
      const lists = jest.spyOn(node.get(OwnerRecordService), 'read');
      expect(await heirs.ticket(built, first, 11, 'recovery')).toBe('PATH_LOCKED');
      expect(await statusesShown()).toEqual(['releasable']);
      const most = Math.max(...lists.mock.calls.map(([, rows]) => rows.length));
      lists.mockRestore();
      return most;
    };
    expect(await rowsRead()).toBe(1);
    await plant(9, 12);
    expect(await rowsRead()).toBe(1);
  });

  it('follows her keys through two recoveries among planted backups', async () => {
    const left = await addItem();
    await plant(0, 9);
    const stopped = await approvedClaim();
    await veto(stopped, left);
    await recover(first, 'second phone');
    const added = await addItem('second phone');
    await recover(first, 'third phone');
    const last = await addItem('third phone');
    for (const sealed of [first, left, added, last]) expect(await release(stopped, sealed)).toBe('CLAIM_VETOED');
  });

  it('keeps owners apart among planted backups: a release to one neither bars nor shortens the claim for another', async () => {
    await plant(0, 9);
    const slow = await node.enrol('namesake', { delaySeconds: 30 * 86_400 });
    const built = await approvedClaim();
    const { expires_at } = await node.standing.getClaim(built.claim.id);
    expect(await release(built, first)).toBe('ok');
    expect(await node.standing.getClaim(built.claim.id)).toMatchObject({ status: 'released', expires_at });
    node.clock.time += 40 * DAY;
    expect(await daysLeft(built, slow)).toBeLessThan(0);
    expect(await release(built, await node.enrol('namesake', {}, RENEWAL))).toBe('ok');
  });

  const remove = (sealed: SealedBackup) =>
    node.sayAs('ada', 'deletion', { backupId: idOf(sealed), nonce: 'A'.repeat(43) });

  it.each(['open', 'approved', 'vetoed', 'released'])(
    'keeps a deleted backup until a recovery that is %s expires',
    async (status) => {
      const backup = await addItem();
      const built = await (status === 'open' ? node.openClaim() : approvedClaim());
      if (status === 'vetoed') await veto(built);
      if (status === 'released') await release(built, first);
      await remove(backup);
      const claim = await node.standing.getClaim(built.claim.id);
      expect(claim.status).toBe(status);
      // Only the agreed time counts, not this node's clock.
      node.clock.time += 400 * DAY;
      expect(await node.retirement.sweep(claim.expires_at - 1)).toBe(0);
      expect(await node.retirement.sweep(claim.expires_at)).toBe(1);
    },
  );

  it('keeps a backup that an overridden key deleted, also after the claim has expired', async () => {
    await remove(first);
    const { id: claimId } = (await approvedClaim()).claim;
    for (const index of node.quorum)
      await node.takeAs(index, 'override', { claimId, backupId: idOf(first), ownerKey: textOf(keyOf('ada')) });
    node.clock.time += 400 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
  });

  it.each([
    ['after a release, for good', true, 0],
    ['before any release, until the claim would expire', false, 1],
  ])('keeps what a thief deleted when she withdraws her claim %s', async (_, isReleased, erased) => {
    const deleted = await addItem();
    await remove(deleted);
    const built = await approvedClaim();
    for (const index of node.quorum)
      await node.takeAs(index, 'override', {
        claimId: built.claim.id,
        backupId: idOf(deleted),
        ownerKey: textOf(keyOf('ada')),
      });
    node.clock.time += 8 * DAY;
    if (isReleased) await release(built, first);
    await node.statements.accept(
      { text: node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id }) },
      'client',
    );
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    node.clock.time += 400 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(erased);
  });

  it('counts a veto whose backup this node never had, but not a stranger’s', async () => {
    const unknown = await node.enrol('new phone');
    const built = await approvedClaim();
    await node.sayAs('new phone', 'veto', { claimId: built.claim.id, backupId: idOf(unknown) });
    expect(await heirs.ticket(built, first, 1, 'recovery')).toBe('ok');
    await node.db.write((tx) =>
      tx.execute("UPDATE backups SET backup_id = 'other' WHERE backup_id = ?", [idOf(unknown)]),
    );
    expect(await release(built, first)).toBe('CLAIM_VETOED');
  });

  it('erases a deleted backup once she has vetoed the heirs on another item', async () => {
    const deleted = await addItem();
    const built = await heirs.claim();
    await heirs.approveAs(node.others[0]!, built);
    await remove(deleted);
    node.clock.time += 8 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    await veto(built);
    expect(await node.retirement.sweep(node.clock.now())).toBe(1);
  });

  it('erases nothing because of a wrong column, and corrects the columns of versions and claims', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    const checks = node.get(ColumnCheckService);
    const columns = () => node.backups.listVersions(node.db, idOf(first));
    const right = await columns();
    await node.db.write((tx) => tx.execute('UPDATE backups SET delete_at = 1, policy_number = 77'));
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    expect([await checks.checkBackup(renewed.manifest.id), await checks.checkBackup(first.manifest.id)]).toEqual([
      true,
      false,
    ]);
    expect(await columns()).toEqual(right);
    const { id } = (await approvedClaim()).claim;
    const claim = await node.standing.getClaim(id);
    await node.db.write((tx) => tx.execute("UPDATE claims SET status = 'open', approved_at = NULL, expires_at = 1"));
    node.clock.time += 8 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    expect([await checks.checkClaims(), await checks.checkClaims()]).toEqual([[id], []]);
    expect(await node.standing.getClaim(id)).toEqual(claim);
  });

  it('reports a renewed backup that only other guardians released as released, and sends no reminder', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    await mail.start();
    const built = await approvedClaim();
    await mail.read();
    expect(await statusesShown()).toEqual(['releasable']);
    for (const index of node.quorum) {
      const { id, text } = await requestOf(built, renewed, index);
      const { wanted } = await signersOf(built, renewed);
      await node.statements.accept({ text }, `peer/${index}`);
      await node.takeAs(index, 'release', { ...wanted, requestId: id, certificate: [id], sealedDigest: id });
    }
    expect(await statusesShown()).toEqual(['released']);
    expect(await mail.later(0)).toEqual(['ada@example.org: Wardkeep: Your backup was released']);
    expect((await node.standing.getClaim(built.claim.id)).status).toBe('released');
    for (let week = 0; week < 5; week++) expect(await mail.later(6 * DAY)).toEqual([]);
  });
});

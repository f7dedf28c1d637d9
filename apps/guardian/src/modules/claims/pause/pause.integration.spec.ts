// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { buildOwnerKey, type BuiltClaim, findClaimantStep, type SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, DELAY, keyOf, OPERATOR, START, textOf, releaseRequestOf } from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { emptyPeers, OWN_INDEX } from '../../../testing/node-under-test.js';
import { CaseTasksService } from '../../cases/case-tasks.service.js';
import { ObjectionsController } from '../../cases/objections.controller.js';
import { claimantFactsOf } from '../../notifications/queue/claimant-facts.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';
import { DismissalService } from './dismissal.service.js';
import { OwnerPauseService } from './owner-pause.service.js';
import { PauseLinkService } from './pause-link.service.js';

const WEEK = 7 * 86_400_000;

describeOnBothEngines('pausing a claim', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  let claimId: BuiltClaim['claim']['id'];
  let holding: number[];
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
    [claimId, holding] = [built.claim.id, node.others];
    node.peers.answer = async (index, path, content) =>
      path === '/peer/v1/push'
        ? { results: [{ id: claimId, accepted: holding.includes(index) }] }
        : emptyPeers(index, path, content);
  });
  afterEach(() => node.stop());

  const linkOf = (recipient: string) => node.get(PauseLinkService).urlOf(claimId, recipient, 'en');
  const tokenOf = (recipient = 'owner') => linkOf(recipient).split('#/pause/')[1]!;
  const show = async () => node.get(OwnerPauseService).show(tokenOf());
  const tap = async (recipient?: string) => node.get(OwnerPauseService).pause(tokenOf(recipient));
  const pauseAsOperator = () => codeOf(() => node.get(ObjectionsController).pause(claimId, OPERATOR));
  const signed = () => node.count('statements', "type = 'pause'");
  const task = async (wanted = 'objection') =>
    (await node.get(CaseTasksService).listWaiting()).find(({ kind }) => kind === wanted)?.key;
  const objections = async () => (await node.cases.get(claimId)).objections!.map(({ id }) => id);
  const dismiss = (ids: string[]) => node.get(DismissalService).dismiss(claimId, ids, [], OPERATOR);
  const query = () =>
    node.queries.query(
      node.signAsClaimant(built, 'claim-query', { claimId, nonce: encodeBase64url(systemRng.bytes(32)) }),
    );
  const step = async () =>
    findClaimantStep(claimantFactsOf(await node.standing.get(node.db, claimId), node.clock.now()), node.clock.now());
  const wanted = () => ({ claimId, manifestId: sealed.manifest.id, path: 'recovery' as const });
  const keys = async () => ({ session: built.session.signing, claimKey: await node.claimKeyOf(sealed) });
  const release = async () => {
    const asked = { ...wanted(), attempt: 1, guardianIndex: OWN_INDEX };
    const { text, kem } = releaseRequestOf(asked, node.config, await keys(), node.clock.now(), systemRng);
    return codeOf(() => node.releases.release(text, false, kem));
  };
  const releaseEverywhere = async () => {
    await node.approve(claimId);
    await release();
    for (const index of node.others)
      await node.takeAs(index, 'release', {
        ...wanted(),
        requestId: claimId,
        certificate: [claimId],
        sealedDigest: claimId,
      });
  };
  const takeOver = async (origin: 'client' | 'peer/2' = 'client') => {
    const fields = {
      ...wanted(),
      backupId: sealed.manifest.body.header.backupId,
      newOwnerKey: textOf(keyOf('new')) as never,
    };
    const { text } = buildOwnerKey(fields, node.config, await keys(), node.clock.now());
    return codeOf(() => node.statements.accept({ text }, origin));
  };

  it('signs nothing for a look, one pause for many taps, and adds one week in all', async () => {
    await node.approve(claimId, 0);
    expect([(await show()).status, await signed()]).toEqual(['open', 0]);
    await Promise.all([tap(), tap()]);
    expect(await signed()).toBe(1);
    node.clock.time += DELAY + WEEK - 1;
    await node.takeAs(2, 'pause', { claimId });
    expect(await tap()).toMatchObject({ status: 'paused', until: START + DELAY + WEEK });
    expect(await release()).toBe('DELAY_NOT_OVER');
    node.clock.time += 1;
    expect([(await tap()).status, await release()]).toEqual(['over', 'ok']);
  });

  it('says "paused" only once n − q + 1 guardians hold the pause', async () => {
    holding = node.closing.slice(2);
    expect([(await tap()).status, await pauseAsOperator()]).toEqual(['unconfirmed', 'PAUSE_UNCONFIRMED']);
    holding = node.closing.slice(1);
    expect((await tap('second address')).status).toBe('paused');
  });

  it('throws PAUSE_LINK_INVALID for a cut or altered token', async () => {
    const token = tokenOf();
    for (const bad of [
      '',
      '\ud800',
      token.slice(0, -5),
      token.replace(claimId, node.config.id),
      token.replace(/\..{8}/, '.AAAAAAAA'),
    ])
      expect(await codeOf(() => node.get(OwnerPauseService).pause(bad))).toBe('PAUSE_LINK_INVALID');
  });

  it('is signed even if every peer is below the version floor', async () => {
    await reportVersion(node, node.others, BELOW_FLOOR);
    expect([await pauseAsOperator(), await signed()]).toEqual(['ok', 1]);
  });

  it('alerts again for the owner after an accomplice’s pause, and after a dismissal', async () => {
    await tap('accomplice');
    const [first, seen] = [await task(), await objections()];
    await tap();
    await dismiss(seen);
    const second = await task();
    await dismiss(await objections());
    expect([await task(), (await show()).page.button]).toEqual([undefined, 'Alert my guardians']);
    node.clock.time += 1;
    await tap();
    expect(new Set([undefined, first, second, await task()]).size).toBe(4);
    expect(await codeOf(() => dismiss([claimId]))).toBe('OBJECTION_NOT_FOUND');
  });

  it('bounds the pauses by link, and keeps room for operators', async () => {
    for (let at = 0; at < 17; at += 1) expect((await tap(`address ${at}`)).status).toBe('paused');
    expect([await signed(), await pauseAsOperator(), await signed()]).toEqual([12, 'ok', 13]);
  });

  it('raises a task for a rejection of an admitted claim, until this guardian rejects too', async () => {
    await node.voteAs(2, claimId, 'reject');
    expect(await task('rejection')).toBeUndefined();
    await node.voteAs(3, claimId);
    expect([await task('rejection'), await task('objection')]).toEqual([expect.any(String), undefined]);
    expect((await show()).page.guardians.filter((line) => line.includes('has rejected'))).toHaveLength(1);
    await node.voteAs(OWN_INDEX, claimId, 'reject');
    expect(await task('rejection')).toBeUndefined();
  });

  it('takes an approval as the answer to earlier rejections, but not to a pause', async () => {
    await node.voteAs(2, claimId, 'reject');
    await tap();
    await node.voteAs(OWN_INDEX, claimId);
    const open = (await node.cases.get(claimId)).objections!.filter(({ isDismissed }) => !isDismissed);
    expect(open).toMatchObject([{ kind: 'link' }]);
  });

  it('raises no task on a claim that the owner has vetoed', async () => {
    await node.approve(claimId);
    await tap();
    await node.sayAs('ada', 'veto', { claimId, backupId: sealed.manifest.body.header.backupId });
    expect(await task()).toBeUndefined();
  });

  const veto = (owner = 'ada', { manifest } = sealed) =>
    node.sayAs(owner, 'veto', { claimId, backupId: manifest.body.header.backupId });
  const STOPPED = { status: 'ended', page: { title: 'This claim is stopped', button: null } };

  it.each([
    ['before its approval', () => node.voteAs(2, claimId)],
    ['during its wait', () => node.approve(claimId, 0)],
    ['after a release', releaseEverywhere],
  ])('offers and signs no pause for a claim that she has stopped %s', async (_, advance) => {
    await advance();
    await veto();
    expect([await show(), await tap(), await signed()]).toMatchObject([STOPPED, STOPPED, 0]);
    expect((await show()).page.advice.join()).not.toContain('stop the claim');
  });

  it('offers a pause while the claim can reach another device’s backup, and again once her veto is overridden', async () => {
    const laptop = await node.enrol('laptop');
    await node.approve(claimId, 0);
    await veto();
    expect((await show()).status).toBe('open');
    await veto('laptop', laptop);
    expect(await show()).toMatchObject(STOPPED);
    const about = { claimId, backupId: sealed.manifest.body.header.backupId, ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'override', about);
    expect((await tap()).status).toBe('paused');
  });

  it('tells the claimant after q approvals, in one mail with the new date', async () => {
    await node.voteAs(2, claimId);
    const before = [await query(), await step()];
    await tap();
    expect([await query(), await step()]).toEqual(before);
    await node.approve(claimId, 0);
    const date = START + DELAY + WEEK;
    expect(await query()).toMatchObject({ hasPause: true, delayEndsAt: date });
    const told = await step();
    expect(told).toMatchObject({ event: 'paused', date });
    node.clock.time += DELAY;
    expect([await step(), await query()]).toMatchObject([told!, { hasPause: true, backups: [{ releasableAt: date }] }]);
    node.clock.time += WEEK;
    expect([(await step())?.key, (await query()).hasPause]).toEqual(['ready/1/paused', undefined]);
  });

  it('keeps the link through a reshare, and counts a former guardian’s late pause', async () => {
    await node.approve(claimId);
    const [token, former] = [tokenOf(), node.federation];
    await node.moveOn(sealed);
    await node.takeAs(2, 'pause', { claimId }, former);
    expect(await query()).toMatchObject({ hasPause: true });
    holding = node.others;
    expect((await node.get(OwnerPauseService).pause(token)).status).toBe('paused');
  });

  it('delays the take-over of a released backup', async () => {
    await releaseEverywhere();
    expect((await tap()).page.advice[0]).toContain('already opened');
    expect(await takeOver()).toBe('DELAY_NOT_OVER');
    node.clock.time += WEEK;
    expect(await takeOver()).toBe('ok');
  });

  it.each([
    ['during', 0, 'DELAY_NOT_OVER'],
    ['after', 1, 'ok'],
  ])('answers a peer’s take-over, if paused %s the wait', async (_, late, code) => {
    await node.approve(claimId, DELAY + late);
    await tap();
    expect([await takeOver(), await takeOver('peer/2')]).toEqual(['DELAY_NOT_OVER', code]);
  });

  it.each(['approved', 'released'])('ends a claim that is %s with n − q + 1 rejections', async (status) => {
    await (status === 'released' ? releaseEverywhere() : node.approve(claimId));
    for (const index of node.closing) await node.voteAs(index, claimId, 'reject');
    expect([await release(), await takeOver(), await pauseAsOperator()]).toEqual([
      'CLAIM_REJECTED',
      'CLAIM_REJECTED',
      'CLAIM_CLOSED',
    ]);
    expect([(await tap()).status, (await query()).status, await task()]).toEqual(['ended', 'rejected', undefined]);
  });
});

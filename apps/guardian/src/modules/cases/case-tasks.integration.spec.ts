// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type BuiltClaim, type SealedBackup, statementIdField } from '@wardkeep/protocol/internal';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, INHERITANCE_POLICY, DAY, DEATH, heirsOn, NOTARY } from '../../testing/heirs.fixture.js';
import { CaseProgressService } from './case-progress.service.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import { CaseTasksService } from './case-tasks.service.js';
import { ClaimCountsRepository } from './claim-counts.repository.js';

describeOnBothEngines('when cases have tasks for a guardian', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
  });
  afterEach(() => node.stop());

  const MET = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
  const idOf = (sealed: SealedBackup) => sealed.manifest.body.header.backupId;
  const veto = (owner: string, { claim }: BuiltClaim, sealed: SealedBackup) =>
    node.sayAs(owner, 'veto', { claimId: claim.id, backupId: idOf(sealed) });

  /** The stage and tasks of the only case. The case page, the inbox, its counts and the list for mail must agree. */
  async function seen({ claim }: BuiltClaim): Promise<string> {
    const { progress, needsVote } = await node.cases.get(claim.id);
    const kinds = progress!.tasks.map(({ kind }) => kind);
    const { cases, groups } = await node.cases.list({ status: 'todo', limit: 10 });
    expect(cases.map((one) => one.progress)).toEqual(kinds.length === 0 ? [] : [progress]);
    expect(groups).toMatchObject({ todo: cases.length, waiting: Number(progress!.stage === 'waiting') });
    expect((await node.get(CaseTasksService).listWaiting()).map(({ kind }) => kind)).toEqual(kinds);
    expect(needsVote).toBe(kinds.includes('vote') || kinds.includes('check-death'));
    return [progress!.stage, ...kinds].join(' ');
  }

  async function approveHeirs(built: BuiltClaim): Promise<void> {
    node.clock.time += DAY;
    const date = new Date(node.clock.now()).toISOString().slice(0, 10);
    for (const index of node.fewer) await heirs.approveAs(index, built, { date });
    await node.identityChecked(built.claim.id);
    await node.votes.vote(built.claim.id, { ...APPROVE, death: { ...DEATH, date } }, OPERATOR);
  }

  function match({ claim }: BuiltClaim, ...sealed: SealedBackup[]): Promise<void> {
    const persons = [{ personId: claim.id, executorDigest: NOTARY }];
    const seenPapers = (['death', 'identity'] as const).map((kind) => ({ kind, digest: null }));
    const backups = sealed.map((each) => ({ backupId: idOf(each), persons }));
    return node.matches.match(claim.id, { seen: seenPapers, backups }, OPERATOR);
  }

  it('follows an inheritance from admission to the end of its waiting period', async () => {
    const sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
    const built = await heirs.claim();
    expect(await seen(built)).toBe('unadmitted admit');
    await heirs.admitAs(node.others[0]!, built);
    expect(await seen(built)).toBe('voting vote');
    await approveHeirs(built);
    expect(await seen(built)).toBe('matching match');
    await match(built, sealed);
    expect(await seen(built)).toBe('matching');
    node.clock.time += 1000;
    await node.statements.accept(heirs.signJoin(built).carried, 'client');
    expect(await seen(built)).toBe('matching rematch');
    await match(built, sealed);
    for (const index of node.fewer) await heirs.matchAs(index, built, [sealed]);
    expect(await seen(built)).toBe('waiting');
    node.clock.time += 1000;
    await node.enrol('later', undefined, { heirs: INHERITANCE_POLICY });
    expect(await seen(built)).toBe('waiting question rematch');
    const ids = (await node.cases.get(built.claim.id)).keyQuestions!.map(({ id }) => id);
    await node.get(DismissalService).dismiss(built.claim.id, ids, ids, OPERATOR);
    await match(built, sealed);
    node.clock.time += 28 * DAY;
    expect(await seen(built)).toBe('ready');
  });

  it('asks for no vote on a vetoed inheritance claim, unless another backup remains', async () => {
    const [first, second] = [
      await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY }),
      await node.enrol('namesake'),
    ];
    const built = await heirs.claim();
    await heirs.admitAs(node.others[0]!, built);
    await node.identityChecked(built.claim.id);
    await veto('namesake', built, second);
    expect(await seen(built)).toBe('voting vote');
    await veto('ada', built, first);
    expect(await seen(built)).toBe('vetoed');
    expect(await node.cases.list({ status: 'live', limit: 1 })).toMatchObject({ waiting: 0, groups: { vetoed: 1 } });
  });

  it("gives the owner's waiting period, and asks for the approvals that the owner requires", async () => {
    const approvals = node.quorum.length + 1;
    await node.enrol('ada', { delaySeconds: 20 * 86_400, approvals });
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    expect(await seen(built)).toBe('voting vote');
    await node.votes.vote(built.claim.id, { decision: 'approve', ...MET }, OPERATOR);
    expect(await seen(built)).toBe('waiting');
    expect((await node.cases.get(built.claim.id)).progress?.waitEndsAt).toBe(node.clock.now() + 20 * DAY);
  });

  it('asks to join an unlock and an override that others have signed', async () => {
    const sealed = await node.enrol();
    const built = await node.openClaim();
    const [claimId, manifestId, other] = [built.claim.id, sealed.manifest.id, node.quorum[0]!];
    await node.votes.vote(claimId, { decision: 'approve', ...MET }, OPERATOR);
    await node.approve(claimId);
    await node.takeAs(other, 'unlock', { manifestId, path: 'recovery', limit: 25 });
    expect(await seen(built)).toBe('ready unlock');
    await node.unlocks.unlock(claimId, { manifestId, path: 'recovery', limit: 25 }, OPERATOR);
    expect(await seen(built)).toBe('ready');
    await veto('ada', built, sealed);
    expect(await seen(built)).toBe('vetoed');
    await node.takeAs(other, 'override', {
      claimId,
      backupId: idOf(sealed),
      ownerKey: sealed.manifest.body.signer.key,
    });
    expect(await seen(built)).toBe('vetoed override');
    await node.overrides.override(claimId, { backupId: idOf(sealed), since: 0, ...MET }, OPERATOR);
    expect(await seen(built)).toBe('vetoed');
  });

  it('keeps a vote through a reshare, and drops the task of an expired claim', async () => {
    const voted = await node.openClaim();
    await node.votes.vote(voted.claim.id, { decision: 'approve', ...MET }, OPERATOR);
    await node.moveOn();
    expect(await seen(voted)).toBe('voting');
    const ignored = await node.openClaim();
    expect(await seen(ignored)).toBe('voting vote');
    node.clock.time += 31 * DAY;
    expect(await seen(ignored)).toBe('expired');
  });

  it('pages through cases that opened at the same time, and evaluates none but those on the page', async () => {
    for (let made = 0; made < 5; made += 1) await heirs.openAny();
    const progress = node.get(CaseProgressService);
    const of = progress.of.bind(progress);
    let evaluated = 0;
    progress.of = (...args) => ((evaluated += 1), of(...args));
    const first = await node.cases.list({ status: 'todo', limit: 2 });
    expect([first.cases.length, first.groups?.todo, evaluated]).toEqual([2, 5, 2]);
    const { openedAt: before, claimId } = first.cases[1]!;
    const rest = await node.cases.list({
      status: 'todo',
      limit: 10,
      before,
      beforeId: statementIdField.parse(claimId),
    });
    expect(new Set([...first.cases, ...rest.cases].map((one) => one.claimId)).size).toBe(5);
    expect(rest.cases).toHaveLength(3);
  });

  it('announces each task once, across processes, and again if announcing failed', async () => {
    const start = () =>
      new CaseTasksService(
        node.db,
        node.clock,
        node.federationService,
        node.get(ClaimCountsRepository),
        node.standing,
        node.get(CaseProgressService),
        node.get(NonceRepository),
      );
    const [one, two] = [start(), start()];
    let sent = 0;
    const send = async (): Promise<void> => void (sent += 1);
    const built = await heirs.claim();
    await expect(one.announce(() => Promise.reject(new Error('outbox failed')))).rejects.toThrow('outbox failed');
    await Promise.all([one.announce(send), two.announce(send)]);
    await start().announce(send);
    expect(sent).toBe(1);
    await heirs.admitAs(node.others[0]!, built);
    for (const each of [one, two, one]) await each.announce(send);
    expect(sent).toBe(2);
  });
});

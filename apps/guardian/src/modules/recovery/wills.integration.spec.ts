// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import {
  buildKemOffer,
  buildWillOwnerKey,
  type BuiltClaim,
  EMPTY_PLAN,
  requestNonce,
  type SealedBackup,
  sessionKemKeyPair,
} from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { systemRng } from '@wardkeep/crypto/internal';
import { codeOf, IDENTITY, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY, HEIR, INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { updateRows } from '../../testing/tables.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { CasesService } from '../cases/cases.service.js';
import { idOf, type OwnerNode, startOwnerNode } from '../claims/status/owner-node.fixture.js';
import { VoteService } from '../claims/voting/vote.service.js';
import { ClaimQueryService } from '../release/claim-query.service.js';
import { WillService } from './will.service.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
const nonce = NOTARY;

describeOnBothEngines('when the owner of a will recovers', (databases) => {
  let node: OwnerNode['node'], ada: OwnerNode['ada'], mail: OwnerNode['mail'];
  let first: SealedBackup, will: SealedBackup;

  const addWill = (letter: string, more = {}) =>
    node.enrol('ada', undefined, {
      isWill: true,
      heirs: INHERITANCE_POLICY,
      origin: { ...originOf(keyOf('ada')), nonce: letter.repeat(22) as never },
      plan: { owner: { ...EMPTY_PLAN.owner, mail: 'will@example.org' }, facts: 'born in Bern' },
      ...more,
    });
  beforeEach(async () => {
    ({ node, ada, mail, first } = await startOwnerNode(await databases.open()));
    will = await addWill('A');
  });
  afterEach(() => mail.stop());

  function takeOver(
    { claim, session }: BuiltClaim,
    { sealed = will, key = 'new', signer = session.signing, isRelayed = false } = {},
  ) {
    const wanted = { claimId: claim.id, backupId: idOf(sealed), manifestId: sealed.manifest.id };
    const { text } = buildWillOwnerKey(
      wanted,
      node.config,
      { session: signer, newOwner: keyOf(key) },
      node.clock.now(),
    );
    return codeOf(() => node.statements.accept({ text }, isRelayed ? 'peer/2' : 'client'));
  }
  async function shownTo(built: BuiltClaim, { withKem = true } = {}) {
    const kem = withKem ? buildKemOffer(sessionKemKeyPair(built.session.signing), systemRng) : undefined;
    const fields = { claimId: built.claim.id, nonce: requestNonce(kem, systemRng) };
    return (await node.get(ClaimQueryService).query(node.signAsClaimant(built, 'claim-query', fields), { kem })).wills;
  }
  const caseOf = ({ claim }: BuiltClaim) => node.get(CasesService).get(claim.id);
  const deleteAs = (owner: string) => codeOf(() => node.sayAs(owner, 'deletion', { backupId: idOf(will), nonce }));
  const subjectsToWill = async () => (await mail.read()).filter((line) => line.startsWith('will@')).join();

  it('warns her, waits, and only then hands over the key and the plan', async () => {
    await mail.start();
    const built = await ada.recover(first, 'new');
    expect(await subjectsToWill()).toContain('plan is moving to a new device');
    expect(await node.claimsShownTo('ada')).toMatchObject([{ backupId: idOf(will) }]);
    node.clock.time += 14 * DAY - 1;
    expect([await takeOver(built), await takeOver(built, { isRelayed: true })]).toEqual([
      'WILL_NOT_READY',
      'WILL_NOT_READY',
    ]);
    node.clock.time += 1;
    expect((await shownTo(built))?.map(({ status, owned }) => [status, owned])).toEqual([['ready', undefined]]);
    expect(await takeOver(built, { signer: keyOf('stranger') })).not.toBe('ok');
    expect(await takeOver(built)).toBe('ok');
    expect(await subjectsToWill()).toContain('plan has moved');
    node.clock.time += 1;
    expect([await takeOver(built), await takeOver(built, { key: 'other' })]).toEqual(['ok', 'WILL_NOT_READY']);
    expect(await shownTo(built)).toMatchObject([
      { status: 'taken-over', owned: { ownerKey: textOf(keyOf('new')), sealedKey: expect.any(String) } },
    ]);
    const withoutKem = await shownTo(built, { withKem: false });
    expect(withoutKem?.map(({ status, owned }) => [status, owned])).toEqual([['taken-over', undefined]]);
    expect(await deleteAs('ada')).not.toBe('ok');
    expect(await deleteAs('new')).toBe('ok');
  });

  it('leaves alone the will of a spouse who shared the phone', async () => {
    const sealed = await addWill('Q', { lookup: HEIR });
    const built = await ada.recover(first, 'new');
    node.clock.time += 15 * DAY;
    expect(await shownTo(built)).toMatchObject([{ backupId: idOf(will) }]);
    expect(await takeOver(built, { sealed })).toBe('WILL_NOT_READY');
  });

  it("keeps a slip's holder to her name through a recovery, the will's take-over and a second recovery", async () => {
    await node.db.write((tx) => updateRows(tx, 'owners', { needs_slip: 1 }, {}));
    const enrolAnother = (owner: string) => codeOf(() => ada.addItem(owner, {}, { lookup: HEIR }));
    const built = await ada.recover(first, 'new');
    node.clock.time += 15 * DAY;
    expect([await takeOver(built), await enrolAnother('new')]).toEqual(['ok', 'INVITE_OTHER_NAME']);
    await ada.recover(await ada.addItem('new'), 'third');
    expect(await enrolAnother('third')).toBe('INVITE_OTHER_NAME');
  });

  it('refuses looser conditions from the new key, and accepts stricter ones', async () => {
    const built = await ada.recover(first, 'new');
    node.clock.time += 15 * DAY;
    await takeOver(built);
    const change = (changes: object) => {
      const paths = { inheritance: { ...INHERITANCE_POLICY, ...changes } };
      return codeOf(() =>
        node.sayAs('new', 'policy', { backupId: idOf(will), number: 2, paths, plan: null, parcelDigests: [] }),
      );
    };
    expect(await change({ waitingSeconds: 7 * 86_400 })).toBe('WILL_NOT_RENEWED');
    expect(await change({ executors: [{ digest: textOf(keyOf('heir')) }] })).toBe('WILL_NOT_RENEWED');
    expect(await change({ waitingSeconds: 20 * 86_400 })).toBe('ok');
  });

  it('needs q guardians at the version floor, except to follow a peer', async () => {
    const built = await ada.recover(first, 'new');
    node.clock.time += 15 * DAY;
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    expect(await shownTo(built)).toMatchObject([{ status: 'ready' }]);
    expect([await takeOver(built), await takeOver(built, { isRelayed: true })]).toEqual(['GUARDIAN_OUTDATED', 'ok']);
  });

  it('includes a will in the override of a backup, unless it is deleted', async () => {
    const built = await ada.approvedClaim();
    const covered = async () => (await caseOf(built)).backups[0]?.toOverride?.backupIds;
    expect(await covered()).toEqual([idOf(first), idOf(will)]);
    await deleteAs('ada');
    expect(await covered()).toEqual([idOf(first)]);
  });

  it('lets approvers match the will after a second meeting, and then waits 90 days', async () => {
    const built = await node.openClaim();
    const about = { claimId: built.claim.id, backupId: idOf(will) };
    const match = (more = {}) =>
      codeOf(() => node.get(WillService).match(about.claimId, { ...PAPERS, backupId: idOf(will), ...more }, OPERATOR));
    expect(await match()).toBe('NOT_APPROVED_HERE');
    await node.get(VoteService).vote(about.claimId, { decision: 'approve', ...PAPERS }, OPERATOR);
    expect([await match(), await shownTo(built), (await caseOf(built)).wills]).toEqual([
      'BACKUP_NOT_CLAIMED',
      undefined,
      undefined,
    ]);
    await node.approve(about.claimId);
    expect(await caseOf(built)).toMatchObject({
      progress: { tasks: [] },
      wills: [{ mayMatch: true, facts: 'born in Bern' }],
    });
    for (const index of node.fewer)
      await node.takeAs(index, 'will-match', { ...about, ownerKey: textOf(keyOf('ada')) });
    expect((await caseOf(built)).progress?.tasks).toEqual([{ kind: 'match-will', backupIds: [idOf(will)] }]);
    expect([await match({ identity: HEIR }), await match({ backupId: idOf(first) }), await match()]).toEqual([
      'IDENTITY_MISMATCH',
      'BACKUP_NOT_CLAIMED',
      'ok',
    ]);
    node.clock.time += 90 * DAY - 1;
    expect(await takeOver(built)).toBe('WILL_NOT_READY');
    node.clock.time += 1;
    expect(await takeOver(built)).toBe('ok');
  });
});

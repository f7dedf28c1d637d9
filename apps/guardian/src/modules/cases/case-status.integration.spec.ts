// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { nextEpoch } from '@wardkeep/testing';
import { codeOf } from '../../testing/claimants.fixture.js';
import { type RecoveryNode, startClaimed } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY } from '../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { ReleaseGateService } from '../release/release-gate.service.js';

describeOnBothEngines('when a case says what the node would release', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
  });
  afterEach(() => node.stop());

  const view = () => node.cases.get(built.claim.id);
  const veto = () =>
    node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: sealed.manifest.body.header.backupId });
  const withdraw = () =>
    node.statements.accept({ text: node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id }) }, 'client');
  const reject = async () => {
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
  };
  const expire = () => void (node.clock.time += 100 * DAY);
  const freeze = () => node.db.write((tx) => node.get(FreezeService).begin(tx, built.claim.id));
  const lockRecord = () => {
    node.get(PendingRecordService).findLocked = () => Promise.resolve(new Set([built.claim.id]));
  };

  /** The stage, and the status and refusal of the only backup. The inbox must agree on what is ready. */
  async function seen(): Promise<unknown[]> {
    const { progress, backups } = await view();
    const { groups } = await node.cases.list({ status: 'all', limit: 10 });
    expect(groups.ready).toBe(Number(progress.stage === 'ready'));
    return [progress.stage, backups[0]?.status, backups[0]?.refusal];
  }

  it.each([
    ['nothing', () => undefined, 'ready', 'releasable', null],
    ['an incomplete record', lockRecord, 'blocked', 'blocked', 'NOT_ACTING'],
    ['a reshare', freeze, 'blocked', 'blocked', 'FEDERATION_FROZEN'],
    ['a veto', veto, 'vetoed', 'vetoed', 'CLAIM_VETOED'],
    ['a withdrawal', withdraw, 'withdrawn', 'withdrawn', 'CLAIM_WITHDRAWN'],
    ['rejections', reject, 'rejected', 'rejected', 'CLAIM_REJECTED'],
    ['the expiry', expire, 'expired', 'expired', 'CLAIM_EXPIRED'],
  ])("gives the answer of the node's gate if %s follows the wait", async (_, happen, stage, status, refusal) => {
    await node.approve(built.claim.id);
    await happen();
    const wanted = { claimId: built.claim.id, manifestId: sealed.manifest.id };
    expect(await codeOf(() => node.get(ReleaseGateService).precheck(wanted))).toBe(refusal ?? 'ok');
    expect(await seen()).toEqual([stage, status, refusal]);
  });

  it('calls nothing ready while a restored node does not act, or after the guardian has left', async () => {
    await node.approve(built.claim.id);
    node.gate.isOpen = false;
    expect(await seen()).toEqual(['blocked', 'blocked', 'NOT_ACTING']);
    node.gate.isOpen = true;
    expect(await seen()).toEqual(['ready', 'releasable', null]);
    await node.moves.enter(nextEpoch(node.federation, { leaving: [OWN_INDEX], joining: 1 }).membership);
    expect((await view()).backups.map(({ status }) => status)).not.toContain('releasable');
  });

  it.each([
    ['withdrawn', withdraw],
    ['rejected', reject],
    ['expired', expire],
  ])('keeps showing the veto of a claim that is then %s', async (stage, end) => {
    expect(await view()).not.toHaveProperty('vetoedAt');
    await veto();
    const vetoedAt = node.clock.now();
    await end();
    const { cases } = await node.cases.list({ status: 'all', limit: 10 });
    for (const shown of [await view(), cases[0]])
      expect(shown).toMatchObject({ progress: { stage }, hasEnded: true, vetoedAt });
  });

  it('does not call a backup releasable whose shard is missing here', async () => {
    await node.approve(built.claim.id);
    node.get(BackupPartRepository).find = () => Promise.resolve(null);
    expect((await view()).backups).toMatchObject([{ status: 'blocked', refusal: 'PARTS_NOT_HELD' }]);
  });

  it('shows a veto that follows the release', async () => {
    await node.approve(built.claim.id);
    await node.markReleased(built, sealed);
    expect(await view()).not.toHaveProperty('vetoedAt');
    await veto();
    expect(await view()).toMatchObject({
      vetoedAt: node.clock.now(),
      backups: [{ status: 'released', isVetoed: true, refusal: 'CLAIM_VETOED' }],
    });
  });

  it('ends a released claim that guardians then reject', async () => {
    await node.approve(built.claim.id);
    await node.markReleased(built, sealed);
    expect(await view()).not.toHaveProperty('hasEnded');
    await reject();
    expect(await view()).toMatchObject({ status: 'released', hasEnded: true });
  });
});

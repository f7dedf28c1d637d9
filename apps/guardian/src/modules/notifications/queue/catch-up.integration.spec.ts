// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { DELAY } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { PullService } from '../../replication/pull.service.js';
import { type OwnerMail, startOwnerMail } from '../mail/owner-mail.fixture.js';
import { HOLD_MS } from './catch-up.service.js';
import { claimantFactsOf } from './claimant-facts.js';

describeOnBothEngines('mail from a guardian that is behind', (databases) => {
  let her: OwnerMail;
  let node: OwnerMail['node'];
  beforeEach(async () => {
    her = await startOwnerMail(await databases.open());
    ({ node } = her);
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await her.mail.stop();
  });

  const OPENED = 'Someone is trying to recover your backup';
  /** Something happens on this node only when it next pulls from a peer. */
  const peersKnow = (happen: () => Promise<unknown>) => {
    let done: Promise<unknown> | undefined;
    jest.spyOn(node.get(PullService), 'pull').mockImplementation(async () => void (await (done ??= happen())));
  };

  it('reports the veto that its peers hold, instead of asking for one', async () => {
    const built = await node.openClaim();
    peersKnow(() => her.ada.veto(built));
    await node.voteAs(node.quorum[0]!, built.claim.id);
    expect(await her.after()).toEqual(['The recovery of your backup has ended']);
  });

  it('warns at once if it has caught up before, although no peer responds now', async () => {
    await node.voteAs(node.quorum[0]!, (await node.openClaim()).claim.id);
    expect(await her.after()).toEqual([OPENED]);
  });

  it('holds a warning after a start, but only for ten minutes (promise 2)', async () => {
    const { claim } = await node.openClaim();
    node.gate.isOpen = false;
    await node.voteAs(node.quorum[0]!, claim.id);
    expect(await her.after()).toEqual([]);
    expect(await her.after(HOLD_MS)).toEqual([OPENED]);
  });

  it('offers no pause in the mail about a release, once she has stopped the claim', async () => {
    const built = await her.ada.approvedClaim();
    await her.after();
    peersKnow(() => her.ada.veto(built));
    await node.markReleased(built, her.first);
    expect(await her.after()).toEqual(['Your backup was released']);
    expect(her.text()).not.toContain('#/pause/');
  });

  it('gives the claimant each backup’s own deadline, and calls none ready that it would refuse', async () => {
    await her.ada.addItem('ada', { delaySeconds: (DELAY + 60 * DAY) / 1000 });
    const { claim } = await her.ada.approvedClaim();
    const quick = async () => {
      const { items } = claimantFactsOf(await node.standing.get(node.db, claim.id), node.clock.now());
      return items.find(({ backupId }) => backupId === her.first.manifest.body.header.backupId)!;
    };
    node.clock.time = (await quick()).expiresAt;
    expect((await quick()).missing).toBeNull();
    node.clock.time += 1;
    const { state } = await node.standing.get(node.db, claim.id);
    expect([(await quick()).missing, state.status]).toEqual(['CLAIM_EXPIRED', 'approved']);
  });
});

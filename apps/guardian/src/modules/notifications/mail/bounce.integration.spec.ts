// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BackupId, BuiltClaim } from '@wardkeep/protocol/internal';
import { codeOf, OPERATOR } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, HEIR, heirsOn } from '../../../testing/heirs.fixture.js';
import type { MailServer } from '../../../testing/mail-server.js';
import { BounceService } from '../../inheritance/bounce.service.js';
import { headerOf, type MailingNode, startMailingNode } from '../mailing-node.fixture.js';

describeOnBothEngines('when mail that the server accepted for an owner bounces', (databases) => {
  let notified: MailingNode;
  let node: MailingNode['node'];
  let heirs: ReturnType<typeof heirsOn>;
  let server: MailServer;
  let built: BuiltClaim;
  let backupId: BackupId;
  let start: number;

  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    ({ node } = notified);
    ({ backupId } = notified.sealed.manifest.body.header);
    heirs = heirsOn(node);
    server = await notified.start();
    start = node.clock.now();
    built = await certified(await heirs.claim());
  });
  afterEach(() => notified.stop());

  async function certified(claim: BuiltClaim): Promise<BuiltClaim> {
    await heirs.certify(claim, notified.sealed);
    await notified.deliverDue();
    return claim;
  }
  const record = ({ claim } = built, id = backupId) =>
    node.get(BounceService).record(claim.id, { backupId: id }, OPERATOR);
  const viewOf = async ({ claim } = built) => (await node.cases.get(claim.id)).backups[0]?.heirs;

  it('closes a backup that was ready until the longer wait ends, despite a later mail and a reshare', async () => {
    const named = server.mails.filter((mail) => headerOf(mail, 'Wardkeep-Backup') === backupId.slice(0, 8));
    expect(new Set(named.map((mail) => headerOf(mail, 'To')))).toEqual(new Set(['ada@example.org']));
    node.clock.time += 14 * DAY;
    expect(await viewOf()).toMatchObject({ missing: null, notifiedAt: start, bouncedAt: null });
    await record();
    node.clock.time += DAY;
    await record();
    await node.db.write((tx) => node.ownerNotices.insert(tx, built.claim.id, backupId, node.clock.now()));
    expect(await heirs.ticket(built, notified.sealed)).toBe('DELAY_NOT_OVER');
    expect(await node.count('audit_entries', "action = 'case.bounce'")).toBe(1);
    await node.moveOn(notified.sealed);
    expect(await viewOf()).toMatchObject({ waitsUntil: start + 28 * DAY, bouncedAt: start + 14 * DAY });
    node.clock.time += 13 * DAY;
    expect(await viewOf()).toMatchObject({ missing: null });
  });

  it('also applies to a new claim and to one that continues the first', async () => {
    await record();
    node.clock.time += DAY;
    const rival = await certified(await heirs.claim());
    expect(await viewOf(rival)).toMatchObject({ waitsUntil: start + 29 * DAY, notifiedAt: start + DAY });
    const continued = await certified(await heirs.claim(HEIR, { continues: built.claim.id }));
    expect(await viewOf(continued)).toMatchObject({ waitsUntil: start + 28 * DAY });
  });

  it('blocks no backup that this node has released, and is refused where it cannot apply', async () => {
    expect(await codeOf(() => record(built, built.claim.id as string as BackupId))).toBe('BACKUP_NOT_CLAIMED');
    expect(await codeOf(async () => record(await node.openClaim()))).toBe('CLAIM_NOT_JOINED');
    node.clock.time += 14 * DAY;
    await node.markReleased(built, notified.sealed);
    expect(await codeOf(() => record())).toBe('CLAIM_RELEASED');
    const rival = await certified(await heirs.claim());
    await record(rival);
    expect(await viewOf()).toMatchObject({ missing: null });
    await node.statements.accept(
      { text: node.signAsClaimant(rival, 'withdraw', { claimId: rival.claim.id }) },
      'client',
    );
    expect(await codeOf(() => record(rival))).toBe('CLAIM_CLOSED');
  });
});

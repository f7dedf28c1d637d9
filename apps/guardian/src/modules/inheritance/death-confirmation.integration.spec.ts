// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { codeOf, OPERATOR } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, DAY, DEATH, heirsOn } from '../../testing/heirs.fixture.js';
import type { MailServer } from '../../testing/mail-server.js';
import { headerOf, type MailingNode, startMailingNode } from '../notifications/mailing-node.fixture.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { DeathConfirmationService } from './death-confirmation.service.js';

describeOnBothEngines('when a guardian who saw a copy confirms the death later', (databases) => {
  let mailing: MailingNode;
  let server: MailServer;
  let node: MailingNode['node'];
  let heirs: ReturnType<typeof heirsOn>;
  let built: BuiltClaim;

  beforeEach(async () => {
    mailing = await startMailingNode(await databases.open());
    ({ node } = mailing);
    heirs = heirsOn(node);
    server = await mailing.start();
    built = await heirs.claim();
  });
  afterEach(() => mailing.stop());

  const ticket = () => heirs.ticket(built, mailing.sealed);
  const confirmAs = (index: number, changes: object = {}, federation = node.federation) =>
    node.takeAs(index, 'death-confirmation', { claimId: built.claim.id, check: 'original', ...changes }, federation);

  async function matchOn(check: string, indexes: readonly number[] = node.quorum): Promise<void> {
    for (const index of indexes) await heirs.approveAs(index, built, { check });
    await node.identityChecked(built.claim.id);
    for (const index of indexes) await heirs.matchAs(index, built, [mailing.sealed]);
  }

  async function countWarnings(): Promise<number> {
    await mailing.deliverDue();
    return server.mails.splice(0).filter((mail) => headerOf(mail, 'Subject').includes('you have died')).length;
  }

  async function expectWholeWaitAfterBackdatedCheck(): Promise<void> {
    const issuedAt = node.clock.time;
    node.clock.time += 40 * DAY;
    expect(await ticket()).toBe('DEATH_UNCHECKED');
    expect(await countWarnings()).toBe(0);
    await confirmAs(node.quorum[0]!, { issuedAt });
    expect(await countWarnings()).toBe(1);
    node.clock.time += 14 * DAY - 1;
    expect(await ticket()).toBe('DELAY_NOT_OVER');
    await confirmAs(node.quorum[1]!);
    node.clock.time += 1;
    expect(await ticket()).toBe('ok');
  }

  it('warns the owner and waits a whole period from the first confirmation', async () => {
    await matchOn('copy');
    await expectWholeWaitAfterBackdatedCheck();
  });

  it('warns and waits again if it replaces the check of a guardian who has revoked', async () => {
    const { index: other } = node.config.guardians.find(({ index }) => !node.quorum.includes(index))!;
    await matchOn('copy');
    await matchOn('original', [other]);
    expect(await countWarnings()).toBe(1);
    await node.voteAs(other, built.claim.id, 'reject');
    await expectWholeWaitAfterBackdatedCheck();
  });

  it('counts a confirmation that arrives before its approval', async () => {
    await confirmAs(node.quorum[0]!);
    await matchOn('copy');
    expect(await ticket()).toBe('DELAY_NOT_OVER');
  });

  it('keeps an earlier veto', async () => {
    await matchOn('copy');
    await node.sayAs('ada', 'veto', {
      claimId: built.claim.id,
      backupId: mailing.sealed.manifest.body.header.backupId,
    });
    await confirmAs(node.quorum[0]!);
    node.clock.time += 40 * DAY;
    expect(await ticket()).toBe('CLAIM_VETOED');
  });

  it('signs once, only for an approver of a live inheritance claim, and with q guardians at the version floor', async () => {
    const confirm = (claimId = built.claim.id) =>
      codeOf(() =>
        node.get(DeathConfirmationService).confirm(claimId, { check: 'issuer', independent: true }, OPERATOR),
      );
    expect(await confirm()).toBe('NOT_APPROVED_HERE');
    await node.votes.vote(built.claim.id, { ...APPROVE, death: { ...DEATH, check: 'copy' as const } }, OPERATOR);
    expect(await confirm((await node.openClaim()).claim.id)).toBe('CLAIM_NOT_JOINED');
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    expect(await confirm()).toBe('GUARDIAN_OUTDATED');
    expect(await node.count('statements', "type = 'death-confirmation'")).toBe(0);
    await reportVersion(node, node.quorum);
    expect([await confirm(), await confirm()]).toEqual(['ok', 'ok']);
    expect(await node.count('statements', "type = 'death-confirmation'")).toBe(1);
    expect(await node.count('audit_entries', "action = 'case.confirm-death'")).toBe(1);
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
    expect(await confirm()).toBe('CLAIM_CLOSED');
  });

  it('rejects a peer’s confirmation on a recovery, or from a past epoch', async () => {
    const before = node.federation;
    const { claim } = await node.openClaim();
    expect(await codeOf(() => confirmAs(3, { claimId: claim.id }))).toBe('WRONG_SUBJECT');
    await node.moveOn(mailing.sealed);
    expect(await codeOf(() => confirmAs(3, {}, before))).toBe('EPOCH_OVER');
  });
});

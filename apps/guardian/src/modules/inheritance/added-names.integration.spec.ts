// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { codeOf, IDENTITY, keyOf, OPERATOR, type VersionChoices } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, DAY, HEIR, heirsOn, INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { headerOf, type MailingNode, startMailingNode } from '../notifications/mailing-node.fixture.js';
import type { MailServer } from '../../testing/mail-server.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { NameConfirmationService } from './name-confirmation.service.js';

const MAIDEN = { ...IDENTITY, surname: 'Sørensen' };
const proof = 'marriage-certificate';
const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;

describeOnBothEngines('when guardians confirm a name of the deceased after their votes', (databases) => {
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
    built = await heirs.claim(HEIR, { otherNames: [MAIDEN] });
  });
  afterEach(() => mailing.stop());

  const plan = { owner: { contact: '', mail: 'ada@example.org', language: 'en' } };
  const enrolAsMaiden = (choices: VersionChoices = { origin: originOf(keyOf('ada'), 'second') }) =>
    node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY, plan, lookup: MAIDEN, ...choices });
  const fields = () => ({ claimId: built.claim.id, nameDigest: built.claim.body.otherDigests![0], proof });
  async function confirmAs(indexes: readonly number[]): Promise<void> {
    for (const index of indexes) await node.takeAs(index, 'name-confirmation', fields());
  }
  async function matchAgain(...sealed: SealedBackup[]): Promise<void> {
    for (const index of node.quorum) await heirs.matchAs(index, built, sealed, { number: 2 });
  }
  const confirm = (identity = MAIDEN, claimId = built.claim.id) =>
    codeOf(() => node.get(NameConfirmationService).confirm(claimId, { identity, proof }, OPERATOR));
  const query = async () =>
    (await node.queries.query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: NOTARY })))
      .heirs;

  async function takeWarnings(): Promise<string[]> {
    await mailing.deliverDue();
    const warnings = server.mails.splice(0).filter((mail) => headerOf(mail, 'Subject').includes('you have died'));
    return warnings.map((mail) => headerOf(mail, 'Wardkeep-Backup'));
  }

  async function expectWarningAndWholeWait(sealed: SealedBackup): Promise<void> {
    expect(await takeWarnings()).toEqual([idOf(sealed).slice(0, 8)]);
    node.clock.time += 14 * DAY - 1;
    expect(await heirs.ticket(built, sealed)).toBe('DELAY_NOT_OVER');
    node.clock.time += 1;
    expect(await heirs.ticket(built, sealed)).toBe('ok');
  }

  it('finds a backup at the q-th confirmation, even after a release, with its own warning and wait', async () => {
    const maiden = await enrolAsMaiden();
    expect(await query()).toEqual({ joins: [], backups: [] });
    await heirs.certify(built, mailing.sealed);
    await takeWarnings();
    node.clock.time += 40 * DAY;
    await node.markReleased(built, mailing.sealed);
    await confirmAs(node.fewer);
    expect(await query()).toMatchObject({ unconfirmedNames: [1], backups: [{ backupId: idOf(mailing.sealed) }] });
    await confirmAs(node.quorum.slice(0, 1));
    expect(await query()).not.toHaveProperty('unconfirmedNames');
    expect(await heirs.ticket(built, maiden)).toBe('NOT_MATCHED');
    await matchAgain(mailing.sealed, maiden);
    await expectWarningAndWholeWait(maiden);
  });

  it('starts the wait of a renamed backup at the confirmation, although its former version was matched', async () => {
    const renamed = await enrolAsMaiden({ backupVersion: 2, number: 2 });
    await heirs.certify(built, mailing.sealed);
    await takeWarnings();
    node.clock.time += 40 * DAY;
    await confirmAs(node.quorum);
    await expectWarningAndWholeWait(renamed);
  });

  it('keeps an earlier veto for the backups under the added name', async () => {
    const maiden = await enrolAsMaiden();
    await heirs.certify(built, mailing.sealed);
    await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: idOf(mailing.sealed) });
    await confirmAs(node.quorum);
    await matchAgain(mailing.sealed, maiden);
    node.clock.time += 40 * DAY;
    expect(await heirs.ticket(built, maiden)).toBe('CLAIM_VETOED');
  });

  it('shows the claim to an owner whose name is not confirmed yet, and keeps her veto', async () => {
    const maiden = await node.enrol('maiden', undefined, { heirs: INHERITANCE_POLICY, lookup: MAIDEN });
    await heirs.certify(built, mailing.sealed);
    const shown = async () => (await node.checkUpOf('maiden')).claims;
    expect(await shown()).toMatchObject([{ backupId: idOf(maiden), status: 'waiting', releasableAt: null }]);
    await node.sayAs('maiden', 'veto', { claimId: built.claim.id, backupId: idOf(maiden) });
    expect(await shown()).toMatchObject([{ status: 'vetoed' }]);
    // She is another owner, so her veto must not stop the first backup.
    expect(await heirs.ticket(built, mailing.sealed)).toBe('DELAY_NOT_OVER');
    await confirmAs(node.quorum);
    expect(await heirs.ticket(built, maiden)).toBe('CLAIM_VETOED');
  });

  it('signs once, only for an approver, a claimed name and a live inheritance claim that all guardians can extend', async () => {
    expect(await confirm()).toBe('NOT_APPROVED_HERE');
    await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    expect(await confirm(HEIR)).toBe('IDENTITY_MISMATCH');
    expect(await confirm(IDENTITY, (await node.openClaim()).claim.id)).toBe('CLAIM_NOT_JOINED');
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    expect(await confirm()).toBe('GUARDIAN_OUTDATED');
    await reportVersion(node, node.quorum);
    expect(await confirm(IDENTITY)).toBe('ok');
    expect(await node.count('statements', "type = 'name-confirmation'")).toBe(0);
    expect([await confirm(), await confirm()]).toEqual(['ok', 'ok']);
    expect(await node.count('statements', "type = 'name-confirmation'")).toBe(1);
    expect(await node.count('audit_entries', "action = 'case.confirm-name'")).toBe(1);
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
    expect(await confirm()).toBe('CLAIM_CLOSED');
  });

  it('rejects a peer’s confirmation of an unclaimed name, of a recovery, or from a past epoch', async () => {
    const before = node.federation;
    const take = (changes: object) =>
      codeOf(() => node.takeAs(3, 'name-confirmation', { ...fields(), ...changes }, before));
    expect(await take({ nameDigest: built.claim.body.claimantDigest })).toBe('WRONG_SUBJECT');
    const { claim } = await node.openClaim();
    expect(await take({ claimId: claim.id, nameDigest: claim.body.identityDigest })).toBe('WRONG_SUBJECT');
    await node.moveOn(mailing.sealed);
    expect(await take({})).toBe('EPOCH_OVER');
  });
});

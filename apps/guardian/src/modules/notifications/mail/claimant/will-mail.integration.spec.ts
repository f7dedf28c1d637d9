// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildClaim, buildWillOwnerKey, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { IDENTITY, keyOf, textOf } from '../../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../../testing/databases.js';
import { DAY, HEIR, INHERITANCE_POLICY } from '../../../../testing/heirs.fixture.js';
import type { MailServer } from '../../../../testing/mail-server.js';
import { idOf, type OwnerNode, startOwnerNode } from '../../../claims/status/owner-node.fixture.js';
import { headerOf } from '../../mailing-node.fixture.js';

const READY = 'Open Wardkeep to get your will back';
const REMINDER = 'Less than a week is left to get your will back';
const EXPIRED = 'Your will did not move to your new device';
const contact = 'new-phone@example.org';

describeOnBothEngines('mail to an owner who recovers her wills', (databases) => {
  let node: OwnerNode['node'], ada: OwnerNode['ada'], mail: OwnerNode['mail'];
  let first: SealedBackup;
  let server: MailServer;
  let sentByPeers: string[];
  let text: string;

  beforeEach(async () => {
    ({ node, ada, mail, first } = await startOwnerNode(await databases.open()));
    server = await mail.start();
    sentByPeers = [];
    jest
      .spyOn(node, 'buildClaim')
      .mockImplementation((identity = IDENTITY) =>
        buildClaim({ config: node.config, identity, contact, now: node.clock.now() }, systemRng),
      );
    const { answer } = node.peers;
    node.peers.answer = async (...request) =>
      request[1] === '/peer/v1/claim-mail' ? { canSend: false, sent: sentByPeers, items: [] } : answer(...request);
  });
  afterEach(() => mail.stop());

  const addWill = (letter: string, days = 14, more = {}) =>
    node.enrol('ada', undefined, {
      isWill: true,
      heirs: { ...INHERITANCE_POLICY, waitingSeconds: days * 86_400 },
      origin: { ...originOf(keyOf('ada')), nonce: letter.repeat(22) as never },
      ...more,
    });

  /** Lets each number of days pass, and returns the subjects that she got. */
  async function after(...steps: number[]): Promise<string[]> {
    for (const days of steps) {
      node.clock.time += days * DAY + 1;
      await node.sweeper.sweep();
      await mail.deliverDue();
    }
    const mails = server.mails.splice(0).filter((each) => headerOf(each, 'To') === contact);
    text = mails.join().replaceAll('=\r\n', '');
    return mails.map((each) => headerOf(each, 'Subject').replace('Wardkeep: ', ''));
  }

  async function recovered(secondWaitDays = 14) {
    const wills = [await addWill('A'), await addWill('Q', secondWaitDays)] as const;
    const built = await ada.recover(first, 'new');
    await after(0);
    return { built, wills };
  }

  function takeOver({ claim, session }: BuiltClaim, will: SealedBackup) {
    const wanted = { claimId: claim.id, backupId: idOf(will), manifestId: will.manifest.id };
    const keys = { session: session.signing, newOwner: keyOf('new') };
    const statement = buildWillOwnerKey(wanted, node.config, keys, node.clock.now());
    return node.statements.accept({ text: statement.text }, 'client');
  }

  it('sends the deadline, a reminder and the expiry once each for two wills and a backup', async () => {
    await recovered();
    for (const [subject, ...steps] of [
      [READY, 14, 22],
      [REMINDER, 1, 6],
      [EXPIRED, 1, 1, 7, 30],
    ] as const) {
      expect(await after(...steps)).toEqual([subject]);
      expect(text).toContain('14 February 2031');
    }
  });

  it('asks for an override of a disputed claim, and then names its date', async () => {
    const override = async ({ claim }: BuiltClaim, since: number) => {
      const about = { claimId: claim.id, backupId: idOf(first), ownerKey: textOf(keyOf('ada')), since };
      for (const index of node.quorum) await node.takeAs(index, 'dated-override', about);
    };
    const since = node.clock.now();
    await override(await ada.approvedClaim(), since);
    await after(1);
    const built = await ada.approvedClaim();
    await after(0);
    await ada.veto(built);
    expect(await after(0)).toEqual(['Your claim is disputed']);
    await override(built, since);
    expect(await after(0)).toEqual([expect.stringMatching(/^Your claim goes on from 9 January 2031/)]);
  });

  it('sends nothing between two take-overs, or after them', async () => {
    const { built, wills } = await recovered();
    expect(await after(14)).toEqual([READY]);
    await takeOver(built, wills[0]);
    expect(await after(0)).toEqual([]);
    await takeOver(built, wills[1]);
    expect(await after(0, 24, 7, 7)).toEqual([]);
  });

  it('reports the deadline of a will with a longer wait separately', async () => {
    await recovered(60);
    expect(await after(14, 23, 7)).toEqual([READY, REMINDER, EXPIRED]);
    expect(await after(16, 23, 7)).toEqual([READY, REMINDER, EXPIRED]);
  });

  it('does not repeat what a guardian on 0.6.0 has sent', async () => {
    await recovered();
    sentByPeers = ['will-ready/0'];
    expect(await after(14, 23, 7)).toEqual([REMINDER, EXPIRED]);
  });

  it.each(['withdrawal', 'veto'])('reports no deadline after a %s', async (ending) => {
    const { built, wills } = await recovered();
    const withdrawal = { text: node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id }) };
    await (ending === 'veto' ? ada.veto(built, wills[0]) : node.statements.accept(withdrawal, 'client'));
    await after(0);
    expect(await after(14, 17, 6, 7)).toEqual([]);
  });

  it('sends the deadline, a reminder and the expiry for a will alone', async () => {
    const will = await addWill('A', 14, { lookup: HEIR });
    const { claim } = await node.openClaim(HEIR);
    const match = { claimId: claim.id, backupId: idOf(will), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.voteAs(index, claim.id);
    for (const index of node.quorum) await node.takeAs(index, 'will-match', match);
    await after(0);
    expect(await after(90, 22)).toEqual([READY]);
    expect(text).toContain('1 May 2031');
    expect(await after(1, 6)).toEqual([REMINDER]);
    expect(await after(1, 1, 7)).toEqual(['Your claim has expired']);
    expect(text).toContain('any backup or will');
  });
});

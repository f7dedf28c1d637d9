import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { alphaDigestOf } from '@wardkeep/protocol/internal';
import { signAsClaimant, signAsOwner } from '@wardkeep/testing';
import { keyOf } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { type MailingNode, startMailingNode } from '../notifications/mailing-node.fixture.js';
import { FeatureService } from '../peers/feature.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { StatementService } from '../statements/statement.service.js';
import { RehearsalModule } from './rehearsal.module.js';
import { RehearsalService } from './rehearsal.service.js';

describeOnBothEngines('when an owner key rehearses', (databases) => {
  let mailing: MailingNode;
  const setLacking = (indexes: number[]) =>
    jest.spyOn(mailing.node.get(FeatureService), 'listLacking').mockResolvedValue(indexes);
  beforeEach(async () => {
    mailing = await startMailingNode(await databases.open(), undefined, undefined, [RehearsalModule]);
    setLacking([]);
  });
  afterEach(() => mailing.stop());

  function guess(attempt: number, owner = 'ada') {
    const {
      node,
      sealed: { manifest },
    } = mailing;
    const { alpha } = blind(utf8('a guess'), systemRng);
    const fields = {
      configId: node.federation.config.id,
      backupId: manifest.body.header.backupId,
      manifestId: manifest.id,
      attempt,
      alphaDigest: alphaDigestOf(alpha),
    };
    const request = signAsOwner(node.federation, keyOf(owner), 'rehearsal-request', fields).text;
    const service = node.get(RehearsalService);
    const tickets = node.quorum.map((index) => node.signAs(index, 'rehearsal-ticket', fields).text);
    return {
      fields,
      ticket: () => service.ticket(request),
      evaluate: (from = 0) =>
        service.evaluate({ request, alpha: encodeBase64url(alpha), tickets: tickets.slice(from) }),
    };
  }

  it('tickets one of several concurrent guesses under a number', async () => {
    const results = await Promise.allSettled([guess(1).ticket(), guess(1).ticket(), guess(1).ticket()]);
    expect(results.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  it('refuses other keys, too few tickets, a fourth guess and a refund by the owner key', async () => {
    const { node } = mailing;
    await expect(guess(1, 'mallory').ticket()).rejects.toMatchObject({ code: 'OWNER_KEY_REPLACED' });
    const third = guess(3);
    await expect(third.evaluate(1)).rejects.toMatchObject({ code: 'TICKETS_TOO_FEW' });
    expect(await third.ticket()).toBe(await third.ticket());
    const { text } = signAsClaimant(node.federation, [keyOf('ada')], 'rehearsal-proof', third.fields);
    await expect(node.get(StatementService).accept({ text }, 'client')).rejects.toMatchObject({ code: 'WRONG_SIGNER' });
    await expect(guess(4).ticket()).rejects.toMatchObject({ code: 'PATH_LOCKED' });
    await expect(guess(4).evaluate()).rejects.toMatchObject({ code: 'PATH_LOCKED' });
  });

  it('refuses while a guardian lacks the feature', async () => {
    setLacking([2]);
    await expect(guess(1).ticket()).rejects.toMatchObject({ code: 'REHEARSAL_UNSUPPORTED' });
  });

  it('mails only the owner, unless a peer has', async () => {
    await mailing.start();
    const post = jest.spyOn(mailing.node.get(PeerClient), 'post').mockResolvedValue({ isSent: false });
    await guess(1).evaluate();
    expect(await mailing.read()).toEqual(['ada@example.org: Wardkeep: Your memorable information was tested']);
    post.mockResolvedValue({ isSent: true });
    await guess(2).evaluate();
    expect(await mailing.read()).toEqual([]);
  });
});

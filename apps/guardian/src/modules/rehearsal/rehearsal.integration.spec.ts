// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8 } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  buildOwnerKey,
  LIMITS,
  type Path,
  rehearsalMailBody,
  verifyEpochPart,
  verifyManifest,
  verifyRehearsalEvaluation,
} from '@wardkeep/protocol/internal';
import { signAsClaimant, signAsOwner } from '@wardkeep/testing';
import { codeOf, keyOf, sealFor, textOf } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { INHERITANCE_POLICY } from '../../testing/heirs.fixture.js';
import { heldPayload } from '../../testing/held-payload.js';
import { updateRows } from '../../testing/tables.js';
import { StagingService } from '../backups/enrolment/staging.service.js';
import { type MailingNode, startMailingNode } from '../notifications/mailing-node.fixture.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { PeerClient } from '../peers/peer.client.js';
import { StatementService } from '../statements/statement.service.js';
import { RehearsalMailService } from './rehearsal-mail.service.js';
import { RehearsalModule } from './rehearsal.module.js';
import { RehearsalService } from './rehearsal.service.js';

describeOnBothEngines('when an owner key rehearses', (databases) => {
  let mailing: MailingNode;
  beforeEach(async () => {
    mailing = await startMailingNode(await databases.open(), undefined, undefined, [RehearsalModule]);
  });
  afterEach(() => mailing.stop());

  function guess(attempt: number, owner = 'ada', { manifest } = mailing.sealed) {
    const { node } = mailing;
    const { alpha } = blind(utf8('a guess'), systemRng);
    const version = {
      configId: node.federation.config.id,
      backupId: manifest.body.header.backupId,
      manifestId: manifest.id,
    };
    const fields = { ...version, attempt, alphaDigest: alphaDigestOf(alpha) };
    const ownerKey = textOf(keyOf(owner));
    const request = signAsOwner(node.federation, keyOf(owner), 'rehearsal-request', fields).text;
    const service = node.get(RehearsalService);
    const tickets = node.quorum.map((index) => node.signAs(index, 'rehearsal-ticket', { ...fields, ownerKey }).text);
    return {
      fields,
      alpha,
      query: () => service.query(signAsOwner(node.federation, keyOf(owner), 'rehearsal-query', version).text),
      ticket: () => service.ticket(request),
      evaluate: (from = 0) =>
        service.evaluate({ request, alpha: encodeBase64url(alpha), tickets: tickets.slice(from) }),
    };
  }

  const codesOf = ({ query, ticket, evaluate }: ReturnType<typeof guess>) =>
    Promise.all([codeOf(query), codeOf(ticket), codeOf(evaluate)]);
  const thrice = (code: string) => [code, code, code];
  const RENEWAL = { backupVersion: 2, number: 2 };

  it('tickets one of several concurrent guesses under a number', async () => {
    const results = await Promise.allSettled([guess(1).ticket(), guess(1).ticket(), guess(1).ticket()]);
    const refused = { reason: { code: 'REHEARSAL_CONFLICT' } };
    expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([refused, refused]);
  });

  it('counts a guess that it evaluates without having ticketed it, also in the next epoch', async () => {
    const earlier = guess(3);
    await earlier.evaluate();
    await mailing.node.moveOn(mailing.sealed);
    expect(await codesOf(earlier)).toEqual(thrice('EPOCH_OVER'));
    expect(await codeOf(() => guess(3).ticket())).toBe('REHEARSAL_CONFLICT');
    expect(await codeOf(() => guess(4).ticket())).toBe('REHEARSALS_USED_UP');
  });

  it('refuses an uncommitted version, and an older one even if its successor is damaged', async () => {
    const { node } = mailing;
    const { sealed } = await node.stage('ada', undefined, RENEWAL);
    expect(await codesOf(guess(1, 'ada', sealed))).toEqual(thrice('BACKUP_NOT_FOUND'));
    const { manifest } = await node.enrol('ada', undefined, RENEWAL);
    expect(await codesOf(guess(1))).toEqual(thrice('BACKUP_NOT_FOUND'));
    await node.db.write((tx) => updateRows(tx, 'backups', { status: 'quarantined' }, { manifest_id: manifest.id }));
    expect(await codesOf(guess(1))).toEqual(thrice('BACKUP_SUPERSEDED'));
  });

  it('refuses a renewal with a copied parcel, which would give the old OPRF key a new counter', async () => {
    const { node, sealed } = mailing;
    const { manifest, epochPart, policy, policyParcels, payload } = await sealFor(
      node.federation,
      'ada',
      undefined,
      RENEWAL,
    );
    const texts = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text };
    const head = { ...texts, policyParcels: [...policyParcels], parcel: sealed.parcels.get(1)! };
    expect(await codeOf(() => node.get(StagingService).stage(head, heldPayload(payload)))).toBe('PARCEL_UNREADABLE');
  });

  it('refunds only a counted guess, with a proof that no release accepts', async () => {
    const { node, sealed } = mailing;
    const right = guess(1);
    const { text } = signAsClaimant(node.federation, [await node.claimKeyOf(sealed)], 'rehearsal-proof', right.fields);
    expect(await codeOf(() => node.statements.accept({ text }, 'client'))).toBe('WRONG_SUBJECT');
    await right.ticket();
    await node.statements.accept({ text }, 'client');
    expect(await right.query()).toMatchObject({ last: 1, limit: 4 });
    await node.approve((await node.openClaim()).claim.id);
    expect(await codeOf(() => node.releases.release(text, true))).toBe('WRONG_TYPE');
    expect(await node.count('attempts')).toBe(0);
  });

  it('refuses a replaced key, and gives its successor a new quota but no new guesses', async () => {
    const { node, sealed } = mailing;
    const claimKey = await node.claimKeyOf(sealed);
    const { claim, session } = await node.openClaim();
    await node.approve(claim.id);
    const most = LIMITS.rehearsalsPerMonth;
    await guess(1).ticket();
    for (let attempt = 2; attempt <= most; attempt++) {
      const { ticket, fields } = guess(attempt);
      await ticket();
      const { text } = signAsClaimant(node.federation, [claimKey], 'rehearsal-proof', fields);
      await node.statements.accept({ text }, 'client');
    }
    const next = guess(most + 1);
    expect(await codeOf(() => next.query())).toBe('REHEARSALS_TOO_MANY');
    expect(await codeOf(() => next.ticket())).toBe('REHEARSALS_TOO_MANY');

    const { backupId, manifestId } = next.fields;
    const change = {
      backupId,
      manifestId,
      claimId: claim.id,
      path: 'recovery',
      newOwnerKey: textOf(keyOf('new')) as never,
    } as const;
    const { text } = buildOwnerKey(change, node.config, { session: session.signing, claimKey }, node.clock.now());
    await node.statements.accept({ text }, 'client');
    expect(await codesOf(next)).toEqual(thrice('OWNER_KEY_REPLACED'));
    expect(await guess(most + 1, 'new').query()).toMatchObject({ last: most, limit: most + 2 });
  });

  it('refuses other keys, too few tickets, a fourth guess and a refund by the owner key', async () => {
    const { node } = mailing;
    await expect(guess(1, 'mallory').ticket()).rejects.toMatchObject({ code: 'OWNER_KEY_REPLACED' });
    const third = guess(3);
    await expect(third.evaluate(1)).rejects.toMatchObject({ code: 'TICKETS_TOO_FEW' });
    expect(await third.ticket()).toBe(await third.ticket());
    const { text } = signAsClaimant(node.federation, [keyOf('ada')], 'rehearsal-proof', third.fields);
    await expect(node.get(StatementService).accept({ text }, 'client')).rejects.toMatchObject({ code: 'WRONG_SIGNER' });
    await expect(guess(4).ticket()).rejects.toMatchObject({ code: 'REHEARSALS_USED_UP' });
    await expect(guess(4).evaluate()).rejects.toMatchObject({ code: 'REHEARSALS_USED_UP' });
  });

  it("evaluates with the recovery path's share, never the heirs'", async () => {
    const { node, sealed } = mailing;
    const { membership } = node;
    const { evaluate, fields: attempt, alpha } = guess(1);
    const text = await evaluate();
    const manifest = verifyManifest(sealed.manifest.text, { federationId: membership.federationId });
    const { paths } = verifyEpochPart(sealed.epochPart.text, manifest, membership);
    const verify = (path: Path) =>
      verifyRehearsalEvaluation(text, { membership, index: 1, attempt, alpha, commitments: paths.get(path)!.oprf });
    expect(verify('recovery').guardian).toBe(1);
    expect(() => verify('inheritance')).toThrow('invalid proof');
  });

  it('refuses a will, which has only a path for heirs', async () => {
    const will = await mailing.node.enrol('ben', undefined, { heirs: INHERITANCE_POLICY, isWill: true });
    expect(await codesOf(guess(1, 'ben', will))).toEqual(thrice('BACKUP_NOT_FOUND'));
  });

  it('refuses while fewer than q guardians are at the version floor', async () => {
    await reportVersion(mailing.node, mailing.node.quorum, BELOW_FLOOR);
    await expect(guess(1).ticket()).rejects.toMatchObject({ code: 'GUARDIAN_OUTDATED' });
  });

  it('mails the former address too, and tells peers so although the new one is refused', async () => {
    const { node } = mailing;
    await mailing.start('thief@example.org');
    const plan = { owner: { contact: '', mail: 'thief@example.org', language: 'en' } };
    const renewed = await node.enrol('ada', undefined, { ...RENEWAL, plan });
    const post = jest.spyOn(node.get(PeerClient), 'post').mockResolvedValue({ isSent: false });
    await guess(1, 'ada', renewed).evaluate();
    expect(await mailing.read()).toEqual([expect.stringMatching(/^ada@/)]);
    const asked = post.mock.calls.filter(([, path]) => path.endsWith('rehearsal-mail'));
    const digests = new Set(asked.map(([, , body]) => rehearsalMailBody.parse(body).digest));
    const sent = await Promise.all([...digests].map((digest) => node.get(RehearsalMailService).isSent(digest)));
    expect([sent.length, sent.filter(Boolean).length]).toEqual([2, 1]);
  });

  it('does not mail an address that was set after the rehearsal', async () => {
    const { node } = mailing;
    jest.spyOn(node.get(PeerClient), 'post').mockResolvedValue({ isSent: false });
    await guess(1).evaluate();
    await mailing.deliverDue();
    node.clock.time += 1;
    const plan = { owner: { contact: '', mail: 'new@example.org', language: 'en' } };
    await node.enrol('ada', undefined, { ...RENEWAL, plan });
    await mailing.start();
    expect(await mailing.read()).toEqual([expect.stringMatching(/^ada@/)]);
  });

  it('mails only the owner, once, unless a peer has', async () => {
    await mailing.start();
    const post = jest.spyOn(mailing.node.get(PeerClient), 'post').mockResolvedValue({ isSent: false });
    const first = guess(1);
    await first.ticket();
    await first.evaluate();
    await first.evaluate();
    expect(await mailing.read()).toEqual(['ada@example.org: Wardkeep: Your memorable information was tested']);
    post.mockResolvedValue({ isSent: true });
    await guess(2).evaluate();
    expect(await mailing.read()).toEqual([]);
  });
});

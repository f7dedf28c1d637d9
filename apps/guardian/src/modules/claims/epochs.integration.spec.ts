// @tier ci
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import type { VoteRequest } from '@wardkeep/operator';
import {
  alphaDigestOf,
  type AttemptFields,
  buildEvidenceList,
  buildOwnerKey,
  type BuiltClaim,
  openReleasedParts,
  parseEnvelopeOf,
  type SealedBackup,
  sealEvidence,
  verifyEpochPart,
  verifyGuardianEvaluation,
  verifyManifest,
  verifyTicket,
} from '@wardkeep/protocol/internal';
import { moveOf, nextEpoch, type TestFederation } from '@wardkeep/testing';
import {
  codeOf,
  DELAY,
  IDENTITY,
  OPERATOR,
  textOf,
  keyOf,
  releaseRequestOf,
  releaseKemKey,
} from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { heldPayload } from '../../testing/held-payload.js';
import { deleteRows } from '../../testing/tables.js';
import { ConfigRepository } from '../membership/config.repository.js';

const APPROVE: VoteRequest = { decision: 'approve', identity: IDENTITY, method: 'in-person', documents: ['passport'] };
const REJECT: VoteRequest = { decision: 'reject', method: 'video', documents: [] };

describeOnBothEngines('when the epoch changes during a claim', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  let guess: Blinded;
  let former: TestFederation;
  let newPart: string;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
    former = node.federation;
    guess = blind(utf8('x'), systemRng);
  });
  afterEach(() => node.stop());

  const moveOn = async () => {
    [newPart = ''] = await node.moveOn(sealed);
  };
  const statusOf = async () => (await node.standing.get(node.db, built.claim.id)).state.status;
  const attempt = (number: number, alpha: Uint8Array = guess.alpha): AttemptFields => ({
    configId: node.config.id,
    manifestId: sealed.manifest.id,
    path: 'recovery',
    attempt: number,
    claimId: built.claim.id,
    alphaDigest: alphaDigestOf(alpha),
  });
  const ask = (fields: AttemptFields) => node.tickets.issue(node.signAsClaimant(built, 'attempt-request', fields));
  const ticketsOf = (fields: AttemptFields, when = node.federation): string[] =>
    node.quorum.map((index) => node.signAs(index, 'ticket', fields, when).text);
  const evaluate = (fields: AttemptFields, tickets: string[]) =>
    node.evaluations.evaluate({
      request: node.signAsClaimant(built, 'attempt-request', fields),
      alpha: encodeBase64url(guess.alpha),
      tickets,
    });
  const voteFields = (federation: TestFederation, decision = 'approve') => ({
    claimId: built.claim.id,
    configId: federation.config.id,
    decision,
    method: 'in-person',
    documents: ['passport'],
  });
  /** Submits an evidence list for one document, and admits the claim. */
  const listEvidence = async () => {
    const piece = sealEvidence({ mediaType: 'application/pdf', bytes: new Uint8Array(2000) }, systemRng);
    const { claim, session } = built;
    const about = { config: node.config, claimId: claim.id, sessionKey: session.signing, now: node.clock.now() };
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents: [piece] });
    await node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] });
    await node.takeAs(3, 'admission', { claimId: claim.id });
    return piece;
  };
  const commitments = () => {
    const { membership } = node;
    const manifest = verifyManifest(sealed.manifest.text, { federationId: membership.federationId });
    return verifyEpochPart(newPart, manifest, membership).paths.get('recovery')!;
  };

  it('requires new approvals after a reshare for theft', async () => {
    await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    await node.approve(built.claim.id);
    expect(await statusOf()).toBe('approved');
    await node.moveTo({ ...moveOf(node.federation), afterTheft: true }, sealed);
    expect(await statusOf()).toBe('open');
    expect(await node.count('statements', "type = 'vouch'")).toBe(0);
    await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    for (const index of node.fewer) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('approved');
  });

  it('still vouches for rejections after a reshare for theft', async () => {
    await node.votes.vote(built.claim.id, REJECT, OPERATOR);
    await node.moveTo({ ...moveOf(node.federation), afterTheft: true }, sealed);
    expect(await node.count('statements', "type = 'vouch'")).toBe(1);
  });

  it('keeps a certificate and its delay, and still lets rejections close the claim', async () => {
    await node.approve(built.claim.id);
    const { approvedAt } = await node.cases.get(built.claim.id);
    await moveOn();
    expect(node.quorum).toHaveLength(4);
    expect(await node.cases.get(built.claim.id)).toMatchObject({ status: 'approved', approvedAt, approvalsNeeded: 3 });
    expect(await codeOf(() => ask(attempt(1)))).toBe('ok');
    // A staying guardian may retract its old approval; enough rejections close the claim.
    await node.voteAs(3, built.claim.id, 'reject');
    expect(await statusOf()).toBe('open');
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
    expect(await statusOf()).toBe('rejected');
  });

  it('keeps a rejected claim closed', async () => {
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
    await moveOn();
    for (const index of node.quorum) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('rejected');
  });

  it('counts old-epoch votes short of a quorum only once their signers vouch for them', async () => {
    const votes = new Map<number, string>();
    for (const index of [2, 3]) votes.set(index, (await node.voteAs(index, built.claim.id)).id);
    await moveOn();
    const vouch = (index: number, voteId: string, when?: TestFederation) =>
      node.takeAs(index, 'vouch', { claimId: built.claim.id, voteId }, when);
    for (const index of [4, 5, 6]) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('open');
    expect(await codeOf(() => vouch(2, votes.get(2)!, former))).toBe('EPOCH_OVER');
    expect(await codeOf(() => vouch(7, votes.get(3)!))).toBe('WRONG_SUBJECT');
    expect(await codeOf(() => vouch(3, built.claim.id))).toBe('VOTE_NOT_FOUND');
    expect(await statusOf()).toBe('open');
    const { id } = await vouch(3, votes.get(3)!);
    expect(await statusOf()).toBe('approved');
    const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
    const told = (await node.queries.query(query)).vouches;
    expect(told.map((text) => parseEnvelopeOf(text, 'vouch').id)).toEqual([id]);
    node.clock.time += DELAY;
    expect(await codeOf(() => ask(attempt(1)))).toBe('ok');
  });

  it('counts overrides only with approvals of the same epoch', async () => {
    const { backupId } = sealed.manifest.body.header;
    const about = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
    for (const index of [3, 4, 5]) await node.takeAs(index, 'override', about);
    await moveOn();
    for (const index of node.quorum) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('approved');
    expect(await node.count('owner_key_overrides')).toBe(0);
    for (const index of node.quorum) await node.takeAs(index, 'override', about);
    expect(await node.count('owner_key_overrides')).toBe(1);
  });

  it('rejects new old-epoch votes, overrides, unlocks and admissions, but not tickets or releases', async () => {
    await moveOn();
    const { backupId } = sealed.manifest.body.header;
    const about = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
    expect(await codeOf(() => node.takeAs(3, 'vote', voteFields(former), former))).toBe('EPOCH_OVER');
    expect(await codeOf(() => node.takeAs(3, 'override', about, former))).toBe('EPOCH_OVER');
    const unlock = { manifestId: sealed.manifest.id, path: 'recovery', limit: 20 };
    expect(await codeOf(() => node.takeAs(3, 'unlock', unlock, former))).toBe('EPOCH_OVER');
    expect(await codeOf(() => node.takeAs(3, 'admission', { claimId: built.claim.id }, former))).toBe('EPOCH_OVER');
    expect(await node.count('statements', "type IN ('vote', 'override', 'unlock', 'admission')")).toBe(0);
    // A quorum's old-epoch tickets that arrive late still use up the attempt number.
    const spent = { ...attempt(4), configId: former.config.id };
    for (const index of [2, 3, 4]) await node.takeAs(index, 'ticket', spent, former);
    await node.approve(built.claim.id);
    expect(await codeOf(() => ask(attempt(4, blind(utf8('y'), systemRng).alpha)))).toBe('ATTEMPT_TAKEN');
    const release = { ...unlock, claimId: built.claim.id, requestId: built.claim.id, certificate: [built.claim.id] };
    const { limit: _, ...fields } = { ...release, sealedDigest: built.claim.id };
    expect(await codeOf(() => node.takeAs(2, 'release', fields, former))).toBe('ok');
  });

  it('rejects an evidence list sealed to the old epoch from a client, but not from a peer', async () => {
    const { claim, session } = built;
    const about = { config: node.config, claimId: claim.id, sessionKey: session.signing, now: node.clock.now() };
    const documents = [sealEvidence({ mediaType: 'application/pdf', bytes: new Uint8Array(2000) }, systemRng)];
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents });
    await moveOn();
    const name = () => node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] });
    expect(await codeOf(name)).toBe('EPOCH_OVER');
    const carried = { text: evidence.text, parcels: [...parcels] };
    expect(await codeOf(() => node.statements.accept(carried, 'peer/3'))).toBe('ok');
  });

  it('rejects a claim of the old epoch from a client, but not from a peer', async () => {
    const late = await node.buildClaim({ ...IDENTITY, surname: 'Late' });
    await moveOn();
    const carried = { claim: late.claim.text, parcels: [...late.parcels] };
    expect(await codeOf(() => node.claims.open(carried))).toBe('EPOCH_OVER');
    await node.statements.accept({ text: carried.claim, parcels: carried.parcels }, 'peer/3');
    expect(await node.identityChecked(late.claim.id)).toBe('matches');
  });

  it('marks a claim’s identity as differing if its key is erased, and still checks other claims', async () => {
    const late = await node.buildClaim({ ...IDENTITY, surname: 'Late' });
    await moveOn();
    await node.moves.eraseEpoch(1);
    await node.statements.accept({ text: late.claim.text, parcels: [...late.parcels] }, 'peer/3');
    expect(await node.identityChecked(late.claim.id)).toBe('differs');
    expect((await node.cases.get(late.claim.id)).identity).toBeNull();
    expect(await codeOf(() => node.votes.vote(late.claim.id, APPROVE, OPERATOR))).toBe('IDENTITY_UNREADABLE');
    node.clock.time += 1;
    const next = await node.openClaim();
    expect(await node.identityChecked(next.claim.id)).toBe('matches');
  });

  it('keeps the guess counter, and reissues one ticket in the new config for 50 requests', async () => {
    await node.approve(built.claim.id);
    const request = node.signAsClaimant(built, 'attempt-request', attempt(2));
    const before = await node.tickets.issue(request);
    const old = { ...attempt(2) };
    await moveOn();
    expect(await codeOf(() => node.tickets.issue(request))).toBe('EPOCH_OVER');
    const texts = await Promise.all(Array.from({ length: 50 }, () => ask(attempt(2))));
    expect(new Set(texts).size).toBe(1);
    expect(texts[0]).not.toBe(before);
    expect(verifyTicket(texts[0]!, node.membership, 1).attempt).toMatchObject({ ...old, configId: node.config.id });
    expect(await node.count('statements', "type = 'ticket'")).toBe(2);
    expect(await node.count('equivocations')).toBe(0);
    const others = Array.from({ length: 50 }, () => blind(utf8('y'), systemRng).alpha);
    const codes = await Promise.all(others.map((alpha) => codeOf(() => ask(attempt(2, alpha)))));
    expect(new Set(codes)).toEqual(new Set(['ATTEMPT_TAKEN']));
    const counter = await node.counters.read(node.db, sealed.manifest.id, 'recovery', 10);
    expect(counter).toMatchObject({ last: 2, lastAttempt: attempt(2) });
    // An old-epoch ticket that arrives late does not revert the counter.
    await node.db.write((tx) => deleteRows(tx, 'statements', { text: before }));
    await node.statements.accept({ text: before }, 'peer/3');
    expect(await ask(attempt(2))).toBe(texts[0]);
  });

  it('returns the same reissued ticket after a database rollback', async () => {
    await node.approve(built.claim.id);
    const before = await ask(attempt(2));
    await moveOn();
    const renewed = await ask(attempt(2));
    await node.db.write(async (tx) => {
      await tx.execute('DELETE FROM attempts');
      await tx.execute("DELETE FROM statements WHERE type = 'ticket'");
    });
    for (const text of [before, renewed]) await node.statements.accept({ text }, 'peer/3');
    node.clock.time += 1;
    expect(await ask(attempt(2))).toBe(renewed);
  });

  it('evaluates with its new share, and only for tickets of the new config', async () => {
    await node.approve(built.claim.id);
    const old = ticketsOf(attempt(1));
    await moveOn();
    expect(await codeOf(() => evaluate(attempt(1), old))).toBe('TICKET_INVALID');
    const stale = { ...attempt(1), configId: former.config.id };
    expect(await codeOf(() => evaluate(stale, old))).toBe('EPOCH_OVER');
    const text = await evaluate(attempt(1), ticketsOf(attempt(1)));
    const { membership } = node;
    const expected = { membership, index: 1, attempt: attempt(1), alpha: guess.alpha, commitments: commitments().oprf };
    expect(verifyGuardianEvaluation(text, expected).guardian).toBe(1);
  });

  it('lists and releases the backup with its new shares after the old keys are erased', async () => {
    const claimKey = await node.claimKeyOf(sealed);
    await node.approve(built.claim.id);
    await moveOn();
    await node.moves.eraseEpoch(1);
    expect(node.keystore.epochs).toEqual([2]);
    expect((await node.cases.get(built.claim.id)).backups).toMatchObject([{ contact: 'ada at the harbour' }]);
    const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
    const answer = await node.queries.query(query);
    expect(answer.backups).toMatchObject([{ epochPart: newPart, status: 'releasable' }]);
    const wanted = { claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' } as const;
    const keys = { session: built.session.signing, claimKey };
    const asked = { ...wanted, attempt: 1, guardianIndex: 1 };
    const request = releaseRequestOf(asked, node.config, keys, node.clock.now(), systemRng);
    const released = await node.releases.release(request.text, false, request.kem);
    const { shardDigests, release } = commitments();
    const expected = { ...wanted, membership: node.membership, index: 1, requestId: request.id };
    const proven = { ...expected, shardDigest: shardDigests.get(1)!, commitments: release, isBlinded: true };
    const parts = await openReleasedParts(released, proven, releaseKemKey());
    // The release cites the old epoch's certificate.
    expect(parts.statement.body.certificate).toHaveLength(3);
  });

  it('throws EPOCH_OVER if the epoch ends before the release is recorded', async () => {
    const claimKey = await node.claimKeyOf(sealed);
    await node.approve(built.claim.id);
    node.meanwhile(moveOn);
    const wanted = { claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' } as const;
    const keys = { session: built.session.signing, claimKey };
    const asked = { ...wanted, attempt: 1, guardianIndex: 1 };
    const request = releaseRequestOf(asked, node.config, keys, node.clock.now(), systemRng);
    expect(await codeOf(() => node.releases.release(request.text, false, request.kem))).toBe('EPOCH_OVER');
    expect(await node.count('statements', "type IN ('release', 'release-request')")).toBe(0);
    expect(await node.count('releases')).toBe(0);
  });

  it('counts t releases only if they are of the same epoch', async () => {
    const claimKey = await node.claimKeyOf(sealed);
    const { id } = built.claim;
    const about = { claimId: id, manifestId: sealed.manifest.id, path: 'recovery' } as const;
    const fields = { ...about, requestId: id, certificate: [id], sealedDigest: id };
    const released = node.others.slice(0, node.config.size.recoverThreshold);
    const last = released.pop()!;
    for (const index of released) await node.takeAs(index, 'release', fields);
    await moveOn();
    const keys = { session: built.session.signing, claimKey };
    const { backupId } = sealed.manifest.body.header;
    const change = { ...about, backupId, newOwnerKey: textOf(keyOf('new owner')) as never };
    const { text } = buildOwnerKey(change, node.config, keys, node.clock.now());
    await node.takeAs(last, 'release', fields);
    expect(await codeOf(() => node.statements.accept({ text }, 'client'))).toBe('NOT_APPROVED');
    await node.takeAs(last, 'release', fields, former);
    expect(await codeOf(() => node.statements.accept({ text }, 'client'))).toBe('ok');
  });

  /** Changes the epoch between the next encryption and the write that stores its result. */
  const moveAfterNextEncryption = () => {
    const { db, keystore } = node;
    const encrypt = keystore.encryptAtRest.bind(keystore);
    const write = db.write.bind(db);
    keystore.encryptAtRest = (...args) => {
      keystore.encryptAtRest = encrypt;
      db.write = async (unit) => {
        db.write = write;
        await moveOn();
        return write(unit);
      };
      return encrypt(...args);
    };
  };

  it('stores an identity under the new epoch’s key if the epoch ends during the check', async () => {
    moveAfterNextEncryption();
    const late = await node.openClaim({ ...IDENTITY, surname: 'Late' });
    expect(node.config.epoch).toBe(2);
    expect(await node.count('claims', 'identity_epoch = 2')).toBe(1);
    await node.moves.eraseEpoch(1);
    expect((await node.cases.get(late.claim.id)).identity).toMatchObject({ surname: 'Late' });
  });

  it('throws EPOCH_OVER for a version that it encrypted before it moved', async () => {
    moveAfterNextEncryption();
    expect(await codeOf(() => node.enrol('bo'))).toBe('EPOCH_OVER');
    expect(await node.count('backups', 'lookup_epoch > 0')).toBe(1);
  });

  it('throws EPOCH_OVER for a note that it encrypted before it moved', async () => {
    moveAfterNextEncryption();
    const add = () => node.notes.add(built.claim.id, 'has called', OPERATOR);
    expect(await codeOf(add)).toBe('EPOCH_OVER');
    expect(await codeOf(add)).toBe('ok');
    expect(await node.count('case_notes', 'epoch = 2')).toBe(1);
  });

  it('throws EPOCH_OVER for evidence that it encrypted before it moved', async () => {
    const { id } = built.claim;
    const piece = await listEvidence();
    moveAfterNextEncryption();
    const add = () => node.intakeOfEvidence.add(id, piece.item.digest, heldPayload(piece.ciphertext));
    expect(await codeOf(add)).toBe('EPOCH_OVER');
    expect(await node.count('evidence', 'content IS NOT NULL')).toBe(0);
    expect(await codeOf(add)).toBe('ok');
    expect(await node.count('evidence', 'key_epoch = 2')).toBe(1);
  });

  it('throws IDENTITY_UNREADABLE for evidence whose key was sealed to a key that is gone', async () => {
    const piece = await listEvidence();
    await moveOn();
    await node.moves.eraseEpoch(1);
    const add = () => node.intakeOfEvidence.add(built.claim.id, piece.item.digest, heldPayload(piece.ciphertext));
    expect(await codeOf(add)).toBe('IDENTITY_UNREADABLE');
  });

  it('shows no identity or evidence once it has left and erased its keys', async () => {
    const { id } = built.claim;
    const piece = await listEvidence();
    await node.intakeOfEvidence.add(id, piece.item.digest, heldPayload(piece.ciphertext));
    await node.moves.enter(nextEpoch(former, { leaving: [1], joining: 1 }).membership);
    expect((await node.cases.get(id)).identity).toMatchObject(IDENTITY);
    expect(await node.count('claims', 'lookup_tag IS NOT NULL')).toBe(1);
    await node.moves.eraseEpoch(1);
    expect(await node.count('claims', 'lookup_tag IS NOT NULL')).toBe(0);
    expect(await node.cases.get(id)).toMatchObject({ identity: null, evidence: [{ isHere: false }] });
    const add = () => node.intakeOfEvidence.add(id, piece.item.digest, heldPayload(piece.ciphertext));
    expect(await codeOf(add)).toBe('FEDERATION_MOVED');
  });

  it('keeps identities readable after the old keys are erased', async () => {
    await moveOn();
    expect(await node.count('claims', 'identity_epoch = 1')).toBe(1);
    await node.moves.eraseEpoch(1);
    expect(await node.count('claims', 'identity_epoch = 2')).toBe(1);
    expect((await node.cases.get(built.claim.id)).identity).toMatchObject(IDENTITY);
    expect(await codeOf(() => node.votes.vote(built.claim.id, APPROVE, OPERATOR))).toBe('ok');
    node.clock.time += 1;
    const later = await node.openClaim();
    expect(await node.identityChecked(later.claim.id)).toBe('matches');
  });

  it('keeps a guess limit that the old epoch’s quorum raised', async () => {
    const fields = { manifestId: sealed.manifest.id, path: 'recovery', limit: 15 };
    for (const index of [2, 3, 4]) await node.takeAs(index, 'unlock', fields);
    await moveOn();
    await node.db.write((tx) => tx.execute('DELETE FROM attempts'));
    expect(await node.counters.read(node.db, sealed.manifest.id, 'recovery', 10)).toMatchObject({ limit: 15 });
    for (const index of [3, 4, 5]) await node.takeAs(index, 'unlock', { ...fields, limit: 20 });
    expect(await node.counters.read(node.db, sealed.manifest.id, 'recovery', 10)).toMatchObject({ limit: 15 });
    await node.takeAs(6, 'unlock', { ...fields, limit: 20 });
    expect(await node.counters.read(node.db, sealed.manifest.id, 'recovery', 10)).toMatchObject({ limit: 20 });
  });

  it('vouches for its own approval, which keeps counting, and signs no second vote', async () => {
    const own = await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    await moveOn();
    expect(await node.cases.get(built.claim.id)).toMatchObject({ ownDecision: 'approve', approvals: 1 });
    expect(await node.votes.vote(built.claim.id, APPROVE, OPERATOR)).toBe(own);
    await node.vouching.vouch();
    expect(await node.count('statements', "type = 'vouch'")).toBe(1);
    for (const index of node.fewer) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('approved');
  });

  it('vouches for its rejection, not for the approval that the rejection replaced', async () => {
    await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    await node.votes.vote(built.claim.id, REJECT, OPERATOR);
    await moveOn();
    const shown = { ownDecision: 'reject', approvals: 0, rejections: 1 };
    expect(await node.cases.get(built.claim.id)).toMatchObject(shown);
    for (const index of node.fewer) await node.voteAs(index, built.claim.id);
    expect(await statusOf()).toBe('open');
  });

  it('does not vouch for votes on a closed claim', async () => {
    await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
    await moveOn();
    expect(await node.count('statements', "type = 'vouch'")).toBe(0);
  });

  it('vouches only once it is ready; until then its old vote does not count and it may vote again', async () => {
    const before = await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    node.gate.isOpen = false;
    await moveOn();
    expect((await node.cases.get(built.claim.id)).ownDecision).toBeNull();
    // The vouching that the move triggered must run while the gate is still closed.
    await sleep(10);
    node.gate.isOpen = true;
    const after = await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    expect(after).not.toBe(before);
    expect(await node.votes.vote(built.claim.id, APPROVE, OPERATOR)).toBe(after);
    expect(await node.cases.get(built.claim.id)).toMatchObject({ ownDecision: 'approve', approvals: 1 });
    await node.vouching.vouch();
    expect(await node.count('statements', "type = 'vouch'")).toBe(0);
    expect(await node.count('equivocations')).toBe(0);
  });

  it('keeps serving claims after the federation reverts to the previous epoch', async () => {
    await node.approve(built.claim.id);
    await moveOn();
    const { id: undone } = node.config;
    const later = await node.openClaim();
    await node.voteAs(3, later.claim.id);
    await listEvidence();
    expect(await codeOf(() => ask(attempt(1)))).toBe('ok');
    await node.db.write(async (tx) => {
      await node.get(ConfigRepository).markAgreed(tx, undone);
      await node.get(ConfigRepository).dropAgreed(tx, undone);
    });
    expect((await node.federationService.refresh())?.current.id).toBe(former.config.id);
    for (const { claim } of [built, later]) expect(await node.cases.get(claim.id)).toMatchObject({ claimId: claim.id });
    const then = { configId: former.config.id, epoch: former.config.epoch };
    for (const number of [1, 2]) expect(await codeOf(() => ask({ ...attempt(number), ...then }))).toBe('ok');
  });
});

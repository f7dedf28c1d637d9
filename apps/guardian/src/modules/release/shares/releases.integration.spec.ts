// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { blind, systemRng, type SigningKey } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  buildOwnerKey,
  openReleasedParts,
  parseEnvelope,
  verifyEpochPart,
  verifyManifest,
  type AttemptFields,
  type BuiltClaim,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import {
  codeOf,
  DELAY,
  EPOCHS,
  IDENTITY,
  keyOf,
  OPERATOR,
  textOf,
  releaseRequestOf,
  releaseKemKey,
} from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { findRow, insertRow } from '../../../testing/tables.js';

const WEEK = 7 * 86_400_000;
const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };

describeOnBothEngines('when shares are released', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    let claimKey: SigningKey;
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
      claimKey = await node.claimKeyOf(sealed);
    });
    afterEach(() => node.stop());

    const wanted = () => ({ claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' as const });
    const keysWith = (key = claimKey) => ({ session: built.session.signing, claimKey: key });
    const requestWith = (change: object = {}, key = claimKey) =>
      releaseRequestOf(
        { ...wanted(), attempt: 1, guardianIndex: 1, ...change },
        node.config,
        keysWith(key),
        node.clock.now(),
        systemRng,
      );
    const release = (withPayload = false, ...args: Parameters<typeof requestWith>) => {
      const { text, kem } = requestWith(...args);
      return node.releases.release(text, withPayload, kem);
    };
    const veto = (owner = 'ada') =>
      node.sayAs(owner, 'veto', { claimId: built.claim.id, backupId: sealed.manifest.body.header.backupId });
    const takeOver = (key = claimKey, owner = 'new owner', origin: 'client' | 'peer/2' = 'client') => {
      const { backupId } = sealed.manifest.body.header;
      const fields = { ...wanted(), backupId, newOwnerKey: textOf(keyOf(owner)) as never };
      const { text } = buildOwnerKey(fields, node.config, keysWith(key), node.clock.now());
      return node.statements.accept({ text }, origin);
    };
    const ownerKey = async () => (await findRow(node.db, 'backups', {}))?.owner_key;

    const releaseAndOpen = async () => {
      const request = requestWith();
      const answer = await node.releases.release(request.text, true, request.kem);
      const membership = await node.federationService.current();
      const manifest = verifyManifest(sealed.manifest.text, { federationId: membership.federationId });
      const commitments = verifyEpochPart(sealed.epochPart.text, manifest, membership).paths.get('recovery')!;
      const parts = await openReleasedParts(
        answer,
        {
          membership,
          index: 1,
          ...wanted(),
          requestId: request.id,
          shardDigest: commitments.shardDigests.get(1)!,
          commitments: commitments.release,
          isBlinded: true,
        },
        releaseKemKey(),
      );
      return { answer, parts };
    };
    /** The node takes generation 2, as after a restore, and the others acknowledge it. */
    const takeNextGeneration = async () => {
      const { epoch } = node.config;
      await node.db.write((tx) => node.keystore.createSigningKey(tx, { epoch, generation: 2 }, node.clock.now()));
      await node.keystore.refresh();
      const next = { next: 2, nextKey: node.keystore.signingKeyTexts(epoch).at(-1) };
      const claim = node.signAs(1, 'instance-claim', next);
      const fields = { claimId: claim.id, guardianIndex: 1, ...next };
      const acknowledgements = node.others.map((index) => node.signAs(index, 'instance-acknowledgement', fields));
      // The fixture has no handlers for these types.
      const entries = [claim, ...acknowledgements].map(({ text }) => ({
        statement: parseEnvelope(text) as never,
        shared: true,
        origin: 'peer/2' as const,
      }));
      await node.db.write((tx) => node.store.record(tx, entries));
      await node.federationService.refresh();
    };

    it('lists a suite 2 backup to a claimant without an X-Wing key, but releases nothing to her', async () => {
      await node.approve(built.claim.id);
      const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
      expect((await node.queries.query(query)).backups).toMatchObject([{ manifest: sealed.manifest.text }]);
      expect(await codeOf(() => node.releases.release(requestWith().text, false))).toBe('UPGRADE_NEEDED');
      expect(await node.count('releases')).toBe(0);
    });

    it('releases shares that the claimant can open after the guardian was restored', async () => {
      await takeNextGeneration();
      await node.approve(built.claim.id);
      const { parts } = await releaseAndOpen();
      expect(parts.statement.by).toMatchObject({ index: 1, generation: 2 });
    });

    it('counts the guardian’s votes from before and after a restore as its own in the inbox', async () => {
      const waiting = async () => (await node.cases.list({ status: 'all', limit: 10 })).waiting;
      await node.votes.vote(built.claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
      await takeNextGeneration();
      node.clock.time += 1;
      const later = await node.openClaim();
      expect(await waiting()).toBe(1);
      await node.votes.vote(later.claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
      expect(await waiting()).toBe(0);
    });

    it('releases the shard and the share sealed to the session key, and logs every statement', async () => {
      await node.approve(built.claim.id);
      const { answer, parts } = await releaseAndOpen();
      expect(parts.statement.body.certificate).toHaveLength(node.quorum.length);
      expect(Uint8Array.from(answer.payload!)).toEqual(sealed.payload);
      expect(await node.count('statements', 'log_index IS NULL')).toBe(0);
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('released');
      expect((await release()).payload).toBeUndefined();
      expect(await node.count('releases')).toBe(1);
    });

    it('rejects a release before the delay, with a wrong claim key or guardian, or while not ready', async () => {
      for (const index of node.quorum) await node.voteAs(index, built.claim.id);
      expect(await codeOf(() => release())).toBe('DELAY_NOT_OVER');
      node.clock.time += DELAY;
      expect(await codeOf(() => release(false, {}, keyOf('guessed')))).toBe('SIGNATURE_MISSING');
      expect(await codeOf(() => release(false, { guardianIndex: 2 }))).toBe('WRONG_SUBJECT');
      expect(await codeOf(() => release(false, { manifestId: built.claim.id }))).toBe('BACKUP_NOT_FOUND');
      node.gate.isOpen = false;
      expect(await codeOf(() => release())).toBe('NOT_ACTING');
      expect(await node.count('statements', "type = 'release'")).toBe(0);
    });

    it('releases nothing when a rejection closes the claim meanwhile', async () => {
      await node.approve(built.claim.id);
      node.rejectMeanwhile(built.claim.id);
      expect(await codeOf(() => release())).toBe('CLAIM_REJECTED');
      expect(await node.count('statements', "type IN ('release', 'release-request')")).toBe(0);
    });

    it('records one release for 50 parallel requests', async () => {
      await node.approve(built.claim.id);
      const { text, kem } = requestWith();
      const answers = await Promise.all(Array.from({ length: 50 }, () => node.releases.release(text, false, kem)));
      expect(answers).toHaveLength(50);
      expect(await node.count('releases')).toBe(1);
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('released');
    });

    it('stops at a veto, also after a release, and then refuses the take-over', async () => {
      await node.approve(built.claim.id);
      expect(await codeOf(() => veto('thief'))).toBe('OWNER_KEY_REPLACED');
      await veto();
      expect(await codeOf(() => release())).toBe('CLAIM_VETOED');
      expect((await node.cases.get(built.claim.id)).status).toBe('vetoed');
      node.clock.time += 1;
      built = await node.openClaim();
      await node.approve(built.claim.id);
      await release();
      await veto();
      expect(await codeOf(() => release())).toBe('CLAIM_VETOED');
      expect(await codeOf(() => takeOver())).toBe('CLAIM_VETOED');
    });

    it('releases 7 days after q undated overrides of a vetoing key, which a later rejection does not undo', async () => {
      const { backupId } = sealed.manifest.body.header;
      await veto();
      const override = (index: number) => {
        const fields = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('ada')) };
        return node.statements.accept({ text: node.signAs(index, 'override', fields).text }, `peer/${index}`);
      };
      for (const index of node.quorum) await override(index);
      expect(await node.count('owner_key_overrides')).toBe(0);
      for (const index of node.quorum) await node.voteAs(index, built.claim.id);
      expect(await node.count('owner_key_overrides')).toBe(1);
      node.clock.time += WEEK - 1;
      expect(await codeOf(() => release())).toBe('CLAIM_VETOED');
      node.clock.time += 1;
      expect(await codeOf(() => release())).toBe('ok');
      await node.voteAs(node.fewer[0]!, built.claim.id, 'reject');
      expect(await node.count('owner_key_overrides')).toBe(1);
    });

    it('requires a ready node, its own approval and matching documents for an override, and signs it once', async () => {
      await veto();
      const request = { backupId: sealed.manifest.body.header.backupId, since: 0, ...PAPERS };
      expect(await codeOf(() => node.overrides.override(built.claim.id, request, OPERATOR))).toBe('NOT_APPROVED_HERE');
      const other = { ...request, identity: { ...IDENTITY, surname: 'Other' } };
      expect(await codeOf(() => node.overrides.override(built.claim.id, other, OPERATOR))).toBe('IDENTITY_MISMATCH');
      await node.votes.vote(built.claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
      node.gate.isOpen = false;
      expect(await codeOf(() => node.overrides.override(built.claim.id, request, OPERATOR))).toBe('NOT_ACTING');
      node.gate.isOpen = true;
      await node.overrides.override(built.claim.id, request, OPERATOR);
      node.clock.time += 1;
      await node.overrides.override(built.claim.id, request, OPERATOR);
      expect(await node.count('statements', "type = 'dated-override'")).toBe(1);
    });

    it('does not count a correct guess as a failure, whichever guardian got the release request', async () => {
      await node.approve(built.claim.id);
      const { alpha } = blind(new Uint8Array(32), systemRng);
      const fields: AttemptFields = {
        ...wanted(),
        configId: node.config.id,
        attempt: 10,
        alphaDigest: alphaDigestOf(alpha),
      };
      await node.tickets.issue(node.signAsClaimant(built, 'attempt-request', fields));
      const foreign = requestWith({ attempt: 10, guardianIndex: 3 });
      await node.statements.accept({ text: foreign.text }, 'peer/3');
      await release(false, { attempt: 10 });
      await release(false, { attempt: 11 });
      expect(await node.count('attempt_successes')).toBe(1);
      // Operators see the same count: nine skipped attempts out of a limit of ten.
      const { backups } = await node.cases.get(built.claim.id);
      expect(backups[0]?.guesses).toEqual({ spent: 9, limit: 10, left: 1 });
      const next = { ...fields, attempt: 11 };
      expect(await codeOf(() => node.tickets.issue(node.signAsClaimant(built, 'attempt-request', next)))).toBe('ok');
    });

    it('makes the claimant the owner, and voids the old key', async () => {
      expect(await codeOf(() => takeOver())).toBe('NOT_APPROVED');
      await node.approve(built.claim.id);
      expect(await codeOf(() => takeOver(keyOf('guessed')))).toBe('SIGNATURE_MISSING');
      await takeOver();
      expect(await ownerKey()).toBe(textOf(keyOf('new owner')));
      node.clock.time += 1;
      await takeOver(claimKey, 'second thoughts');
      expect(await ownerKey()).toBe(textOf(keyOf('new owner')));
      expect(await codeOf(() => veto())).toBe('OWNER_KEY_REPLACED');
    });

    it('reports a takeover to the former owner key only', async () => {
      const { backupId } = sealed.manifest.body.header;
      await node.approve(built.claim.id);
      expect((await node.checkUpOf('ada')).takeOvers).toEqual([]);
      await takeOver();
      const at = node.clock.now();
      const approvals = node.quorum.length;
      expect(await node.checkUpOf('ada')).toMatchObject({ statements: [], takeOvers: [{ backupId, at, approvals }] });
      expect((await node.checkUpOf('new owner')).takeOvers).toEqual([]);
      expect((await node.checkUpOf('eve')).takeOvers).toEqual([]);
    });

    it('lets only the claim key of the newest committed version install an owner', async () => {
      await node.approve(built.claim.id);
      const older = claimKey;
      const newer = await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
      expect(await codeOf(() => takeOver(older))).toBe('BACKUP_SUPERSEDED');
      expect(await node.count('statements', "type = 'owner-key'")).toBe(0);
      expect(await node.count('backups', `owner_key = '${textOf(keyOf('ada'))}'`)).toBe(2);
      sealed = newer;
      expect(await codeOf(async () => takeOver(await node.claimKeyOf(newer)))).toBe('DELAY_NOT_OVER');
      node.clock.time += DELAY;
      await takeOver(await node.claimKeyOf(newer));
      expect(await node.count('backups', `owner_key = '${textOf(keyOf('new owner'))}'`)).toBe(2);
    });

    it('lets the claim key of a version that an override restored install an owner', async () => {
      await node.approve(built.claim.id);
      await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
      const { backupId } = sealed.manifest.body.header;
      const row = { backup_id: backupId, owner_key: textOf(keyOf('ada')), effective_at: node.clock.now() };
      await node.db.write((tx) => insertRow(tx, 'owner_key_overrides', row));
      await takeOver();
      expect(await node.count('backups', `owner_key = '${textOf(keyOf('new owner'))}'`)).toBe(2);
    });

    it('accepts a peer’s takeover after t guardians’ releases, despite its own delay and a late veto', async () => {
      for (const index of node.quorum) await node.voteAs(index, built.claim.id);
      await veto();
      const fields = {
        ...wanted(),
        requestId: built.claim.id,
        certificate: [built.claim.id],
        sealedDigest: built.claim.id,
      };
      const [last, ...fewer] = node.others.slice(0, node.config.size.recoverThreshold);
      for (const index of fewer) await node.takeAs(index, 'release', fields);
      expect(await codeOf(() => takeOver(claimKey, 'new owner', 'peer/2'))).toBe('CLAIM_VETOED');
      await node.takeAs(last!, 'release', fields);
      expect(await codeOf(() => takeOver())).toBe('CLAIM_VETOED');
      await takeOver(claimKey, 'new owner', 'peer/2');
      expect(await ownerKey()).toBe(textOf(keyOf('new owner')));
    });
  });
});

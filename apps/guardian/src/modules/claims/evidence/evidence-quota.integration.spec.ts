// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import {
  buildEvidenceList,
  LIMITS,
  sealEvidence,
  type BuiltClaim,
  type EvidenceList,
  type SealedEvidence,
} from '@wardkeep/protocol/internal';
import { heldPayload } from '../../../testing/held-payload.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { insertRow } from '../../../testing/tables.js';

const MIB = 1024 * 1024;
const MONTH = 30 * 86_400_000;
const BYTES = new Uint8Array(2000).fill(7);
const seal = (bytes = BYTES): SealedEvidence => sealEvidence({ mediaType: 'application/pdf', bytes }, systemRng);

describeOnBothEngines('when claimants upload evidence', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let piece: SealedEvidence;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      built = await node.openClaim();
      piece = seal();
    });
    afterEach(() => node.stop());

    const listOf = (documents: readonly SealedEvidence[], { claim, session } = built): Promise<EvidenceList> =>
      buildEvidenceList({
        config: node.config,
        claimId: claim.id,
        sessionKey: session.signing,
        documents,
        now: node.clock.now(),
      });
    const submitList = async (...documents: SealedEvidence[]) => {
      const { evidence, parcels } = await listOf(documents);
      return codeOf(() => node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] }));
    };
    const add = (digest = piece.item.digest, content = piece.ciphertext) =>
      codeOf(() => node.intakeOfEvidence.add(built.claim.id, digest, heldPayload(content)));
    const admitAs = (index: number, claimId = built.claim.id) => node.takeAs(index, 'admission', { claimId });
    /** Inserts an evidence row that counts as `size` bytes. */
    const store = (claimId: string, size: number) =>
      node.db.write((tx) =>
        insertRow(tx, 'evidence', {
          claim_id: claimId,
          digest: encodeBase64url(systemRng.bytes(32)),
          media_type: 'application/pdf',
          size,
          content: new Uint8Array(1),
        }),
      );

    it('stores files only after a guardian has admitted the claim, then shows them to operators', async () => {
      const { id } = built.claim;
      expect(await add()).toBe('EVIDENCE_NOT_FOUND');
      expect(await submitList(piece)).toBe('ok');
      expect(await add()).toBe('ADMISSION_NEEDED');
      expect(await node.count('evidence', 'content IS NOT NULL')).toBe(0);
      expect(await node.cases.get(id)).toMatchObject({
        isAdmitted: false,
        evidence: [{ digest: piece.item.digest, isHere: false, kind: 'identity' }],
      });
      await admitAs(node.others[0]!);
      expect(await codeOf(() => node.evidence.open(id, piece.item.digest))).toBe('EVIDENCE_NOT_FOUND');
      expect(await add(piece.item.digest, piece.ciphertext.with(0, (piece.ciphertext[0]! + 1) % 256))).toBe(
        'EVIDENCE_DIGEST_MISMATCH',
      );
      expect(await add(piece.item.digest, piece.ciphertext.subarray(1))).toBe('EVIDENCE_DIGEST_MISMATCH');
      expect([await add(), await add()]).toEqual(['ok', 'ok']);
      const opened = await node.evidence.open(id, piece.item.digest);
      expect(opened).toEqual({ mediaType: 'application/pdf', content: encodeBase64url(BYTES) });
      expect(await node.cases.get(id)).toMatchObject({
        isAdmitted: true,
        isAdmittedHere: false,
        evidence: [{ isHere: true }],
      });
      for (const index of node.closing) await node.voteAs(index, id, 'reject');
      expect(await add()).toBe('CLAIM_CLOSED');
    });

    it('counts an approval, an admission code or an operator’s request as an admission', async () => {
      await submitList(piece);
      await node.voteAs(node.others[0]!, built.claim.id, 'reject');
      expect(await add()).toBe('ADMISSION_NEEDED');
      await node.voteAs(node.others[1]!, built.claim.id);
      expect(await add()).toBe('ok');

      built = await node.openClaim({ ...IDENTITY, surname: 'Byhand' });
      await submitList(piece);
      await node.admissions.admit(built.claim.id, OPERATOR);
      node.clock.time += 1;
      await node.admissions.admit(built.claim.id, OPERATOR);
      expect(await node.count('statements', "type = 'admission'")).toBe(1);
      expect(await add()).toBe('ok');

      const coded = await node.buildClaim({ ...IDENTITY, surname: 'Bycode' });
      const { code } = await node.admission.createCode(OPERATOR);
      await node.claims.open({ claim: coded.claim.text, parcels: [...coded.parcels], admissionCode: code });
      built = coded;
      await submitList(piece);
      expect(await add()).toBe('ok');
    });

    it('admits an open claim that is resent with a code, and never a closed claim', async () => {
      const { code } = await node.admission.createCode(OPERATOR);
      const { claim, parcels } = built;
      await submitList(piece);
      const openAgain = (admissionCode: string) =>
        node.claims.open({ claim: claim.text, parcels: [...parcels], admissionCode });
      await openAgain('guessed');
      expect(await add()).toBe('ADMISSION_NEEDED');
      await openAgain(code);
      expect(await add()).toBe('ok');
      const other = await node.openClaim({ ...IDENTITY, surname: 'Other' });
      for (const index of node.closing) await node.voteAs(index, other.claim.id, 'reject');
      expect(await codeOf(() => node.admissions.admit(other.claim.id, OPERATOR))).toBe('CLAIM_CLOSED');
      expect(await codeOf(() => node.admissions.admit(piece.item.digest as never, OPERATOR))).toBe('CLAIM_NOT_FOUND');
    });

    it('allows two evidence lists before admission, and ten files in total', async () => {
      const pieces = Array.from({ length: LIMITS.evidenceFiles }, () => seal());
      const [first, second, ...rest] = pieces as [SealedEvidence, SealedEvidence, ...SealedEvidence[]];
      expect([await submitList(first), await submitList(second), await submitList(...rest)]).toEqual([
        'ok',
        'ok',
        'ADMISSION_NEEDED',
      ]);
      await admitAs(node.others[0]!);
      expect(await submitList(...rest)).toBe('ok');
      expect(await submitList(seal())).toBe('EVIDENCE_TOO_MUCH');
    });

    it('parks a peer’s evidence list until the claim is admitted', async () => {
      const pieces = [seal(), seal(), piece];
      await submitList(pieces[0]!);
      await submitList(pieces[1]!);
      const { evidence, parcels } = await listOf([piece]);
      const carried = { text: evidence.text, parcels: [...parcels] };
      const peer = node.others[0]!;
      await node.parked.park(
        carried,
        `peer/${peer}`,
        await codeOf(() => node.statements.accept(carried, `peer/${peer}`)),
      );
      expect(await node.count('parked_statements', '1 = 1')).toBe(1);
      await admitAs(peer);
      await node.parked.retryFor({ claim_id: built.claim.id });
      expect(await add()).toBe('ok');
    });

    it('does not read a file before admission, and needs no quota for a stored file', async () => {
      const read = jest.fn(() => Promise.resolve(piece.ciphertext));
      const send = () => codeOf(() => node.intakeOfEvidence.add(built.claim.id, piece.item.digest, { read }));
      await submitList(piece);
      expect(await send()).toBe('ADMISSION_NEEDED');
      expect(read).not.toHaveBeenCalled();
      await node.admissions.admit(built.claim.id, OPERATOR);
      expect(await send()).toBe('ok');
      await store(built.claim.id, 1024 * MIB);
      await store(built.claim.id, 1024 * MIB);
      expect(await send()).toBe('ok');
    });

    it('throws EVIDENCE_DIGEST_MISMATCH for a file larger than its declared size', async () => {
      await submitList({ ...piece, item: { ...piece.item, size: 1 } });
      await admitAs(node.others[0]!);
      expect(await add()).toBe('EVIDENCE_DIGEST_MISMATCH');
    });

    it('throws IDENTITY_UNREADABLE for a file whose key is not in its parcel', async () => {
      const [own, other] = [await listOf([piece]), await listOf([seal()])];
      // The parcels are sealed to the right guardian, but hold the keys of other documents.
      const crossed = { ...own.evidence.body, parcelDigests: other.evidence.body.parcelDigests };
      const text = node.signAsClaimant(built, 'evidence', crossed);
      await node.intakeOfEvidence.name({ evidence: text, parcels: [...other.parcels] });
      await admitAs(node.others[0]!);
      expect(await add()).toBe('IDENTITY_UNREADABLE');
    });

    it('reserves half of the evidence quota for claims that it admitted itself', async () => {
      await submitList(piece);
      const crowd = await node.openClaim({ ...IDENTITY, surname: 'Crowd' });
      await admitAs(node.others[0]!);
      await store(crowd.claim.id, 1024 * MIB);
      expect(await add()).toBe('EVIDENCE_FULL');
      await node.admissions.admit(built.claim.id, OPERATOR);
      expect(await add()).toBe('ok');
    });

    it('throws EVIDENCE_FULL at the quota, and erases files 90 days after a claim closes', async () => {
      await submitList(piece);
      const other = await node.openClaim({ ...IDENTITY, surname: 'Other' });
      await node.admissions.admit(built.claim.id, OPERATOR);
      await store(other.claim.id, 1024 * MIB);
      await store(other.claim.id, 1024 * MIB);
      expect(await add()).toBe('EVIDENCE_FULL');
      for (const index of node.closing) await node.voteAs(index, other.claim.id, 'reject');
      node.clock.time += 3 * MONTH - 1000;
      await node.sweeper.sweep();
      expect(await node.count('evidence', 'content IS NOT NULL')).toBe(2);
      node.clock.time += 1001;
      await node.sweeper.sweep();
      expect(await node.count('evidence', 'content IS NOT NULL')).toBe(0);
    });

    it('still decrypts evidence after an epoch change and the erasure of the old keys', async () => {
      const { epoch } = node.config;
      await submitList(piece);
      await admitAs(node.others[0]!);
      await add();
      await node.moveOn();
      await node.moves.eraseEpoch(epoch);
      expect(await node.evidence.open(built.claim.id, piece.item.digest)).toMatchObject({
        content: encodeBase64url(BYTES),
      });
    });
  });
});

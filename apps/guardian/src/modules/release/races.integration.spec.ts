// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { blind, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import {
  buildEvidenceList,
  sealEvidence,
  type BuiltClaim,
  type SealedBackup,
  type SealedEvidence,
} from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow } from '../../testing/tables.js';
import { guessesOf } from './attempts/guesses.fixture.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
const GIB = 1024 ** 3;

/** A condition that was checked first may no longer hold in the transaction that acts on it. */
describeOnBothEngines('when state changes while a node handles a request on a claim', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  let guess: Blinded;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
    guess = blind(utf8('x'), systemRng);
  });
  afterEach(() => node.stop());

  const { attempt, evaluate, ticketsOf, lastCounted } = guessesOf(() => ({ node, sealed, built, guess }));

  /** Makes peers reject the claim right after this guardian has compared the identity. */
  const rejectAfterIdentityCheck = () => {
    const compare = node.identities.compare.bind(node.identities);
    node.identities.compare = async (...args) => {
      const found = await compare(...args);
      for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
      return found;
    };
  };

  const submitEvidenceList = async (...documents: SealedEvidence[]): Promise<string> => {
    const about = { config: node.config, claimId: built.claim.id, sessionKey: built.session.signing };
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents, now: node.clock.now() });
    return codeOf(() => node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] }));
  };
  const seal = () => sealEvidence({ mediaType: 'application/pdf', bytes: new Uint8Array(2000) }, systemRng);

  it('does not approve a claim that others have closed', async () => {
    rejectAfterIdentityCheck();
    const vote = () => node.votes.vote(built.claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
    expect(await codeOf(vote)).toBe('CLAIM_CLOSED');
    expect(await node.count('statements', "type = 'vote'")).toBe(node.closing.length);
  });

  it('overrides no owner key for a claim that others have closed', async () => {
    const { backupId } = sealed.manifest.body.header;
    await node.votes.vote(built.claim.id, { decision: 'approve', ...PAPERS }, OPERATOR);
    await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId });
    rejectAfterIdentityCheck();
    const override = () => node.overrides.override(built.claim.id, { backupId, since: 0, ...PAPERS }, OPERATOR);
    expect(await codeOf(override)).toBe('CLAIM_CLOSED');
    expect(await node.count('statements', "type = 'dated-override'")).toBe(0);
  });

  it('throws EPOCH_OVER for an evaluation if the epoch ends meanwhile', async () => {
    await node.approve(built.claim.id);
    const fields = attempt(1);
    const tickets = ticketsOf(fields);
    node.meanwhile(() => node.moveOn(sealed));
    expect(await codeOf(() => evaluate(fields, tickets))).toBe('EPOCH_OVER');
    expect(await node.count('statements', "type IN ('evaluation', 'ticket')")).toBe(0);
    expect(await lastCounted()).toBe(0);
  });

  it('throws EVIDENCE_FULL if other files fill the quota during an upload', async () => {
    const piece = seal();
    await submitEvidenceList(piece);
    await node.admissions.admit(built.claim.id, OPERATOR);
    const taken = { claim_id: built.claim.id, media_type: 'application/pdf', content: new Uint8Array(1) };
    const read = async () => {
      for (const digest of ['one', 'two'])
        await node.db.write((tx) => insertRow(tx, 'evidence', { ...taken, digest, size: GIB }));
      return piece.ciphertext;
    };
    expect(await codeOf(() => node.intakeOfEvidence.add(built.claim.id, piece.item.digest, { read }))).toBe(
      'EVIDENCE_FULL',
    );
    expect(await node.count('evidence', 'content IS NOT NULL')).toBe(2);
  });

  it('accepts only two of eight concurrent evidence lists before admission', async () => {
    const codes = await Promise.all(Array.from({ length: 8 }, () => submitEvidenceList(seal())));
    expect(codes.filter((code) => code === 'ok')).toHaveLength(2);
    expect(codes.filter((code) => code === 'ADMISSION_NEEDED')).toHaveLength(6);
    expect(await node.count('evidence')).toBe(2);
  });
});

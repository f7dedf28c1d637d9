// Heirs in tests of recovery: who they are, what the dead asked of them, and what guardians say.
import {
  blind,
  encodeBase64url,
  generateSealingKeyPair,
  generateSigningKeyPair,
  sha256,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import type { VoteRequest } from '@wardkeep/operator';
import {
  backupIdField,
  buildClaim,
  type BuiltClaim,
  DEFAULT_INHERITANCE,
  digestField,
  type Heir,
  type InheritancePolicy,
  type SealedBackup,
  sealedDigest,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { signAsClaimant } from '@wardkeep/testing';
import { guessesOf } from '../modules/release/attempts/guesses.fixture.js';
import { codeOf, IDENTITY } from './claimants.fixture.js';
import type { RecoveryNode } from './claims-node.fixture.js';

export const HEIR = { surname: 'Löwe', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
export const DAY = 86_400_000;
export const NOTARY = digestField.parse(encodeBase64url(sha256(utf8('notary'))));
/** Two weeks, for somebody who is named. */
export const INHERITANCE_POLICY: InheritancePolicy = {
  ...DEFAULT_INHERITANCE,
  waitingSeconds: 14 * 86_400,
  executors: [{ digest: NOTARY }],
};

type Approval = Extract<VoteRequest, { readonly decision: 'approve' }>;
export const DEATH: NonNullable<Approval['death']> = {
  names: [IDENTITY],
  date: '2030-11-02',
  check: 'original',
  independent: true,
};
/** What an operator says who has met Bruno and seen the papers of Ada's death. */
export const APPROVE: Approval = {
  decision: 'approve',
  identity: HEIR,
  method: 'in-person',
  documents: ['passport', 'death certificate'],
  death: DEATH,
};

/** What heirs, and the guardians whom they met, do on a node. */
export function heirsOn(node: RecoveryNode) {
  const bytes = (): never => encodeBase64url(systemRng.bytes(32)) as never;
  return {
    /** A claim that is signed like any other, without the work of one: nobody can tell what its digests are of. */
    openAny() {
      const parcels = node.config.guardians.map(({ index }) => ({ index, sealed: 'AAAA' }));
      const { text } = signAsClaimant(node.federation, [generateSigningKeyPair(systemRng)], 'claim', {
        issuedAt: node.clock.now(),
        kind: 'inheritance',
        path: 'inheritance',
        configId: node.config.id,
        sealingKey: encodeBase64url(generateSealingKeyPair(systemRng).publicKey) as never,
        identityDigest: bytes(),
        claimantDigest: bytes(),
        parcelDigests: parcels.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) })),
      });
      return node.statements.accept({ text, parcels }, 'client');
    },

    /** Opens a claim on what Ada has left. */
    async claim(identity = HEIR, more: Partial<Heir> = {}, contact = '+41 44'): Promise<BuiltClaim> {
      const [{ config }, heir] = [node.federation, { identity, ...more }];
      const about = { config, identity: IDENTITY, contact, heir, now: node.clock.now() };
      const built = await buildClaim(about, systemRng);
      await node.claims.open({ claim: built.claim.text, parcels: [...built.parcels] });
      return built;
    },

    /** Somebody joins whose parcels open nowhere: whoever knows the id of a claim can make such joins. */
    signJoin({ claim }: Pick<BuiltClaim, 'claim'>) {
      const session = generateSigningKeyPair(systemRng);
      const parcels = node.config.guardians.map(({ index }) => ({ index, sealed: 'AAAA' }));
      const { text, id } = signAsClaimant(node.federation, [session], 'join', {
        issuedAt: node.clock.now(),
        claimId: claim.id,
        configId: node.config.id,
        claimantDigest: bytes(),
        parcelDigests: parcels.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) })),
      });
      return { id, session, carried: { text, parcels } };
    },

    admitAs: (index: number, { claim }: BuiltClaim) => node.takeAs(index, 'admission', { claimId: claim.id }),

    approveAs(index: number, { claim }: BuiltClaim, death: object = {}) {
      const said = {
        names: [claim.body.identityDigest],
        date: '2030-11-02',
        check: 'register',
        independent: true,
        ...death,
      };
      const fields = { claimId: claim.id, configId: node.config.id, decision: 'approve', method: 'in-person' };
      return node.takeAs(index, 'vote', { ...fields, documents: ['death certificate'], death: said });
    },

    matchAs(index: number, { claim }: BuiltClaim, sealed: readonly SealedBackup[], changes: object = {}) {
      const backups = sealed.map(({ manifest }) => ({
        backupId: backupIdField.parse(manifest.body.header.backupId),
        persons: [{ personId: claim.id, executorDigest: NOTARY }],
      }));
      const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
      return node.takeAs(index, 'match', {
        claimId: claim.id,
        configId: node.config.id,
        number: 1,
        seen,
        backups,
        ...changes,
      });
    },

    certifiedAs(index: number, built: BuiltClaim, sealed: SealedBackup, at: number, votes: readonly string[]) {
      const { backupId } = sealed.manifest.body.header;
      return node.takeAs(index, 'certified', { claimId: built.claim.id, backupId, votes, at });
    },

    /** A quorum approves and ticks the backup. */
    async certify(built: BuiltClaim, ...sealed: SealedBackup[]): Promise<void> {
      for (const index of node.quorum) await this.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      for (const index of node.quorum) await this.matchAs(index, built, sealed);
    },

    /** Asks for a ticket with a new guess; gives `ok`, or the code of the refusal. */
    ticket(built: BuiltClaim, sealed: SealedBackup, number = 1, path: 'recovery' | 'inheritance' = 'inheritance') {
      const guess = blind(utf8('x'), systemRng);
      const { attempt, ask } = guessesOf(() => ({ node, sealed, built, guess }));
      return codeOf(() => ask(attempt(number, guess.alpha, { path })));
    },

    /** Ids of the approvals that this node knows. */
    async votesOn(claimId: StatementId): Promise<string[]> {
      return (await node.statementRows.list(node.db, { claim_id: claimId }, 'vote')).map(({ id }) => id);
    },
  };
}

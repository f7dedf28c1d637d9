/** Verifies one guardian's response to a claim query. */
import { memoize } from '@wardkeep/crypto/internal';
import {
  type Vote,
  type Vouch,
  type Admission,
  type ClaimedBackup,
  type ParsedStatement,
  LIMITS,
  parseEnvelopeOf,
  ProtocolError,
  verifyAdmission,
  verifyEpochPart,
  verifyManifest,
  verifyVote,
  verifyVouch,
  type ClaimQueryResponse,
  type VerifiedEpochPart,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import type { JoinedFederation } from '../../core/index.js';

/** One guardian's response, with its statements verified. */
export interface VerifiedClaimResponse extends Omit<
  ClaimQueryResponse,
  'votes' | 'vouches' | 'admissions' | 'backups'
> {
  readonly votes: readonly Vote[];
  readonly vouches: readonly Vouch[];
  readonly admissions: readonly Admission[];
  readonly backups: readonly ReportedBackup[];
}

/** A backup as one guardian describes it. */
export interface ReportedBackup extends Omit<ClaimedBackup, 'manifest' | 'epochPart' | 'policy'> {
  readonly manifest: VerifiedManifest;
  readonly epochPart: VerifiedEpochPart;
  /** Signed by the owner key of its time. */
  readonly policy: ParsedStatement<'policy'>;
}

function policyOf(text: string, manifest: VerifiedManifest): ParsedStatement<'policy'> {
  const policy = parseEnvelopeOf(text, 'policy');
  if (policy.body.backupId !== manifest.body.header.backupId) {
    throw new ProtocolError('WRONG_SUBJECT', 'policy belongs to another backup');
  }
  return policy;
}

/** Returns a verifier that checks each statement once, however many guardians return it. */
export function responseVerifier(
  { membership }: JoinedFederation,
  claimId: string,
): (response: ClaimQueryResponse) => VerifiedClaimResponse {
  const { federationId, current } = membership;
  // Nodes keep, count and show what a guardian signed before it was restored. Rejecting that would reject every honest response.
  const expected = { membership, claimId, superseded: true };
  const voteOf = memoize((text) => verifyVote(text, expected), MAX_VOTES);
  const vouchOf = memoize((text) => verifyVouch(text, membership, expected), MAX_VOTES);
  const admissionOf = memoize((text) => verifyAdmission(text, expected), MAX_VOTES);
  const backupOf = memoize((text) => {
    const [manifestText, epochPartText] = JSON.parse(text) as [string, string];
    const manifest = verifyManifest(manifestText, { federationId });
    const epochPart = verifyEpochPart(epochPartText, manifest, membership);
    // Commitments from an ended epoch cannot verify a current evaluation.
    if (epochPart.configId !== current.id) throw new ProtocolError('EPOCH_OVER', 'epoch part belongs to another epoch');
    return { manifest, epochPart };
  }, LIMITS.backupsPerClaim * 2);
  const verifyWill = (will: NonNullable<ClaimQueryResponse['wills']>[number]) => {
    if (will.owned === undefined) return will;
    const { manifest } = backupOf(JSON.stringify([will.owned.manifest, will.owned.epochPart]));
    if (policyOf(will.owned.policy, manifest).body.backupId !== will.backupId)
      throw new ProtocolError('WRONG_SUBJECT', 'manifest belongs to another will');
    return will;
  };
  return ({ votes, vouches, admissions, backups, ...rest }) => ({
    ...rest,
    ...(rest.wills && { wills: rest.wills.map(verifyWill) }),
    votes: votes.map((text) => voteOf(text)),
    vouches: vouches.map((text) => vouchOf(text)).filter(({ body }) => body.claimId === claimId),
    admissions: admissions.map((text) => admissionOf(text)),
    backups: backups.map(({ manifest, epochPart, policy, ...view }) => {
      const backup = backupOf(JSON.stringify([manifest, epochPart]));
      return { ...view, ...backup, policy: policyOf(policy, backup.manifest) };
    }),
  });
}

const MAX_VOTES = 256;

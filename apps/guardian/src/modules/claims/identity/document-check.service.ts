import { Injectable } from '@nestjs/common';
import type { ClaimantDetails, OverrideRequest } from '@wardkeep/protocol/internal';
import { fromInput } from '../../../platform/problem/index.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';
import { ClaimIdentityService } from './claim-identity.service.js';

/** Compares an identity that an operator typed from documents with a claim's signed digests. */
@Injectable()
export class DocumentCheckService {
  constructor(private readonly identities: ClaimIdentityService) {}

  /** Requires that the typed present or former name matches the claimant's signed digest. The sealed names do not decide. */
  async requireIdentity(
    claim: ClaimRow,
    { identity, formerName }: Pick<OverrideRequest, 'identity' | 'formerName'>,
  ): Promise<void> {
    const details = await this.getDetails(claim);
    const { claimantDigest, identityDigest } = await this.identities.bodyOf(claim);
    const claimed = details.claimant ?? details.identity;
    if (formerName !== undefined && formerName.identity.dateOfBirth !== identity.dateOfBirth)
      throw claimProblem('IDENTITY_MISMATCH', 'the present and the former name must have the same date of birth');
    const typed =
      formerName === undefined || this.identities.isSame(identity, claimed) ? identity : formerName.identity;
    await this.requireSame(claim, typed, [claimantDigest ?? identityDigest], {
      nonce: details.nonce,
      names: [claimed],
    });
  }

  async getDetails(claim: ClaimRow): Promise<ClaimantDetails> {
    const details = await this.identities.findDetails(claim);
    if (details !== null) return details;
    throw claimProblem('IDENTITY_UNREADABLE', 'this guardian cannot decrypt the details of the claimant');
  }

  /** @returns The digest that the typed identity matches. */
  async requireSame(
    claim: ClaimRow,
    identity: ClaimantDetails['identity'],
    digests: readonly string[],
    { nonce, names }: { readonly nonce: string; readonly names: readonly ClaimantDetails['identity'][] },
  ): Promise<string> {
    for (const digest of digests) {
      const found = await fromInput(() => this.identities.compare(identity, digest, nonce));
      found?.fill(0);
      if (found !== null) return digest;
    }
    if (names.some((name) => this.identities.mayBeCutShort(identity, claim, name))) {
      throw claimProblem(
        'IDENTITY_TRUNCATED',
        'the names differ, but one may have been truncated by the machine-readable zone of a document',
      );
    }
    throw claimProblem('IDENTITY_MISMATCH', 'the identity in the documents does not match the claim');
  }
}

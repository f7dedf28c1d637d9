import { Injectable } from '@nestjs/common';
import type { OverrideRequest } from '@wardkeep/operator';
import { type ClaimantDetails, parseDateOfBirth } from '@wardkeep/protocol/internal';
import { fromInput } from '../../../platform/problem/index.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';
import { ClaimIdentityService } from './claim-identity.service.js';

type Papers = Pick<OverrideRequest, 'identity' | 'formerName' | 'formerBirthDate'>;

/** Every proven name with every proven date, newest first: she may have enrolled between two corrections. */
function provenIdentities({ identity, formerName, formerBirthDate }: Papers): Papers['identity'][] {
  const names = formerName === undefined ? [identity] : [identity, formerName.identity];
  const dated = formerBirthDate === undefined ? [identity] : [identity, formerBirthDate];
  const dates = dated.map(({ dateOfBirth }) => parseDateOfBirth(dateOfBirth, null));
  if (names.some(({ dateOfBirth }) => !dates.includes(parseDateOfBirth(dateOfBirth, null))))
    throw claimProblem(
      'IDENTITY_MISMATCH',
      'the former name has another date of birth, which needs a proof of its own',
    );
  return names.flatMap((name) => dates.map((dateOfBirth) => ({ ...name, dateOfBirth })));
}

/** Compares an identity that an operator typed from documents with a claim's signed digests. */
@Injectable()
export class DocumentCheckService {
  constructor(private readonly identities: ClaimIdentityService) {}

  /** Requires that one of the proven identities matches the claimant's signed digest. The sealed names do not decide. */
  async requireIdentity(claim: ClaimRow, papers: Papers): Promise<void> {
    const details = await this.getDetails(claim);
    const { claimantDigest, identityDigest } = await this.identities.bodyOf(claim);
    const claimed = details.claimant ?? details.identity;
    const proven = await fromInput(() => provenIdentities(papers));
    // If none is the claimed one, the comparison of the oldest says what is wrong.
    const typed = proven.find((each) => this.identities.isSame(each, claimed)) ?? proven.at(-1) ?? papers.identity;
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

import { Injectable } from '@nestjs/common';
import {
  type Body,
  type ClaimantDetails,
  parseEnvelopeOf,
  getGuardian,
  type DeathProof,
  claimedNames,
  type NameState,
  nameStateOf,
} from '@wardkeep/protocol/internal';
import type { DetailsPurpose, ApprovalRequest } from '../claims/claim-kind.registry.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { DocumentCheckService } from '../claims/identity/document-check.service.js';
import type { ClaimContext } from '../claims/status/claim-snapshot.js';
import { FederationService } from '../membership/federation.service.js';
import type { StatementRow } from '../statements/statement.repository.js';
import { nameFactsOf } from './inheritance-facts.js';

/** Opens and checks the identities of joining heirs and of the deceased. */
@Injectable()
export class InheritanceIdentityService {
  constructor(
    private readonly identities: ClaimIdentityService,
    private readonly federation: FederationService,
    private readonly documents: DocumentCheckService,
  ) {}

  /** Opens the details of an heir who joined a claim. Returns null if this guardian cannot read them. */
  async openJoin(
    { id, text }: Pick<StatementRow, 'id' | 'text'>,
    purpose: DetailsPurpose = 'own',
  ): Promise<ClaimantDetails | null> {
    const { configId, signer, claimantDigest } = parseEnvelopeOf(text, 'join').body;
    return this.identities.openAttached(
      id,
      configId,
      { sessionKey: signer.key, identityDigest: claimantDigest },
      purpose,
    );
  }

  /** Opens the identity of the deceased. Returns null if this guardian cannot read it. */
  async openDeathNotice(id: string, { configId, signer, identityDigest }: Body<'death-notice'>) {
    const config = (await this.federation.current()).findConfig(configId)?.config;
    if (config === undefined) return null;
    // The parcels are sealed before the notice is signed, so they are bound to the sender's key in the config.
    const { signingKey: sessionKey } = getGuardian(config, signer.index);
    return this.identities.openAttached(id, configId, { sessionKey, identityDigest });
  }

  /** Checks the deceased's names, as typed from documents, against the claim's digests. */
  async deathProofOf(
    claim: ClaimRow,
    { names, ...fields }: NonNullable<ApprovalRequest['death']>,
  ): Promise<DeathProof> {
    const digests = new Set<string>();
    for (const name of names) digests.add(await this.digestOf(claim, name));
    return { ...fields, names: [...digests] };
  }

  /** Returns the claim's digest of a name of the deceased, as typed from a document. */
  async digestOf(claim: ClaimRow, name: ClaimantDetails['identity']): Promise<string> {
    const { nonce, identity, otherNames = [] } = await this.documents.getDetails(claim);
    const digests = claimedNames(await this.identities.bodyOf(claim));
    return this.documents.requireSame(claim, name, digests, { nonce, names: [identity, ...otherNames] });
  }

  /** The state of each name that a claim gives for the deceased, in its order; none for a recovery. */
  async listNames(context: ClaimContext): Promise<NameState[]> {
    if (context.claim.kind !== 'inheritance') return [];
    const facts = nameFactsOf(context);
    return claimedNames(await this.identities.bodyOf(context.claim)).map((digest) => nameStateOf(digest, facts));
  }
}

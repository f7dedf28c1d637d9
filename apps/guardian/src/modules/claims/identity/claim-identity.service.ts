import { Injectable } from '@nestjs/common';
import { decodeBase64url, fromUtf8, memoize, utf8 } from '@wardkeep/crypto/internal';
import {
  identityInputOf,
  isProtocolError,
  matchIdentity,
  mayBeTruncatedName,
  normalizeIdentity,
  openClaimParcel,
  parseEnvelopeOf,
  type Body,
  type ClaimantDetails,
  type IdentityInput,
  lookupId,
  type LookupId,
  parseEnvelope,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { HoldsEpochContents, type EpochContents, reseal } from '../../membership/epoch-contents.js';
import { FederationService } from '../../membership/federation.service.js';
import { sealedParcel } from '../../statements/accepted-statements.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { type DetailCarrier, ClaimKindRegistry, type DetailsPurpose } from '../claim-kind.registry.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { KeptDetailsRepository } from './kept-details.repository.js';
import { KeptDetailsService } from './kept-details.service.js';

const MAX_CLAIMS = 1000;
/** Statements read per query. */
const PAGE = 100;

const readClaim = memoize((text) => parseEnvelopeOf(text, 'claim').body, MAX_CLAIMS);

/**
 * Opens, stores and compares the personal details that claimants seal to this guardian. Each comparison is an Argon2id
 * run (64 MiB, about 0.1 s), so they are serialised.
 */
@Injectable()
@HoldsEpochContents()
export class ClaimIdentityService implements EpochContents {
  readonly #turns = new SerialQueue();

  readonly #pendingClaims: DetailCarrier = {
    type: 'claim',
    open: async ({ id }) => {
      const claim = await this.claims.find(this.db, id);
      return claim?.identity_status === 'pending' ? this.open(claim) : null;
    },
  };

  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly statements: StatementRepository,
    private readonly named: KeptDetailsRepository,
    private readonly kept: KeptDetailsService,
    private readonly kinds: ClaimKindRegistry,
    private readonly names: ClaimNameRepository,
  ) {}

  /**
   * Compares an identity with a signed digest.
   *
   * @param nonce - The claim's nonce, from its parcel.
   * @returns The lookup id if they match, otherwise null.
   * @throws ProtocolError if the identity is invalid.
   */
  compare(identity: IdentityInput, identityDigest: string, nonce: string): Promise<LookupId | null> {
    return this.#turns.run(async () => {
      const { federationId } = await this.federation.current();
      return matchIdentity(identity, { federationId, nonce, identityDigest }, this.clock.now());
    });
  }

  /**
   * The tag under which this node files a person's backups.
   *
   * @throws ProtocolError if the identity is invalid.
   */
  tagOf(identity: ClaimantDetails['identity']): Promise<Uint8Array> {
    return this.#turns.run(async () => {
      const { federationId } = await this.federation.current();
      const { canonical } = normalizeIdentity(identityInputOf(identity), this.clock.now());
      const id = await lookupId(canonical, decodeBase64url(federationId));
      const tag = this.keystore.lookupHmac(id);
      id.fill(0);
      return tag;
    });
  }

  /** Like {@link compare}, for untrusted input: an invalid name matches no digest. */
  async tryCompare(identity: ClaimantDetails['identity'], digest: string, nonce: string): Promise<LookupId | null> {
    try {
      return await this.compare(identityInputOf(identity), digest, nonce);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return null;
    }
  }

  /** Whether a mismatch could be due to a document's machine-readable zone truncating either name. */
  mayBeCutShort(typed: IdentityInput, claim: ClaimRow, identity: ClaimantDetails['identity']): boolean {
    // Until they match the digest, the claimant's details may be invalid.
    return (
      claim.identity_status === 'matches' && mayBeTruncatedName(typed, identityInputOf(identity), this.clock.now())
    );
  }

  /** Resolves when no comparison is running. */
  idle(): Promise<void> {
    return this.#turns.idle();
  }

  /** Returns the claimant's details, or null if the parcel cannot be opened. */
  async findDetails(claim: ClaimRow, purpose: DetailsPurpose = 'own'): Promise<ClaimantDetails | null> {
    const { identity_sealed: sealed, identity_epoch: epoch } = claim;
    if (sealed !== null && epoch !== null) return this.decrypt(claim, sealed, epoch);
    return claim.identity_status === 'pending' ? this.open(claim, purpose) : null;
  }

  /**
   * Opens a claim's parcel with this guardian's key for the claim's epoch.
   *
   * @returns Null if there is no valid parcel for this guardian, the key is erased, or the guardian has left.
   */
  async open(claim: ClaimRow, purpose: DetailsPurpose = 'own'): Promise<ClaimantDetails | null> {
    const { configId } = await this.bodyOf(claim);
    const about = { sessionKey: claim.session_key, identityDigest: claim.identity_digest };
    return this.openAttached(claim.claim_id, configId, about, purpose);
  }

  /** Whether two claims with verified identities have the same claimant. */
  haveSameClaimant(...claims: readonly [ClaimRow, ClaimRow]): boolean {
    const [one, other] = claims.map(({ identity_sealed: sealed, identity_epoch: epoch, ...claim }) => {
      if (sealed === null || epoch === null || claim.identity_status !== 'matches') return undefined;
      return this.decrypt(claim, sealed, epoch).claimant;
    });
    return this.isSame(one, other);
  }

  /** Whether two identities are equal after normalisation. An invalid identity equals nothing. */
  isSame(one: ClaimantDetails['identity'] | undefined, other: ClaimantDetails['identity'] | undefined): boolean {
    if (one === undefined || other === undefined) return false;
    const now = this.clock.now();
    try {
      return (
        normalizeIdentity(identityInputOf(one), now).canonical ===
        normalizeIdentity(identityInputOf(other), now).canonical
      );
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return false;
    }
  }

  /** Returns the signed body of a claim. */
  async bodyOf(claim: Pick<ClaimRow, 'claim_id'>, reader: Reads = this.db): Promise<Body<'claim'>> {
    const text = await this.statements.findText(reader, claim.claim_id);
    if (text === null) throw new Error('claim is stored without its statement');
    return readClaim(text);
  }

  /** Opens this guardian's parcel of any statement that carries details. Returns null as {@link open} does. */
  async openAttached(
    id: string,
    configId: string,
    about: { readonly sessionKey: string; readonly identityDigest: string },
    purpose: DetailsPurpose = 'own',
  ): Promise<ClaimantDetails | null> {
    const membership = await this.federation.current();
    if (purpose === 'own' && this.federation.findSelf(membership.current) === null) return null;
    const kept = await this.kept.find(id);
    if (kept !== null) return kept;
    const config = membership.findConfig(configId)?.config;
    if (config === undefined) return null;
    const self = this.federation.findSelf(config);
    const sealed = sealedParcel((await this.statements.findWithAttachments(this.db, id))?.attachments, self?.index);
    const { federationId, epoch } = config;
    if (self === null || sealed === undefined || !this.keystore.opensEpoch(epoch)) return null;
    const context = { federationId, epoch, recipient: self.sealingKey, ...about };
    try {
      // The parcel's digest was verified when the statement was accepted.
      return await openClaimParcel(context, this.keystore.openingKeys(epoch), sealed);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      return null;
    }
  }

  /** Encrypts details under an epoch's storage key. */
  encrypt(details: ClaimantDetails, claim: ClaimRow, epoch: number): Uint8Array {
    const plaintext = utf8(JSON.stringify(details));
    try {
      return this.keystore.encryptAtRest(epoch, contextOf(claim), plaintext);
    } finally {
      plaintext.fill(0);
    }
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.claims.listSealedBefore(tx, toEpoch, limit);
    for (const claim of rows) {
      const { identity_sealed: sealed, identity_epoch: epoch } = claim;
      if (sealed === null || epoch === null) throw new Error('stored claim identity has an epoch but no content');
      const anew = reseal(this.keystore, contextOf(claim), sealed, epoch, toEpoch);
      if (!(await this.claims.resealIdentity(tx, claim, anew, toEpoch)))
        throw new Error('claim identity changed during the transaction');
    }
    return rows.length;
  }

  /**
   * Saves details that are still needed after old sealing keys are erased: a claim may wait weeks for admission, and
   * details attached to other statements are opened on each view.
   */
  async rescue(toEpoch: number): Promise<void> {
    for (const carrier of [this.#pendingClaims, ...this.kinds.listDetailCarriers()]) {
      let after: number | undefined = 0;
      while (after !== undefined) {
        const page = await this.named.page(this.db, [carrier.type], after, PAGE);
        for (const statement of page) {
          const details = await this.openFormer(carrier, statement, toEpoch);
          if (details !== null) await this.kept.keep(statement.id, details, toEpoch);
        }
        after = page.at(-1)?.seq;
      }
    }
  }

  /** @returns Details sealed to this guardian before `toEpoch`, unless they are already stored with the claim. */
  private async openFormer(carrier: DetailCarrier, statement: Pick<StatementRow, 'id' | 'text'>, toEpoch: number) {
    const { body } = parseEnvelope(statement.text);
    if (!('configId' in body)) return null;
    const epoch = (await this.federation.current()).findConfig(body.configId)?.config.epoch;
    if (epoch === undefined || epoch >= toEpoch || !this.keystore.opensEpoch(epoch)) return null;
    return carrier.open(statement, 'own');
  }

  /** Live identities are re-encrypted in each epoch, so only a departed guardian has any left to drop. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.claims.dropIdentities(tx, epoch);
  }

  /** Lookup tags derive from the root key, so they outlive every epoch unless erased. */
  async depart(tx: Tx): Promise<void> {
    await this.claims.dropLookupTags(tx);
    await this.names.dropAll(tx);
  }

  private decrypt(claim: Pick<ClaimRow, 'claim_id'>, sealed: Uint8Array, epoch: number): ClaimantDetails {
    const secret = this.keystore.decryptAtRest(epoch, contextOf(claim), sealed);
    try {
      // Safe to cast: this node wrote the value after parsing it, and the cipher is authenticated.
      return JSON.parse(fromUtf8(secret.reveal())) as ClaimantDetails;
    } finally {
      secret.wipe();
    }
  }
}

const contextOf = (claim: Pick<ClaimRow, 'claim_id'>): string => `claims/identity_sealed/${claim.claim_id}`;

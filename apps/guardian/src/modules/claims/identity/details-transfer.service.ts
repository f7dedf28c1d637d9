import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { CryptoError, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  type Body,
  claimantDetails,
  type ClaimantDetails,
  type FederationId,
  type FederationSize,
  openSealed,
  type ParsedStatement,
  sealTo,
  type StatementId,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimKindRegistry, type DetailCarrier } from '../claim-kind.registry.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimIdentityService } from './claim-identity.service.js';
import { KeptDetailsRepository } from './kept-details.repository.js';
import { KeptDetailsService } from './kept-details.service.js';

const PAGE = 100;

/** Transfers sealed personal details between guardians, for one that joined later or lost its copy. */
@Injectable()
export class DetailsTransferService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly identities: ClaimIdentityService,
    private readonly claims: ClaimRepository,
    private readonly statements: StatementRepository,
    private readonly carriers: KeptDetailsRepository,
    private readonly kept: KeptDetailsService,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  /** `after` is the last sequence number of the previous page, `recipient` the peer's sealing key, base64url. */
  async page(
    after: number,
    recipient: string,
  ): Promise<{ people: { statementId: StatementId; sealed: string }[]; next: number | null }> {
    const types = ['claim', ...this.kinds.listDetailCarriers().map(({ type }) => type)];
    const rows = await this.carriers.page(this.db, types, after, PAGE);
    const people: { statementId: StatementId; sealed: string }[] = [];
    for (const row of rows) {
      const sealed = await this.sealFor(row, recipient);
      if (sealed !== null) people.push({ statementId: statementIdField.parse(row.id), sealed });
    }
    return { people, next: rows.length === PAGE ? (rows.at(-1)?.seq ?? null) : null };
  }

  /** @returns A statement's details sealed to another guardian, or null if this node cannot read them. */
  async sealFor(
    { id, type, text }: Readonly<Record<'id' | 'type' | 'text', string>>,
    recipient: string,
  ): Promise<string | null> {
    const details = await this.#detailsOf(type, id, text);
    if (details === null) return null;
    const { federationId } = await this.federation.current();
    return sealTo(contextOf(federationId, id, recipient), utf8(JSON.stringify(details)));
  }

  /** Stores one guardian's details unverified. The identity check compares them with the statement later. */
  async take(statementId: StatementId, sealed: string): Promise<void> {
    // Details are erased with their statement. A claim that arrives later brings its own.
    if (!(await this.statements.has(this.db, statementId))) return;
    const details = await this.#open(statementId, sealed);
    if (details !== null) await this.db.write((tx) => this.keep(tx, new Map([[statementId, details]])));
  }

  /**
   * Selects details for statements for which this node has none: those that t guardians offer, or else the most
   * frequent offer that matches the signed digests.
   */
  async choose(
    entries: readonly { readonly statement: ParsedStatement; readonly details: readonly string[] }[],
    size: FederationSize,
  ): Promise<{ found: Map<string, ClaimantDetails>; isMissing: boolean }> {
    const found = new Map<string, ClaimantDetails>();
    let isMissing = false;
    for (const { statement, details } of entries) {
      const { id, text, body } = statement;
      const digests = body.type === 'claim' ? digestsOfClaim(body) : this.#carrierOf(body.type)?.digestsOf?.(text);
      if (digests === undefined) continue;
      if (((await this.kept.find(id)) ?? (await this.#detailsOf(body.type, id, text))) !== null) continue;
      const offers = (await Promise.all(details.map((sealed) => this.#open(id, sealed)))).filter(
        (each) => each !== null,
      );
      const votesFor = (offer: ClaimantDetails): number =>
        offers.filter((each) => isDeepStrictEqual(each, offer)).length;
      for (const offer of offers.toSorted((a, b) => votesFor(b) - votesFor(a)))
        if (!found.has(id) && (votesFor(offer) >= size.recoverThreshold || (await this.#matches(offer, digests))))
          found.set(id, offer);
      isMissing ||= !found.has(id);
    }
    return { found, isMissing };
  }

  /** Stores details, keyed by statement id. */
  async keep(tx: Tx, found: ReadonlyMap<string, ClaimantDetails>): Promise<void> {
    const { epoch } = this.federation.ownPosition(await this.federation.current());
    for (const [id, details] of found) {
      await this.kept.keepWithin(tx, id, details, epoch);
      await this.claims.recheckIdentity(tx, id);
    }
  }

  /** @returns Null if the value does not decrypt to valid details. */
  async #open(statementId: string, sealed: string): Promise<ClaimantDetails | null> {
    const membership = await this.federation.current();
    const keys = this.keystore.openingKeys(this.federation.ownPosition(membership).epoch);
    const context = contextOf(membership.federationId, statementId);
    try {
      return claimantDetails.safeParse(JSON.parse(fromUtf8(await openSealed(context, keys, sealed)))).data ?? null;
    } catch (error) {
      if (error instanceof CryptoError || error instanceof SyntaxError) return null;
      throw error;
    }
  }

  async #matches(details: ClaimantDetails, digests: readonly string[]): Promise<boolean> {
    const { identity, otherNames = [], claimant, nonce } = details;
    const names = [identity, ...otherNames, ...(claimant === undefined ? [] : [claimant])];

    if (names.length !== digests.length) return false;
    for (const [at, name] of names.entries()) {
      const lookupId = await this.identities.tryCompare(name, digests[at] ?? '', nonce);
      if (lookupId === null) return false;
      lookupId.fill(0);
    }
    return true;
  }

  async #detailsOf(type: string, id: string, text: string): Promise<ClaimantDetails | null> {
    const carrier = this.#carrierOf(type);
    if (carrier !== undefined) return carrier.open({ id, text }, 'transfer');
    const claim = await this.claims.find(this.db, id);
    return claim === null ? null : this.identities.findDetails(claim, 'transfer');
  }

  #carrierOf(type: string): DetailCarrier | undefined {
    return this.kinds.listDetailCarriers().find((carrier) => carrier.type === type);
  }
}

const contextOf = (federationId: FederationId, subject: string, recipient = '') => ({
  type: 'named-people',
  federationId,
  epoch: 0,
  sender: '',
  recipient,
  subject,
});

const digestsOfClaim = ({ identityDigest, otherDigests = [], claimantDigest }: Body<'claim'>): string[] => [
  identityDigest,
  ...otherDigests,
  ...(claimantDigest === null ? [] : [claimantDigest]),
];
